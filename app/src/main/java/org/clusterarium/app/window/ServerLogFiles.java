package org.clusterarium.app.window;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.app.logs.LogFiles;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.serverlog.LogReport;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.LogReplay;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.LogGapWords;

/** Log files of servers, chosen or dropped onto the window: the window replays their last failover. */
final class ServerLogFiles extends WindowFiles {
    /** Matches log files, also rotated and compressed ones, and {@code nodes.conf}, which names the slot owners. */
    private static final Pattern NAME = Pattern.compile("(?i).*\\.(log([.-].*)?|gz|zip|out|txt|conf)");

    ServerLogFiles(WindowViewModel window, FileDialogs dialogs) {
        super(window, dialogs);
    }

    @Override
    void install() {
        window.files(FileAction.OPEN_LOGS).set(Optional.of(() -> open(dialogs.toOpenSeveral(FileKind.LOG))));
        takeDropped(ServerLogFiles::isLog, this::open);
    }

    static boolean isLog(Path file) {
        return NAME.matcher(String.valueOf(file.getFileName())).matches() || Files.isDirectory(file);
    }

    /** Replays the files together, or shows why that is not possible. */
    void open(List<Path> files) {
        if (files.isEmpty()) {
            return;
        }
        Reading reading = new Reading();
        reading.show(text(FileKind.LOG, "reading"));
        Path first = files.getFirst().toAbsolutePath().normalize();
        LogGapWords words = new LogGapWords(window.appearance().language().get(), ZoneId.systemDefault());
        load(FileKind.LOG, first, any -> {
            LogFiles read = LogFiles.read(files, ZoneId.systemDefault(), reading);
            List<String> complaints = read.complaints().stream().map(words::of).toList();
            if (read.files().isEmpty()) {
                throw new IOException(complaints.stream().findFirst().orElse(text(FileKind.LOG, "none")));
            }
            LogReport report = LogReading.read(String.valueOf(first.getFileName()), read.files());
            window.onWindowThread(() -> {
                if (reading.isCancelled) {
                    window.dismissNotice();
                } else {
                    new LogReplay(window, report).show(complaints);
                }
            });
        });
    }

    /** Shows how many lines were read, with a button that cancels. */
    private final class Reading implements LongConsumer {
        private static final long LINES_PER_NOTICE = 100_000;
        private final Notice.Step cancel = new Notice.Step(text(FileKind.LOG, "cancel"), this::cancel);
        private volatile boolean isCancelled;
        private long shownLines;

        private void cancel() {
            isCancelled = true;
            window.dismissNotice();
        }

        @Override
        public synchronized void accept(long lines) {
            if (isCancelled) {
                throw new CancellationException();
            }
            if (lines - shownLines >= LINES_PER_NOTICE) {
                shownLines = lines;
                show(text(FileKind.LOG, "progress", lines));
            }
        }

        void show(String text) {
            window.onWindowThread(() -> window.showNotice(new Notice(Notice.Severity.INFO, text, Optional.of(cancel))));
        }
    }
}
