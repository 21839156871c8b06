package org.clusterarium.app.servers.survey;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * Keys that a master counts, but shows in none of its slots ({@link KnownDefect#KEYS_HIDDEN}): the number of all keys beside the sum over its slots, which
 * one command tells.
 */
public final class HiddenKeys {
    /** Clients write and delete meanwhile: a difference that is not there in each of them is theirs. */
    private static final int LOOKS = 3;

    private static final NodeCommand KEYSPACE = NodeCommand.of("INFO", "keyspace");
    private static final NodeCommand STATE = NodeCommand.of("CLUSTER", "INFO");
    /** While servers move slots by themselves, or delete what they gave away, keys are hidden on purpose. */
    private static final List<String> AT_WORK =
            List.of("cluster_slot_migration_active_tasks", "cluster_slot_migration_active_trim_running");

    private HiddenKeys() {}

    /**
     * How many there are; 0 also if the server does not tell. Blocks.
     *
     * @param master as it describes itself
     */
    public static long at(ClusterGateway gateway, NodeAddress address, ClusterNode master, ReportedVersion version) {
        if (!KnownDefect.KEYS_HIDDEN.affects(version)) {
            return 0;
        }
        long hidden = Long.MAX_VALUE;
        for (int look = 0; look < LOOKS && hidden > 0; look++) {
            hidden = Math.min(hidden, difference(gateway, address, master));
        }
        return hidden;
    }

    private static long difference(ClusterGateway gateway, NodeAddress address, ClusterNode master) {
        long before = keys(gateway, address);
        if (before == 0) {
            return 0;
        }
        SlotSet owned = master.slots();
        Optional<Long> shown = owned.isEmpty()
                ? Optional.of(0L)
                : SlotStats.of(gateway.ask(address, SlotStats.question(owned)))
                        .map(stats -> owned.stream()
                                .mapToLong(slot -> stats.keys(slot).orElse(0))
                                .sum());
        long arriving = master.openSlots().stream()
                .filter(open -> !owned.contains(open.slot()))
                .map(open -> NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(open.slot())))
                .mapToLong(count -> gateway.ask(address, count) instanceof NodeReply.Whole keys ? keys.value() : 0)
                .sum();
        long after = keys(gateway, address);
        return shown.isEmpty() || isAtWork(gateway, address)
                ? 0
                : Math.max(0, Math.min(before, after) - shown.get() - arriving);
    }

    private static long keys(ClusterGateway gateway, NodeAddress address) {
        return told(gateway, address, KEYSPACE).keysByDatabase().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private static boolean isAtWork(ClusterGateway gateway, NodeAddress address) {
        InfoReply state = told(gateway, address, STATE);
        return AT_WORK.stream().anyMatch(task -> state.number(task).orElse(0) > 0);
    }

    private static InfoReply told(ClusterGateway gateway, NodeAddress address, NodeCommand question) {
        return InfoReply.of(gateway.ask(address, question));
    }
}
