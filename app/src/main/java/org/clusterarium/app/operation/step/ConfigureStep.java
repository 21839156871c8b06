package org.clusterarium.app.operation.step;

import java.util.List;
import org.clusterarium.app.operation.ServerRole;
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
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "config|set", "config|get");
    }

    @Override
    public void begin() {
        NodeCommand set = NodeCommand.of("CONFIG", "SET", step.parameter(), step.value());
        order(
                step.node(),
                List.of(set),
                PlanObstacle.TAKES_IT_NOT,
                () -> ask(step.node(), ServerRole.REMEMBER, written -> complete()));
    }
}
