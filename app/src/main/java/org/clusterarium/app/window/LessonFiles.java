package org.clusterarium.app.window;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.app.page.LessonFolder;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.views.lesson.ExperimentWords;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonReader;
import org.clusterarium.views.lesson.LessonView;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.Messages;
import org.jspecify.annotations.Nullable;

/** Opens lesson files that teachers write themselves, and reloads them whenever they are saved. Also saves handouts. */
final class LessonFiles extends WindowFiles {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final Supplier<byte[]> picture;
    private volatile @Nullable Path watched;

    /** The lesson as it was last read from the watched file. Belongs to the window's thread. */
    private Optional<Lesson> opened = Optional.empty();

    /** @param picture of the lab now, as PNG; called on a thread that may wait for it */
    LessonFiles(WindowViewModel window, FileDialogs dialogs, Supplier<byte[]> picture) {
        super(window, dialogs);
        this.picture = picture;
    }

    @Override
    void install() {
        offerToOpen(FileKind.LESSON, FileAction.OPEN_LESSON, this::open);
        takeDropped(FileKind.LESSON, lessons -> lessons.stream().findFirst().ifPresent(this::open));
        window.files(FileAction.SAVE_HANDOUT)
                .set(Optional.of(() -> save(FileKind.HANDOUT, "lesson", this::writeHandout)));
    }

    /** Opens the lesson in a file, and reloads it on every change until another one is opened. */
    void open(Path file) {
        watched = file;
        Thread.ofVirtual().name("lesson-file").start(() -> {
            try {
                boolean isOpened = false;
                String before = "";
                while (file.equals(watched)) {
                    String text = read(file, before);
                    if (!text.equals(before)) {
                        isOpened |= show(file, text, !isOpened);
                        before = text;
                    }
                    Thread.sleep(POLL_INTERVAL);
                }
            } catch (IOException e) {
                tell(file.getFileName() + ": " + Failures.message(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Reads the file; returns the previous text if it is missing. Many editors replace a file on saving, so it is gone for a moment. */
    private static String read(Path file, String before) throws IOException {
        try {
            return TextFiles.read(file, InputLimit.LESSON_SIZE);
        } catch (NoSuchFileException e) {
            if (before.isEmpty()) {
                throw e;
            }
            return before;
        }
    }

    /** Shows the lesson, or its error. Returns whether it could be parsed. */
    private boolean show(Path file, String text, boolean isFirst) {
        try {
            Lesson lesson = LessonReader.read(text, new LessonFolder(file));
            window.onWindowThread(() -> {
                if (isFirst) {
                    window.lesson().open(lesson);
                    opened = window.lesson().lesson().get();
                } else if (isStillShown(file)) {
                    window.lesson().revise(lesson);
                    opened = window.lesson().lesson().get();
                }
            });
            return true;
        } catch (ExperimentProblem wrong) {
            String what = new ExperimentWords(window.appearance().language().get()).problem(wrong);
            if (isFirst) {
                tell(what);
            } else {
                window.onWindowThread(() -> {
                    if (isStillShown(file)) {
                        window.lesson().showProblem(what);
                    }
                });
            }
            return false;
        }
    }

    /** Whether the window shows the lesson of this file. Stops watching the file if the user has closed its lesson, or opened another one. */
    private boolean isStillShown(Path file) {
        boolean isShown = file.equals(watched)
                && opened.isPresent()
                && opened.equals(window.lesson().lesson().get());
        if (!isShown && file.equals(watched)) {
            watched = null;
        }
        return isShown;
    }

    private void writeHandout(Path file) throws IOException {
        byte[] shown = picture.get();
        CompletableFuture<Optional<String>> page = new CompletableFuture<>();
        window.onWindowThread(() -> page.complete(window.lesson()
                .handout(
                        Messages.of(
                                LessonView.class,
                                "Lesson",
                                window.appearance().language().get()),
                        shown)));
        AtomicFile.publish(file, page.join().orElseThrow().getBytes(StandardCharsets.UTF_8));
    }

    private void tell(String text) {
        tell(Notice.Severity.WARNING, text);
    }
}
