package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;

/** {@link SentinelStep.Reset}. */
record SentinelResetStep(SentinelStep.Reset step) implements Step {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Override
    public void needs(RequiredRights rights) {
        // it only talks to a Sentinel
    }

    @Override
    public void run(StepIo io) {
        Deadline deadline = io.deadline(TIMEOUT);
        MasterReport master = report(io);
        // a dead master counts as up until down-after-milliseconds have passed, and could not name its replicas again
        while (master.instance().state() == DownState.UP
                && (!master.instance().isUsable() || master.instance().isOverdue())) {
            deadline.retry(Reason.of(SentinelObstacle.NO_RESET_NOW, step.name()));
            master = report(io);
        }
        if (master.instance().state() != DownState.UP || !master.failoverState().isEmpty()) {
            throw new RefusedException(SentinelObstacle.NO_RESET_NOW, step.name());
        }
        requireSameMaster(io.context(), master);
        // the Sentinel takes the name as a pattern
        String pattern = step.name().replaceAll("([*?\\[\\]\\\\])", "\\\\$1");
        NodeReply reply = io.ask(step.sentinel(), NodeCommand.of("SENTINEL", "RESET", pattern));
        if (!reply.isOk()) {
            throw refusal(reply);
        }
        // the next Sentinel is not reset before this one can take part in a failover again
        do {
            deadline.retry(Reason.of(
                    SentinelObstacle.SENTINEL_FORGETFUL, step.sentinel().hostAndPort()));
            master = report(io);
        } while (master.usableSentinels() <= step.others()
                || master.promotableReplicas().size() < step.replicas());
    }

    /** After a failover, the reset would forget the old master, which could then come back as a second one. */
    private static void requireSameMaster(StepContext context, MasterReport master) {
        context.before()
                .node(AddressId.of(master.instance().address()))
                .filter(ClusterNode::isReplica)
                .filter(node -> context.plan().steps().stream()
                        .noneMatch(step -> step instanceof SentinelStep.FailOver planned
                                && planned.replica().equals(node.id())))
                .ifPresent(promoted -> {
                    throw new RefusedException(Drift.ROLE_CHANGED, promoted.id());
                });
    }

    private MasterReport report(StepIo io) {
        List<NodeReply> replies = io.askAll(new SentinelQuery(step.sentinel(), step.name()).questions());
        return SentinelQuery.master(replies, step.name()).orElseThrow(() -> refusal(replies.get(1)));
    }

    private RefusedException refusal(NodeReply reply) {
        return new RefusedException(
                SentinelObstacle.SENTINEL_REFUSES, step.sentinel().hostAndPort(), Reason.fromReply(reply));
    }
}
