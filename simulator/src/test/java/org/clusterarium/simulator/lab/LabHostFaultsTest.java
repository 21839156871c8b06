package org.clusterarium.simulator.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.simulator.lab.LabCalls.await;
import static org.clusterarium.simulator.lab.LabCalls.call;
import static org.clusterarium.simulator.lab.LabCalls.isConfirmed;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

/** What clients see when something is wrong with one host of a lab: its line, its disk or its address. */
class LabHostFaultsTest {
    private static final LabOptions CLUSTER = new LabOptions(3, 3, 1, 0, 1_000);
    /** No delay in these tests makes a node of this lab fail. */
    private static final LabOptions PATIENT = new LabOptions(3, 3, 1, 0, 60_000);

    private static final LabOptions WATCHED = new LabOptions(3, 1, 2, 0, 1_000, "redis-7.0", 3);

    static void inject(EmbeddedLab lab, Fault fault) throws Exception {
        lab.inject(fault).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** A master, which LabFormation puts on the first port of each host. */
    static NodeAddress master(EmbeddedLab lab, String host) {
        return lab.nodes().stream()
                .filter(node -> node.host().name().equals(host))
                .map(LabNode::address)
                .filter(address -> call(address, "ROLE").startsWith("master")
                        || call(address, "INFO", "replication").contains("role:master"))
                .findFirst()
                .orElseThrow();
    }

    static String ownKey(NodeAddress master) {
        int number = 0;
        while (!call(master, "SET", "key" + number, "before").equals("OK")) {
            number++;
        }
        return "key" + number;
    }

    /** Writes a key, and returns whether a replica has confirmed that within 100 ms. The connection can ask again. */
    private static boolean isConfirmedAtOnce(OperatorConnection client, String key, String value) throws IOException {
        client.call("SET", key, value);
        return isConfirmed(client);
    }

    /** What a replica has of a key, read as a replica. */
    private static String copy(NodeAddress replica, String key) {
        try (OperatorConnection client = new OperatorConnection(replica)) {
            client.call("READONLY");
            return client.call("GET", key) instanceof NodeReply.Text text ? text.exact() : "";
        } catch (IOException unreachable) {
            return "";
        }
    }

    @Test
    void aHostThatCannotSendStillReceivesAndIsMarkedAsFailed() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(CLUSTER)) {
            NodeAddress muted = master(lab, "host01");
            NodeAddress master = master(lab, "host03");
            String key = ownKey(master);
            List<NodeAddress> copies = lab.seeds().stream()
                    .filter(node -> copy(node, key).equals("before"))
                    .filter(node -> !node.equals(master))
                    .toList();
            String host = lab.nodes().stream()
                    .filter(node -> copies.contains(node.address()))
                    .findFirst()
                    .orElseThrow()
                    .host()
                    .name();
            inject(lab, new Fault.Mute(List.of(host)));

            try (OperatorConnection client = new OperatorConnection(master)) {
                client.call("SET", key, "after");
                assertThat(client.call("WAIT", "1", "300")).isEqualTo(new NodeReply.Int(0));
            }
            assertThat(copy(copies.getFirst(), key)).isEqualTo("after");

            inject(lab, new Fault.Mute(List.of("host01")));
            await(
                    "a majority that gives it up",
                    () -> call(master, "CLUSTER", "NODES")
                            .lines()
                            .anyMatch(line -> line.contains(muted.hostAndPort() + "@") && line.contains("fail ")));
        }
    }

    @Test
    void oneSlowLineDelaysOneHostAndANarrowOneWhatIsLarge() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(PATIENT);
                OperatorConnection client = new OperatorConnection(master(lab, "host01"))) {
            String key = ownKey(master(lab, "host01"));
            client.call("SET", key, "quick");
            await("a replica that is in sync", () -> isConfirmed(client));

            inject(lab, new Fault.SlowLine("host01", 1_500_000, 1_500_000, 0));
            assertThat(isConfirmedAtOnce(client, key, "slow")).isFalse();
            await("the late confirmation", () -> isConfirmed(client));
            inject(lab, new Fault.HealLine("host01"));

            inject(lab, new Fault.NarrowLine("host01", 25));
            assertThat(isConfirmedAtOnce(client, key, "x".repeat(100_000))).isFalse();
            await("the confirmation of the large value", () -> isConfirmed(client));

            inject(lab, new Fault.HealLine("host01"));
            // the narrow line would need 200 s for this, so the wait would fail
            client.call("SET", key, "y".repeat(5_000_000));
            await("the confirmation over the healed line", () -> isConfirmed(client));
        }
    }

    @Test
    void onAFullDiskWritesAreRefusedAndAChangeOfTheClusterEndsTheNode() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(CLUSTER)) {
            NodeAddress master = master(lab, "host01");
            String key = ownKey(master);
            inject(lab, new Fault.FullDisk("host01"));
            await(
                    "a refusal",
                    () -> call(master, "SET", key, "1")
                            .equals("MISCONF Errors writing to the AOF file: No space left on device"));
            assertThat(call(master, "GET", key)).isNotEmpty();

            inject(lab, new Fault.HealDisk("host01"));
            await("room again", () -> call(master, "SET", key, "2").equals("OK"));

            inject(lab, new Fault.FullDisk("host01"));
            call(master, "CLUSTER", "BUMPEPOCH");
            await(
                    "its end",
                    () -> lab.nodes().stream()
                            .anyMatch(node -> node.address().equals(master) && node.state() == ProcessState.KILLED));
        }
    }

    @Test
    void aSlowDiskDelaysEveryWriteToIt() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(WATCHED)) {
            NodeAddress sentinel = lab.sentinels().getFirst().address();
            inject(lab, new Fault.SlowDisk("host01", 1_500_000));
            FutureTask<String> slow = new FutureTask<>(() -> call(sentinel, "SENTINEL", "FLUSHCONFIG"));
            Thread.startVirtualThread(slow);
            for (int write = 0; write < 3; write++) {
                assertThat(call(lab.sentinels().getLast().address(), "SENTINEL", "FLUSHCONFIG"))
                        .isEqualTo("OK");
            }
            assertThat(slow).as("later writes on another host end first").isNotDone();
            assertThat(slow.get()).isEqualTo("OK");
            inject(lab, new Fault.HealDisk("host01"));

            inject(lab, new Fault.FullDisk("host01"));
            assertThat(call(sentinel, "SENTINEL", "FLUSHCONFIG")).startsWith("ERR");
            inject(lab, new Fault.HealAll());
            assertThat(call(sentinel, "SENTINEL", "FLUSHCONFIG")).isEqualTo("OK");
        }
    }

    @Test
    void aHostComesBackAtAnotherAddressAndTheOthersFindIt() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(CLUSTER)) {
            NodeAddress master = master(lab, "host01");
            String key = ownKey(master);
            int place = lab.seeds().indexOf(master);
            assertThatThrownBy(() -> inject(lab, new Fault.MoveHost("host01"))).hasMessageContaining("still runs");
            inject(lab, new Fault.KillHost("host01"));
            inject(lab, new Fault.MoveHost("host01"));
            inject(lab, new Fault.BootHost("host01"));

            NodeAddress moved = lab.seeds().get(place);
            if (master.host().equals("127.0.0.1")) {
                assertThat(moved.host()).isEqualTo(master.host());
                assertThat(moved.port()).isGreaterThanOrEqualTo(master.port() + CLUSTER.nodes());
            } else {
                assertThat(moved).isEqualTo(NodeAddress.of("127.0.0.14", master.port()));
            }
            NodeAddress other = master(lab, "host02");
            await(
                    "its new address",
                    () -> call(other, "CLUSTER", "NODES").contains(moved.hostAndPort() + "@")
                            && !call(other, "CLUSTER", "NODES").contains(master.hostAndPort() + "@"));
            await(
                    "its keys",
                    () -> lab.seeds().stream()
                            .anyMatch(node -> call(node, "GET", key).equals("before")));
        }
    }

    @Test
    void aReplicaAndASentinelComeBackAtAnotherAddress() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(WATCHED)) {
            NodeAddress before = lab.sentinels().getLast().address();
            inject(lab, new Fault.KillHost("host03"));
            inject(lab, new Fault.MoveHost("host03"));
            inject(lab, new Fault.BootHost("host03"));

            NodeAddress replica = lab.seeds().getLast();
            NodeAddress sentinel = lab.sentinels().getLast().address();
            assertThat(sentinel).isNotEqualTo(before);
            assertThat(call(sentinel, "INFO", "sentinel")).contains("name=mymaster");
            await(
                    "the replica at its new address",
                    () -> call(lab.seeds().getFirst(), "INFO", "replication")
                            .contains("ip=" + replica.host() + ",port=" + replica.port() + ",state=online"));
        }
    }
}
