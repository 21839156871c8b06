package org.clusterarium.app.operation.step;

import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;

/** {@link PlanStep.Configure}. A server without a file, or whose file this user may not write, keeps the value until it restarts. */
final class ConfigureStep extends NodeStep {
    private final PlanStep.Configure step;

    ConfigureStep(StepContext context, PlanStep.Configure step) {
        super(context);
        this.step = step;
    }

    @Override
    public void begin() {
        ask(step.node(), NodeCommand.of("CONFIG", "SET", step.parameter(), step.value()), reply -> {
            if (reply.isOk()) {
                ask(step.node(), ServerRole.REMEMBER, written -> complete());
            } else {
                fail(why(PlanObstacle.TAKES_IT_NOT, step.node(), said(reply)));
            }
        });
    }
}
