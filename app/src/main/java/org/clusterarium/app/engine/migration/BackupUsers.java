package org.clusterarium.app.engine.migration;

import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.investigate.CommandStatistics;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.migration.WriteCommands;
import org.clusterarium.model.topology.NodeAddress;

/** Tells by the {@linkplain MigrationUsers#backupOf backup users} which servers a switch has left read-only. All methods block. */
final class BackupUsers {
    private BackupUsers() {}

    /** Whether any server has them. Replicas stay read-only if only their master has restarted. */
    static boolean existIn(Side side) {
        try (Links links = new Links(side, "INFO")) {
            return side.completeLayout().servers().stream().anyMatch(server -> existAt(links, server));
        }
    }

    /** Whether a master has lost them, as it does in a restart, and has run write commands. A full copy would delete those writes unseen. */
    static boolean mayHaveTakenWrites(Side side) {
        try (Links links = new Links(side, "INFO")) {
            return side.lastLayout().addresses().stream()
                    .anyMatch(master -> !existAt(links, master) && hasRunWrites(links, master));
        }
    }

    private static boolean existAt(Links links, NodeAddress server) {
        return links.tryAsk(server, NodeCommand.of("ACL", "USERS")).items().stream()
                .anyMatch(
                        user -> user.name().flatMap(MigrationUsers::originalOf).isPresent());
    }

    private static boolean hasRunWrites(Links links, NodeAddress master) {
        WriteCommands writes = new WriteCommands(links.commandTable(master));
        var counts = CommandStatistics.parse(master, links.tryAsk(master, NodeCommand.of("INFO", "commandstats")));
        // a master that counts nothing, not even the commands of this program, may have run writes
        return counts.isEmpty()
                || counts.stream().anyMatch(count -> count.calls() > 0 && writes.contains(count.command()));
    }
}
