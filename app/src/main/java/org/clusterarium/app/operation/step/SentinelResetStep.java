package org.clusterarium.app.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;

/** {@link SentinelStep.Reset}. */
final class SentinelResetStep extends NodeStep {
    private static final long PATIENCE_SECONDS = 60;

    private final SentinelStep.Reset step;
    private boolean isReset;

    SentinelResetStep(StepContext context, SentinelStep.Reset step) {
        super(context);
        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        // it only talks to a Sentinel
    }

    @Override
    public void begin() {
        askAll(new SentinelQuery(step.sentinel(), step.name()).questions(), this::look);
    }

    private void look(List<NodeReply> replies) {
        MasterReport master = SentinelQuery.master(replies, step.name()).orElse(null);
        if (master == null) {
            fail(why(PlanObstacle.SENTINEL_REFUSES, step.sentinel().hostAndPort(), said(replies.get(1))));
            return;
        }
        boolean isCalm = master.instance().state() == DownState.UP
                && master.failoverState().isEmpty();
        if (isReset) {
            boolean hasFound =
                    master.usableSentinels() > step.others() && master.heirs().size() >= step.replicas();
            if (hasFound) {
                complete();
            } else {
                again();
            }
        } else if (isCalm) {
            reset();
        } else {
            fail(why(PlanObstacle.NO_RESET_NOW, step.name()));
        }
    }

    /** The name is taken as a pattern. */
    private void reset() {
        String pattern = step.name().replaceAll("([*?\\[\\]\\\\])", "\\\\$1");
        NodeCommand command = NodeCommand.of("SENTINEL", "RESET", pattern);
        askAll(List.of(new Question(step.sentinel(), command)), replies -> {
            if (replies.get(0).isOk()) {
                isReset = true;
                again();
            } else {
                fail(why(PlanObstacle.SENTINEL_REFUSES, step.sentinel().hostAndPort(), said(replies.get(0))));
            }
        });
    }

    /** The next Sentinel is not reset before this one can take part in a failover again. */
    private void again() {
        laterWithin(
                PATIENCE_SECONDS,
                this::begin,
                why(PlanObstacle.SENTINEL_FORGETFUL, step.sentinel().hostAndPort()));
    }
}
