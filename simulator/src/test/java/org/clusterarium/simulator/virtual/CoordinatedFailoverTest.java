package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A living master hands over to a replica that has everything: FAILOVER, and the Sentinels that order it. */
class CoordinatedFailoverTest {
    private static final long SECOND = 1_000_000;
    private static final NodeAddress SENTINEL = new NodeAddress("127.0.0.11", 26_379, 0);

    private static VirtualLab lab(long seed) {
        return VirtualLab.form(
                new VirtualLab.Options("watched", new LabOptions(3, 1, 2, 6379, 3_000, "redis-7.0", 3), seed));
    }

    private static String ask(VirtualLab lab, NodeAddress node, String... words) {
        CompletableFuture<NodeReply> reply = lab.gateway()
                .send(
                        node,
                        NodeCommand.of(
                                words[0],
                                List.of(words).subList(1, words.length).toArray(String[]::new)))
                .toCompletableFuture();
        lab.runUntil(any -> reply.isDone(), 30 * SECOND);
        return reply.join() instanceof NodeReply.Error failure
                ? failure.message()
                : reply.join().text().orElse(reply.join().toString());
    }

    private static NodeAddress master(VirtualLab lab) {
        return lab.latest()
                .sentinels()
                .leading("mymaster")
                .orElseThrow()
                .master()
                .instance()
                .address();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void sentinelsLetTheMasterHandOverAndNothingIsLost(long seed) {
        VirtualLab lab = lab(seed);
        NodeAddress before = master(lab);
        assertThat(ask(lab, SENTINEL, "SENTINEL", "FAILOVER", "mymaster", "SOON"))
                .isEqualTo("ERR Unknown failover option specified");
        assertThat(ask(lab, SENTINEL, "SENTINEL", "FAILOVER", "mymaster", "COORDINATED"))
                .isEqualTo("OK");
        assertThat(ask(lab, SENTINEL, "SENTINEL", "FAILOVER", "mymaster", "COORDINATED"))
                .startsWith("INPROG");

        lab.runUntil(now -> !master(now).equals(before), 10 * SECOND);
        lab.runFor(15 * SECOND);

        assertThat(ask(lab, before, "INFO", "replication")).contains("role:slave", "master_link_status:up");
        assertThat(ask(lab, master(lab), "INFO", "replication"))
                .contains("role:master", "connected_slaves:2", "master_failover_state:no-failover");
        CompletableFuture<ProbeReport> checked = lab.verifyWrites().toCompletableFuture();
        lab.runFor(2 * SECOND);
        assertThat(checked.join().lost()).hasValue(0);
    }

    @Test
    void aMasterWaitsForItsReplicasAndGivesUpInTime() {
        VirtualLab lab = lab(9);
        NodeAddress master = master(lab);
        NodeAddress replica = lab.nodes().stream()
                .map(node -> node.address())
                .filter(address -> !address.hostAndPort().equals(master.hostAndPort()))
                .findFirst()
                .orElseThrow();
        assertThat(ask(lab, master, "FAILOVER", "TO", "10.0.0.1", "1")).contains("is not a replica");
        assertThat(ask(lab, master, "FAILOVER", "FORCE")).contains("requires both a timeout and target");
        assertThat(ask(lab, replica, "FAILOVER")).contains("not valid when server is a replica");
        assertThat(ask(lab, master, "FAILOVER", "ABORT")).contains("No failover in progress");

        lab.inject(new Fault.Partition(List.of("host01")));
        assertThat(ask(lab, master, "FAILOVER", "TIMEOUT", "1500")).isEqualTo("OK");
        assertThat(ask(lab, master, "INFO", "replication")).contains("master_failover_state:waiting-for-sync");
        assertThat(ask(lab, master, "REPLICAOF", "NO", "ONE")).contains("not allowed while failing over");
        lab.runFor(2 * SECOND);
        assertThat(ask(lab, master, "INFO", "replication"))
                .contains("master_failover_state:no-failover", "role:master");
        assertThat(ask(lab, master, "SET", "key", "value")).isEqualTo("OK");
    }
}
