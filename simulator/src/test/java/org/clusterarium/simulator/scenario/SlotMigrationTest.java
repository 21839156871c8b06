package org.clusterarium.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.simulator.engine.SimulatedClient;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.network.Latency;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Slots moved by CLUSTER MIGRATESLOTS between nodes that answer as Valkey 9, in virtual time: undisturbed, cancelled, and with a node dying. */
class SlotMigrationTest {
    private static final long SECOND = 1_000_000;
    private static final int KEYS = 300;

    private final List<Long> acknowledged = new ArrayList<>();
    private Simulation simulation;
    private SimulatedCluster cluster;

    private void form(long seed) {
        simulation = new Simulation(seed, Latency.LAN, new RedisCores(2_000, ServerVersion.VALKEY_9_1));
        cluster = SimulatedCluster.prepare(simulation, new SimulationOptions(6, 1, seed, 3, 60, 0.34, 2_000));
        assertThat(cluster.form(60 * SECOND)).isTrue();
        for (int key = 0; key < KEYS; key++) {
            acknowledged.add(0L);
        }
        write();
    }

    private NodeReply ask(SimulatedNode node, String... command) {
        SimulatedClient client = simulation.connect(node);
        AtomicReference<NodeReply> answer = new AtomicReference<>();
        client.send(answer::set, command);
        assertThat(simulation.runUntil(() -> answer.get() != null, 20 * SECOND)).isTrue();
        client.close();
        return answer.get();
    }

    private String say(SimulatedNode node, String... command) {
        NodeReply reply = ask(node, command);
        return switch (reply) {
            case NodeReply.Text text -> text.exact();
            case NodeReply.Int number -> Long.toString(number.value());
            case NodeReply.Error failure -> failure.message();
            default -> reply.toString();
        };
    }

    private SimulatedNode masterOf(int slot) {
        for (SimulatedNode node : simulation.nodes()) {
            String line = say(node, "CLUSTER", "NODES")
                    .lines()
                    .filter(text -> text.contains("myself,master"))
                    .findFirst()
                    .orElse("");
            if (owns(line, slot)) {
                return node;
            }
        }
        throw new AssertionError("nobody owns slot " + slot);
    }

    private static boolean owns(String line, int slot) {
        String[] words = line.split(" ");
        for (int at = 8; at < words.length; at++) {
            String[] ends = words[at].split("-");
            if (slot >= Integer.parseInt(ends[0]) && slot <= Integer.parseInt(ends[ends.length - 1])) {
                return true;
            }
        }
        return false;
    }

    /** Counts every key up once, at whatever node a redirection names. */
    private void write() {
        for (int key = 0; key < KEYS; key++) {
            String reply = say(simulation.nodes().get(0), "INCR", "key:" + key);
            if (reply.startsWith("MOVED")) {
                String address = reply.split(" ")[2];
                reply = say(
                        simulation.nodes().stream()
                                .filter(node -> node.toString().equals(address))
                                .findFirst()
                                .orElseThrow(),
                        "INCR",
                        "key:" + key);
            }
            assertThat(reply).matches("\\d+");
            acknowledged.set(key, acknowledged.get(key) + 1);
        }
    }

    private void everythingIsThereOnce() {
        for (int key = 0; key < KEYS; key++) {
            SimulatedNode owner =
                    masterOf(HashSlot.of(("key:" + key).getBytes(java.nio.charset.StandardCharsets.US_ASCII)));
            assertThat(say(owner, "GET", "key:" + key))
                    .as("key:" + key)
                    .isEqualTo(Long.toString(acknowledged.get(key)));
        }
        long stored = 0;
        for (SimulatedNode node : simulation.nodes()) {
            stored += Long.parseLong(say(node, "DBSIZE"));
        }
        assertThat(stored).as("keys of masters and replicas").isEqualTo(2L * KEYS);
    }

    private String newest(SimulatedNode node) {
        NodeReply migrations = ask(node, "CLUSTER", "GETSLOTMIGRATIONS");
        return migrations instanceof NodeReply.Array items && !items.items().isEmpty()
                ? items.items().getFirst().items().stream()
                        .map(NodeReply::exact)
                        .collect(Collectors.joining(" "))
                : "";
    }

    private void begin(SimulatedNode source, SimulatedNode target, String... slots) {
        List<String> command = new ArrayList<>(List.of("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"));
        command.addAll(List.of(slots));
        command.addAll(List.of("NODE", target.id().orElseThrow().value()));
        assertThat(ask(source, command.toArray(String[]::new))).isEqualTo(NodeReply.Text.OK);
    }

    private void awaitEnd(SimulatedNode node, String state) {
        for (int i = 0; i < 200 && !newest(node).contains(state); i++) {
            simulation.runFor(SECOND / 10);
        }
        assertThat(newest(node)).contains(state);
    }

    @Test
    void slotsChangeTheirOwnerAndNoWriteIsLost() {
        form(1);
        SimulatedNode source = masterOf(0);
        SimulatedNode target = masterOf(16383);
        begin(source, target, "0", "3000", "3002", "4000");
        write();
        awaitEnd(source, "success");
        awaitEnd(target, "success");
        write();
        assertThat(masterOf(3000)).isEqualTo(target);
        assertThat(masterOf(3001)).isEqualTo(source);
        simulation.runFor(2 * SECOND);
        everythingIsThereOnce();
    }

    @Test
    void theSourceKeepsEverythingWhenItIsCancelled() {
        form(2);
        SimulatedNode source = masterOf(0);
        SimulatedNode target = masterOf(16383);
        begin(source, target, "0", "5000");
        simulation.runFor(SECOND / 10);
        assertThat(ask(source, "CLUSTER", "CANCELSLOTMIGRATIONS").isOk()).isTrue();
        awaitEnd(source, "cancelled");
        awaitEnd(target, "failed");
        assertThat(say(source, "CLUSTER", "CANCELSLOTMIGRATIONS")).contains("No migrations ongoing");
        write();
        simulation.runFor(2 * SECOND);
        everythingIsThereOnce();
    }

    /** The moment of death differs with the seed: before, in and after the hand-over. */
    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13, 14, 15, 16})
    void aDyingSourceOrTargetLeavesEverySlotWithOneOwnerAndNoKeyElsewhere(long seed) {
        form(seed);
        SimulatedNode source = masterOf(0);
        SimulatedNode target = masterOf(16383);
        simulation.runFor(2 * SECOND);
        begin(source, target, "0", "5000");
        simulation.runFor((seed - 10) * SECOND / 12);
        simulation.kill(seed % 2 == 0 ? source : target);
        simulation.runFor(20 * SECOND);
        simulation.boot(seed % 2 == 0 ? source : target);
        assertThat(cluster.awaitHealthy(120 * SECOND)).isTrue();
        simulation.runFor(5 * SECOND);
        write();
        simulation.runFor(2 * SECOND);
        everythingIsThereOnce();
    }
}
