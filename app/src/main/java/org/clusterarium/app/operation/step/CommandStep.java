package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeAddress;

/** The steps that are one command to one server. */
final class CommandStep extends NodeStep {
    private final NodeAddress server;
    private final List<NodeCommand> commands;
    private final List<String> rights;
    private final Function<NodeReply, Optional<Reason>> complaint;

    /** @param complaint about the reply to the first command; empty if it was carried out, now or before */
    private CommandStep(
            StepContext context,
            NodeAddress server,
            List<NodeCommand> commands,
            List<String> rights,
            Function<NodeReply, Optional<Reason>> complaint) {
        super(context);
        this.server = server;
        this.commands = commands;
        this.rights = rights;
        this.complaint = complaint;
    }

    /** A node that has an epoch already refuses, and needs no other. */
    static Step of(StepContext context, PlanStep.SetConfigEpoch step) {
        NodeCommand command = NodeCommand.of("CLUSTER", "SET-CONFIG-EPOCH", Long.toString(step.epoch()));
        return new CommandStep(
                context,
                context.routes().addressOf(step.node()),
                List.of(command),
                List.of(),
                reply -> unless(reply.answered(), PlanObstacle.REFUSES, step.node(), command.words(), said(reply)));
    }

    static Step of(StepContext context, PlanStep.Detach step) {
        return new CommandStep(
                context,
                context.routes().addressOf(step.node()),
                ServerRole.becomeMaster(),
                List.of("replicaof", "info"),
                reply -> unless(reply.isOk(), PlanObstacle.NOT_DETACHED, step.node(), said(reply)));
    }

    static Step of(StepContext context, SentinelStep.Monitor step) {
        String port = Integer.toString(step.master().port());
        String quorum = Integer.toString(step.quorum());
        return sentinel(
                context,
                step.sentinel(),
                "Duplicate master name",
                "MONITOR",
                step.name(),
                step.master().host(),
                port,
                quorum);
    }

    static Step of(StepContext context, SentinelStep.Remove step) {
        return sentinel(context, step.sentinel(), "No such master", "REMOVE", step.name());
    }

    static Step of(StepContext context, SentinelStep.Set step) {
        return sentinel(context, step.sentinel(), "", "SET", step.name(), step.option(), step.value());
    }

    /** @param alreadyDone in the error of a Sentinel that has done it before; empty if none says so */
    private static Step sentinel(StepContext context, NodeAddress sentinel, String alreadyDone, String... words) {
        return new CommandStep(context, sentinel, List.of(NodeCommand.of("SENTINEL", words)), List.of(), reply -> {
            boolean isDone =
                    reply.isOk() || !alreadyDone.isEmpty() && reply.complaint().contains(alreadyDone);
            PlanObstacle what = reply.answered() ? PlanObstacle.SENTINEL_REFUSES : PlanObstacle.GIVES_NO_ANSWER;
            return unless(isDone, what, sentinel.hostAndPort(), said(reply));
        });
    }

    private static Optional<Reason> unless(boolean isDone, PlanObstacle what, Object... facts) {
        return isDone ? Optional.empty() : Optional.of(why(what, facts));
    }

    @Override
    public void needs(RequiredRights required) {
        rights.forEach(right -> required.at(server, right));
    }

    @Override
    public void begin() {
        askAll(
                commands.stream().map(command -> new Question(server, command)).toList(),
                replies -> complaint.apply(replies.getFirst()).ifPresentOrElse(this::fail, this::complete));
    }
}
