package org.clusterarium.app.cli.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.LyingProxy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.lab.OperatorConnection;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * For each kind of step that changes something, a proxy answers OK and drops the command. The operation must not end with [OK]. Without the proxy, the same operation
 * must. Steps wait up to a minute for their result, so this test runs at night.
 */
@Tag("nightly")
@Execution(CONCURRENT)
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class DroppedStepsTest {
    /** Lies in slot 0, which the first master has. */
    private static final String KEY = "{3560}";

    private static final SlotSet SLOT = SlotSet.parse("0");
    private static final int REPLICA = 3;
    private static final int SPARE = 4;
    /** They only wait, or ask a person or Kubernetes. */
    private static final Set<Class<?>> WAITING = Set.of(
            PlanStep.AwaitAgreement.class,
            PlanStep.AwaitReplica.class,
            PlanStep.AwaitClients.class,
            PlanStep.AwaitReturn.class,
            PlanStep.HandOver.class,
            PlanStep.Evict.class,
            PlanStep.VerifyRestart.class,
            SentinelStep.Restart.class,
            PlanStep.SaveData.class,
            PlanStep.SaveTopology.class);

    /** Steps on three masters, a replica of the first, and a spare node. */
    enum InCluster {
        MOVE_SLOTS(
                PlanStep.MoveSlots.class,
                "CLUSTER SETSLOT \\d+ NODE",
                on -> new PlanStep.MoveSlots(new SlotMove(on.id(0), on.id(1), SLOT))),
        MOVE_FULL_SLOTS(PlanStep.MoveSlots.class, "MIGRATE", on -> {
            // more keys than are relayed, so that they travel by MIGRATE
            IntStream.range(0, 300).forEach(i -> on.send(0, "SET " + KEY + i + " 1"));
            return new PlanStep.MoveSlots(new SlotMove(on.id(0), on.id(1), SLOT));
        }),
        MOVE_KEYS(PlanStep.MoveKeys.class, "MIGRATE", on -> new PlanStep.MoveKeys(on.withStrayKey(), on.id(0), SLOT)),
        DELETE_COPIES(PlanStep.DeleteCopies.class, "DEL ", on -> {
            on.send(0, "SET " + KEY + " 1");
            return new PlanStep.DeleteCopies(on.withStrayKey(), on.id(0), SLOT, false);
        }),
        ADD_SLOTS(PlanStep.AddSlots.class, "CLUSTER ADDSLOTS", on -> {
            List.of(0, 1, 2, REPLICA).forEach(node -> on.send(node, "CLUSTER DELSLOTS 0"));
            return new PlanStep.AddSlots(on.id(0), SLOT);
        }),
        CLAIM_SLOTS(PlanStep.ClaimSlots.class, "CLUSTER ADDSLOTS", on -> {
            // a claim is refused while the owner claims the slot too
            on.send(0, "CLUSTER DELSLOTS 0");
            return new PlanStep.ClaimSlots(on.id(1), SLOT);
        }),
        YIELD_SLOTS(
                PlanStep.YieldSlots.class, "CLUSTER DELSLOTS", on -> new PlanStep.YieldSlots(on.id(0), on.id(1), SLOT)),
        CLOSE_SLOTS(PlanStep.CloseSlots.class, "CLUSTER SETSLOT", on -> {
            on.send(1, "CLUSTER SETSLOT 0 IMPORTING " + on.id(0).value());
            return new PlanStep.CloseSlots(on.id(1), SLOT);
        }),
        DELETE_SLOTS(PlanStep.DeleteSlots.class, "CLUSTER DELSLOTS", on -> new PlanStep.DeleteSlots(on.id(0), SLOT)),
        EPOCH(
                PlanStep.SetConfigEpoch.class,
                "CLUSTER SET-CONFIG-EPOCH",
                on -> new PlanStep.SetConfigEpoch(on.id(SPARE), 9)),
        MEET(PlanStep.Meet.class, "CLUSTER MEET", on -> new PlanStep.Meet(on.id(SPARE), on.id(0))),
        FUNCTIONS(PlanStep.CopyFunctions.class, "FUNCTION LOAD", on -> {
            on.cluster.send(
                    0, "FUNCTION", "LOAD", "#!lua name=shop\nredis.register_function('one', function() return 1 end)");
            return new PlanStep.CopyFunctions(on.id(0), on.id(1));
        }),
        REPLICATE(
                PlanStep.Replicate.class, "CLUSTER REPLICATE", on -> new PlanStep.Replicate(on.id(REPLICA), on.id(1))),
        FAILOVER(
                PlanStep.Failover.class,
                "CLUSTER FAILOVER",
                on -> new PlanStep.Failover(on.id(REPLICA), on.id(0), FailoverMode.ORDERLY)),
        FORGET(
                PlanStep.Forget.class,
                "CLUSTER FORGET",
                on -> new PlanStep.Forget(on.id(REPLICA), List.of(on.id(0), on.id(1), on.id(2)))),
        RESET(PlanStep.Reset.class, "CLUSTER RESET", on -> new PlanStep.Reset(on.id(REPLICA), true)),
        DROP_COPIES(PlanStep.DropCopies.class, "FLUSHALL", on -> {
            on.send(SPARE, "CLUSTER ADDSLOTSRANGE 0 16383");
            Await.until(
                    "the spare takes a key",
                    () -> on.send(SPARE, "SET " + KEY + " 1").isOk());
            return new PlanStep.DropCopies(on.id(SPARE), true, List.of(on.id(0), on.id(1), on.id(2)));
        }),
        CONFIGURE(
                PlanStep.Configure.class,
                "CONFIG SET",
                on -> new PlanStep.Configure(on.id(0), "hz", "20", "10", true, true)),
        SHUTDOWN(PlanStep.Shutdown.class, "SHUTDOWN", on -> new PlanStep.Shutdown(on.id(REPLICA)));

        private final Class<?> kind;
        private final String dropped;

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final Function<Servers, PlanStep> step;

        InCluster(Class<?> kind, String dropped, Function<Servers, PlanStep> step) {
            this.kind = kind;
            this.dropped = dropped;
            this.step = step;
        }
    }

    /** Commands on a master {0}, its replica {1}, and a Sentinel {2}. */
    enum WithSentinel {
        FAILOVER(SentinelStep.FailOver.class, "SENTINEL FAILOVER", "sentinel failover {2} shop"),
        PREFER(SentinelStep.Prefer.class, "CONFIG SET", "sentinel failover {2} shop --to {3}"),
        MONITOR(SentinelStep.Monitor.class, "SENTINEL MONITOR", "sentinel monitor {2} billing {4} 1"),
        REMOVE(SentinelStep.Remove.class, "SENTINEL REMOVE", "sentinel remove {2} shop"),
        SET(SentinelStep.Set.class, "SENTINEL SET", "sentinel set {2} shop down-after-milliseconds 5000"),
        RESET(SentinelStep.Reset.class, "SENTINEL RESET", "sentinel reset {2}");

        private final Class<?> kind;
        private final String dropped;
        private final String line;

        WithSentinel(Class<?> kind, String dropped, String line) {
            this.kind = kind;
            this.dropped = dropped;
            this.line = line;
        }
    }

    private record Servers(TestDeployment cluster, List<NodeAddress> addresses) {
        NodeReply send(int server, String line) {
            return DroppedStepsTest.send(addresses.get(server), line);
        }

        NodeId id(int server) {
            return new NodeId(send(server, "CLUSTER MYID").exact());
        }

        /** The second master, with a key of a slot that it does not own. */
        NodeId withStrayKey() {
            send(1, "CLUSTER SETSLOT 0 IMPORTING " + id(0).value());
            try (OperatorConnection connection = new OperatorConnection(addresses.get(1))) {
                connection.call(NodeCommand.of("ASKING"));
                assertThat(connection.call(NodeCommand.of("SET", KEY, "1")).isOk())
                        .isTrue();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return id(1);
        }

        Plan plan(PlanStep step) {
            ClusterTopology now =
                    ClusterNodesParser.parse(send(0, "CLUSTER NODES").exact());
            List<PlannedNode> nodes = new ArrayList<>();
            for (int i = 0; i < addresses.size(); i++) {
                nodes.add(new PlannedNode(id(i), addresses.get(i), "host"));
            }
            return new Plan(Plan.PlanKind.FIX, DeploymentIdentity.of(now), nodes, List.of(step));
        }
    }

    private static NodeReply send(NodeAddress server, String line) {
        try (OperatorConnection connection = new OperatorConnection(server)) {
            return connection.call(NodeCommand.of((Object[]) line.split(" ")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param line with {0}, {1} … for the addresses */
    private static void assertOkOnlyIfDone(String dropped, String line, List<NodeAddress> servers, Path folder)
            throws Exception {
        assertOkOnlyIfDone(dropped, line, "", servers, folder);
    }

    /** @param typed answers the questions of the operation */
    private static void assertOkOnlyIfDone(
            String dropped, String line, String typed, List<NodeAddress> servers, Path folder) throws Exception {
        byte[] input = typed.getBytes(StandardCharsets.UTF_8);
        String filled = line;
        for (int i = 0; i < servers.size(); i++) {
            filled = filled.replace("{" + i + "}", servers.get(i).hostAndPort());
        }
        List<String> words = List.of((filled + " --yes").split(" "));
        Commands deceived = new Commands(folder.resolve("deceived"));
        try (LyingProxy proxy = new LyingProxy(dropped)) {
            deceived.execute(
                    new ByteArrayInputStream(input),
                    Stream.concat(words.stream(), proxy.before(servers).stream())
                            .toArray(String[]::new));

            assertThat(proxy.dropped()).as(deceived.said()).isPositive();
            assertThat(deceived.said()).doesNotContain("[OK]");
        }
        Commands honest = new Commands(folder.resolve("honest"));
        honest.execute(new ByteArrayInputStream(input), words.toArray(String[]::new));
        assertThat(honest.said()).contains("[OK]");
    }

    /** Two servers that start at the same time could choose the same free port. */
    private static synchronized <T> T alone(Supplier<T> start) {
        return start.get();
    }

    private static RedisProcess server(String... options) {
        return alone(() -> RedisProcess.start(options));
    }

    private static TestDeployment cluster(int replicas) {
        return alone(() -> TestDeployment.cluster(3, replicas, "--cluster-node-timeout", "15000"));
    }

    @ParameterizedTest
    @EnumSource
    void inACluster(InCluster row, @TempDir Path folder) throws Exception {
        try (TestDeployment cluster = cluster(1);
                RedisProcess spare = server("--cluster-enabled", "yes")) {
            Servers servers = new Servers(
                    cluster,
                    Stream.concat(cluster.addresses().stream(), Stream.of(spare.address()))
                            .toList());
            PlanStep step = row.step.apply(servers);
            Path file = folder.resolve("plan");
            PlanStore.save(servers.plan(step), file);

            assertThat(step).isInstanceOf(row.kind);
            assertOkOnlyIfDone(row.dropped, "cluster apply " + file + " {0}", servers.addresses(), folder);
        }
    }

    @ParameterizedTest
    @EnumSource
    void withASentinel(WithSentinel row, @TempDir Path folder) throws Exception {
        try (RedisProcess master = server();
                RedisProcess replica = replicaOf(master);
                RedisProcess second = replicaOf(master);
                RedisProcess other = server();
                RedisProcess sentinel = sentinelOf(master, folder)) {
            Await.until(
                    "the Sentinel has watched both replicas for a while",
                    () -> send(sentinel.address(), "SENTINEL REPLICAS shop").items().stream()
                                    .filter(one -> Long.parseLong(one.fields()
                                                    .get("role-reported-time")
                                                    .exact())
                                            > 2_000)
                                    .count()
                            == 2);

            assertOkOnlyIfDone(
                    row.dropped,
                    row.line,
                    Stream.of(master, replica, sentinel, second, other)
                            .map(RedisProcess::address)
                            .toList(),
                    folder);
        }
    }

    private static RedisProcess sentinelOf(RedisProcess master, Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("sentinel.conf"),
                "sentinel monitor shop 127.0.0.1 " + master.address().port() + " 1\n");
        return alone(() -> RedisProcess.startSentinel(file));
    }

    private static RedisProcess replicaOf(RedisProcess master) {
        RedisProcess replica = server(
                "--replicaof", "127.0.0.1", Integer.toString(master.address().port()));
        Await.until(
                "the replica follows",
                () -> send(replica.address(), "INFO").exact().contains("master_link_status:up"));
        return replica;
    }

    @Test
    void aDetach(@TempDir Path folder) throws Exception {
        try (RedisProcess master = server();
                RedisProcess replica = replicaOf(master)) {
            assertOkOnlyIfDone(
                    "REPLICAOF", "cluster remove-node {0} {1}", List.of(master.address(), replica.address()), folder);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ACL SETUSER app #", "CONFIG SET masterauth", "ACL SETUSER app resetpass"})
    void aChangeOfAPassword(String dropped, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("redis.conf"), "user app on >before ~* &* +@all\nmasteruser app\nmasterauth before\n");
        Path next = Files.writeString(folder.resolve("next"), "afterwards");
        try (RedisProcess server = alone(() -> RedisProcess.startWithFile(file))) {
            assertOkOnlyIfDone(
                    dropped,
                    "cluster change-password {0} --of app --new-pass-file " + next,
                    "yes\n",
                    List.of(server.address()),
                    folder);
        }
    }

    @Test
    void anImport(@TempDir Path folder) throws Exception {
        try (TestDeployment cluster = cluster(0);
                RedisProcess source = server()) {
            send(source.address(), "SET " + KEY + " 1");
            List<NodeAddress> servers = Stream.concat(cluster.addresses().stream(), Stream.of(source.address()))
                    .toList();

            assertOkOnlyIfDone("MIGRATE", "cluster import {0} --from {3} --copy", servers, folder);
        }
    }

    @Test
    void aRestore(@TempDir Path folder) throws Exception {
        try (TestDeployment cluster = cluster(0)) {
            cluster.send(0, "SET", KEY, "1");
            Path backup = folder.resolve("backup");
            assertThat(new Commands(folder)
                            .execute(
                                    "cluster",
                                    "backup",
                                    cluster.addresses().getFirst().hostAndPort(),
                                    backup.toString(),
                                    "--yes"))
                    .isZero();
            cluster.everywhere("FLUSHALL");

            assertOkOnlyIfDone("MSET|RESTORE", "cluster restore " + backup + " {0}", cluster.addresses(), folder);
        }
    }

    @Test
    void everyKindOfStepIsTriedOrChangesNothing() {
        List<Class<?>> known = new ArrayList<>(WAITING);
        known.addAll(List.of(
                PlanStep.Detach.class,
                PlanStep.ImportKeys.class,
                PlanStep.RestoreData.class,
                PlanStep.ChangePassword.class));
        // the proxy cannot look into TLS. CredentialCommandsTest has servers that answer OK and keep their certificate
        known.add(PlanStep.ReloadCertificate.class);
        Stream.of(InCluster.values()).forEach(row -> known.add(row.kind));
        Stream.of(WithSentinel.values()).forEach(row -> known.add(row.kind));

        assertThat(kinds(PlanStep.class)).hasSameElementsAs(known);
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(DroppedStepsTest::kinds)
                : Stream.of(type);
    }
}
