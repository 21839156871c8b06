package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.ScenarioText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What clients see in a simulation when something is wrong with one host, as they do in a lab on real sockets. */
@Tag("slow")
class SimulatedFaultsTest {
    private static final long SECOND = 1_000_000;
    private static final String HOST = "host01";

    private final VirtualLab lab =
            VirtualLab.form(new VirtualLab.Options("cluster", new LabOptions(3, 3, 1, 7000, 2_000), 7));

    private ClusterNode master() {
        return lab.latest().topology().masters().stream()
                .filter(node -> node.address().host().equals("127.0.0.11"))
                .findFirst()
                .orElseThrow();
    }

    private static String text(NodeReply reply) {
        return reply instanceof NodeReply.Error failure
                ? failure.message()
                : reply.text().orElse(reply.toString());
    }

    /** Asks, and lets time go by until the answer is there. */
    private static String ask(VirtualLab lab, NodeAddress node, String... words) {
        CompletableFuture<NodeReply> reply = lab.gateway()
                .send(
                        node,
                        NodeCommand.of(
                                words[0],
                                List.of(words).subList(1, words.length).toArray(String[]::new)))
                .toCompletableFuture();
        lab.runUntil(any -> reply.isDone(), 30 * SECOND);
        return text(reply.join());
    }

    private String ownKey(NodeAddress node) {
        int number = 0;
        while (!ask(lab, node, "SET", "key" + number, "before").equals("OK")) {
            number++;
        }
        return "key" + number;
    }

    @Test
    void slowAndNarrowLinesDelayTheClientsOfThatHost() {
        NodeAddress far = master().address();
        String key = ownKey(far);
        lab.inject(new Fault.SlowLine(HOST, 50_000, 60_000, 0));
        long start = lab.nowMicros();
        ask(lab, far, "GET", key);
        assertThat(lab.nowMicros() - start).isBetween(100_000L, 200_000L);

        lab.inject(new Fault.HealLine(HOST));
        ask(lab, far, "SET", key, "x".repeat(100_000));
        lab.inject(new Fault.NarrowLine(HOST, 100));
        start = lab.nowMicros();
        ask(lab, far, "GET", key);
        assertThat(lab.nowMicros() - start).isBetween(1_000_000L, 3_000_000L);
    }

    @Test
    void onAFullDiskWritesAreRefusedUntilAFailureElsewhereEndsTheNode() {
        NodeAddress master = master().address();
        String key = ownKey(master);
        lab.inject(new Fault.FullDisk(HOST));
        ask(lab, master, "SET", key, "the last one");
        lab.runFor(SECOND);
        assertThat(ask(lab, master, "SET", key, "one more"))
                .isEqualTo("MISCONF Errors writing to the AOF file: No space left on device");
        assertThat(ask(lab, master, "GET", key)).isEqualTo("the last one");

        lab.inject(new Fault.KillHost("host02"));
        lab.runUntil(now -> now.latest().hosts().getFirst().state() == ProcessState.KILLED, 20 * SECOND);
        assertThat(lab.latest().hosts().getFirst().sinceMicros()).isBetween(lab.nowMicros() - SECOND, lab.nowMicros());
    }

    @Test
    void aSlowDiskDelaysEveryWriteToIt() {
        NodeAddress master = master().address();
        lab.inject(new Fault.SlowDisk(HOST, 400_000));
        long start = lab.nowMicros();
        ask(lab, master, "CLUSTER", "BUMPEPOCH");
        ask(lab, master, "PING");
        assertThat(lab.nowMicros() - start).isGreaterThan(400_000);
    }

    @Test
    void aHostComesBackAtAnotherAddress() {
        NodeAddress master = master().address();
        assertThatThrownBy(() -> lab.inject(new Fault.MoveHost(HOST))
                        .toCompletableFuture()
                        .join())
                .hasMessageContaining("still runs");
        lab.inject(new Fault.KillHost(HOST));
        lab.inject(new Fault.MoveHost(HOST));
        lab.inject(new Fault.BootHost(HOST));
        lab.runUntil(
                now -> now.latest().health().ok()
                        && now.latest().topology().nodes().stream()
                                .noneMatch(node -> node.address().host().equals(master.host())),
                30 * SECOND);
        assertThat(lab.latest().hosts().getFirst().host().address()).isEqualTo("127.0.0.14");
        assertThat(ScenarioText.read(ScenarioText.line(lab.scenario()))).isEqualTo(lab.scenario());
    }

    @Test
    void withAClockThatJumpsKeysEndEarlyAndTheClusterGoesOn() {
        NodeAddress node = master().address();
        String key = ownKey(node);
        ask(lab, node, "EXPIRE", key, "20");
        long start = lab.nowMicros();
        lab.inject(new Fault.WrongClock(HOST, 30 * SECOND));
        assertThat(ask(lab, node, "GET", key)).isEqualTo("Nil[]");
        long ahead = Long.parseLong(text(askTime(node).items().getFirst()));
        assertThat(ahead * SECOND - lab.nowMicros()).isBetween(28 * SECOND, 31 * SECOND);
        lab.runFor(10 * SECOND);
        assertThat(lab.latest().health().ok()).isTrue();

        lab.inject(new Fault.HealAll());
        lab.runFor(60 * SECOND);
        assertThat(lab.latest().health().ok()).isTrue();
        assertThat(lab.timeline().events(start, lab.nowMicros())).noneMatch(TraceEvent.Promoted.class::isInstance);
    }

    private NodeReply.Array askTime(NodeAddress node) {
        CompletableFuture<NodeReply> reply =
                lab.gateway().send(node, NodeCommand.of("TIME")).toCompletableFuture();
        lab.runUntil(any -> reply.isDone(), SECOND);
        return (NodeReply.Array) reply.join();
    }

    @Test
    void sentinelsAreTrippedUpByTheSameFaults() {
        VirtualLab watched = VirtualLab.form(
                new VirtualLab.Options("watched", new LabOptions(3, 1, 2, 6379, 2_000, "redis-7.0", 3), 3));
        NodeAddress sentinel = new NodeAddress("127.0.0.11", 26_379, 0);
        watched.inject(new Fault.FullDisk(HOST));
        assertThat(ask(watched, sentinel, "SENTINEL", "FLUSHCONFIG")).startsWith("ERR");
        watched.inject(new Fault.HealDisk(HOST));
        assertThat(ask(watched, sentinel, "SENTINEL", "FLUSHCONFIG")).isEqualTo("OK");

        watched.inject(new Fault.WrongClock(HOST, 30 * SECOND));
        watched.runFor(SECOND);
        assertThat(ask(watched, sentinel, "INFO", "sentinel")).contains("sentinel_tilt:1");

        watched.inject(new Fault.HealAll());
        watched.inject(new Fault.Mute(List.of(HOST)));
        watched.runFor(40 * SECOND);
        String master = ask(watched, new NodeAddress("127.0.0.12", 26_379, 0), "INFO", "sentinel");
        assertThat(master).containsPattern("address=127.0.0.1[23]:6379");
    }
}
