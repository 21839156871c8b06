package org.clusterarium.model.migration;

import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.NodeReply;

/**
 * A command for the target.
 *
 * @param keys that must be read from the source again if the command does not have its effect; none for a value that was read from there
 */
public record Write(int database, Command command, List<Key> keys) {
    /** Their answer is 0 if the key is missing. It may have expired in the target, just before the source gave it more time. */
    private static final Set<String> NEEDING_THE_KEY =
            Set.of("EXISTS", "PEXPIREAT", "PERSIST", "HPEXPIREAT", "HPERSIST");

    private static final NodeReply ZERO = new NodeReply.Whole(0);
    private static final NodeReply NO_SUCH_FIELD = new NodeReply.Whole(-2);

    /** Whether the answer of the target shows that the key is not as it was in the source. */
    public boolean hasMissedItsKey(NodeReply reply) {
        return (reply.equals(ZERO) || reply.items().contains(NO_SUCH_FIELD))
                && NEEDING_THE_KEY.contains(command.name());
    }
}
