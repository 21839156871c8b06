package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Sends changes of roles, and marks the step as not verified if a server with a configuration file refuses CONFIG REWRITE. A restart would give that server
 * its old role, and a former replica would then drop the writes that it has taken.
 */
record RoleFiles(StepIo io) {
    private static final String NO_FILE = "without a config file";

    /** Sends commands to a server, such as those of {@link ServerRole}, and returns the reply to the first one. */
    NodeReply change(NodeAddress server, List<NodeCommand> commands) {
        return askAll(commands.stream()
                        .map(command -> new Question(server, command))
                        .toList())
                .getFirst();
    }

    /** Lets the servers save the roles that they have now. */
    void save(List<NodeAddress> servers) {
        askAll(servers.stream()
                .map(server -> new Question(server, ServerRole.CONFIG_REWRITE))
                .toList());
    }

    /** Repeats the CONFIG REWRITE of a Sentinel, which ignores its result. The Sentinel may have rights, or know names of commands, that this user lacks. */
    void saveAfterSentinel(NodeAddress server) {
        if (io.ask(server, ServerRole.CONFIG_REWRITE) instanceof NodeReply.Error refusal
                && !refusal.forbidsCommand()
                && !refusal.isUnknownCommand()) {
            note(server, refusal);
        }
    }

    /** As {@link StepIo#askAll}. */
    List<NodeReply> askAll(List<Question> questions) {
        List<NodeReply> replies = io.askAll(questions);
        for (int i = 0; i < questions.size(); i++) {
            if (questions.get(i).command().equals(ServerRole.CONFIG_REWRITE)
                    && replies.get(i) instanceof NodeReply.Error refusal) {
                note(questions.get(i).node(), refusal);
            }
        }
        return replies;
    }

    private void note(NodeAddress server, NodeReply.Error refusal) {
        if (!refusal.message().contains(NO_FILE) && mayHaveFile(server)) {
            io.progress()
                    .doubt(Verification.unverified(
                            CheckResult.CHECKED_NO_REWRITE, List.of(server.hostAndPort()), Reason.fromReply(refusal)));
        }
    }

    private boolean mayHaveFile(NodeAddress server) {
        return InfoReply.of(io.ask(server, StepIo.INFO)).hasConfigFile().orElse(true);
    }
}
