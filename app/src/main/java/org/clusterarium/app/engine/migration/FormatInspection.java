package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.monitor.survey.KeyFormat;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.ValueFormats;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.NodeAddress;

/** Finds out which RDB value formats one side of a migration writes and accepts. Read-only. */
final class FormatInspection {
    /** An RDB version that no server uses: above those of Redis, and below those of Valkey. */
    private static final int NO_FORMAT = 79;
    /** The formats assumed for a server that reports none and has an unknown version. No server reads what it writes, and it reads what all products share. */
    private static final RdbVersions UNPROVEN = new RdbVersions(NO_FORMAT, NO_FORMAT, RdbVersions.SHARED);

    private static final int KEYS_PER_SCAN = 1_000;
    /** The most SCAN commands for each database of a master, so that a preview takes seconds. */
    private static final int MAX_SCANS = 2_000;

    private FormatInspection() {}

    static ValueFormats of(Links links, List<NodeAddress> masters, boolean hasArrays) {
        List<RdbVersions> formats = new ArrayList<>();
        for (NodeAddress master : masters) {
            InfoReply info = links.info(master, "server");
            formats.add(KeyFormat.of(info, links.tryAsk(master, KeyFormat.QUESTION))
                    .known()
                    .or(() -> formatOfAnyKey(links, master))
                    .orElse(UNPROVEN));
        }
        return new ValueFormats(
                formats, formats.stream().anyMatch(format -> !DumpPayload.isKnown(format.written())), hasArrays);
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

    /** Returns the name of a key of type array, or empty if there is none among the first two million keys of each master and database. */
    static Optional<String> findArray(Side side, Inventory inventory) {
        try (Links links = new Links(side, "SCAN")) {
            return inventory.layout().addresses().stream()
                    .flatMap(master -> links.info(master, "keyspace").keysByDatabase().keySet().stream()
                            .flatMap(database -> findArray(links, master, database).stream()))
                    .findFirst();
        }
    }

    private static Optional<String> findArray(Links links, NodeAddress master, int database) {
        String cursor = "0";
        for (int scans = 0; scans < MAX_SCANS && (scans == 0 || !cursor.equals("0")); scans++) {
            NodeCommand scan = NodeCommand.of("SCAN", cursor, "COUNT", KEYS_PER_SCAN, "TYPE", "array");
            List<NodeReply> page = Links.required(master, scan, links.tryAsk(master, database, scan))
                    .items();
            if (!page.getLast().texts().isEmpty()) {
                return Optional.of(KeyName.of(page.getLast().texts().getFirst()));
            }
            cursor = page.getFirst().text().orElse("0");
        }
        return Optional.empty();
    }
}
