package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.ConfigValue;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Settings that harm replication although its links are up. The previews of CONFIG SET name the same effects before a change. */
public final class ReplicaSettingCheck {
    private static final String BACKLOG = "repl-backlog-size";
    private static final String BULK_LIMIT = "proto-max-bulk-len";
    private static final String QUERY_LIMIT = "client-query-buffer-limit";

    /** What to ask for with CONFIG GET, besides {@link ConfigurationCheck#polledParameters}. */
    public static final List<String> PARAMETERS = List.of(BACKLOG, BULK_LIMIT, QUERY_LIMIT);

    private final ClusterObservation observation;
    private final List<Finding> findings = new ArrayList<>();

    private ReplicaSettingCheck(ClusterObservation observation) {
        this.observation = observation;
    }

    static List<Finding> check(ClusterObservation observation, ClusterTopology merged) {
        ReplicaSettingCheck check = new ReplicaSettingCheck(observation);
        for (ClusterNode master : merged.masters()) {
            List<NodeId> replicas =
                    merged.replicasOf(master.id()).stream().map(ClusterNode::id).toList();
            if (!replicas.isEmpty()) {
                List<NodeId> shard =
                        Stream.concat(Stream.of(master.id()), replicas.stream()).toList();
                check.checkLogins(shard);
                shard.forEach(check::checkBacklog);
                check.checkMaster(master.id());
                replicas.forEach(replica -> check.checkReplica(replica, master.id()));
            }
        }
        return check.findings;
    }

    /** Checks that each server of a shard, which begins with its master, could log in to each other one. After failovers, any of them may be the master. */
    private void checkLogins(List<NodeId> shard) {
        for (NodeId node : shard) {
            ReplicaLogin login = ReplicaLogin.of(observation.settingsOf(node));
            List<NodeId> refusing = shard.stream()
                    .filter(other ->
                            !other.equals(node) && login.isRefusedBy(ReplicaLogin.of(observation.settingsOf(other))))
                    .toList();
            // a working login would let the sync delete the last copy of the keys
            boolean hasLastCopy = observation.factsOf(node).hasKeysMissingOn(observation.factsOf(shard.getFirst()));
            if (!refusing.isEmpty() && !hasLastCopy) {
                findings.add(new ReplicationFinding.ReplicaLoginRefused(node, refusing));
            }
        }
    }

    /**
     * Reports a backlog that would fill {@code maxmemory}. A cache always runs at its limit, so there the backlog must take nearly all of it.
     * Skips a node that already refuses writes, which has its own finding.
     */
    private void checkBacklog(NodeId node) {
        ServerState facts = observation.factsOf(node);
        long limit = facts.maxMemoryBytes();
        long backlog = bytes(node, BACKLOG);
        boolean willFill = limit > 0 && !facts.isNearlyFull() && facts.bytesWithFullBacklog() >= limit;
        if ((willFill || NodeInfo.isNearlyFull(backlog, limit))
                && !facts.obstacles().contains(WriteObstacle.MEMORY)) {
            findings.add(new ReplicationFinding.BacklogFillsMemory(node, backlog, limit));
        }
    }

    private void checkMaster(NodeId master) {
        if (!observation.factsOf(master).has(Ability.SHARED_REPLICATION_BUFFER)) {
            ReplicaBuffer.of(observation.settingsOf(master))
                    .ifPresent(buffer -> checkBuffer(master, ConfigurationCheck.OUTPUT_LIMIT, buffer.bytes(), master));
        }
    }

    private void checkReplica(NodeId replica, NodeId master) {
        if (!observation.factsOf(replica).has(Ability.SHARED_REPLICATION_BUFFER)) {
            checkBuffer(replica, QUERY_LIMIT, bytes(replica, QUERY_LIMIT), master);
            long limit = bytes(replica, BULK_LIMIT);
            if (limit > 0 && limit < bytes(master, BULK_LIMIT)) {
                findings.add(new ReplicationFinding.ReplicaDropsWrites(replica, master, limit));
            }
        }
    }

    private void checkBuffer(NodeId node, String option, long limit, NodeId master) {
        long backlog = bytes(master, BACKLOG);
        if (limit > 0 && limit < backlog) {
            findings.add(new ReplicationFinding.BufferBelowBacklog(node, option, limit, backlog));
        }
    }

    /** The value of a size setting in bytes; 0 if unknown. */
    private long bytes(NodeId node, String option) {
        return ConfigValue.bytes(observation.settingsOf(node).getOrDefault(option, ""))
                .orElse(0);
    }
}
