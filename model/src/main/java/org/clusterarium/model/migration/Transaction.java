package org.clusterarium.model.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;

/** Writes to one slot, together with the new position of the slot. The target applies all of them or none. */
public record Transaction(int slot, List<Write> writes) {
    public static final NodeCommand MULTI = NodeCommand.of("MULTI");
    public static final NodeCommand EXEC = NodeCommand.of("EXEC");

    public static NodeCommand select(int database) {
        return NodeCommand.of("SELECT", database);
    }

    /** One command in database 0 needs no MULTI. */
    public boolean isSingle() {
        return writes.size() == 1 && writes.getFirst().database() == 0;
    }

    /** Returns the writes with MULTI, EXEC and SELECT where they are needed. The sequence begins and ends in database 0. */
    public List<Write> withFrame() {
        if (isSingle()) {
            return writes;
        }
        List<Write> all = new ArrayList<>(writes.size() + 2);
        all.add(new Write(0, MULTI, List.of()));
        int selected = 0;
        for (Write write : writes) {
            if (write.database() != selected) {
                selected = write.database();
                all.add(new Write(selected, select(selected), List.of()));
            }
            all.add(write);
        }
        if (selected != 0) {
            all.add(new Write(0, select(0), List.of()));
        }
        all.add(new Write(0, EXEC, List.of()));
        return all;
    }

    /**
     * A command for the target.
     *
     * @param keys that must be read from the source again if the command does not have its effect; none for a value that was read from there
     */
    public record Write(int database, NodeCommand command, List<Key> keys) {
        /** Commands that reply 0 if the key or field is missing. It may have expired in the target just before the source extended its TTL. */
        private static final Set<String> NEEDING_THE_KEY = Set.of(
                "EXISTS",
                "HEXISTS",
                "PEXPIREAT",
                "EXPIREAT",
                "PERSIST",
                "HPEXPIREAT",
                "HPERSIST",
                "SPEXPIREAT",
                "SPERSIST");

        private static final NodeReply ZERO = new NodeReply.Int(0);
        private static final NodeReply NO_SUCH_FIELD = new NodeReply.Int(-2);

        /** Whether the answer of the target shows that the key is not as it was in the source. */
        public boolean hasMissedItsKey(NodeReply reply) {
            return (reply.equals(ZERO) || reply.items().contains(NO_SUCH_FIELD))
                    && NEEDING_THE_KEY.contains(command.name());
        }
    }
}
