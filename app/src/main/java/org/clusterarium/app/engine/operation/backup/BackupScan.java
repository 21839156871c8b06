package org.clusterarium.app.engine.operation.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.clusterarium.app.engine.keys.ShardFile;
import org.clusterarium.app.engine.keys.WorkerPool;
import org.clusterarium.embeddednode.data.rdb.RdbFile;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.embeddednode.data.rdb.RdbSource;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.RestorePlanner.BackupContent;
import org.clusterarium.model.plan.RestorePlanner.Keys;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** Reads all files of a backup once, so that damage is found before anything is changed. */
public final class BackupScan {
    private final SortedMap<Integer, Keys> versions = new TreeMap<>();
    private final SortedMap<String, Long> modules = new TreeMap<>();
    private final Long[] bytes = new Long[HashSlot.COUNT];
    private long keys;
    private long expired;
    private long memoryBytes;
    private int databases = 1;

    private BackupScan() {
        Arrays.fill(bytes, 0L);
    }

    /**
     * What a backup holds.
     *
     * @param expired keys that have expired since it was made, and are left out
     */
    public record Result(BackupContent content, long expired) {}

    /**
     * Scans all files of the backup in a folder. Blocks.
     *
     * @throws RefusedException if a file is missing, damaged, or not readable for this program
     */
    public static Result of(Path folder) throws IOException {
        BackupScan all = new BackupScan();
        long now = System.currentTimeMillis();
        List<BackupFiles.Shard> shards = new BackupFiles(folder).shards();
        String fingerprint = BackupFiles.fingerprint(shards);
        try (WorkerPool workers = new WorkerPool()) {
            List<Future<Shard>> scans = new ArrayList<>();
            for (BackupFiles.Shard shard : shards) {
                scans.add(workers.submit(() -> Shard.read(shard, now)));
            }
            for (Future<Shard> scan : scans) {
                all.add(WorkerPool.result(scan));
            }
        }
        return new Result(all.content(folder, fingerprint), all.expired);
    }

    /**
     * Verifies a file that a backup writes by reading it as a restore would. Blocks.
     *
     * @return a fault that lets the backup go on, if the file is sound but a restore would not bring back all its keys
     * @throws RefusedException if the file is damaged
     */
    static Verification readBack(RdbSource source, String name) throws IOException {
        try {
            BackupScan scan = new BackupScan();
            scan.add(Shard.read(source, SlotSet.ALL, System.currentTimeMillis()));
            List<String> modules = scan.content(Path.of(""), "").modulesWithout(NodeReaders.COMMAND_OF_TYPE.keySet());
            return modules.isEmpty()
                    ? Verification.passed(CheckResult.CHECKED_BACKUP)
                    : Verification.unverified(CopyObstacle.BACKUP_HAS_MODULES, modules);
        } catch (RdbFormatException unread) {
            if (unread.kind() != RdbFormatException.Kind.NEWER) {
                throw new RefusedException(ShardFile.reason(name, unread));
            }
            return new Verification(Verification.Outcome.UNVERIFIED, ShardFile.reason(name, unread));
        }
    }

    private BackupContent content(Path folder, String fingerprint) {
        String place = folder.toAbsolutePath().normalize().toString();
        return new BackupContent(place, fingerprint, keys, versions, modules, databases, memoryBytes, List.of(bytes));
    }

    /** Whether a restore from this folder has to send BLESS. False if the files cannot be read, because the restore then refuses anyway. Blocks. */
    public static boolean hasBlessedKeys(Path folder) {
        try {
            for (BackupFiles.Shard shard : new BackupFiles(folder).shards()) {
                try (ShardFile source = new ShardFile(shard.file())) {
                    RdbFile file = RdbFile.open(source, false);
                    while (file.canHaveBlessedKeys() && file.next()) {
                        if (file.isBlessed()) {
                            return true;
                        }
                    }
                }
            }
            return false;
        } catch (IOException | RdbFormatException | RefusedException unread) {
            return false;
        }
    }

    /** Keys of a file that have not expired by now. */
    static long unexpiredKeys(BackupFiles.Shard shard, boolean withoutModules) throws IOException {
        Shard found = Shard.read(shard, System.currentTimeMillis());
        return withoutModules ? found.keys : found.modules.values().stream().reduce(found.keys, Long::sum);
    }

    /** The keys of a file that have not expired by now, indexed by slot. */
    static long[] unexpiredKeysBySlot(Path file) throws IOException {
        return Shard.read(new BackupFiles.Shard(file, SlotSet.ALL), System.currentTimeMillis()).keysBySlot;
    }

    private void add(Shard shard) {
        for (int version = 0; version < shard.versions.length; version++) {
            if (shard.versions[version] > 0) {
                versions.merge(
                        version,
                        new Keys(shard.versions[version], shard.examples[version]),
                        (one, more) -> new Keys(one.count() + more.count(), one.example()));
            }
        }
        shard.modules.forEach((name, count) -> modules.merge(name, count, Long::sum));
        for (int slot = 0; slot < bytes.length; slot++) {
            bytes[slot] += shard.bytes[slot];
        }
        keys += shard.keys;
        expired += shard.expired;
        memoryBytes += shard.memoryBytes;
        databases = Math.max(databases, shard.databases);
    }

    /** The totals of one file. Uses primitive counters, because there are millions of keys. */
    private static final class Shard {
        private static final int MAX_VERSIONS = 256;
        /** Estimated memory overhead per key in bytes, for files that lack the {@code used-mem} field. */
        private static final int KEY_OVERHEAD_BYTES = 60;

        private final long[] versions = new long[MAX_VERSIONS];
        private final String[] examples = new String[MAX_VERSIONS];
        private final Map<String, Long> modules = new TreeMap<>();
        private final long[] bytes = new long[HashSlot.COUNT];
        private final long[] keysBySlot = new long[HashSlot.COUNT];
        private long keys;
        private long expired;
        private long memoryBytes;
        private int databases = 1;

        static Shard read(BackupFiles.Shard shard, long now) throws IOException {
            try (ShardFile source = new ShardFile(shard.file())) {
                return read(source, shard.slots(), now);
            } catch (RdbFormatException unread) {
                throw new RefusedException(
                        ShardFile.reason(shard.file().getFileName().toString(), unread));
            }
        }

        static Shard read(RdbSource source, SlotSet slots, long now) throws IOException {
            Shard found = new Shard();
            RdbFile file = RdbFile.open(source, true);
            while (file.next()) {
                found.add(file, slots, now);
            }
            file.requireAllKeys();
            String memory = file.aux().getOrDefault("used-mem", "");
            found.memoryBytes = memory.matches("[0-9]{1,18}")
                    ? Long.parseLong(memory)
                    : Arrays.stream(found.bytes).sum() + KEY_OVERHEAD_BYTES * found.keys;
            return found;
        }

        private void add(RdbFile file, SlotSet slots, long now) {
            int slot = HashSlot.of(file.key());
            if (!slots.contains(slot)) {
                return;
            }
            if (file.expires() && file.expireAtMillis() <= now) {
                expired++;
                return;
            }
            keysBySlot[slot]++;
            bytes[slot] += file.keyLength() + file.valueBytes();
            databases = Math.max(databases, file.database() + 1);
            @Nullable String module = file.module();
            if (module == null) {
                keys++;
            } else {
                modules.merge(module, 1L, Long::sum);
            }
            if ((module == null || file.isBlessed()) && versions[file.keyVersion()]++ == 0) {
                examples[file.keyVersion()] = KeyName.of(file.key());
            }
        }
    }
}
