package org.clusterarium.model.plan;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Brings the keys of a backup into an empty cluster of any size. */
public final class RestorePlanner {
    private static final long MEGABYTE = 1 << 20;

    private RestorePlanner() {}

    /**
     * @param databases that every node of the cluster has
     * @param withoutModules whether all keys of modules are left out
     * @throws RefusedException if the cluster has keys, or cannot take all that the backup holds
     */
    public static Plan plan(ClusterPicture picture, RestoreFacts facts, int databases, boolean withoutModules) {
        picture.requireAllSlots();
        BackupContent content = facts.content();
        for (ClusterNode master : picture.usableMasters()) {
            requireFit(master, picture.factsOf(master.id()), content);
            if (content.databases() > databases) {
                throw new RefusedException(CopyObstacle.RESTORE_DATABASES, master.id(), content.databases() - 1);
            }
            requireReadable(picture, master.id(), facts, withoutModules);
            // Check the replicas too. A replica drops a key that it cannot read, and keeps its link up.
            picture.topology().replicasOf(master.id()).stream()
                    .filter(replica -> facts.readers().containsKey(replica.id()))
                    .forEach(replica -> requireReadable(picture, replica.id(), facts, withoutModules));
        }
        long ofModules =
                content.modules().values().stream().mapToLong(Long::longValue).sum();
        long keys = content.keys() + (withoutModules ? 0 : ofModules);
        return PlanBuilder.of(PlanKind.RESTORE, picture)
                .add(new PlanStep.RestoreData(
                        content.folder(), keys, withoutModules, Optional.of(content.fingerprint())))
                .build();
    }

    private static void requireReadable(
            ClusterPicture picture, NodeId node, RestoreFacts facts, boolean withoutModules) {
        Reader reader = facts.readers().getOrDefault(node, new Reader(Optional.empty(), Set.of()));
        String version = picture.factsOf(node).version();
        RdbVersions formats = reader.formats().orElseGet(() -> RdbVersions.atLeast(version));
        facts.content().versions().forEach((needed, some) -> {
            if (!formats.reads(needed)) {
                throw new RefusedException(
                        CopyObstacle.RESTORE_TOO_NEW, node, version, some.count(), needed, some.example());
            }
        });
        List<String> unread = facts.content().modulesWithout(reader.moduleTypes());
        if (!unread.isEmpty() && !withoutModules) {
            throw new RefusedException(CopyObstacle.RESTORE_MODULES, unread, node);
        }
    }

    private static void requireFit(ClusterNode master, ServerState facts, BackupContent content) {
        if (facts.keys() > 0) {
            throw new RefusedException(CopyObstacle.RESTORE_NOT_EMPTY, master.id(), facts.keys());
        }
        long wanted = content.memoryOf(master.slots());
        long room = facts.maxMemoryBytes() - facts.usedMemoryBytes();
        if (facts.maxMemoryBytes() > 0 && wanted > room) {
            throw new RefusedException(
                    CopyObstacle.RESTORE_NO_ROOM,
                    master.id(),
                    Math.max(0, room / MEGABYTE),
                    (wanted + MEGABYTE - 1) / MEGABYTE);
        }
    }

    /**
     * A backup, and what the nodes of a cluster can read.
     *
     * @param readers of the nodes that have answered
     */
    public record RestoreFacts(BackupContent content, Map<NodeId, Reader> readers) {}

    /**
     * The value formats that one node can read.
     *
     * @param formats empty if it has not reported them: its version then decides
     * @param moduleTypes data types of its modules, as an RDB file names them
     */
    public record Reader(Optional<RdbVersions> formats, Set<String> moduleTypes) {}

    /**
     * The keys of a backup that need one version of the RDB format.
     *
     * @param example the name of one of them
     */
    public record Keys(long count, String example) {}

    /**
     * What the files of a backup hold.
     *
     * @param folder with the files
     * @param fingerprint differs from that of any other backup
     * @param keys that have not expired, without those of modules
     * @param versions the keys for each version of the RDB format that a server must know to read them
     * @param modules how many keys there are of each data type of a module
     * @param databases one more than the highest number of a database that has keys
     * @param memoryBytes estimated memory of the keys on the original servers
     * @param bytes of the keys of each slot in the files
     */
    public record BackupContent(
            String folder,
            String fingerprint,
            long keys,
            SortedMap<Integer, Keys> versions,
            SortedMap<String, Long> modules,
            int databases,
            long memoryBytes,
            List<Long> bytes) {
        public BackupContent {
            versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
            modules = Collections.unmodifiableSortedMap(new TreeMap<>(modules));
            bytes = List.copyOf(bytes);
            if (bytes.size() != HashSlot.COUNT) {
                throw new IllegalArgumentException("One number for each slot, not " + bytes.size());
            }
        }

        /** Each data type of a module with the number of its keys, apart from the given types. */
        public List<String> modulesWithout(Set<String> types) {
            return modules.entrySet().stream()
                    .filter(type -> !types.contains(type.getKey()))
                    .map(type -> type.getKey() + " (" + type.getValue() + ")")
                    .toList();
        }

        /** Estimates the memory of the keys in some slots from their share of the bytes in the files. */
        long memoryOf(SlotSet slots) {
            long all = bytes.stream().mapToLong(Long::longValue).sum();
            double share = slots.stream().mapToLong(bytes::get).sum() / (double) Math.max(1, all);
            return Math.round(memoryBytes * share);
        }
    }
}
