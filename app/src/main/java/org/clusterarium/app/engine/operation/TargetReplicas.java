package org.clusterarium.app.engine.operation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.clusterarium.app.engine.monitor.survey.KeyFormat;
import org.clusterarium.app.engine.monitor.survey.MasterProbes;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** The replicas of masters that will get slots. A master passes on what it gets, whether its replicas can read that or not. */
final class TargetReplicas {
    private final ClusterGateway gateway;
    private final ClusterTopology now;
    private final Map<NodeAddress, KeyFormat> formats;

    /** Asks the replicas, and blocks. */
    TargetReplicas(ClusterGateway gateway, ClusterTopology now, Collection<NodeId> targets) {
        this.gateway = gateway;
        this.now = now;
        formats = KeyFormat.ask(
                gateway,
                targets.stream()
                        .flatMap(target -> of(target).stream())
                        .map(ClusterNode::address)
                        .distinct()
                        .toList());
    }

    private List<ClusterNode> of(NodeId target) {
        return now.replicasOf(target).stream().filter(ClusterNode::isUsable).toList();
    }

    private KeyFormat format(ClusterNode replica) {
        return formats.getOrDefault(replica.address(), KeyFormat.UNKNOWN);
    }

    /** @throws RefusedException if a replica of the target cannot read keys of the source. It would drop them, and keep its link up */
    void requireFormat(NodeId source, KeyFormat written, NodeId target) {
        for (ClusterNode replica : of(target)) {
            if (format(replica).cannotRead(written, RdbVersions::acceptsKeysOf)) {
                throw new RefusedException(
                        PlanObstacle.REPLICA_TOO_OLD,
                        source,
                        written.name(),
                        replica.id(),
                        format(replica).name());
            }
        }
    }

    /** Asks the replicas, and blocks. One without CLUSTER MIGRATESLOTS answers an import with errors:
     * findings/valkey-8-replica-reports-errors-when-its-master-imports-a-slot.sh. */
    boolean lackSlotMigration(NodeId target) {
        return of(target).stream()
                .map(replica -> gateway.ask(replica.address(), MasterProbes.SLOT_MOVE_QUESTION))
                .anyMatch(reply -> !MasterProbes.slotMoveCommands(reply).contains("MIGRATESLOTS"));
    }
}
