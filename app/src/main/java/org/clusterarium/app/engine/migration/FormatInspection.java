package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.engine.monitor.survey.KeyFormat;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.embeddednode.data.rdb.PortableValue;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.DataFeature;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.ValueFormats;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.topology.NodeAddress;

/** Finds out which RDB value formats one side of a migration writes and accepts. Read-only. */
final class FormatInspection {
    /** An RDB version that no server uses: above those of Redis, and below those of Valkey. */
    private static final int NO_FORMAT = 79;
    /** The formats assumed for a server that reports none and has an unknown version. No server reads what it writes, and it reads what all products share. */
    private static final RdbVersions UNPROVEN = new RdbVersions(NO_FORMAT, NO_FORMAT, RdbVersions.SHARED);

    /** The most SCAN commands for each database of a master, so that a preview takes seconds. */
    private static final int MAX_SCANS = 2_000;

    private FormatInspection() {}

    static ValueFormats of(Links links, List<NodeAddress> masters, Set<DataFeature> features) {
        List<RdbVersions> formats = new ArrayList<>();
        for (NodeAddress master : masters) {
            InfoReply info = links.info(master, "server");
            formats.add(KeyFormat.of(info, links.tryAsk(master, KeyFormat.QUESTION))
                    .known()
                    .or(() -> formatOfAnyKey(links, master))
                    .orElse(UNPROVEN));
        }
        return new ValueFormats(
                formats,
                formats.stream().anyMatch(format -> !DumpPayload.isKnown(format.written())),
                features,
                features.contains(DataFeature.BITMAPS)
                        && masters.stream().anyMatch(master -> convertsBitmaps(links, master)));
    }

    private static boolean convertsBitmaps(Links links, NodeAddress master) {
        return links.tryAsk(master, NodeCommand.of("CONFIG", "GET", "bitmap-default-roaring")).items().stream()
                .anyMatch(word -> word.exact().equals("yes"));
    }

    /** Reads the format from the DUMP of a random key, for a server before 7.0 that hides its version. Empty if it has no key. */
    private static Optional<RdbVersions> formatOfAnyKey(Links links, NodeAddress master) {
        for (int database : links.info(master, "keyspace").keysByDatabase().keySet()) {
            if (links.tryAsk(master, database, NodeCommand.of("RANDOMKEY")) instanceof NodeReply.Text key
                    && links.tryAsk(master, database, NodeCommand.ofKey("DUMP", key.bytes()))
                            instanceof NodeReply.Text payload) {
                return RdbVersions.ofDump(payload.bytes());
            }
        }
        return Optional.empty();
    }

    /** Returns the refusal for a key that the target cannot store; empty if there is none among the first two million keys of each master and database. */
    static Optional<Notice> findNotStorable(Side source, Inventory from, Inventory to) {
        try (Links links = new Links(source, "SCAN")) {
            return to.formats().lackedOf(from.formats()).stream()
                    .filter(feature -> feature != DataFeature.MEMBER_EXPIRY || from.expiringHashes() > 0)
                    .flatMap(feature -> find(links, from, feature, to.databases())
                            .map(key -> Notice.of(
                                    Notice.Kind.NOT_STORABLE,
                                    to.name(),
                                    key.id().name(),
                                    feature.term()))
                            .stream())
                    .findFirst();
        }
    }

    private static Optional<Key> find(Links links, Inventory from, DataFeature feature, int databases) {
        KeySearch search = switch (feature) {
            case BLESS -> KeySearch.BLESSED;
            case MEMBER_EXPIRY -> KeySearch.ofType("set");
            case ARRAYS, BITMAPS, PATH_HASHES -> KeySearch.ofType(feature.term());
        };
        List<Key> found = new ArrayList<>();
        search.run(links, from.layout(), databases, MAX_SCANS, keys -> {
            found.addAll(feature == DataFeature.MEMBER_EXPIRY ? withExpiringMembers(links, from, keys) : keys);
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    private static List<Key> withExpiringMembers(Links links, Inventory from, List<Key> sets) {
        return KeyValue.portions(links, from.layout(), sets, links.distance()).stream()
                .flatMap(portion -> KeyValue.read(links, from.layout(), from, portion, false).entrySet().stream())
                .filter(set -> set.getValue()
                        .payload()
                        .filter(dumped -> PortableValue.hasFieldExpiringBefore(dumped, Long.MAX_VALUE))
                        .isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }
}
