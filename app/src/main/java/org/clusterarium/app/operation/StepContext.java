package org.clusterarium.app.operation;

import java.util.concurrent.Executor;
import org.clusterarium.app.operation.OperationContext.StepTime;
import org.clusterarium.model.deployment.ClusterGateway;

/**
 * What every step works with.
 *
 * @param throttle keeps the pace of all that moves keys
 * @param inbox brings answers into the thread of the runner
 */
public record StepContext(
        OperationContext context,
        NodeRoutes routes,
        ServerCapabilities capabilities,
        RunnerOptions options,
        Throttle throttle,
        Executor inbox) {
    /** The time in which the step waits. */
    public StepTime time() {
        return context.time();
    }

    /** The connections to the nodes. */
    public ClusterGateway gateway() {
        return context.gateway();
    }
}
