package org.clusterarium.simulator.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.simulator.lab.LabCalls.call;
import static org.clusterarium.simulator.lab.LabHostFaultsTest.inject;
import static org.clusterarium.simulator.lab.LabHostFaultsTest.master;
import static org.clusterarium.simulator.lab.LabHostFaultsTest.ownKey;

import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

/** Whether the delays of a lab's faults last as long as they are set to. */
class LabDelaysBenchmark {
    @Test
    void delaysOfTheNetwork() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 1, 0, 2_000))) {
            NodeAddress near = master(lab, "host01");
            String key = ownKey(near);
            inject(lab, new Fault.SlowLine("host01", 60_000, 70_000, 0));
            assertThat(millisToReplica(near, key, "slow")).isGreaterThanOrEqualTo(120);

            inject(lab, new Fault.NarrowLine("host01", 200));
            assertThat(millisToReplica(near, key, "x".repeat(100_000))).isGreaterThan(400);
            inject(lab, new Fault.HealLine("host01"));
            assertThat(millisToReplica(near, key, "y".repeat(100_000))).isLessThan(400);

            inject(lab, new Fault.NetworkLatency(40_000, 50_000, 0));
            assertThat(millisToReplica(near, key, "late")).as("there and back").isBetween(80L, 2_000L);
        }
    }

    @Test
    void delayOfADisk() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 1, 2, 0, 1_000, "redis-7.0", 3))) {
            NodeAddress sentinel = lab.sentinels().getFirst().address();
            inject(lab, new Fault.SlowDisk("host01", 300_000));
            assertThat(millisFor(sentinel, "SENTINEL", "FLUSHCONFIG")).isGreaterThanOrEqualTo(300);
        }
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
}
