package org.clusterarium.app.servers.survey;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;

/** By which commands a server moves slots itself: CLUSTER MIGRATION (Redis 8.4 and later), CLUSTER MIGRATESLOTS (Valkey 9 and later). */
public final class SlotMoveCommands {
    private static final List<String> ALL = List.of("MIGRATION", "MIGRATESLOTS");

    /** What to ask a server for {@link #known}. */
    public static final NodeCommand QUESTION = NodeCommand.of(
            "COMMAND",
            Stream.concat(Stream.of("INFO"), ALL.stream().map(name -> "cluster|" + name.toLowerCase(Locale.ROOT)))
                    .toArray(String[]::new));

    private SlotMoveCommands() {}

    /** Sub-commands of CLUSTER in upper case. The reply has an entry for each that was asked for, null for those that the server does not know. */
    public static Set<String> known(NodeReply reply) {
        Set<String> known = new TreeSet<>();
        if (reply instanceof NodeReply.Sequence entries && entries.items().size() == ALL.size()) {
            for (int i = 0; i < ALL.size(); i++) {
                if (entries.items().get(i) instanceof NodeReply.Sequence) {
                    known.add(ALL.get(i));
                }
            }
        }
        return known;
    }
}
