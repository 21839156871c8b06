package org.clusterarium.app.engine.migration;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.MigrationRecord.Rights;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Saves the commands that undo an {@link OldServerFence}, so that the servers can accept writes again after the migration has ended.
 * Each side has a folder with a {@link MigrationRecord}. Each command is stored as one entry of its {@code closed} list.
 */
final class StoppedServers {
    private static final String FOLDER = "stopped";

    private StoppedServers() {}

    /**
     * Saves the commands before the servers are stopped.
     *
     * @param root the folder of all migrations
     */
    static void remember(Path root, Side side, Map<NodeAddress, List<NodeCommand>> undo) {
        List<Rights> commands = new ArrayList<>();
        undo.forEach((server, own) -> own.forEach(command ->
                commands.add(new Rights(side.name(), server.hostAndPort(), "", OldServerFence.line(command)))));
        MigrationRecord record = MigrationRecord.of(side.name(), side.name())
                .withServers(side.places(), List.of())
                .withClosed(commands);
        Path path = find(root, side)
                .map(Map.Entry::getKey)
                .orElse(MigrationService.newFolder(root.resolve(FOLDER), side.name()));
        MigrationFolder.take(path, saved -> Optional.of(record)).close();
    }

    /** Whether a switch has stopped the writes to this side, and this program has not undone that. */
    static boolean has(Path root, Side side) {
        return find(root, side).isPresent();
    }

    static void forget(Path root, Side side) {
        find(root, side).ifPresent(found -> Folders.delete(found.getKey()));
    }

    /**
     * Sends the saved commands in reverse order. If there is nothing to undo, a command fails or changes nothing. They stay saved until {@link #forget}.
     *
     * @throws MigrationException if a server does not answer
     */
    static void reopen(Path root, Side side) {
        try (Links links = new Links(side, "CONFIG")) {
            List<Rights> undoCommands =
                    find(root, side).map(found -> found.getValue().closed()).orElse(List.of());
            for (Rights saved : undoCommands.reversed()) {
                NodeAddress server = SeedText.parse(saved.server()).seeds().getFirst();
                NodeCommand command = NodeCommand.of((Object[]) saved.commands().split(" "));
                side.log(server, command);
                links.tryAsk(server, command);
            }
        }
    }

    private static Optional<Map.Entry<Path, MigrationRecord>> find(Path root, Side side) {
        return MigrationFolder.all(root.resolve(FOLDER)).entrySet().stream()
                .filter(entry -> entry.getValue().from().name().equals(side.name())
                        || !Collections.disjoint(entry.getValue().from().servers(), side.places()))
                .findFirst();
    }
}
