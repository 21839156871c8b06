package org.clusterarium.app.engine.migration;

import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.WriteCommands;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Compares the writes that the masters of the target have run with those that the migration has sent. Unlike the number of keys, this also shows a value that
 * another client has replaced, and a write that was confirmed but not run. For one thread.
 */
final class WriteCounter {
    private static final String FIELD = "cmdstat_";

    private final Links links;
    private final List<NodeAddress> masters;
    private final WriteCommands commands;
    private final OptionalLong callsAtStart;
    private long sent;

    WriteCounter(Links links, List<NodeAddress> masters, WriteCommands commands) {
        this.links = links;
        this.masters = masters;
        this.commands = commands;
        this.callsAtStart = calls();
    }

    /** Counts a command that the target has confirmed, if it is a write. */
    void sent(NodeCommand command) {
        sent += commands.contains(command) ? 1 : 0;
    }

    /** Whether calls of this command count. FUNCTION does not: libraries are written separately from the keys, and each switch compares them. */
    private boolean isCounted(String name) {
        return commands.contains(name) && !name.startsWith("function|");
    }

    /** False if a master has no INFO commandstats. */
    boolean isCounting() {
        return callsAtStart.isPresent();
    }

    /** Asks the masters whether they have run a different number of writes than the migration has sent. */
    boolean differs() {
        return isCounting() && !calls().equals(OptionalLong.of(callsAtStart.orElseThrow() + sent));
    }

    private OptionalLong calls() {
        long calls = 0;
        for (List<NodeReply> replies : links.exchange(Links.each(masters, NodeCommand.of("INFO", "commandstats")))
                .values()) {
            InfoReply info = InfoReply.of(replies.getFirst());
            List<String> fields = info.fields().keySet().stream()
                    .filter(field -> field.startsWith(FIELD))
                    .toList();
            if (fields.isEmpty()) {
                return OptionalLong.empty();
            }
            calls += fields.stream()
                    .filter(field -> isCounted(field.substring(FIELD.length())))
                    .mapToLong(field -> info.part(field, "calls").orElse(0))
                    .sum();
        }
        return OptionalLong.of(calls);
    }
}
