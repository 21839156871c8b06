package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.engine.SimulationObserver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real writes and real witnesses check the oracle, and events must leave the traces that their names promise. {@code -Dtruth.seeds=N} plays more seeds. */
class TruthTest {
    private static final int SEEDS = Integer.getInteger("truth.seeds", 4);
    private static final long SECOND = 1_000_000;
    private static final Pattern SENTINEL_LOSS = Pattern.compile("\\+sdown (?:master|slave) \\S+ (\\S+) ([0-9]+)");

    /** After these, a witness may blame a server for its own trouble. */
    private static final Set<What> OF_WITNESSES = Set.of(What.STOP, What.STOP_HOST, What.SLOW_DISK, What.WRONG_CLOCK);

    /** Notes what the world does to it. */
    private static final class Diary implements World.Observer {
        final List<String> calls = new ArrayList<>();
        private final World world;

        Diary(World world) {
            this.world = world;
        }

        private void note(String call) {
            calls.add((world.simulation().nowMicros() - world.startMicros()) / SECOND + " " + call);
        }

        @Override
        public void start() {
            note("start");
        }

        @Override
        public void delay(NodeAddress node, long micros) {
            note("delay " + node.port() + " " + micros);
        }

        @Override
        public void loseRoute(NodeAddress node) {
            note("lose " + node.port());
        }

        @Override
        public void restoreRoute(NodeAddress node) {
            note("restore " + node.port());
        }

        @Override
        public void closeConnections() {
            note("close");
        }

        @Override
        public void sleep(long micros) {
            note("sleep " + micros);
        }
    }

    @Test
    void realWritesAndWitnessesAgreeWithTheOracle() {
        List<String> wrong = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            World world = new World(World.draw(seed).withWriter(true));
            List<String> ofWitnesses = contradictingWitnesses(world);
            world.play(new Diary(world));
            assertThat(world.truth().writes()).anyMatch(Truth.Write::isAcknowledged);
            Stream.concat(contradictions(world), ofWitnesses.stream())
                    .findFirst()
                    .ifPresent(found -> wrong.add("\n" + world.script() + "\n" + found));
        }
        assertThat(wrong).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "FULL_MEMORY, OOM, false, true",
        "MIN_REPLICAS, NOREPLICAS, false, true",
        "FORBID_WRITES, NOPERM, false, true",
        "FORBID_READS, NOPERM, true, false",
        "PAUSE_WRITES, PAUSED, false, true",
        "PAUSE_ALL, PAUSED, false, false",
        "STOP, DOWN, false, false",
        "KILL_HOST, DOWN, false, false"
    })
    void aRefusalIsDatedAndNamedWithoutACommand(What what, String refusal, boolean writes, boolean reads) {
        World world = played(World.Script.of(
                        Shape.replication().withReplicas(0),
                        Event.at(10, what, Who.master(0)).lasting(20))
                .withWriter(false));
        NodeAddress master = world.servers().getFirst();
        List<Truth.Period> periods = world.truth().periods(master);

        assertThat(periods).map(Truth.Period::refusals).containsExactly(Set.of(), Set.of(refusal), Set.of());
        Truth.Period refused = periods.get(1);
        assertThat(refused.writable().contains(master)).isEqualTo(writes);
        assertThat(refused.readable().contains(master)).isEqualTo(reads);
        assertThat(refused.fromMicros() - world.startMicros()).isBetween(10 * SECOND, 10 * SECOND + 2_000);
        assertThat(refused.toMicros() - world.startMicros())
                .isBetween(30 * SECOND, 30 * SECOND + 2_000 + Truth.CLOCK_MICROS);
        assertThat(ask(world, master, "INFO", "everything").exact())
                .contains("total_error_replies:0", "keyspace_misses:0")
                .doesNotContain("cmdstat_set", "cmdstat_get");
        assertThat(ask(world, master, "ACL", "LOG")).isEqualTo(new NodeReply.Array(List.of()));
    }

    @Test
    void aMasterThatIsCutOffLosesWhatItAcknowledgedUntilItNotices() {
        World world = played(World.Script.of(
                Shape.cluster(), Event.at(10, What.CUT_OFF, Who.master(0)).lasting(20)));
        Truth truth = world.truth();
        NodeAddress old = world.seeds().getFirst();
        long cut = world.startMicros() + 10 * SECOND;

        assertThat(truth.periods(100))
                .anyMatch(period ->
                        period.writable().isEmpty() && period.refusals().equals(Set.of("CLUSTERDOWN")));
        assertThat(truth.periods(100).getLast().writable()).hasSize(1).doesNotContain(old);
        assertThat(truth.lostWrites(100))
                .isPositive()
                .isEqualTo(truth.writes().stream()
                        .filter(write ->
                                write.server().equals(old) && write.isAcknowledged() && write.answeredMicros() > cut)
                        .count());
        assertThat(truth.lostWrites(HashSlot.COUNT - 1)).isZero();
        assertThat(truth.wasLostToAPeer(old, cut, cut)).isTrue();
        assertThat(truth.wasLostToAPeer(old, 0, cut - 1)).isFalse();
        assertThat(truth.wasLostToAPeer(old, cut + 21 * SECOND, Long.MAX_VALUE)).isFalse();
        assertThat(truth.addressOf(new NodeId(ask(world, old, "CLUSTER", "MYID").exact())))
                .contains(old);
    }

    @Test
    void sentinelsMakeASecondMasterInOneShardOnly() {
        World world = played(World.Script.of(
                        Shape.sentinels(2).withReplicas(1),
                        Event.at(10, What.STOP, Who.master(0)).lasting(20))
                .withWriter(false));
        Truth truth = world.truth();
        NodeAddress old = world.servers().getFirst();
        NodeAddress successor = world.servers().get(1);
        NodeAddress sentinel = world.sentinels().getFirst();

        assertThat(truth.shardOf(old)).containsExactly(old, successor);
        assertThat(truth.periods(old))
                .map(period -> List.of(period.writable(), period.routed()))
                .containsSubsequence(
                        List.of(Set.of(old), Set.of(old)),
                        List.of(Set.of(), Set.of(old)),
                        List.of(Set.of(old, successor), Set.of(successor)),
                        List.of(Set.of(successor), Set.of(successor)));
        assertThat(truth.periods(world.servers().getLast())).hasSize(1);
        assertThat(truth.addressOf(AddressId.of(old))).contains(old);
        assertThat(truth.addressOf(
                        new NodeId(ask(world, sentinel, "SENTINEL", "MYID").exact())))
                .contains(sentinel);
    }

    @Test
    void orderlyOperationsTakePlaceAndLoseNothing() {
        World world = played(World.Script.of(
                Shape.cluster(),
                Event.at(10, What.JOIN, Who.master(0)).amount(2),
                Event.at(30, What.RESHARD, Who.master(1)).amount(2),
                Event.at(50, What.FAILOVER, Who.replica(0)),
                Event.at(70, What.REMOVE, Who.replica(2))));
        Truth truth = world.truth();
        NodeAddress newcomer = world.servers().get(6);

        assertThat(world.script().isOrderly()).isTrue();
        assertThat(truth.sampleSlots().subList(3, 5)).allSatisfy(slot -> {
            assertThat(truth.periods(slot)).allMatch(period -> period.writable().size() < 2);
            assertThat(truth.periods(slot).getLast().writable()).containsExactly(newcomer);
        });
        assertThat(truth.periods(0).getLast().writable())
                .hasSize(1)
                .doesNotContain(world.seeds().getFirst());
        assertThat(ask(world, newcomer, "CLUSTER", "INFO").exact()).contains("cluster_known_nodes:7");
        assertThat(truth.writes()).noneMatch(Truth.Write::isLost);
        assertThat(contradictions(world)).isEmpty();
    }

    @Test
    void theObserverGetsItsFaultsAndTheirEnds() {
        World world = new World(World.Script.of(
                Shape.replication(),
                Event.at(5, What.OBSERVER_STARTS, Who.ALL),
                Event.at(10, What.OBSERVER_DELAY, Who.master(0)).lasting(2).amount(3),
                Event.at(20, What.OBSERVER_SLEEPS, Who.ALL).lasting(1),
                Event.at(30, What.OBSERVER_CLOSES_CONNECTIONS, Who.ALL),
                Event.at(40, What.OBSERVER_LOSES_ROUTE, Who.replica(0))));
        Diary diary = new Diary(world);
        world.play(diary);

        assertThat(diary.calls)
                .containsExactly(
                        "5 start",
                        "10 delay 7000 3000",
                        "12 delay 7000 0",
                        "20 sleep 1000000",
                        "30 close",
                        "40 lose 7001",
                        "120 restore 7001");
        assertThat(LongStream.of(4, 6, 11, 13, 20, 29, 30, 119, 121).filter(second -> {
                    long moment = world.startMicros() + second * SECOND;
                    return world.isObserverDisturbed(moment, moment);
                }))
                .containsExactly(4L, 11L, 20L, 30L, 119L);
    }

    @Test
    void equalScriptsGiveEqualTruths() {
        World.Script script = World.Script.of(
                Shape.replication(),
                Event.at(10, What.LOSSY_NETWORK, Who.ALL),
                Event.at(20, What.RESTART_EMPTY, Who.master(0)).lasting(1));
        World one = played(script);
        World other = played(script);

        assertThat(records(one)).isEqualTo(records(other));
        assertThat(one.truth().writes()).isEqualTo(other.truth().writes()).anyMatch(Truth.Write::isLost);
        assertThat(played(script.without(1)).truth().lostWrites(one.servers().getFirst()))
                .isZero();
    }

    @Test
    void seedsDrawEveryKindOfEventAndDeployment() {
        List<World.Script> scripts =
                LongStream.rangeClosed(1, 500).mapToObj(World::draw).toList();

        assertThat(scripts.stream()
                        .flatMap(script -> script.events().stream())
                        .map(Event::what)
                        .distinct())
                .containsExactlyInAnyOrder(What.values());
        assertThat(scripts.stream().map(script -> script.shape().kind()).distinct())
                .containsExactlyInAnyOrder(Shape.Kind.values());
        assertThat(scripts).filteredOn(World.Script::hasObserverFaults).hasSizeBetween(200, 300);
        assertThat(scripts).filteredOn(World.Script::hasWriter).hasSizeBetween(200, 300);
        assertThat(scripts).filteredOn(World.Script::isOrderly).hasSizeBetween(50, 150);
        assertThat(scripts.getFirst()).isEqualTo(World.draw(1));
    }

    /** Fills the list during the play, whenever a node suspects a server that the oracle has not seen lost. */
    private static List<String> contradictingWitnesses(World world) {
        List<String> found = new ArrayList<>();
        if (world.script().events().stream().anyMatch(event -> OF_WITNESSES.contains(event.what()))) {
            return found;
        }
        // a message that a fault held back may take as long again to arrive
        long memory = (2L * world.script().shape().timeoutSeconds() + 2) * SECOND;
        world.simulation().observe(new SimulationObserver() {
            @Override
            public void effect(long nowMicros, SimulatedNode node, Effect effect) {
                suspect(world.truth(), effect)
                        .filter(server -> !world.truth().wasLostToAPeer(server, nowMicros - memory, nowMicros))
                        .ifPresent(server -> found.add(
                                node + " lost " + server + " after " + (nowMicros - world.startMicros()) + " µs"));
            }
        });
        return found;
    }

    private static Optional<NodeAddress> suspect(Truth truth, Effect effect) {
        return switch (effect) {
            case Effect.Trace(TraceEvent.Suspected event) when event.suspected() -> truth.addressOf(event.subject());
            case Effect.Log log ->
                SENTINEL_LOSS
                        .matcher(log.text())
                        .results()
                        .findFirst()
                        .map(loss -> new NodeAddress(loss.group(1), Integer.parseInt(loss.group(2)), 0));
            default -> Optional.empty();
        };
    }

    private static Stream<String> contradictions(World world) {
        Truth truth = world.truth();
        Stream<String> ofWrites = truth.writes().stream().flatMap(write -> {
            List<Truth.Period> met = (world.script().shape().isCluster()
                            ? truth.periods(write.slot())
                            : truth.periods(write.server()))
                    .stream()
                            .filter(period -> period.overlaps(write.sentMicros(), write.answeredMicros()))
                            .toList();
            return met.stream().anyMatch(period -> permits(world, period, write))
                    ? Stream.empty()
                    : Stream.of(write + " in " + met);
        });
        Stream<String> ofRecords = records(world).stream()
                .flatMap(periods -> IntStream.range(1, periods.size())
                        .filter(i -> !follows(periods.get(i - 1), periods.get(i)))
                        .mapToObj(i -> "gap or repetition: " + periods.subList(i - 1, i + 1)));
        Stream<String> ofTheEnd = records(world).stream()
                .map(List::getLast)
                .filter(last -> last.writable().size() != 1 || !last.refusals().isEmpty())
                .map(last -> "not healed: " + last);
        return Stream.of(ofWrites, ofRecords, ofTheEnd).flatMap(found -> found);
    }

    private static boolean follows(Truth.Period one, Truth.Period next) {
        return one.fromMicros() < one.toMicros()
                && one.toMicros() == next.fromMicros()
                && !one.between(0, 0).equals(next.between(0, 0));
    }

    private static boolean permits(World world, Truth.Period period, Truth.Write write) {
        boolean accepts = period.writable().contains(write.server());
        boolean isMoved = world.truth().sampleSlots().indexOf(write.slot())
                >= world.script().shape().masters();
        return switch (write.answer()) {
            case "OK" -> accepts || (isMoved && !period.writable().isEmpty());
            case "ASK" -> isMoved;
            // a connection that is closed under the client, or a slow line, is no refusal
            case "" ->
                !accepts
                        || write.answeredMicros() - write.sentMicros() < SlowWriter.TIMEOUT_MICROS
                        || world.isObserverDisturbed(write.sentMicros() - 10 * SECOND, write.answeredMicros());
            default -> !accepts;
        };
    }

    private static List<List<Truth.Period>> records(World world) {
        Truth truth = world.truth();
        return world.script().shape().isCluster()
                ? truth.sampleSlots().stream().map(truth::periods).toList()
                : world.servers().stream().map(truth::periods).distinct().toList();
    }

    private static NodeReply ask(World world, NodeAddress node, String... command) {
        Simulation simulation = world.simulation();
        List<NodeReply> replies = new ArrayList<>();
        simulation.connect(simulation.nodeAt(node).orElseThrow()).send(replies::add, command);
        simulation.runUntil(() -> !replies.isEmpty(), SECOND);
        return replies.getFirst();
    }

    private static World played(World.Script script) {
        World world = new World(script);
        world.play(new Diary(world));
        return world;
    }
}
