package org.clusterarium.app.cli.sim;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.clusterarium.app.cli.base.ProgressNotes;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.lab.LabArguments;
import org.clusterarium.app.engine.monitor.lab.RunCopy;
import org.clusterarium.app.engine.monitor.lab.TwinMaker;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.app.launch.StoryEntry;
import org.clusterarium.app.launch.WindowLauncher;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.observe.HostGrouping;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.observe.SnapshotAssembler;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualRun;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.chaos.StorySentence;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base of the commands that simulate a copy of a deployment, a saved simulation, or a new cluster. */
public abstract class SimulationCommand extends ServerCommand {
    private static final String SCENARIO_TEXT_PREFIX = "clusterarium-simulation";

    private static final int PINGS = 10;

    @Option(
            names = "--from",
            paramLabel = "HOST:PORT|FILE",
            description =
                    "Copy this deployment, or open a saved simulation or recording. Without it, a new cluster is simulated.")
    private @Nullable String from;

    @Option(names = "--seed", paramLabel = "S", description = "Seed for all random choices (default 1).")
    private @Nullable Long seed;

    @Mixin
    private final LabArguments shape = new LabArguments();

    /**
     * The scenario that the options name.
     *
     * @param repeatsFaults whether the faults of a recording happen again; otherwise the copy begins at its end
     */
    final Scenario scenario(boolean repeatsFaults) throws IOException {
        // --from is a simulation as text, a file, or an address. Use File: Path.of refuses HOST:PORT on Windows
        Optional<String> text = Optional.ofNullable(from)
                .filter(name -> name.startsWith(SCENARIO_TEXT_PREFIX) || new File(name).canRead());
        if (from != null && text.isEmpty() && !from.contains("://") && from.contains("/")) {
            throw usageError("There is no file " + from + ".");
        }
        Optional<ConnectionRequest> cluster =
                requestIfNamed(from == null || text.isPresent() ? List.of() : List.of(from));
        LabOptions lab = checked(shape::options);
        Scenario scenario = text.isPresent()
                ? read(text.get(), repeatsFaults)
                : cluster.isPresent() ? copy(connect(cluster.get(), ConnectionMode.OBSERVE, "")) : Scenario.of(lab, 1);
        // close the connections now, because the simulation may run for a long time
        close();
        return seed == null ? scenario : scenario.withSeed(seed);
    }

    private static Scenario read(String text, boolean repeatsFaults) throws IOException {
        if (text.contains(";") || !new File(text).isFile()) {
            return ScenarioText.read(text);
        }
        Path file = Path.of(text);
        if (FileKind.RECORDING.isNameOf(file)) {
            Recording recording = RecordingStore.load(file);
            Function<DeploymentSnapshot, Scenario> copy = moment -> TwinMaker.of(moment, Map.of(), LongStream.empty());
            return repeatsFaults
                    ? RunCopy.of(recording.timeline(), copy)
                    : copy.apply(recording.timeline().snapshotAt(recording.toMicros()));
        }
        try {
            return ScenarioText.read(TextFiles.read(file, InputLimit.SIMULATION_SIZE));
        } catch (MalformedTextException e) {
            throw e.in(text);
        }
    }

    private static Scenario copy(Session session) {
        ClusterSurvey survey = session.survey(Set.of());
        DeploymentSnapshot snapshot = SentinelViews.withSentinels(
                SnapshotAssembler.assemble(
                        DeploymentSnapshot.EMPTY, session.answers(), Surroundings.REMOTE, Time.REAL.nowMicros()),
                session.sentinels().with(survey.picture().watching().reports().trials()),
                ClusterTopology.EMPTY);
        return TwinMaker.of(
                HostGrouping.apply(snapshot, survey.picture().domains()),
                survey.observation().configuration(),
                roundTrips(session));
    }

    private static LongStream roundTrips(Session session) {
        LongStream.Builder micros = LongStream.builder();
        for (NodeObservation node : session.answers()) {
            for (int i = 0; i < PINGS; i++) {
                long start = System.nanoTime();
                session.ask(node.address(), "PING");
                micros.add((System.nanoTime() - start) / 1_000);
            }
        }
        return micros.build();
    }

    /** {@code sim show}. */
    @Command(name = "show", description = "Opens a simulation in the window.")
    public static final class Show extends SimulationCommand {

        @Override
        protected int run() throws IOException {
            WindowLauncher window = WindowLauncher.load();
            return window.hasDisplay(environment)
                    ? window.open(environment, console, scenario(false))
                    : console.failed("There is no display to show the simulation on; sim replay needs none.");
        }
    }

    /** {@code sim replay}. */
    @Command(name = "replay", description = "Runs a saved simulation without a window, and prints what happens.")
    public static final class Replay extends SimulationCommand {
        @Option(
                names = "--duration",
                paramLabel = "SECONDS",
                defaultValue = "30",
                description = "Simulated seconds after the last saved event (default ${DEFAULT-VALUE}).")
        private int seconds;

        /** Runs the simulation and prints the story. The printed trace hash lets the user compare two runs. */
        @Override
        protected int run() throws IOException {
            if (seconds < 0) {
                throw usageError("The duration must not be negative: " + seconds);
            }
            Scenario scenario = scenario(false);
            long until = TimeUnit.SECONDS.toMicros(seconds)
                    + (scenario.moments().isEmpty()
                            ? 0
                            : scenario.moments().getLast().atMicros());
            VirtualLab lab;
            String trace;
            try (ProgressNotes notes = new ProgressNotes(console, "Starting the nodes.")) {
                lab = VirtualLab.form(new VirtualLab.Options("replay", scenario));
                long lastSecond = TimeUnit.MICROSECONDS.toSeconds(until);
                for (long second = 1; second <= lastSecond; second++) {
                    notes.tell("Simulating second " + second + " of " + lastSecond + ".");
                    lab.runTo(TimeUnit.SECONDS.toMicros(second));
                }
                lab.runTo(until);
                notes.tell("Simulating it again for its trace.");
                trace = VirtualRun.trace(scenario, until);
            }
            List<StorySentence> story = new StoryFormatter(Locale.ENGLISH)
                    .sentences(FailoverStory.latest(lab.timeline(), lab.nowMicros()), lab.latest(), lab.timeline());

            ProbeReport writes = lab.latest().probe();
            console.printResult(
                    () -> new Document(StoryEntry.of(story), writes.acknowledged(), writes.refused(), trace), () -> {
                        story.forEach(sentence ->
                                console.printf("%8.3f s  %s%n", sentence.sinceFaultMicros() / 1e6, sentence.text()));

                        console.printf(
                                "%d writes were acknowledged, %d refused.%n", writes.acknowledged(), writes.refused());
                        console.println("trace " + trace);
                    });
            return 0;
        }
    }

    record Document(List<StoryEntry> story, long acknowledged, long refused, String traceHash) {}
}
