package org.clusterarium.app.window;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.WindowViewModel;

/** Files with recordings: what is shown can be saved, and a file can be chosen or dropped onto the window to be played. */
final class RecordingFiles extends WindowFiles {
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

    RecordingFiles(WindowViewModel window, FileDialogs dialogs) {
        super(window, dialogs);
    }

    @Override
    void install() {
        window.files(FileAction.SAVE_RECORDING)
                .set(Optional.of(() -> window.moment()
                        .deployment()
                        .get()
                        .ifPresent(shown -> save(
                                FileKind.RECORDING, suggestion(shown), file -> RecordingStore.save(shown, file)))));
        offerToOpen(FileKind.RECORDING, FileAction.OPEN_RECORDING, this::open);
        window.droppedFiles().set(Optional.of(files -> files.forEach(this::open)));
    }

    /** Plays a recording file, or shows why it cannot be played. */
    void open(Path chosen) {
        load(FileKind.RECORDING, chosen, file -> {
            RecordedDeployment recording = new RecordedDeployment(RecordingStore.load(file));
            window.onWindowThread(() -> window.watch(recording));
        });
    }

    private static String suggestion(Deployment deployment) {
        Instant end = Instant.ofEpochSecond(Math.floorDiv(deployment.timeline().endMicros(), 1_000_000L));
        String name = fileName(deployment.name());
        return name + "-" + STAMP.format(LocalDateTime.ofInstant(end, ZoneId.systemDefault()));
    }
}
