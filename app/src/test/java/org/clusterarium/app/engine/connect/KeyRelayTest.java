package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.support.TcpProxy;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Slots on their way from the first to the second of two real servers. */
class KeyRelayTest {
    private static final NodeReply NONE = new NodeReply.Int(0);

    private static TestDeployment cluster;
    private static ServerGateway gateway;

    @BeforeAll
    static void start() {
        cluster = TestDeployment.cluster(2, 0);
        gateway = new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION);
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            gateway.close();
            cluster.close();
        }
    }

    /** The second server imports the slot of these keys. */
    private static SlotRelay.Load load(String... keys) {
        int slot = HashSlot.of(keys[0].getBytes(StandardCharsets.UTF_8));
        assertThat(cluster.send(1, "CLUSTER", "SETSLOT", Integer.toString(slot), "IMPORTING", id(0)))
                .as("the first server owns the slot")
                .isEqualTo(NodeReply.Text.of("OK"));
        return new SlotRelay.Load(
                slot,
                Stream.of(keys).map(key -> key.getBytes(StandardCharsets.UTF_8)).toList());
    }

    /** Slots of the first server with a key each. */
    private static SlotRelay.Load[] loads(String name, int slots) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> name + i)
                .filter(key -> HashSlot.of(key.getBytes(StandardCharsets.UTF_8)) < HashSlot.COUNT / 2)
                .limit(slots)
                .peek(key -> cluster.send(0, "SET", key, "x"))
                .map(KeyRelayTest::load)
                .toArray(SlotRelay.Load[]::new);
    }

    private static String key(SlotRelay.Load load) {
        return new String(load.keys().get(0), StandardCharsets.UTF_8);
    }

    private static String id(int server) {
        return cluster.send(server, "CLUSTER", "MYID").text().orElseThrow();
    }

    private static List<NodeReply> relay(
            ClusterGateway by, NodeAddress source, NodeAddress target, SlotRelay.Load... loads) {
        return by.relay(new SlotRelay(source, target, new NodeId(id(1)), List.of(loads)))
                .toCompletableFuture()
                .join();
    }

    private static List<NodeReply> relay(SlotRelay.Load... loads) {
        return relay(gateway.forSteps(), source(), target(), loads);
    }

    private static NodeAddress source() {
        return cluster.addresses().get(0);
    }

    private static NodeAddress target() {
        return cluster.addresses().get(1);
    }

    private static NodeReply atTarget(String name, String... arguments) {
        cluster.send(1, "ASKING");
        return cluster.send(1, name, arguments);
    }

    private static boolean canRelay(ClusterGateway by) {
        return by.canRelay(source(), target()).toCompletableFuture().join();
    }

    @Test
    void aSlotGoesOverWithValuesAndTimesToLive() {
        cluster.send(0, "MSET", "{b}text", "x", "{b}mortal", "y");
        cluster.send(0, "PEXPIRE", "{b}mortal", "100000");
        cluster.send(0, "RPUSH", "{b}list", "1", "2");
        // on a busy machine the servers can seem far away for a moment
        Await.until("the servers are near enough", () -> canRelay(gateway.forSteps()));
        assertThat(gateway.forSteps()
                        .canRelay(source(), NodeAddress.of("127.0.0.1", 1))
                        .toCompletableFuture()
                        .join())
                .as("nobody is there")
                .isFalse();
        assertThat(relay(load("{b}text", "{b}gone", "{b}mortal", "{b}list"))).containsExactly(SlotRelay.DONE);
        assertThat(cluster.send(0, "GET", "{b}text").complaint()).startsWith("ASK ");
        assertThat(atTarget("GET", "{b}text")).isEqualTo(NodeReply.Text.of("x"));
        assertThat(atTarget("LLEN", "{b}list")).isEqualTo(new NodeReply.Int(2));
        assertThat(atTarget("PTTL", "{b}text")).isEqualTo(new NodeReply.Int(-1));
        assertThat(atTarget("PTTL", "{b}mortal"))
                .isInstanceOfSatisfying(
                        NodeReply.Int.class, left -> assertThat(left.value()).isBetween(1L, 100_000L));
    }

    @Test
    void textsOfADatabaseInWhichNothingExpiresLiveForEver() {
        assertThat(cluster.send(0, "INFO", "keyspace").text().orElseThrow()).doesNotContain("expires=1");
        SlotRelay.Load[] loads = loads("p", 70);
        assertThat(relay(loads)).as("by both hands").hasSize(70).containsOnly(SlotRelay.DONE);
        for (SlotRelay.Load load : loads) {
            assertThat(atTarget("GET", key(load))).isEqualTo(NodeReply.Text.of("x"));
            assertThat(atTarget("PTTL", key(load))).isEqualTo(new NodeReply.Int(-1));
        }
    }

    @Test
    void unlistedKeysStayAndAreReported() {
        cluster.send(0, "MSET", "{c}1", "x", "{c}new", "y");
        assertThat(relay(load("{c}1"))).containsExactly(SlotRelay.KEYS_LEFT);
        assertThat(cluster.send(0, "GET", "{c}new")).isEqualTo(NodeReply.Text.of("y"));
    }

    @Test
    void keysThatCannotMoveStayAndLeaveNoCopies() {
        cluster.send(0, "MSET", "{f}1", "x", "{f}2", "y");
        cluster.send(0, "MSET", "{g}small", "x", "{g}big", incompressible());
        SlotRelay.Load doubled = load("{f}1", "{f}2");
        atTarget("SET", "{f}2", "somebody's");
        assertThat(relay(doubled, load("{g}small", "{g}big"))).containsExactly(SlotRelay.DECLINED, SlotRelay.DECLINED);
        assertThat(cluster.send(0, "GET", "{f}1")).isEqualTo(NodeReply.Text.of("x"));
        assertThat(cluster.send(0, "GET", "{f}nothing")).as("not marked").isEqualTo(new NodeReply.Nil());
        assertThat(atTarget("EXISTS", "{f}1")).isEqualTo(NONE);
        assertThat(atTarget("GET", "{f}2")).isEqualTo(NodeReply.Text.of("somebody's"));
        assertThat(atTarget("EXISTS", "{g}small")).isEqualTo(NONE);
    }

    private static String incompressible() {
        return new SplittableRandom(1)
                .ints(1_500_000, '!', '~')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    @Test
    void aKeyThatChangesWhileItIsCopiedKeepsItsSlotWhereItIs() {
        cluster.send(0, "MSET", "{j}1", "old", "{j}2", "x");
        try (TcpProxy proxy = TcpProxy.to(target())) {
            proxy.when("RESTORE-ASKING", () -> cluster.send(0, "SET", "{j}1", "new"));
            assertThat(relay(gateway.forSteps(), source(), proxy.address(), load("{j}1", "{j}2")))
                    .containsExactly(SlotRelay.DECLINED);
        }
        assertThat(cluster.send(0, "GET", "{j}1")).isEqualTo(NodeReply.Text.of("new"));
        assertThat(atTarget("EXISTS", "{j}2")).isEqualTo(NONE);
    }

    @Test
    void slotsThatWouldGoTogetherStayTogetherIfAKeyOfOneChanges() {
        SlotRelay.Load[] loads = loads("q", 3);
        try (TcpProxy proxy = TcpProxy.to(target())) {
            proxy.when("RESTORE-ASKING", () -> cluster.send(0, "DEL", key(loads[1])));
            assertThat(relay(gateway.forSteps(), source(), proxy.address(), loads))
                    .hasSize(3)
                    .containsOnly(SlotRelay.DECLINED);
        }
        assertThat(cluster.send(0, "GET", key(loads[2]))).isEqualTo(NodeReply.Text.of("x"));
        for (SlotRelay.Load load : loads) {
            assertThat(atTarget("EXISTS", key(load))).isEqualTo(NONE);
        }
    }

    @Test
    void afterLosingTheSourcePendingKeysAreUnknownAndNoMoreAreSent() {
        SlotRelay.Load[] loads = loads("n", 100);
        try (TcpProxy proxy = TcpProxy.to(source())) {
            proxy.when("EXEC", proxy::close);
            assertThat(relay(gateway.forSteps(), proxy.address(), target(), loads))
                    .hasSizeLessThan(loads.length)
                    .allSatisfy(outcome -> assertThat(outcome).isInstanceOf(NodeReply.Unreachable.class));
        }
    }

    @Test
    void onlyAStepOfAPlanInOperateModeMayRelayKeys() {
        try (ServerGateway observer =
                new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            ClusterGateway steps = observer.forSteps();
            assertThat(canRelay(steps)).isFalse();
            assertThat(canRelay(gateway)).isFalse();
            SlotRelay.Load load = load("{k}");
            assertThatThrownBy(() -> relay(steps, source(), target(), load))
                    .hasCauseInstanceOf(CommandRefusedException.class);
        }
    }
}
