package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.Replicate}: CLUSTER REPLICATE, retried until a new node knows its master. Outside a cluster, REPLICAOF. */
record ReplicateStep(StepContext context, PlanStep.Replicate step) implements Step {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    static NodeCommand command(NodeId master) {
        return NodeCommand.of("CLUSTER", "REPLICATE", master.value());
    }

    @Override
    public void needs(RequiredRights rights) {
        if (context.isCluster()) {
            rights.at(step.node(), "cluster|nodes", "cluster|replicate");
            blocker().needs(rights);
        } else {
            rights.at(step.node(), "info", "replicaof");
        }
    }

    @Override
    public void run(StepIo io) {
        if (!context.isCluster()) {
            new PlannedRoles(io).requireSafe(step);
        }
        Deadline deadline = io.deadline(TIMEOUT);
        while (true) {
            ClusterTopology topology = context.isCluster() ? io.view(step.node()) : context.now();
            if (followsAlready(io, topology)) {
                // the cluster may have moved it, and its sync may still run
                blocker().block(io);
                return;
            }
            new PlannedRoles(io).requireOtherCopy(step, topology);
            NodeReply reply = context.isCluster()
                    ? replicate(io)
                    : new RoleFiles(io)
                            .change(
                                    context.addressOf(step.node()),
                                    ServerRole.follow(context.addressOf(step.master())));
            if (reply.isOk()) {
                saveRoleOfMaster(io);
                return;
            } else if (!isUnknownNode(reply)) {
                throw new RefusedException(
                        StepObstacle.NOT_FOLLOWING, step.node(), step.master(), Reason.fromReply(reply));
            }
            deadline.retry(Reason.of(StepObstacle.NOT_HEARD_OF, step.node(), step.master()));
        }
    }

    /** A master that was promoted by hand may still have this replica as its master in its file. After a restart, each would follow the other. */
    private void saveRoleOfMaster(StepIo io) {
        if (!context.isCluster() && context.plan().kind() == PlanKind.REPLICATE) {
            new RoleFiles(io).save(List.of(context.addressOf(step.master())));
        }
    }

    private NodeReply replicate(StepIo io) {
        blocker().block(io);
        NodeReply reply = io.ask(step.node(), command(step.master()));
        if (reply instanceof NodeReply.Error) {
            blocker().lift(io);
        }
        return reply;
    }

    private FailoverBlocker blocker() {
        return new FailoverBlocker(context, step.node());
    }

    private static boolean isUnknownNode(NodeReply reply) {
        return reply instanceof NodeReply.Error refused && refused.message().contains("Unknown node");
    }

    private boolean followsAlready(StepIo io, ClusterTopology topology) {
        if (context.isCluster()) {
            return StepIo.ownEntry(topology, step.node()).masterId().equals(Optional.of(step.master()));
        }
        NodeReply info = io.ask(step.node(), StepIo.INFO);
        if (!info.isOk()) {
            throw new RefusedException(StepObstacle.GIVES_NO_ANSWER, step.node(), Reason.fromReply(info));
        }
        return info.text()
                .map(NodeInfo::parse)
                .filter(server -> ServerRole.follows(server, context.addressOf(step.master())))
                .isPresent();
    }
}
