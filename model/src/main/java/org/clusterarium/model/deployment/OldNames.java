package org.clusterarium.model.deployment;

import java.util.List;
import java.util.stream.IntStream;

/** The names with "slave", which are the only ones that Redis 4.0 knows. Later servers take both, but an ACL rule may permit only the new one. */
public final class OldNames {
    private OldNames() {}

    /** Whether the server may know this command, or its parameter, by the old name. */
    public static boolean mayHelp(NodeCommand command, NodeReply reply) {
        return command.name().equals("REPLICAOF")
                ? reply.isUnknownCommand()
                : command.name().equals("CONFIG")
                        && command.size() > 2
                        && command.text(2).contains("replica")
                        && (reply.complaint().contains("Unsupported CONFIG parameter")
                                || reply.equals(new NodeReply.Array(List.of())));
    }

    /** The command as Redis 4.0 knows it. */
    public static NodeCommand of(NodeCommand command) {
        Object[] words =
                IntStream.range(0, command.size()).mapToObj(command::word).toArray();
        if (command.name().equals("REPLICAOF")) {
            words[0] = "SLAVEOF";
        } else if (command.name().equals("CONFIG")
                && command.size() > 2
                && command.text(2).contains("replica")) {
            words[2] = command.text(2).replace("replica-", "slave-").replace("replicas-", "slaves-");
        } else {
            return command;
        }
        return NodeCommand.of(words);
    }
}
