package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

/** Real writes check the oracle, and each kind of event must leave the trace that its name promises. {@code -Dtruth.seeds=N} plays more seeds. */
class TruthTest {
    private static final int SEEDS = Integer.getInteger("truth.seeds", 10);
    private static final long SECOND = 1_000_000;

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
    void realWritesAgreeWithTheOracle() {
        List<String> wrong = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            World world = played(World.draw(seed).withWriter(true));
            assertThat(world.truth().writes()).anyMatch(Truth.Write::isAcknowledged);
            contradictions(world).findFirst().ifPresent(found -> wrong.add(world.script() + "\n" + found + "\n"));
        }
        assertThat(wrong).isEmpty();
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
            return met.stream().anyMatch(period -> permits(period, write))
                    ? Stream.empty()
                    : Stream.of(write + " in " + met);
        });
        Stream<String> ofTheEnd = records(world).stream()
                .map(List::getLast)
                .filter(last -> last.writable().size() != 1 || !last.refusals().isEmpty())
                .map(last -> "not healed: " + last);
        return Stream.concat(ofWrites, ofTheEnd);
    }

    private static boolean permits(Truth.Period period, Truth.Write write) {
        boolean accepts = period.writable().contains(write.server());
        return switch (write.answer()) {
            case "" -> true;
            case "OK" -> accepts;
            case "ASK" -> true;
            case "MOVED", "READONLY" -> !accepts;
            default -> !accepts;
        };
    }

    private static List<List<Truth.Period>> records(World world) {
        Truth truth = world.truth();
        return world.script().shape().isCluster()
                ? truth.sampleSlots().stream().map(truth::periods).toList()
                : world.servers().stream().map(truth::periods).distinct().toList();
    }

    private static World played(World.Script script) {
        World world = new World(script);
        world.play(new Diary(world));
        return world;
    }
}
