package org.clusterarium.app.engine.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The steps that are one command to one server.
 *
 * @param complaint turns the reply to the first command into a failure reason; empty if it was carried out, now or before
 */
record CommandStep(
        NodeAddress server,
        List<NodeCommand> commands,
        List<String> rights,
        Function<NodeReply, Optional<Reason>> complaint)
        implements Step {
    /** Sets the config epoch. A refusal counts as success: the node already has an epoch, and needs no other. */
    static Step of(StepContext context, PlanStep.SetConfigEpoch step) {
        NodeCommand command = NodeCommand.of("CLUSTER", "SET-CONFIG-EPOCH", Long.toString(step.epoch()));
        return new CommandStep(
                context.routes().addressOf(step.node()),
                List.of(command),
                List.of(),
                reply -> failureUnless(
                        reply.answered(), StepObstacle.REFUSES, step.node(), command.words(), Reason.fromReply(reply)));
    }

    static Step of(StepContext context, PlanStep.Detach step) {
        return new CommandStep(
                context.routes().addressOf(step.node()),
                ServerRole.becomeMaster(),
                List.of("replicaof", "info"),
                reply -> failureUnless(reply.isOk(), StepObstacle.NOT_DETACHED, step.node(), Reason.fromReply(reply)));
    }

    static Step of(SentinelStep.Monitor step) {
        String port = Integer.toString(step.master().port());
        String quorum = Integer.toString(step.quorum());
        return sentinel(
                step.sentinel(),
                "Duplicate master name",
                "MONITOR",
                step.name(),
                step.master().host(),
                port,
                quorum);
    }

    static Step of(SentinelStep.Remove step) {
        return sentinel(step.sentinel(), "No such master", "REMOVE", step.name());
    }

    static Step of(SentinelStep.Set step) {
        return sentinel(step.sentinel(), "", "SET", step.name(), step.option(), step.value());
    }

    /** @param alreadyDone text in the error reply that means the command was carried out before; empty if there is no such error */
    private static Step sentinel(NodeAddress sentinel, String alreadyDone, String... words) {
        return new CommandStep(sentinel, List.of(NodeCommand.of("SENTINEL", words)), List.of(), reply -> {
            boolean isDone =
                    reply.isOk() || !alreadyDone.isEmpty() && reply.complaint().contains(alreadyDone);
            ReasonCode what = reply.answered() ? SentinelObstacle.SENTINEL_REFUSES : StepObstacle.GIVES_NO_ANSWER;
            boolean isNameRefused = reply.complaint().contains("Invalid IP address");
            // only a Sentinel that has resolve-hostnames mentions names
            ReasonCode nameHint = reply.complaint().contains("hostname")
                    ? SentinelObstacle.SENTINEL_NEEDS_IP
                    : SentinelObstacle.SENTINEL_TAKES_ONLY_IP;
            return failureUnless(
                    isDone, isNameRefused ? nameHint : what, sentinel.hostAndPort(), Reason.fromReply(reply));
        });
    }

    private static Optional<Reason> failureUnless(boolean isDone, ReasonCode what, Object... facts) {
        return isDone ? Optional.empty() : Optional.of(Reason.of(what, facts));
    }

    @Override
    public void needs(RequiredRights required) {
        rights.forEach(right -> required.at(server, right));
    }

    @Override
    public void run(StepIo io) {
        complaint.apply(new RoleFiles(io).change(server, commands)).ifPresent(reason -> {
            throw new RefusedException(reason);
        });
    }
}
