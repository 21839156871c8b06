package org.clusterarium.app.window;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.Messages;

/** Base class for the window's open and save actions. Files are read and written in the background, and a notice reports the outcome. */
abstract class WindowFiles {
    /** Windows allows none of these characters in the name of a file. */
    private static final String FORBIDDEN_IN_NAMES = "[<>:\"/\\\\|?*]";

    final WindowViewModel window;
    final FileDialogs dialogs;

    WindowFiles(WindowViewModel window, FileDialogs dialogs) {
        this.window = window;
        this.dialogs = dialogs;
    }

    /** Reads or writes a file. */
    interface FileTask {
        void with(Path file) throws IOException;
    }

    /** Registers the actions for these files with the window. Call on the window's thread. */
    abstract void install();

    /** Lets the window open a file that the user chooses. */
    final void offerToOpen(FileKind kind, FileAction action, Consumer<Path> open) {
        window.files(action).set(Optional.of(() -> dialogs.toOpen(kind).ifPresent(open)));
    }

    /** Handles files of this kind that are dropped onto the window. Other files go to the previous handler. */
    final void takeDropped(FileKind kind, Consumer<List<Path>> open) {
        takeDropped(kind::isNameOf, open);
    }

    final void takeDropped(Predicate<Path> isTaken, Consumer<List<Path>> open) {
        Consumer<List<Path>> others = window.droppedFiles().get().orElse(files -> {});
        window.droppedFiles().set(Optional.of(files -> {
            Map<Boolean, List<Path>> isMine = files.stream().collect(Collectors.partitioningBy(isTaken));
            open.accept(isMine.get(true));
            others.accept(isMine.get(false));
        }));
    }

    /**
     * Asks the user for a file and writes it.
     *
     * @param name that is suggested, without the suffix
     */
    final void save(FileKind kind, String name, FileTask write) {
        askWhereToSave(kind, name.replaceAll(FORBIDDEN_IN_NAMES, "-") + kind.suffix())
                .ifPresent(chosen -> inBackground(kind, chosen, "notSaved", chosen.toString(), file -> {
                    write.with(file);
                    tell(Notice.Severity.INFO, text(kind, "saved", file.toString()));
                }));
    }

    /** A dialog asks before it replaces a file, but knows only the typed name. So it opens again with the whole name if the suffix makes that of another file. */
    private Optional<Path> askWhereToSave(FileKind kind, String suggestion) {
        return dialogs.toSave(kind, suggestion).flatMap(typed -> {
            Path file = kind.withSuffix(typed);
            return file.equals(typed) || !Files.isRegularFile(file)
                    ? Optional.of(file)
                    : askWhereToSave(kind, file.getFileName().toString());
        });
    }

    /** Reads a file in the background, or shows why it cannot be opened. */
    final void load(FileKind kind, Path file, FileTask read) {
        inBackground(kind, file, "notOpened", file.getFileName().toString(), read);
    }

    private void inBackground(FileKind kind, Path file, String failure, String name, FileTask task) {
        Thread.ofVirtual().name("window-file").start(() -> {
            try {
                task.with(file);
            } catch (CancellationException wanted) {
                // the progress notice may have been shown once more after the cancel
                window.onWindowThread(window::dismissNotice);
            } catch (IOException | RuntimeException e) {
                tell(Notice.Severity.WARNING, text(kind, failure, name, Failures.message(e)));
            }
        });
    }

    /** A name of a deployment as a part of the name of a file. */
    static String fileName(String name) {
        return name.strip().replaceAll("[^\\p{L}\\p{N}]+", "-");
    }

    final void tell(Notice.Severity severity, String text) {
        window.onWindowThread(() -> window.showNotice(new Notice(severity, text)));
    }

    /** A message for this kind of file, in the window's current language. */
    final String text(FileKind kind, String key, Object... details) {
        return Messages.of(
                        WindowFiles.class,
                        "Launch",
                        window.appearance().language().get())
                .get(kind.name().toLowerCase(Locale.ROOT) + "." + key, details);
    }
}
