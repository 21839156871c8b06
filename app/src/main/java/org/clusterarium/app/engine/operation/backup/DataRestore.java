package org.clusterarium.app.engine.operation.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.DataSource;
import org.clusterarium.app.engine.keys.ShardFile;
import org.clusterarium.app.engine.keys.WorkerPool;
import org.clusterarium.embeddednode.data.rdb.RdbFile;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.HashSlot;
import org.jspecify.annotations.Nullable;

/**
 * Brings the keys of a backup to the masters that own their slots. A master that fails over or is started again may have lost keys that it had confirmed,
 * so all keys of its slots are sent again, until no master has changed. It replaces no key: one that exists is its own earlier copy, or a newer write of a client.
 */
public final class DataRestore {
    private static final long PAUSE_MILLIS = 200;
    /** Long enough for a failover with the default node timeout, or the restart of a server. */
    private static final long TIMEOUT_MILLIS = 60_000;

    /** How long a server may be silent while it is at work on a large value. */
    private static final long SILENCE_MILLIS = 30_000;

    private static final List<String> REDIRECT_CODES = List.of("MOVED", "ASK", "READONLY");

    /** Obstacles that are transient during a failover. */
    private static final Set<ReasonCode> TRANSIENT = Set.of(PlanObstacle.NO_OWNER, StepObstacle.GIVES_NO_ANSWER);

    private final TargetCluster cluster;
    private final DataSource data;
    private final PlanStep.RestoreData step;
    private final Runnable progressed;
    private final AtomicLong sentKeys = new AtomicLong();
    private final Map<Path, ShardUpload.Sent> sent = new HashMap<>();
    /** The server process that has received the keys of each slot; null until then. */
    private final TargetCluster.@Nullable Owner[] holders = new TargetCluster.Owner[HashSlot.COUNT];

    private final Map<TargetCluster.Owner, MasterPipeline.Kept> kept = new HashMap<>();
    private boolean hasAbsoluteRestore;
    /** Whether a master has had one of the keys. One such key makes MSETNX leave out all the others. */
    private boolean expectsKeys;

    private volatile boolean isStopping;
    /** Whether the pipelines to all masters have failed, so that reading on is useless. */
    private volatile boolean allPipelinesFailed;

    private volatile Optional<Reason> awaited = Optional.empty();

    /**
     * @param progressed is called now and then while keys travel
     */
    public DataRestore(TargetCluster cluster, DataSource data, PlanStep.RestoreData step, Runnable progressed) {
        this.cluster = cluster;
        this.data = data;
        this.step = step;
        this.progressed = progressed;
    }

    /** Keys that the servers have confirmed. Until the restore is complete, those that were sent again count twice. */
    public long sentKeys() {
        return sentKeys.get();
    }

    /** Why the restore is waiting; empty while keys are being sent. */
    public Optional<Reason> awaited() {
        return awaited;
    }

    /** The doubt about keys that existed with another value; empty if there were none. Call it after {@link #run}. */
    public Optional<Verification> keptKeys() {
        return Arrays.stream(holders)
                .distinct()
                .flatMap(holder -> Stream.ofNullable(kept.get(holder)))
                .reduce(MasterPipeline.Kept::plus)
                .map(all -> Verification.unverified(CopyObstacle.RESTORE_KEPT, all.keys(), all.example()));
    }

    /** Asks for an end as soon as possible. */
    public void stop() {
        isStopping = true;
    }

    /**
     * Runs the restore. Blocks.
     *
     * @return whether all keys were restored; false if it was stopped
     * @throws RefusedException if a file is damaged, or the servers do not accept the keys
     */
    public boolean run() throws IOException {
        List<BackupFiles.Shard> shards = new BackupFiles(Path.of(step.folder())).shards();
        long troubledSince = System.nanoTime();
        while (!isStopping) {
            Optional<Reason> trouble;
            try {
                TargetCluster.Owner[] owners = cluster.owners();
                BitSet wanted = slotsToSend(owners);
                if (wanted.isEmpty()) {
                    Optional<Reason> missing = findMissingKeys();
                    if (missing.isPresent()) {
                        // count once more: a master that is busy for a moment reports no keys
                        missing = findMissingKeys();
                    }
                    if (missing.isPresent() && slotsToSend(cluster.owners()).isEmpty()) {
                        throw new RefusedException(missing.get());
                    }
                    if (missing.isEmpty()) {
                        sentKeys.set(distinctKeys());
                        return true;
                    }
                    continue;
                }
                requirePlannedBackup(step, shards);
                cluster.loadFunctions(functions(shards), owners);
                trouble = send(shards, wanted, owners);
            } catch (RefusedException refused) {
                if (!TRANSIENT.contains(refused.reason().what())) {
                    throw refused;
                }
                trouble = Optional.of(refused.reason());
            }
            if (trouble.isEmpty()) {
                awaited = Optional.empty();
            } else {
                // start the timeout at the first failure: reading a large backup takes longer than any failover
                troubledSince = awaited.isEmpty() ? System.nanoTime() : troubledSince;
                waitFor(trouble.get(), troubledSince);
            }
        }
        return false;
    }

    /**
     * Checks the folder of a step. A later backup can take the place of the planned one, above all while a restore is interrupted.
     *
     * @throws RefusedException if the folder holds no backup, or another one
     */
    public static void requirePlannedBackup(PlanStep.RestoreData step) throws IOException {
        requirePlannedBackup(step, new BackupFiles(Path.of(step.folder())).shards());
    }

    private static void requirePlannedBackup(PlanStep.RestoreData step, List<BackupFiles.Shard> shards)
            throws IOException {
        if (step.fingerprint().isPresent() && !step.fingerprint().get().equals(BackupFiles.fingerprint(shards))) {
            throw new RefusedException(CopyObstacle.BACKUP_REPLACED, step.folder());
        }
    }

    private long distinctKeys() {
        return sent.values().stream()
                .flatMapToInt(shard -> Arrays.stream(shard.counts()))
                .asLongStream()
                .sum();
    }

    /** The function libraries that a step would load. */
    public static Set<String> functions(PlanStep.RestoreData step) throws IOException {
        return functions(new BackupFiles(Path.of(step.folder())).shards());
    }

    /** The function libraries of the backup, without duplicates: every shard's file has all of them. */
    private static Set<String> functions(List<BackupFiles.Shard> shards) throws IOException {
        Set<String> libraries = new LinkedHashSet<>();
        for (BackupFiles.Shard shard : shards) {
            try (ShardFile source = new ShardFile(shard.file())) {
                RdbFile file = RdbFile.open(source, false);
                // functions come before the first key
                file.next();
                libraries.addAll(file.functions());
            }
        }
        return libraries;
    }

    /** Returns the slots whose current owner has not received their keys: they were never sent, or the owner has changed or restarted. */
    private BitSet slotsToSend(TargetCluster.Owner[] owners) {
        BitSet changed = new BitSet();
        for (int slot = 0; slot < owners.length; slot++) {
            changed.set(slot, !owners[slot].equals(holders[slot]));
        }
        return changed;
    }

    private void waitFor(Reason trouble, long sinceNanos) throws IOException {
        Reason why = TRANSIENT.contains(trouble.what()) ? trouble : Reason.of(StepObstacle.TARGET_SAYS, trouble);
        boolean isTransient = trouble.what() != StepObstacle.SAID || isRetryable(new NodeReply.Error(trouble.text()));
        if (!isTransient || System.nanoTime() - sinceNanos > TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS)) {
            throw new RefusedException(why);
        }
        awaited = Optional.of(why);
        progressed.run();
        pause();
    }

    private static boolean isRetryable(NodeReply.Error error) {
        return MigrateCommand.Outcome.of(error) == MigrateCommand.Outcome.TRY_AGAIN
                || REDIRECT_CODES.contains(error.code());
    }

    private static void pause() throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted", e);
        }
    }

    /** Sends the keys of the wanted slots. Returns the failure of one of the masters, or empty if none failed. */
    private Optional<Reason> send(List<BackupFiles.Shard> shards, BitSet wanted, TargetCluster.Owner[] owners)
            throws IOException {
        hasAbsoluteRestore = Arrays.stream(owners).allMatch(TargetCluster.Owner::hasAbsoluteRestore);
        Map<TargetCluster.Owner, MasterPipeline> pipelines = new HashMap<>();
        try {
            for (TargetCluster.Owner owner :
                    wanted.stream().mapToObj(slot -> owners[slot]).distinct().toList()) {
                pipelines.put(owner, new MasterPipeline(data.writer(owner.address()), sentKeys));
            }
        } catch (IOException e) {
            pipelines.values().forEach(MasterPipeline::drop);
            return Optional.of(Reason.of(StepObstacle.NO_REPLY, String.valueOf(e.getMessage())));
        }
        try {
            read(shards, wanted, Arrays.stream(owners).map(pipelines::get).toList(), List.copyOf(pipelines.values()));
            for (MasterPipeline pipeline : pipelines.values()) {
                while (!isStopping && !pipeline.awaitFinished(PAUSE_MILLIS)) {
                    pipeline.failIfStalled(SILENCE_MILLIS);
                    progressed.run();
                }
            }
            wanted.stream()
                    .filter(slot -> !isStopping
                            && Objects.requireNonNull(pipelines.get(owners[slot]))
                                    .isHealthy())
                    .forEach(slot -> holders[slot] = owners[slot]);
            pipelines.forEach((owner, pipeline) -> pipeline.kept()
                    .filter(any -> pipeline.isHealthy())
                    .ifPresent(keys -> kept.merge(owner, keys, MasterPipeline.Kept::plus)));
            expectsKeys |= pipelines.values().stream().anyMatch(MasterPipeline::hasMetKeys);
            return pipelines.values().stream()
                    .filter(pipeline -> !pipeline.hasMetKeys())
                    .flatMap(pipeline -> pipeline.failure().stream())
                    .findFirst();
        } finally {
            pipelines.values().forEach(MasterPipeline::drop);
        }
    }

    private void read(
            List<BackupFiles.Shard> shards, BitSet wanted, List<MasterPipeline> bySlot, List<MasterPipeline> all)
            throws IOException {
        allPipelinesFailed = false;
        try (WorkerPool workers = new WorkerPool()) {
            List<Future<ShardUpload.Sent>> reads = new ArrayList<>();
            for (BackupFiles.Shard shard : shards) {
                ShardUpload upload = new ShardUpload(
                        shard,
                        wanted,
                        step.withoutModules(),
                        hasAbsoluteRestore,
                        expectsKeys,
                        bySlot,
                        () -> isStopping || allPipelinesFailed);
                reads.add(workers.submit(upload::run));
            }
            for (Future<ShardUpload.Sent> read : reads) {
                while (!WorkerPool.isDone(read, PAUSE_MILLIS)) {
                    all.forEach(pipeline -> pipeline.failIfStalled(SILENCE_MILLIS));
                    allPipelinesFailed = all.stream().noneMatch(MasterPipeline::isHealthy);
                    progressed.run();
                }
                ShardUpload.Sent now = WorkerPool.result(read);
                sent.merge(now.shard().file(), now, (before, again) -> before.with(again, wanted));
            }
        }
    }

    /** Compares key counts, and reports the first file whose keys are not all in the cluster. */
    private Optional<Reason> findMissingKeys() throws IOException {
        int databases = sent.values().stream()
                .mapToInt(ShardUpload.Sent::databases)
                .max()
                .orElse(1);
        long[] found = cluster.countKeys(databases);
        for (ShardUpload.Sent shard : sent.values()) {
            long there = shard.shard().slots().stream()
                    .mapToLong(slot -> found[slot])
                    .sum();
            long expected = Arrays.stream(shard.counts()).asLongStream().sum();
            if (there < expected && shard.expires()) {
                expected = BackupScan.unexpiredKeys(shard.shard(), step.withoutModules());
            }
            if (there < expected) {
                String file = shard.shard().file().getFileName().toString();
                return Optional.of(Reason.of(CopyObstacle.RESTORE_LACKS_KEYS, file, there, expected));
            }
        }
        return Optional.empty();
    }
}
