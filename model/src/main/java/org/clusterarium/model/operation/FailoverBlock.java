package org.clusterarium.model.operation;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/**
 * Keeps a replica that changes its shard out of elections, by {@code cluster-replica-no-failover}.
 * {@link PlanStep.Replicate} sets the block, and {@link PlanStep.AwaitReplica} lifts it. It stays while the operation is stopped between them.
 *
 * <p>Until its full sync ends, Redis ranks such a replica by the offset of its old shard. If it wins, the other replicas copy it.
 * The shard then loses all keys: findings/moved-replica-takes-over-with-the-keys-of-its-old-shard.sh.
 */
public final class FailoverBlock {
    public static final String SETTING = ClusterSettings.NO_FAILOVER;

    private FailoverBlock() {}

    /** Warns of each block that an operation may have set, and has not lifted. */
    public static List<Reason> warnings(OperationState state) {
        return unlifted(state).stream().map(FailoverBlock::warning).toList();
    }

    static Reason warning(NodeId replica) {
        return Reason.of(Leftover.STILL_NO_FAILOVER, replica);
    }

    /** The replicas that an operation has left blocked. One that does not answer counts too. */
    static List<NodeId> remaining(OperationState state, ClusterTopology now) {
        return unlifted(state).stream()
                .filter(replica -> now.node(replica)
                        .filter(node -> !node.isUsable() || node.has(NodeFlag.NOFAILOVER))
                        .isPresent())
                .toList();
    }

    /** The step by which a rollback lifts the block of the operation that it undoes. */
    static PlanStep liftStep(NodeId replica) {
        return new PlanStep.Configure(replica, SETTING, "no", "yes", false, false);
    }

    /** Whether a step is the {@link #liftStep} of a rollback, rather than a change that the user has asked for. */
    static boolean isLift(PlanStep step, Plan plan) {
        return plan.kind() == Plan.PlanKind.UNDO
                && step instanceof PlanStep.Configure
                && plan.steps().stream()
                        .anyMatch(other -> other instanceof PlanStep.Replicate it && step.equals(liftStep(it.node())));
    }

    private static Set<NodeId> unlifted(OperationState state) {
        Operation operation = state.operation();
        Set<NodeId> blocked = new TreeSet<>();

        for (OperationStep step : operation.steps()) {
            StepStatus status = state.status(step.number());
            if (step.step() instanceof PlanStep.Replicate it) {
                if (status != StepStatus.PENDING
                        && ReplicatePlanner.blocksFailover(it.node(), operation.plan(), operation.before())) {
                    blocked.add(it.node());
                }
            } else if (step.step() instanceof PlanStep.AwaitReplica it && status == StepStatus.DONE) {
                blocked.remove(it.replica());
            } else if (step.step() instanceof PlanStep.Configure it
                    && status != StepStatus.DONE
                    && isLift(it, operation.plan())) {
                blocked.add(it.node());
            }
        }
        return blocked;
    }
}
