package org.clusterarium.app.engine.monitor.lab;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.check.ReplicaSettingCheck;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.twin.ReplicationTwin;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.Twin;

/** Copies a cluster, or masters with replicas and their Sentinels, into a simulation scenario: nodes, settings, writes per second, and network latency. */
public final class TwinMaker {
    private static final int MIN_WRITES = 100;
    private static final int MAX_WRITES = 100_000;
    private static final int MIN_SAMPLES = 10;
    private static final long MAX_LATENCY_MICROS = 1_000_000;

    private TwinMaker() {}

    /**
     * Returns a scenario with the copy and no faults.
     *
     * @param configuration of each node, as far as it is known
     * @param roundTripsMicros measured round-trip times of small commands to the nodes
     * @throws IllegalArgumentException saying what cannot be simulated, and why
     */
    public static Scenario of(
            DeploymentSnapshot shown, Map<NodeId, Map<String, String>> configuration, LongStream roundTripsMicros) {
        return Scenario.of(stage(shown, configuration), 1)
                .withNetwork(network(roundTripsMicros))
                .withWrites(writes(shown));
    }

    private static Scenario.Stage stage(DeploymentSnapshot shown, Map<NodeId, Map<String, String>> configuration) {
        if (!shown.topology().has(Capability.SLOTS)) {
            return new Scenario.ReplicationCopy(ReplicationTwin.of(shown, configuration));
        }
        // take the settings of one node: they are the same on all nodes of a cluster, or the health check reports it
        Map<String, String> settings = configuration.values().stream()
                .filter(values -> !values.isEmpty())
                .findFirst()
                .orElse(Map.of());
        // drop the buffer sizes: a simulated node has no use for the large buffers of a real one
        Map<String, String> copied = new HashMap<>(settings);
        ReplicaSettingCheck.PARAMETERS.forEach(copied::remove);
        // these differ between the nodes, or concern real sockets
        ClusterSettings.PARAMETERS.forEach(copied::remove);
        return new Scenario.ClusterCopy(Twin.of(shown, copied));
    }

    /** Returns the round-trip times of the logged polls, in microseconds. */
    public static LongStream roundTrips(CommandLog log) {
        return log.latest(true).stream()
                .filter(CommandLog.Entry::watching)
                .flatMap(entry -> entry.outcome().stream())
                .mapToLong(CommandLog.Outcome::durationMicros);
    }

    /**
     * Estimates the one-way latency as half the round-trip time. It uses the faster half of the samples, because in the others a server or this program was busy.
     * With too few samples, it assumes a quiet data centre.
     */
    private static Fault.NetworkLatency network(LongStream roundTripsMicros) {
        List<Long> sorted = roundTripsMicros.sorted().boxed().toList();
        if (sorted.size() < MIN_SAMPLES) {
            return Fault.NetworkLatency.QUIET;
        }
        long minMicros = Math.clamp(sorted.get(sorted.size() / 20) / 2, 1, MAX_LATENCY_MICROS);
        long maxMicros = Math.clamp(sorted.get(sorted.size() / 2) / 2, minMicros, MAX_LATENCY_MICROS);
        return new Fault.NetworkLatency(minMicros, maxMicros, 0);
    }

    /** Estimates the writes per second. All commands of the masters count as writes, because servers do not count them separately. */
    private static int writes(DeploymentSnapshot shown) {
        double commands = shown.topology().masters().stream()
                .map(ClusterNode::id)
                .map(shown.nodes()::get)
                .filter(java.util.Objects::nonNull)
                .mapToDouble(NodeStatus::opsPerSecond)
                .filter(known -> !Double.isNaN(known))
                .sum();
        return (int) Math.clamp(Math.round(commands), MIN_WRITES, MAX_WRITES);
    }
}
