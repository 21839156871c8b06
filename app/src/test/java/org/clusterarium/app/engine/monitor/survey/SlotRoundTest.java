package org.clusterarium.app.engine.monitor.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.survey.NodeQueries.RequestPace;
import org.clusterarium.app.engine.monitor.survey.SlotMeasurement.TrafficSample;
import org.clusterarium.app.engine.monitor.survey.SlotRound.SlotBoard;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.support.DatabaseCluster;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.model.watch.SlotReadings.Gap;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;

class SlotRoundTest {
    private static final NodeAddress A = new NodeAddress("127.0.0.1", 7_001, 0);
    private static final NodeAddress B = new NodeAddress("127.0.0.1", 7_002, 0);

    private final AtomicLong nowMicros = new AtomicLong(1_000_000);

    @Test
    void keysAndMemoryOfEverySlotAreFoundOnServersWithoutSlotStats() {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            int slot = HashSlot.of("user:1".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            int owner = slot < HashSlot.COUNT / 2 ? 0 : 1;
            for (int i = 0; i < 7; i++) {
                cluster.send(owner, "SET", "{user:1}" + i, "x".repeat(10_000));
            }
            List<SlotRound.Owner> owners = List.of(
                    new SlotRound.Owner(cluster.addresses().get(0), half(0)),
                    new SlotRound.Owner(cluster.addresses().get(1), half(1)));

            SlotReadings keys = round(gateway.forPolling(), Measure.KEYS, owners);
            assertThat(keys.known()).isEqualTo(HashSlot.COUNT);
            assertThat(keys.value(slot)).isEqualTo(7);
            assertThat(keys.sum(SlotSet.ALL)).isEqualTo(7);
            assertThat(keys.isEstimate()).isFalse();

            SlotReadings bytes = round(gateway.forPolling(), Measure.BYTES, owners);
            assertThat(bytes.value(slot)).isBetween(70_000L, 100_000L);
            assertThat(bytes.isEstimate()).isTrue();

            SlotReadings traffic = round(gateway.forPolling(), Measure.TRAFFIC, owners);
            assertThat(traffic.known()).isZero();
            assertThat(traffic.gap()).contains(Gap.NOT_OFFERED);
        }
    }

    /** The server counts those of the database that the connection has chosen. */
    @Test
    void keysOfEveryDatabaseCount() {
        int slot = HashSlot.of("tag".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
        try (DatabaseCluster cluster = new DatabaseCluster(3, 3);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            NodeAddress first = cluster.addresses().get(0);
            SlotMeasurement slots = new SlotMeasurement(
                    new NodeQueries(gateway.forPolling(), Time.REAL, ExchangeListener.NONE), first, SlotSet.ALL);
            SlotSet asked = SlotSet.ofSlots(List.of(slot));
            assertThat(slots.count(asked)).hasValue(Map.of(slot, 0L));
            cluster.put(1, "{tag}second");
            cluster.put(2, "{tag}third");
            assertThat(slots.count(asked)).hasValue(Map.of(slot, 2L));
        }
    }

    @Test
    void oneBigKeyDoesNotCountForAllKeysOfItsSlot() {
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            List<Integer> slots = new ArrayList<>();
            for (int tag = 0; tag < 5; tag++) {
                slots.add(HashSlot.of(Integer.toString(tag).getBytes(java.nio.charset.StandardCharsets.US_ASCII)));
                for (int i = 0; i < 10; i++) {
                    cluster.send(0, "SET", "{" + tag + "}" + i, "small");
                }
            }
            // servers name it first, whether they go by age or by name, so that it is in the sample
            cluster.send(0, "SET", "{3}", "x".repeat(1_000_000));

            SlotReadings bytes = round(
                    gateway.forPolling(),
                    Measure.BYTES,
                    List.of(new SlotRound.Owner(cluster.addresses().get(0), SlotSet.ofSlots(slots))));
            assertThat(bytes.value(slots.get(3))).isBetween(1_000_000L, 1_500_000L);
            assertThat(bytes.value(slots.get(0))).isBetween(100L, 2_000L);
        }
    }

    @Test
    void trafficIsTheDifferenceOfTwoWalksPerSecond() {
        Accountant server = new Accountant(true);
        SlotBoard board = new SlotBoard(Measure.TRAFFIC);
        walk(server, board, List.of(new SlotRound.Owner(A, half(0))));
        assertThat(board.readings().known()).as("one sum tells no rate").isZero();

        server.bytesPerSlot = 5_000;
        nowMicros.addAndGet(2_000_000);
        walk(server, board, List.of(new SlotRound.Owner(A, half(0))));

        assertThat(board.readings().value(100)).isEqualTo(2_000);
        assertThat(board.readings().takenMicros(100)).isEqualTo(nowMicros.get());
        assertThat(board.readings()).isSameAs(board.readings());
        assertThat(server.asked).allMatch(command -> command.startsWith("CLUSTER SLOT-STATS SLOTSRANGE"));
    }

    @Test
    void aPlanByTrafficIsMadeFromWhatTravelsNowAndNotFromWhatEverDid() {
        Accountant server = new Accountant(true);
        server.bytesPerSlot = 1_000_000_000;
        AtomicLong clock = new AtomicLong();
        TrafficSample sample = new TrafficSample(clock::get, nanos -> {
            clock.addAndGet(nanos);
            server.bytesPerSlot += 600;
        });
        SlotMeasurement slots =
                new SlotMeasurement(new NodeQueries(server, Time.REAL, ExchangeListener.NONE), A, half(0));

        assertThat(slots.take(Set.of(Measure.TRAFFIC), sample).traffic().orElseThrow())
                .hasSize(HashSlot.COUNT / 2)
                .containsEntry(100, 200L);
        assertThat(slots.take(Set.of(Measure.KEYS), sample).traffic())
                .as("nobody waits for what is not asked for")
                .isEmpty();
    }

    @Test
    void aNodeThatFallsSilentIsNotAskedForTheRemainingSlots() {
        AtomicLong asked = new AtomicLong();
        ClusterGateway silent = new ClusterGateway() {
            @Override
            public ConnectionMode mode() {
                return ConnectionMode.OBSERVE;
            }

            @Override
            public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
                asked.incrementAndGet();
                return CompletableFuture.completedFuture(new NodeReply.Unreachable("", TroubleKind.NO_ANSWER));
            }

            @Override
            public void close() {
                // nothing is open
            }
        };
        NodeQueries questions = new NodeQueries(silent, Time.REAL, ExchangeListener.NONE);
        List<NodeCommand> many = Collections.nCopies(10_000, NodeCommand.of("PING"));
        assertThat(questions.ask(A, many)).isEmpty();
        assertThat(questions.ask(A, 0, many)).isEmpty();
        assertThat(questions.ask(A, 3, many)).isEmpty();
        assertThat(asked).hasValueLessThan(1_000);
    }

    @Test
    void aServerThatKeepsNoAccountOfTrafficIsReported() {
        SlotReadings readings = round(new Accountant(false), Measure.TRAFFIC, List.of(new SlotRound.Owner(A, half(0))));

        assertThat(readings.gap()).contains(Gap.SWITCHED_OFF);
    }

    @Test
    void mastersAreAskedInTurnsAndNoneAfterTheLastRound() {
        Accountant server = new Accountant(true);
        List<SlotRound.Owner> owners = List.of(new SlotRound.Owner(A, half(0)), new SlotRound.Owner(B, half(1)));
        SlotRound round =
                new SlotRound(new SlotBoard(Measure.KEYS), server, RequestPace.FREE, Time.realWith(nowMicros::get));

        round.walk(owners, () -> server.asked.size() < 4);

        assertThat(server.nodes).containsExactly(A, B, A, B);
    }

    @Test
    void questionsKeepTheirPace() {
        AtomicLong clock = new AtomicLong();
        RequestPace pace = RequestPace.of(1_000, 64, clock::get, clock::addAndGet);
        for (int i = 0; i < 50; i++) {
            pace.await(64);
        }
        assertThat(clock.get()).as("49 groups of 64 have passed").isEqualTo(49 * 64 * 1_000_000L);

        clock.addAndGet(60_000_000_000L);
        long rested = clock.get();
        pace.await(64);
        pace.await(64);
        assertThat(clock.get() - rested).as("a rest is no credit").isEqualTo(64 * 1_000_000L);
    }

    private static SlotSet half(int number) {
        int size = HashSlot.COUNT / 2;
        return SlotSet.of(new SlotRange(number * size, number * size + size - 1));
    }

    private SlotReadings round(ClusterGateway gateway, Measure measure, List<SlotRound.Owner> owners) {
        SlotBoard board = new SlotBoard(measure);
        walk(gateway, board, owners);
        return board.readings();
    }

    private void walk(ClusterGateway gateway, SlotBoard board, List<SlotRound.Owner> owners) {
        new SlotRound(board, gateway, RequestPace.FREE, Time.realWith(nowMicros::get)).walk(owners, () -> true);
    }

    /** Answers CLUSTER SLOT-STATS as Redis 8.2 does, with or without {@code cluster-slot-stats-enabled}. */
    private static final class Accountant implements ClusterGateway {
        private final List<String> asked = new ArrayList<>();
        private final List<NodeAddress> nodes = new ArrayList<>();
        private final boolean countsTraffic;
        private long bytesPerSlot = 1_000;

        Accountant(boolean countsTraffic) {
            this.countsTraffic = countsTraffic;
        }

        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OBSERVE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            asked.add(command.words() + " " + command.text(2));
            nodes.add(node);
            if (command.equals(WireTraffic.QUESTION)) {
                return CompletableFuture.completedFuture(NodeReply.Text.of(""));
            }
            int first = Integer.parseInt(command.text(3));
            int last = Integer.parseInt(command.text(4));
            return CompletableFuture.completedFuture(new NodeReply.Array(
                    IntStream.rangeClosed(first, last).mapToObj(this::slot).toList()));
        }

        private NodeReply slot(int slot) {
            Stream<NodeReply> keys = Stream.of(NodeReply.Text.of("key-count"), new NodeReply.Int(3));
            Stream<NodeReply> traffic = Stream.of(
                    NodeReply.Text.of("network-bytes-in"), new NodeReply.Int(bytesPerSlot),
                    NodeReply.Text.of("network-bytes-out"), new NodeReply.Int(0));
            return new NodeReply.Array(List.of(
                    new NodeReply.Int(slot),
                    new NodeReply.Array(
                            countsTraffic ? Stream.concat(keys, traffic).toList() : keys.toList())));
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
