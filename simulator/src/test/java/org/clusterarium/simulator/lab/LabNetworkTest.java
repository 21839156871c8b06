package org.clusterarium.simulator.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.simulator.lab.LabCalls.await;
import static org.clusterarium.simulator.lab.LabCalls.call;
import static org.clusterarium.simulator.lab.LabCalls.isConfirmed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What clients see when the network between the hosts of a lab fails. */
@Tag("slow")
class LabNetworkTest {
    private static final String CUT_OFF = "host01";

    private static void inject(EmbeddedLab lab, Fault fault) throws Exception {
        lab.inject(fault).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static List<NodeAddress> nodes(EmbeddedLab lab, boolean cutOff) {
        return lab.nodes().stream()
                .filter(node -> node.host().name().equals(CUT_OFF) == cutOff)
                .map(LabNode::address)
                .toList();
    }

    private static boolean isAcknowledged(List<NodeAddress> nodes, String key, String value) {
        return nodes.stream().anyMatch(node -> call(node, "SET", key, value).equals("OK"));
    }

    private static String linkState(NodeAddress replica) {
        try (OperatorConnection connection = new OperatorConnection(replica)) {
            return connection.call("ROLE").items().get(3).exact();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A key whose master will be cut off. */
    private static String key(EmbeddedLab lab) {
        int number = 0;
        while (!isAcknowledged(nodes(lab, true), "key" + number, "before")) {
            number++;
        }
        return "key" + number;
    }

    @Test
    void aMasterInTheMinorityLosesWhatItAcknowledgedAndFollowsItsSuccessorAfterwards() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 1, 0, 800))) {
            String key = key(lab);
            inject(lab, new Fault.Partition(List.of("host01")));

            assertThat(isAcknowledged(nodes(lab, true), key, "lost")).isTrue();
            await("a successor", () -> isAcknowledged(nodes(lab, false), key, "kept"));
            await(
                    "a minority that knows it",
                    () -> nodes(lab, true).stream()
                            .allMatch(node -> call(node, "GET", key).startsWith("CLUSTERDOWN")));

            inject(lab, new Fault.HealPartition());
            await(
                    "all hosts together",
                    () -> nodes(lab, true).stream()
                            .allMatch(node -> call(node, "GET", key).startsWith("MOVED")));
            assertThat(nodes(lab, false))
                    .anyMatch(node -> call(node, "GET", key).equals("kept"));
        }
    }

    @Test
    void aMutedMasterIsReplaced() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 1, 0, 800))) {
            String key = key(lab);
            inject(lab, new Fault.Mute(List.of(CUT_OFF)));

            await("a successor", () -> isAcknowledged(nodes(lab, false), key, "kept"));
        }
    }

    @Test
    void aHostThatBootsBehindACutStaysCutOff() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 1, 0, 800))) {
            inject(lab, new Fault.KillHost(CUT_OFF));
            inject(lab, new Fault.Partition(List.of(CUT_OFF)));
            inject(lab, new Fault.BootHost(CUT_OFF));

            NodeAddress booted = nodes(lab, true).getFirst();
            await(
                    "suspicion of the four nodes of the other hosts",
                    () -> call(booted, "CLUSTER", "NODES").split("fail\\?").length == 5);
            assertThat(call(booted, "INFO", "replication")).contains("connected_slaves:0");
        }
    }

    @Test
    void aSlowNetworkMakesReplicasConfirmLate() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 1, 0, 60_000))) {
            String key = key(lab);
            NodeAddress master = nodes(lab, true).stream()
                    .filter(node -> call(node, "GET", key).equals("before"))
                    .findFirst()
                    .orElseThrow();

            // WAIT is about the writes of its own connection
            try (OperatorConnection client = new OperatorConnection(master)) {
                client.call("SET", key, "quick");
                await("a replica that is in sync", () -> isConfirmed(client));

                inject(lab, new Fault.NetworkLatency(1_500_000, 1_500_000, 0));
                client.call("SET", key, "after");
                assertThat(isConfirmed(client)).isFalse();
                await("the late confirmation", () -> isConfirmed(client));
            }
            inject(lab, new Fault.HealAll());
        }
    }

    @Test
    void sentinelsReplaceAMasterThatIsCutOff() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 1, 2, 0, 500, "redis-7.0", 3))) {
            NodeAddress master = nodes(lab, true).getFirst();
            assertThat(call(master, "INFO", "replication")).contains("role:master");
            inject(lab, new Fault.Partition(List.of("host01")));

            await(
                    "another master",
                    () -> nodes(lab, false).stream()
                            .anyMatch(node -> call(node, "INFO", "replication").contains("role:master")));
            assertThat(call(master, "SET", "key", "lost")).isEqualTo("OK");

            inject(lab, new Fault.HealPartition());
            await(
                    "the former master as a replica",
                    () -> call(master, "INFO", "replication").contains("role:slave"));
        }
    }

    @Test
    void aHostWithoutPowerIsSilentUntilItBoots() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 1, 2, 0, 500))) {
            NodeAddress master = nodes(lab, true).getFirst();
            NodeAddress replica = nodes(lab, false).getFirst();
            call(master, "SET", "key", "value");
            try (Socket client = new Socket(master.host(), master.port())) {
                inject(lab, new Fault.PowerOffHost(CUT_OFF));
                inject(lab, new Fault.EmptyHost(CUT_OFF));
                client.setSoTimeout(300);
                client.getOutputStream().write(NodeCommand.of("PING").encoded());

                assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            }
            assertThat(lab.hostStatuses().getFirst().state()).isEqualTo(ProcessState.KILLED);
            assertThat(call(replica, "INFO", "replication")).contains("master_link_status:up");
            call(replica, "REPLICAOF", "NO", "ONE");
            call(replica, "REPLICAOF", master.host(), Integer.toString(master.port()));
            await("a connect that hangs", () -> linkState(replica).equals("connecting"));

            inject(lab, new Fault.BootHost(CUT_OFF));

            assertThat(call(master, "INFO", "keyspace")).doesNotContain("db0");
            await("the link", () -> call(replica, "INFO", "replication").contains("master_link_status:up"));
        }
    }
}
