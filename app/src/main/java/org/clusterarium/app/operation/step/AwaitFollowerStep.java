package org.clusterarium.app.operation.step;

import org.clusterarium.app.operation.AwaitReplicaStep;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;

/** {@link PlanStep.AwaitReplica} outside a cluster. */
final class AwaitFollowerStep extends AwaitReplicaStep {
    private final NodeAddress master;

    AwaitFollowerStep(StepContext context, PlanStep.AwaitReplica step) {
        super(context, step);
        master = addressOf(step.master());
    }

    @Override
    protected void confirm(NodeInfo ofReplica) {
        confirm(ServerRole.follows(ofReplica, master));
    }
}
