package org.clusterarium.model.health;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.ClusterNode;

/**
 * Key figures of a deployment: nodes, memory, load and version.
 *
 * @param nodesUp nodes that answer
 * @param nodes all that belong to the deployment
 * @param freeBytes memory that the masters with a {@code maxmemory} may still use; empty if none has one, or if a master does not answer
 * @param limitBytes the sum of the {@code maxmemory} of the masters; empty if {@code freeBytes} is
 * @param commandsPerSecond of clients, at all masters together; empty if no master reports it
 * @param version the oldest product version that a node reports; empty if none does
 */
public record Figures(
        int nodesUp,
        int nodes,
        OptionalLong freeBytes,
        OptionalLong limitBytes,
        OptionalDouble commandsPerSecond,
        String version) {

    /** @param servers the observation of the latest survey; empty before the first */
    public static Figures of(DeploymentSnapshot now, Optional<ClusterObservation> servers) {
        List<ClusterNode> masters = now.topology().masters().stream()
                .filter(now.topology()::isServing)
                .toList();
        List<NodeStatus> answering =
                now.nodes().values().stream().filter(NodeStatus::reachable).toList();
        long limit = 0;
        long free = 0;
        boolean areAllLimitsKnown = !masters.isEmpty();
        for (ClusterNode master : masters) {
            long maxMemory = servers.map(known -> known.facts()
                            .getOrDefault(master.id(), ServerState.UNKNOWN)
                            .maxMemoryBytes())
                    .orElse(0L);
            NodeStatus status = now.nodes().get(master.id());
            areAllLimitsKnown &= status != null && status.reachable();
            if (maxMemory > 0 && status != null) {
                limit += maxMemory;
                free += Math.max(0, maxMemory - status.usedMemoryBytes());
            }
        }
        areAllLimitsKnown &= limit > 0;
        double[] rates = masters.stream()
                .flatMap(master -> Stream.ofNullable(now.nodes().get(master.id())))
                .filter(NodeStatus::reachable)
                .mapToDouble(NodeStatus::opsPerSecond)
                .filter(Double::isFinite)
                .toArray();
        return new Figures(
                answering.size(),
                // a server that was dead before the first poll is known only to the Sentinels
                Math.max(now.nodes().size(), now.sentinels().servers().size()),
                areAllLimitsKnown ? OptionalLong.of(free) : OptionalLong.empty(),
                areAllLimitsKnown ? OptionalLong.of(limit) : OptionalLong.empty(),
                rates.length == 0
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(Arrays.stream(rates).sum()),
                answering.stream()
                        .map(NodeStatus::version)
                        .filter(version -> !version.isEmpty())
                        .min(ReportedVersion.OLDEST_FIRST)
                        .orElse(""));
    }
}
