package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.views.doctor.HealthViewModel;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.ReplyLatencies;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code cluster check}, the collector and the window find the same on real servers, when each of them sees the servers for the first time. */
@Tag("slow")
class SameVerdictTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder;

    /** A state, and the kinds of the findings that are more than advice. */
    private record Verdict(HealthState state, Set<String> kinds) {
        static Verdict of(Health health) {
            return new Verdict(
                    health.state(),
                    health.findings().stream()
                            .filter(finding -> finding.state() != HealthState.HEALTHY)
                            .map(WireNames::of)
                            .collect(Collectors.toCollection(TreeSet::new)));
        }
    }

    /** @param kind a finding that the damage must cause */
    private record ClusterState(String kind, BiConsumer<SameVerdictTest, DamagedCluster> damage) {}

    private static Stream<Named<ClusterState>> clusterStates() {
        return Stream.of(
                state("no damage", "MasterWithoutReplica", (test, sick) -> {}),
                state("a slot without owner", "SlotsWithoutOwner", (test, sick) -> sick.unassign(sick.emptySlot(0))),
                state("a migrating slot", "SlotOpen", (test, sick) -> sick.migrating(sick.fullSlot(0), 0, 1)),
                state("an importing slot", "SlotOpen", (test, sick) -> sick.importing(sick.fullSlot(0), 1, 0)),
                state("a stopped reshard", "OperationUnfinished", SameVerdictTest::stopReshard),
                state(
                        "a dead replica",
                        "NodeFailed",
                        (test, sick) -> sick.cluster.server(3).kill()),
                state(
                        "a dead master",
                        "SlotsOfFailedOwner",
                        (test, sick) -> sick.cluster.server(2).kill()),
                state(
                        "a setting that differs",
                        "ConfigurationDiffers",
                        (test, sick) -> sick.must(1, "CONFIG", "SET", "cluster-node-timeout", "9000")),
                state(
                        "too few replicas",
                        "TooFewReplicas",
                        (test, sick) -> sick.must(2, "CONFIG", "SET", "min-replicas-to-write", "1")),
                state("full memory", "MemoryFull", (test, sick) -> sick.must(0, "CONFIG", "SET", "maxmemory", "1")));
    }

    private static Named<ClusterState> state(
            String name, String kind, BiConsumer<SameVerdictTest, DamagedCluster> damage) {
        return Named.of(name, new ClusterState(kind, damage));
    }

    @ParameterizedTest
    @MethodSource("clusterStates")
    void inACluster(ClusterState state) {
        try (DamagedCluster sick = new DamagedCluster(TestDeployment.cluster(DamagedCluster.MASTERS, 2))) {
            state.damage().accept(this, sick);

            assertAllFind(state.kind(), sick.cluster.server(0));
        }
    }

    /** @param kind a finding that the damage must cause */
    private record PairState(String kind, BiConsumer<RedisProcess, RedisProcess> damage) {}

    private static Stream<Named<PairState>> pairStates() {
        return Stream.of(
                Named.of("no damage", new PairState("NoAutomaticFailover", (master, replica) -> {})),
                Named.of(
                        "a replica that is gone", new PairState("ReplicaMissing", (master, replica) -> replica.kill())),
                Named.of("a replica that cannot log in", new PairState("ReplicaLinkDown", (master, replica) -> {
                    send(replica, "CONFIG", "SET", "masterauth", "wrong");
                    send(master, "CLIENT", "KILL", "TYPE", "replica");
                })),
                Named.of(
                        "too few replicas",
                        new PairState(
                                "TooFewReplicas",
                                (master, replica) -> send(master, "CONFIG", "SET", "min-replicas-to-write", "2"))),
                Named.of(
                        "full memory",
                        new PairState(
                                "MemoryFull", (master, replica) -> send(master, "CONFIG", "SET", "maxmemory", "1"))));
    }

    @ParameterizedTest
    @MethodSource("pairStates")
    void forAMasterWithAReplica(PairState state) {
        try (RedisProcess master = RedisProcess.start("--repl-diskless-sync-delay", "0");
                RedisProcess replica = RedisProcess.start(
                        "--replicaof", "127.0.0.1", "" + master.address().port())) {
            Await.until("the replica follows", () -> replica.log().contains("Finished with success"));
            // the program remembers from this check that the two belong together
            check(master);
            state.damage().accept(master, replica);

            assertAllFind(state.kind(), master);
        }
    }

    private static void send(RedisProcess server, String name, String... arguments) {
        try (ServerGateway admin = new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.REMOTE)) {
            assertThat(admin.ask(server.address(), NodeCommand.of(name, arguments))
                            .isOk())
                    .isTrue();
        }
    }

    /** Leaves the journal of a reshard whose process died when its first step had begun. */
    private void stopReshard(DamagedCluster sick) {
        ClusterTopology now = sick.view(0);
        Plan plan = ReshardPlanner.plan(
                ClusterPicture.of(now), new ReshardRequest.Number(new NodeId(sick.id(1)), 10, List.of()));
        Operation operation = OperationJournals.prepare(plan, now, Operation.DEFAULT_SLOTS_PER_STEP);
        try (JournalFile journal = new OperationJournals(journals(), problem -> {}).begin(operation)) {
            journal.append(new OperationEvent.Begun(0), System.currentTimeMillis());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path journals() {
        return folder.resolve("state").resolve("operations");
    }

    private void assertAllFind(String kind, RedisProcess seed) {
        AtomicReference<List<?>> seen = new AtomicReference<>(List.of());
        Await.until(() -> "the command finds " + kind + ": " + seen, () -> {
            Verdict command = check(seed);
            seen.set(List.of(command));
            return command.kinds().contains(kind);
        });
        try (RemoteSession ofCollector = open(seed);
                RemoteSession ofWindow = open(seed);
                FleetWatch collector = new FleetWatch(name -> AlarmSuppression.NONE)) {
            collector.watch(List.of(ofCollector));
            Window window = new Window(ofWindow);
            Await.until(() -> "command, collector and window agree: " + seen, () -> {
                Optional<Verdict> command = Optional.of(check(seed));
                Optional<Verdict> collected = collector.now().stream()
                        .findFirst()
                        .map(status -> Verdict.of(status.verdict().health()));
                seen.set(List.of(command, collected, window.verdict()));
                return Set.copyOf(seen.get()).size() == 1;
            });
        }
    }

    private Verdict check(RedisProcess seed) {
        Commands commands = new Commands(folder);
        commands.execute("cluster", "check", seed.address().hostAndPort(), "--json");
        JsonNode answer = JSON.readTree(commands.out());
        return new Verdict(
                HealthState.valueOf(answer.path("state").asString()),
                answer.path("findings")
                        .valueStream()
                        .filter(finding -> !finding.path("state").asString().equals("HEALTHY"))
                        .map(finding -> finding.path("kind").asString())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private RemoteSession open(RedisProcess seed) {
        ConnectionSettings settings = ConnectionSettings.to("shop", List.of(seed.address()));
        return Sessions.watch(
                settings,
                SecretSupplier.NONE,
                Optional.empty(),
                Tunnel.NONE,
                Audits.inTemporaryFolder(settings),
                Optional.of(place -> OperationService.on(place, journals())));
    }

    /** The view model of the window, with a frame at each question. */
    private static final class Window {
        private final Queue<Runnable> later = new ConcurrentLinkedQueue<>();
        private final MomentViewModel moment = new MomentViewModel();
        private final HealthViewModel health =
                new HealthViewModel(moment, new ReplyLatencies(moment), Optional::empty, Optional::empty, later::add);
        private long frameNanos = System.nanoTime();

        Window(RemoteSession session) {
            moment.deployment().set(Optional.of(session));
        }

        Optional<Verdict> verdict() {
            long elapsedMicros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - frameNanos);
            frameNanos = System.nanoTime();
            moment.pulse(elapsedMicros);
            health.pulse(elapsedMicros);
            for (Runnable task = later.poll(); task != null; task = later.poll()) {
                task.run();
            }
            return health.verdict().get().map(standing -> Verdict.of(standing.health()));
        }
    }
}
