package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.SightedServers;
import org.clusterarium.model.migration.SightedServers.Entry;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.topology.Sighting;

/** The servers that the addresses of a migration have led to. A later process finds the migration by its addresses, and must not go on with unrelated servers. */
final class SightingsFile {
    private static final String FILE = "servers";
    private static final RecordFile<SightedServers> FORMAT = Folders.format("Servers", SightedServers.class);

    private SightingsFile() {}

    /** Saves the servers that the sides have reached, beside those that were saved before and are silent now. */
    static void save(Path folder, Side... sides) {
        Map<String, Entry> all = new TreeMap<>();
        read(folder).forEach(entry -> all.put(entry.place(), entry));
        for (Side side : sides) {
            side.sightings()
                    .forEach(server ->
                            all.put(side.place(server.address()), new Entry(side.place(server.address()), server)));
        }
        try {
            Folders.write(FORMAT, new SightedServers(List.copyOf(all.values())), folder.resolve(FILE));
        } catch (IOException e) {
            throw Folders.failed(folder, e);
        }
    }

    /** @throws MigrationException if an address of this side leads to an unrelated server by now */
    static void require(Path folder, Side side) {
        List<Sighting> saved = read(folder).stream()
                .filter(entry -> side.places().contains(entry.place()))
                .map(Entry::server)
                .toList();
        List<Sighting> exchanged =
                saved.stream().filter(Predicate.not(side::recall)).toList();
        // the nodes of a cluster may swap their addresses, and any one of them proves the cluster
        if (exchanged.size() > (side.lastLayout().isCluster() ? Math.max(0, saved.size() - 1) : 0)) {
            throw new MigrationException(
                    Notice.Kind.SERVER_EXCHANGED, exchanged.getFirst().address().hostAndPort(), folder.toString());
        }
    }

    private static List<Entry> read(Path folder) {
        try {
            return Files.exists(folder.resolve(FILE))
                    ? Folders.read(FORMAT, folder.resolve(FILE)).entries()
                    : List.of();
        } catch (IOException e) {
            throw Folders.failed(folder, e);
        }
    }
}
