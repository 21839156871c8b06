package org.clusterarium.app.engine.operation.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/** Why a new backup may lack keys of the backup that it replaces. */
public sealed interface BackupLoss {
    /** Ordinary work can halve a smaller shard. */
    long MIN_SHARD_KEYS = 100;

    /**
     * The servers have fewer than half of the keys of the earlier backup.
     *
     * @param slots of the shard that has shrunk; all if the whole deployment has
     * @param earlierKeys what the files of the earlier backup have in these slots
     * @param keys what the masters have now, in all databases
     */
    record Shrunk(SlotSet slots, long earlierKeys, long keys) implements BackupLoss {}

    /** A master does not report its number of keys. */
    record Uncounted(NodeAddress master) implements BackupLoss {}

    /** The keys in a file of the earlier backup cannot be counted. */
    record Unreadable(Reason why) implements BackupLoss {}

    /** Reads the earlier backup, even an unfinished one. Empty only if all numbers are known, and show no loss. Blocks. */
    static Optional<BackupLoss> find(Path folder, ClusterPicture now) throws IOException {
        List<Path> files = new BackupFiles(folder).dataOf(now.topology());
        if (files.isEmpty()) {
            return Optional.empty();
        }
        List<ClusterNode> masters = BackupPlanner.owners(now);
        for (ClusterNode master : masters) {
            if (!now.factsOf(master.id()).hasKeyCount()) {
                return Optional.of(new Uncounted(master.address()));
            }
        }
        long[] earlier = new long[HashSlot.COUNT];
        List<BackupLoss> unreadable = new ArrayList<>();
        for (Path file : files) {
            try {
                long[] keys = BackupScan.unexpiredKeysBySlot(file);
                // the files of a master and of its successor hold the same keys
                Arrays.setAll(earlier, slot -> Math.max(earlier[slot], keys[slot]));
            } catch (RefusedException refused) {
                unreadable.add(new Unreadable(refused.reason()));
            }
        }
        Stream<Shrunk> shards = masters.stream()
                .map(master -> new Shrunk(
                        master.slots(),
                        master.slots().stream().mapToLong(slot -> earlier[slot]).sum(),
                        now.factsOf(master.id()).keys()))
                .filter(shard -> shard.earlierKeys >= MIN_SHARD_KEYS);
        Shrunk whole = new Shrunk(
                SlotSet.ALL,
                Arrays.stream(earlier).sum(),
                masters.stream()
                        .mapToLong(master -> now.factsOf(master.id()).keys())
                        .sum());
        return Stream.concat(Stream.of(whole), shards)
                .filter(part -> 2 * part.keys < part.earlierKeys)
                .map(BackupLoss.class::cast)
                .findFirst()
                .or(() -> unreadable.stream().findFirst());
    }
}
