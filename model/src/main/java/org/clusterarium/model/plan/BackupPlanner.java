package org.clusterarium.model.plan;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Saves the data of every shard and the description of the nodes, as {@code redis-cli --cluster backup} does. */
public final class BackupPlanner {
    private BackupPlanner() {}

    /**
     * @param fromReplicas whether a replica is read where one has all of its master's data, which spares the master the fork
     * @throws RefusedException if a slot has no owner that can be read, or is being moved: keys would be missing
     */
    public static Plan plan(ClusterPicture picture, boolean fromReplicas) {
        picture.requireNoOpenSlots();
        boolean hasSlots = picture.topology().has(Capability.SLOTS);
        SlotSet covered = picture.topology().coveredSlots();
        if (hasSlots && !covered.equals(SlotSet.ALL)) {
            throw new RefusedException(CopyObstacle.BACKUP_NOT_WHOLE, SlotSet.ALL.minus(covered));
        }
        PlanBuilder plan = PlanBuilder.of(PlanKind.BACKUP, picture);
        List<ClusterNode> owners = owners(picture);
        if (owners.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_MASTER_ANSWERS);
        }
        for (ClusterNode master : owners) {
            long offset = picture.factsOf(master.id()).replicationOffset();
            ClusterNode read = fromReplicas ? replicaOf(picture, master, offset).orElse(master) : master;
            plan.add(new PlanStep.SaveData(read.id(), master.id()));
        }
        return (hasSlots ? plan.add(new PlanStep.SaveTopology()) : plan).build();
    }

    /** The replicas of the masters that a plan saves. One of them may have been the master at an earlier backup, so the plan replaces its file too. */
    public static List<NodeId> replicasOfSaved(Plan plan, ClusterTopology topology) {
        return topology.nodes().stream()
                .filter(ClusterNode::isReplica)
                .map(ClusterNode::id)
                .filter(replica -> plan.steps().stream()
                        .anyMatch(step -> step instanceof PlanStep.SaveData saved
                                && saved.master().equals(topology.topMaster(replica))))
                .toList();
    }

    /** The masters whose data a backup saves. */
    public static List<ClusterNode> owners(ClusterPicture picture) {
        return picture.usableMasters().stream()
                .filter(picture.topology()::isServing)
                .toList();
    }

    /**
     * Returns a replica that can be read instead of a master.
     *
     * @param minOffset minimum replication offset of the replica
     */
    public static Optional<ClusterNode> replicaOf(ClusterPicture picture, ClusterNode master, long minOffset) {
        return FailoverPlanner.best(
                picture, master, replica -> picture.factsOf(replica.id()).replicationOffset() >= minOffset);
    }
}
