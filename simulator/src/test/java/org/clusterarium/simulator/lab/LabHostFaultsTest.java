package org.clusterarium.simulator.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.simulator.lab.LabCalls.await;
import static org.clusterarium.simulator.lab.LabCalls.call;

import java.io.IOException;
import java.util.List;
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
    private static final LabOptions WATCHED = new LabOptions(3, 1, 2, 0, 1_000, "redis-7.0", 3);

    private static void inject(EmbeddedLab lab, Fault fault) throws Exception {
        lab.inject(fault).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** A master, which LabFormation puts on the first port of each host. */
    private static NodeAddress master(EmbeddedLab lab, String host) {
        return lab.nodes().stream()
                .filter(node -> node.host().name().equals(host))
                .map(LabNode::address)
                .filter(address -> call(address, "ROLE").startsWith("master")
                        || call(address, "INFO", "replication").contains("role:master"))
                .findFirst()
                .orElseThrow();
    }

    private static String ownKey(NodeAddress master) {
        int number = 0;
        while (!call(master, "SET", "key" + number, "before").equals("OK")) {
            number++;
        }
        return "key" + number;
    }

    private static long millisFor(NodeAddress node, String... command) {
        long start = System.nanoTime();
        call(node, command);
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    /** Until a replica has confirmed a write. */
    private static long millisToReplica(NodeAddress master, String key, String value) throws Exception {
        try (OperatorConnection client = new OperatorConnection(master)) {
            long start = System.nanoTime();
            client.call("SET", key, value);
            client.call("WAIT", "1", "10000");
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        }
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
        try (EmbeddedLab lab = EmbeddedLab.start(CLUSTER)) {
            NodeAddress near = master(lab, "host01");
            String key = ownKey(near);
            inject(lab, new Fault.SlowLine("host01", 60_000, 70_000, 0));
            assertThat(millisToReplica(near, key, "slow")).isGreaterThanOrEqualTo(120);

            inject(lab, new Fault.NarrowLine("host01", 200));
            assertThat(millisToReplica(near, key, "x".repeat(100_000))).isGreaterThan(400);
            inject(lab, new Fault.HealLine("host01"));
            assertThat(millisToReplica(near, key, "y".repeat(100_000))).isLessThan(400);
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
            inject(lab, new Fault.SlowDisk("host01", 300_000));
            assertThat(millisFor(sentinel, "SENTINEL", "FLUSHCONFIG")).isGreaterThanOrEqualTo(300);
            assertThat(call(sentinel, "SENTINEL", "FLUSHCONFIG")).isEqualTo("OK");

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
