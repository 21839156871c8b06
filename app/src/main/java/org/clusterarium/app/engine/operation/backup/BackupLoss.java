package org.clusterarium.app.engine.operation.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;

/**
 * The keys that a new backup would no longer have, because the servers have fewer than half of those of the backup that it replaces.
 *
 * @param slots of the shard that has shrunk; all if the whole deployment has
 * @param earlierKeys what a restore of the earlier backup would bring back
 * @param keys what the masters have now, in all databases
 */
public record BackupLoss(SlotSet slots, long earlierKeys, long keys) {
    /** Ordinary work can halve a smaller shard. */
    private static final long MIN_SHARD_KEYS = 100;

    /** Reads the earlier backup. Blocks. Empty also if that cannot be restored, or a master does not tell its number of keys. */
    public static Optional<BackupLoss> find(Path folder, ClusterPicture now) throws IOException {
        List<ClusterNode> masters = BackupPlanner.owners(now);
        if (!masters.stream().allMatch(master -> now.factsOf(master.id()).hasKeyCount())) {
            return Optional.empty();
        }
        long keys = masters.stream()
                .mapToLong(master -> now.factsOf(master.id()).keys())
                .sum();
        long earlierKeys = 0;
        List<BackupLoss> parts = new ArrayList<>();
        try {
            for (BackupFiles.Shard shard : replacedShards(new BackupFiles(folder), now.topology())) {
                long count = BackupScan.unexpiredKeys(shard, false);
                // the files of a master and of its successor hold the same keys
                earlierKeys = shard.slots().equals(SlotSet.ALL) ? Math.max(earlierKeys, count) : earlierKeys + count;
                masters.stream()
                        .filter(master -> master.slots().equals(shard.slots()) && count >= MIN_SHARD_KEYS)
                        .forEach(master -> parts.add(new BackupLoss(
                                shard.slots(), count, now.factsOf(master.id()).keys())));
            }
        } catch (RefusedException unusable) {
            return Optional.empty();
        }
        parts.addFirst(new BackupLoss(SlotSet.ALL, earlierKeys, keys));
        return parts.stream().filter(part -> 2 * part.keys < part.earlierKeys).findFirst();
    }

    /** Outside a cluster, a folder can also hold the files of other deployments. Those stay. */
    private static List<BackupFiles.Shard> replacedShards(BackupFiles files, ClusterTopology topology)
            throws IOException {
        if (topology.has(Capability.SLOTS)) {
            return files.shards();
        }
        return files.filesOf(topology.byId().keySet()).stream()
                .map(file -> new BackupFiles.Shard(file, SlotSet.ALL))
                .toList();
    }
}
