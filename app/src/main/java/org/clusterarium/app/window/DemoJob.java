package org.clusterarium.app.window;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.app.engine.monitor.poll.ClusterSession;
import org.clusterarium.app.engine.session.FreePorts;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.launch.Console;
import org.clusterarium.app.launch.StoryEntry;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.lesson.FailoverScript;
import org.clusterarium.model.lesson.FailoverScript.Moment;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.chaos.StorySentence;
import org.clusterarium.views.shell.WindowSettings;

/** The demo without a display: runs the real window on JavaFX's headless platform, with a real lab. */
final class DemoJob {
    private static final String NAME = "three hosts";
    private static final String RECORDING = "failover" + RecordingStore.SUFFIX;

    private final Path folder;
    private final Console console;

    DemoJob(Path folder, Console console) {
        this.folder = folder;
        this.console = console;
    }

    /** Returns 0 if the cluster healed and everything was written, 1 otherwise. */
    int run(LabOptions options) {
        say("Starting " + options.nodes() + " nodes on " + options.hosts() + " hosts …");
        try (LabSession lab = FreePorts.start(NAME, options, port -> say(FreePorts.notice(options, port)))) {
            return play(lab, options);
        } catch (LabStartException | WindowException e) {
            return console.failed(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return console.failed("the demo's files could not be written: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private int play(LabSession lab, LabOptions options) throws InterruptedException, IOException {
        WindowHost host = WindowHost.open(() -> WindowSettings.DEFAULT, window -> {}, () -> {});
        try {
            ClusterSession cluster = lab.cluster();
            host.window().onWindowThread(() -> host.window().watch(cluster));
            say("Cluster formed. Writing to every slot; then " + FailoverScript.VICTIM + " dies.");
            FrameWriter frames = new FrameWriter(host, folder);
            new FailoverDemo(cluster, frames, Duration.ofMillis(options.nodeTimeoutMillis())).play();
            Path recording = folder.resolve(RECORDING);
            RecordingStore.save(cluster, recording);
            finish(cluster, frames.written(), recording);
            return 0;
        } finally {
            host.close();
        }
    }

    private void finish(ClusterSession cluster, List<Path> frames, Path recording) {
        Optional<FailoverStory> story = FailoverStory.latest(cluster.timeline(), cluster.nowMicros());
        StoryFormatter formatter = new StoryFormatter(Locale.ENGLISH);
        List<StorySentence> sentences = formatter.sentences(story, cluster.latest());
        ProbeReport writes = cluster.latest().probe();
        console.printResult(
                () -> new Document(
                        StoryEntry.of(sentences),
                        writes.acknowledged(),
                        writes.refused(),
                        writes.lost(),
                        frames,
                        recording),
                () -> {
                    story.ifPresent(found -> console.out().print(formatter.asText(found, sentences, cluster.latest())));
                    frames.forEach(frame -> console.println("Frame      " + frame));
                    console.println("Recording  " + recording);
                });
    }

    record Document(
            List<StoryEntry> story,
            long acknowledged,
            long refused,
            OptionalLong lost,
            List<Path> frames,
            Path recording) {}

    private void say(String text) {
        if (!console.json()) {
            console.println(text);
        }
    }

    /** Plays the failover of the demo, and takes a frame of the window at each of its moments. */
    static final class FailoverDemo {
        private static final Duration SLACK = Duration.ofSeconds(15);

        private final FailoverScript script;
        private final FrameWriter frames;
        private final Duration timeout;
        private volatile Optional<Throwable> failure = Optional.empty();

        /** @param nodeTimeout the lab's node timeout; each wait is limited to three times this, plus 15 s */
        FailoverDemo(Deployment lab, FrameWriter frames, Duration nodeTimeout) {
            this.script = new FailoverScript(lab, reason -> failure = Optional.of(reason));
            this.frames = frames;
            this.timeout = nodeTimeout.multipliedBy(3).plus(SLACK);
        }

        /** @throws WindowException if the cluster does not heal in time */
        void play() throws InterruptedException, IOException {
            for (Moment moment : Moment.values()) {
                Timeout.until(moment.text(), timeout, () -> failure.isPresent() || script.reaches(moment));
                if (failure.isPresent()) {
                    throw new WindowException(String.valueOf(failure.get().getMessage()));
                }
                frames.take((moment.ordinal() + 1) + "-"
                        + moment.name().toLowerCase(Locale.ROOT).replace('_', '-'));
            }
        }
    }

    /** Takes pictures of the window into a folder. */
    static final class FrameWriter {
        private final WindowHost window;
        private final Path folder;
        private final List<Path> written = new ArrayList<>();

        FrameWriter(WindowHost window, Path folder) {
            this.window = window;
            this.folder = folder;
        }

        /** Writes {@code frame-<name>.png} with what the window shows now. */
        void take(String name) throws IOException {
            Path file = folder.resolve("frame-" + name + ".png");
            FramePng.write(window.picture(), file);
            written.add(file);
        }

        List<Path> written() {
            return List.copyOf(written);
        }
    }

    /** Waits for something to become true, within a time. */
    static final class Timeout {
        private static final long STEP_MILLIS = 10;

        private Timeout() {}

        /**
         * Returns as soon as the condition holds.
         *
         * @throws WindowException if it does not within the time
         */
        static void until(String what, Duration atMost, BooleanSupplier condition) throws InterruptedException {
            long deadline = System.nanoTime() + atMost.toNanos();
            while (!condition.getAsBoolean()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new WindowException("Waited " + atMost.toSeconds() + " s in vain until " + what);
                }
                TimeUnit.MILLISECONDS.sleep(STEP_MILLIS);
            }
        }
    }
}
