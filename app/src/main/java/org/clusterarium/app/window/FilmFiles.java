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

/** Saves what happened since the last fault as an animated GIF, for a slide. */
final class FilmFiles extends WindowFiles {
    private static final long SECOND = 1_000_000;
    /** The length of the film if there was no fault. {@link #LONGEST_MICROS} limits it otherwise. */
    private static final long TYPICAL_MICROS = 10 * SECOND;

    private static final long LONGEST_MICROS = 60 * SECOND;
    private static final int MAX_FRAMES = 120;
    private static final long SHORTEST_STEP = 200_000;
    private static final int FRAME_CENTIS = 12;
    /** Display time of the last frame in hundredths of a second; long enough to read it. */
    private static final int LAST_CENTIS = 400;

    private final Painter painter;

    /** Renders the frames of a film. This call and the returned function run on a thread that may block. */
    interface Painter {
        /** Returns a function that draws the recording at a given time. */
        LongFunction<Image> of(Deployment recording);
    }

    /**
     * Which moments are shown.
     *
     * @param startMicros the first one
     */
    record Span(long startMicros, long endMicros) {
        /** Returns the span from a second before the last fault until now, but at most one minute. */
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
                // draw from a recording, because the live deployment keeps changing
                Deployment recording =
                        new RecordedDeployment(Recording.of("", timeline, timeline.startMicros(), span.endMicros()));
                Frames frames = new Frames(span, painter.of(recording));
                // write a draft first, so that an existing file stays until the new one is complete
                try (TempFolder folder = TempFolder.create()) {
                    Path draft = folder.path().resolve("film.gif");
                    Gif.write(frames, span.frames(), FRAME_CENTIS, LAST_CENTIS, draft);
                    AtomicFile.publish(file, Files.readAllBytes(draft));
                }
            });
        });
    }

    /** Draws frames and shows the progress. The user can cancel between two frames. */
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
            window.onWindowThread(
                    () -> window.showNotice(new Notice(Notice.Severity.INFO, progress, Optional.of(cancel))));
            return FramePng.opaque(pictures.apply(span.moment(frame)));
        }
    }
}
