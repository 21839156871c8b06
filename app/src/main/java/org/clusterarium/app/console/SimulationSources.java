package org.clusterarium.app.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import org.clusterarium.app.servers.lab.RunCopy;
import org.clusterarium.app.servers.lab.TwinMaker;
import org.clusterarium.app.servers.survey.WallClock;
import org.clusterarium.app.storage.RecordingStore;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.observe.SnapshotAssembler;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;

/** Finds the scenario that a command line means. */
public final class SimulationSources {
    private static final int PINGS = 10;

    private final ClusterJob job;
    private final Jobs.Console console;
    private final boolean repeatsFaults;

    /** @param repeatsFaults whether the faults of a recording happen again; otherwise a copy begins with its end */
    public SimulationSources(ClusterJob job, Jobs.Console console, boolean repeatsFaults) {
        this.job = job;
        this.console = console;
        this.repeatsFaults = repeatsFaults;
    }

    /** Does something with the scenario; returns its exit code, or 1 if there is no such scenario. */
    public int with(SimulationSource source, ToIntFunction<Scenario> work) {
        try {
            if (source.text().isPresent()) {
                return work.applyAsInt(seeded(read(source.text().get()), source));
            }
            if (source.cluster().isPresent()) {
                List<Scenario> copies = new ArrayList<>();
                int exit = job.look(source.cluster().get(), ConnectionMode.OBSERVE, "", look -> {
                    copies.add(copy(look));
                    return 0;
                });
                return copies.isEmpty() ? exit : work.applyAsInt(seeded(copies.getFirst(), source));
            }
            return work.applyAsInt(seeded(Scenario.of(source.shape(), 1), source));
        } catch (IOException e) {
            return console.failed(ClusterJob.words(e));
        } catch (IllegalArgumentException | IllegalStateException | MalformedTextException e) {
            return console.failed(String.valueOf(e.getMessage()));
        }
    }

    private static Scenario seeded(Scenario scenario, SimulationSource source) {
        return source.seed().map(scenario::withSeed).orElse(scenario);
    }

    private Scenario read(String text) throws IOException {
        Path file = text.contains(";") ? Path.of("") : Path.of(text);
        if (!Files.isRegularFile(file)) {
            return ScenarioText.read(text);
        }
        if (FileKind.RECORDING.isNameOf(file)) {
            Recording recording = RecordingStore.load(file);
            Function<DeploymentSnapshot, Scenario> copy = moment -> TwinMaker.of(moment, Map.of(), LongStream.empty());
            return repeatsFaults
                    ? RunCopy.of(recording.timeline(), copy)
                    : copy.apply(recording.timeline().snapshotAt(recording.toMicros()));
        }
        return ScenarioText.read(Files.readString(file));
    }

    private static Scenario copy(ClusterJob.Connected look) {
        DeploymentSnapshot seen = SentinelViews.withSentinels(
                SnapshotAssembler.assemble(
                        DeploymentSnapshot.EMPTY, look.answers(), Surroundings.REMOTE, WallClock.micros()),
                look.sentinels());
        return TwinMaker.of(seen, look.closer(Set.of()).observation().configuration(), roundTrips(look));
    }

    private static LongStream roundTrips(ClusterJob.Connected look) {
        LongStream.Builder micros = LongStream.builder();
        for (NodeObservation node : look.answers()) {
            for (int i = 0; i < PINGS; i++) {
                long start = System.nanoTime();
                look.gateway().watcher().ask(node.address(), NodeCommand.of("PING"));
                micros.add((System.nanoTime() - start) / 1_000);
            }
        }
        return micros.build();
    }
}
