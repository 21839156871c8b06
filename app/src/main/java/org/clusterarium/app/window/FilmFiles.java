package org.clusterarium.app.window;

import java.awt.image.BufferedImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import javafx.scene.image.Image;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.simulator.lab.TempFolder;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;

/** Draws what happened since the last fault as a moving picture, for a slide. */
final class FilmFiles extends WindowFiles {
    private static final long SECOND = 1_000_000;
    /** Without a fault so much is shown, and of a long story no more. */
    private static final long TYPICAL_MICROS = 10 * SECOND;

    private static final long LONGEST_MICROS = 60 * SECOND;
    private static final int MAX_FRAMES = 120;
    private static final long SHORTEST_STEP = 200_000;
    private static final int FRAME_CENTIS = 12;
    /** The last frame stands long enough to be read. */
    private static final int LAST_CENTIS = 400;

    private final Painter painter;

    /** Both calls come from a thread that may wait. */
    interface Painter {
        /** What draws the moments of a recording. */
        LongFunction<Image> of(Deployment recording);
    }

    /**
     * Which moments are shown.
     *
     * @param startMicros the first one
     */
    record Span(long startMicros, long endMicros) {
        /** From a second before the last blow until it was over, or until now. */
        static Span of(Timeline timeline, long nowMicros) {
            Optional<FailoverStory> story = FailoverStory.latest(timeline, nowMicros);
            long start = story.map(known -> known.startMicros() - SECOND).orElse(nowMicros - TYPICAL_MICROS);
            return new Span(
                    Math.max(timeline.startMicros(), start),
                    Math.min(nowMicros, Math.max(timeline.startMicros(), start) + LONGEST_MICROS));
        }

        int frames() {
            return (int) Math.clamp((endMicros - startMicros) / SHORTEST_STEP, 1, MAX_FRAMES);
        }

        long moment(int frame) {
            return startMicros + (endMicros - startMicros) * (frame + 1) / frames();
        }
    }

    FilmFiles(WindowViewModel window, FileDialogs dialogs, Painter painter) {
        super(window, dialogs);
        this.painter = painter;
    }

    @Override
    void install() {
        window.files(FileAction.SAVE_FILM).set(Optional.of(this::save));
    }

    private void save() {
        MomentViewModel moment = window.moment();
        moment.timeline().ifPresent(timeline -> {
            Span span = Span.of(timeline, moment.timeMicros().get());
            save(FileKind.FILM, "failover", file -> {
                // the deployment goes on, and the film must not change with it
                Deployment recording =
                        new RecordedDeployment(Recording.of("", timeline, timeline.startMicros(), span.endMicros()));
                Frames frames = new Frames(span, painter.of(recording));
                // a file that is there stays until the new one is whole
                try (TempFolder folder = TempFolder.create()) {
                    Path draft = folder.path().resolve("film.gif");
                    Gif.write(frames, span.frames(), FRAME_CENTIS, LAST_CENTIS, draft);
                    AtomicFile.publish(file, Files.readAllBytes(draft));
                }
            });
        });
    }

    /** Draws frames, and tells how far it is. The user can cancel between two of them. */
    private final class Frames implements IntFunction<BufferedImage> {
        private final Span span;
        private final LongFunction<Image> pictures;
        private final Notice.Step cancel;
        private volatile boolean isCancelled;
        private int drawn;

        Frames(Span span, LongFunction<Image> pictures) {
            this.pictures = pictures;
            this.span = span;
            cancel = new Notice.Step(text(FileKind.FILM, "cancel"), () -> isCancelled = true);
        }

        @Override
        public BufferedImage apply(int frame) {
            if (isCancelled) {
                throw new CancellationException();
            }
            String progress = text(FileKind.FILM, "drawn", 100 * drawn++ / Gif.requests(span.frames()));
            window.onWindowThread(() -> window.tell(new Notice(Notice.Severity.INFO, progress, Optional.of(cancel))));
            return FramePng.opaque(pictures.apply(span.moment(frame)));
        }
    }
}
