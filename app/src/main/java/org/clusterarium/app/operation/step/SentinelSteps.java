package org.clusterarium.app.operation.step;

import java.util.List;
import org.clusterarium.app.operation.CommandStep;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeAddress;

/** Which class carries out which step of Sentinels. */
public final class SentinelSteps {
    private SentinelSteps() {}

    /**
     * Makes the step, which has not begun.
     *
     * @param notes of servers that were handed over
     */
    public static NodeStep of(StepContext context, SentinelStep step, List<OperationEvent.Noted> notes) {
        return switch (step) {
            case SentinelStep.FailOver failover -> new SentinelFailoverStep(context, failover);
            case SentinelStep.Prefer prefer -> new PreferStep(context, prefer);
            case SentinelStep.Reset reset -> new SentinelResetStep(context, reset);
            case SentinelStep.Restart restart -> new SentinelRestartStep(context, restart, notes);
            case SentinelStep.Monitor(var name, var master, var quorum, var sentinel) -> {
                String port = Integer.toString(master.port());
                NodeCommand monitor =
                        NodeCommand.of("SENTINEL", "MONITOR", name, master.host(), port, Integer.toString(quorum));
                yield order(context, sentinel, monitor, "Duplicate master name");
            }
            case SentinelStep.Remove remove ->
                order(
                        context,
                        remove.sentinel(),
                        NodeCommand.of("SENTINEL", "REMOVE", remove.name()),
                        "No such master");
            case SentinelStep.Set(var name, var option, var value, var before, var sentinel) ->
                order(context, sentinel, NodeCommand.of("SENTINEL", "SET", name, option, value), "");
        };
    }

    /** @param alreadyDone in the error of a Sentinel that has done it before; empty if none says so */
    private static NodeStep order(StepContext context, NodeAddress sentinel, NodeCommand command, String alreadyDone) {
        return new CommandStep(
                context,
                sentinel,
                List.of(command),
                reply -> reply.isOk()
                        || !alreadyDone.isEmpty()
                                && reply instanceof NodeReply.Failure refused
                                && refused.message().contains(alreadyDone),
                reply -> Reason.of(
                        reply instanceof NodeReply.Failure
                                ? PlanObstacle.SENTINEL_REFUSES
                                : PlanObstacle.GIVES_NO_ANSWER,
                        sentinel.hostAndPort(),
                        Reason.said(reply)));
    }
}
