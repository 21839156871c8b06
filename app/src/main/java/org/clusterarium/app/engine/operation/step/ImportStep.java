package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.Bless;
import org.clusterarium.model.operation.Distance;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.operation.MigrateCommand.Outcome;
import org.clusterarium.model.operation.MigrateTuning;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** {@link PlanStep.ImportKeys}: scans the source, and sends its keys by MIGRATE to the owners of their slots. */
final class ImportStep implements Step {
    /** Keys of a round: they are listed together, sent without waiting for each reply, and then checked for losses. */
    private static final int MIN_ROUND_KEYS = 500;

    private static final int MAX_ROUND_KEYS = 20_000;

    private static final int DISTANCE_SAMPLES = 3;
    private static final int MAX_ATTEMPTS = 50;
    private static final NodeCommand CLUSTER_SECTION = NodeCommand.of("INFO", "cluster");

    private final StepContext context;
    private final PlanStep.ImportKeys step;
    private final boolean replaces;
    private final @Nullable NodeId[] owners = new NodeId[HashSlot.COUNT];

    private List<NodeId> masters = List.of();
    private MigrateTuning tuning = new MigrateTuning(0, Long.MAX_VALUE);
    private Distance distance = Distance.UNKNOWN;
    private int roundKeys = MIN_ROUND_KEYS;
    private int attempts;
    private long keptKeys;

    /** Whether the cluster may have had keys before. */
    private boolean mayClash;

    /** A node of another cluster refuses a MIGRATE with keys of several slots. */
    private boolean batchesBySlot;

    private boolean hasBless;

    ImportStep(StepContext context, PlanStep.ImportKeys step) {
        this.context = context;
        this.step = step;
        replaces = step.replace() || context.options().move().replace();
    }

    /** Keys for one owner that are sent in one MIGRATE. */
    private record Batch(NodeId owner, List<byte[]> keys) {}

    @Override
    public void needs(RequiredRights rights) {
        rights.viewOfAll()
                .at(step.source(), "scan", "migrate", "type", "pttl")
                .database(step.source(), step.database());
        if (!replaces) {
            rights.at(step.source(), "dump");
        }
        String restore = isSourceClustered() ? "restore-asking" : "restore";
        for (ClusterNode master : context.now().masters()) {
            if (!master.slots().isEmpty()) {
                rights.at(master.id(), "info", "select", "type", restore)
                        .database(context.addressOf(master.id()), step.into());
                rights.atEach(context.replicasOf(master.id()), "info");
                if (!replaces) {
                    rights.at(master.id(), "dump", "exists", "pttl");
                }
            }
        }
    }

    private boolean isSourceClustered() {
        return isClustered(context.gateway()
                .send(step.source(), CLUSTER_SECTION)
                .exceptionally(refused -> new NodeReply.Nil())
                .toCompletableFuture()
                .join());
    }

    private static boolean isClustered(NodeReply info) {
        return InfoReply.of(info).text("cluster_enabled").equals(Optional.of("1"));
    }

    @Override
    public void run(StepIo io) {
        learnOwners(io);
        batchesBySlot = isClustered(askSource(io, CLUSTER_SECTION));
        mayClash = !io.askEach(masters.stream().map(context::addressOf).toList(), StepIo.INFO).stream()
                .allMatch(ImportStep::hasNoKeys);
        requireNoLoss(io, beginLossCheck());
        InfoReply sourceBefore = InfoReply.of(askSource(io, StepIo.INFO));
        hasBless = Bless.count(sourceBefore).isPresent();
        ImportRestarts restarts = new ImportRestarts(io, step, sourceBefore);
        // the first answers are slow on any network, and must not pass for distance
        for (int i = 0; i < DISTANCE_SAMPLES; i++) {
            askSource(io, CLUSTER_SECTION);
        }
        tuning = new MigrateTuning(distance.roundTripNanos() / 1_000, Long.MAX_VALUE);
        importAll(io);
        NodeReply source = io.ask(step.source(), StepIo.INFO);
        learnOwners(io);
        restarts.doubt(masters, InfoReply.of(source));
        checkSource(io, sourceBefore, source);
    }

    private NodeReply askSource(StepIo io, NodeCommand question) {
        long began = System.nanoTime();
        NodeReply reply = io.ask(step.source(), question);
        distance = reply.answered() ? distance.after(System.nanoTime() - began) : distance;
        return reply;
    }

    /** While the keys of one round travel, those of the next are listed, and those of the last are checked. */
    private void importAll(StepIo io) {
        ImportScan scan = new ImportScan(io, step);
        CompletableFuture<List<Verification>> lossCheck =
                CompletableFuture.completedFuture(io.progress().verifications);
        try {
            while (!scan.isDone()) {
                io.checkStop();
                io.awaitThrottle();
                scan.await()
                        .ifPresent(trouble ->
                                retry(io, Reason.of(CopyObstacle.SOURCE_WITHHOLDS, Reason.fromReply(trouble))));
                List<byte[]> left =
                        scan.take(Math.min(roundKeys, context.throttle().maxKeys()));
                if (left.isEmpty()) {
                    continue;
                }
                for (boolean isRepeated = false; !left.isEmpty(); isRepeated = true) {
                    left = importKeys(io, left, isRepeated);
                }
                requireNoLoss(io, lossCheck);
                lossCheck = beginLossCheck();
                if (roundKeys == MIN_ROUND_KEYS) {
                    // waiting costs little here, and a loss then ends the import one round earlier
                    requireNoLoss(io, lossCheck);
                }
            }
        } catch (StepIo.Stopped stopped) {
            requireNoLoss(io, lossCheck);
            throw stopped;
        }
        requireNoLoss(io, lossCheck);
    }

    /** A scan misses keys that clients write meanwhile. After a move the source still has them; after a copy only its counter shows them. */
    private void checkSource(StepIo io, InfoReply before, NodeReply info) {
        if (keptKeys > 0) {
            io.progress().verifications = Stream.concat(
                            io.progress().verifications.stream(),
                            Stream.of(Verification.passed(CheckResult.CHECKED_KEPT, keptKeys)))
                    .toList();
        }
        String source = step.source().hostAndPort();
        long left = InfoReply.of(info).keysByDatabase().getOrDefault(step.database(), 0L) - keptKeys;
        if (!info.isOk()) {
            io.progress().doubt(Verification.unverified(CheckResult.CHECK_UNANSWERED, source, Reason.fromReply(info)));
        } else if (step.copy() && InfoReply.of(info).mayHaveWritesSince(before)) {
            io.progress().doubt(Verification.unverified(CopyObstacle.SOURCE_WAS_WRITTEN, source));
        } else if (!step.copy() && left > 0) {
            io.progress().doubt(Verification.unverified(CopyObstacle.SOURCE_HAS_KEYS, source, left));
        }
    }

    private CompletableFuture<List<Verification>> beginLossCheck() {
        List<NodeId> asked = masters;
        return CompletableFuture.supplyAsync(() -> context.targets.check(asked), Thread::startVirtualThread);
    }

    /** Throws {@link RefusedException} if a master has evicted keys, or a replica has refused some. */
    private void requireNoLoss(StepIo io, CompletableFuture<List<Verification>> check) {
        io.progress().verifications = io.await(check);
        Verification.firstFailure(io.progress().verifications).ifPresent(loss -> {
            throw new RefusedException(loss);
        });
    }

    private static boolean hasNoKeys(NodeReply keyspace) {
        return keyspace.text()
                .filter(text -> InfoReply.parse(text).keysByDatabase().isEmpty())
                .isPresent();
    }

    private void learnOwners(StepIo io) {
        ClusterTopology topology = MergedView.of(io.views(context.members()));
        for (ClusterNode master : topology.masters()) {
            master.slots().stream().forEach(slot -> owners[slot] = master.id());
        }
        masters = topology.owners().stream().map(ClusterNode::id).toList();
    }

    /**
     * Sends keys, and returns those that must be tried again. Keys that the cluster has with the same value and expiry are left out: an earlier import may have brought them.
     *
     * @param isRepeated whether they may have arrived a moment ago
     */
    private List<byte[]> importKeys(StepIo io, List<byte[]> keys, boolean isRepeated) {
        context.throttle().sent(keys.size(), System.nanoTime());
        if (!mayClash || replaces) {
            return migrate(io, keys, replaces);
        }
        KeyClashes clashes = findClashes(io, keys);
        keptKeys += clashes.kept().size();
        List<byte[]> unsent = migrate(io, clashes.missing(), false);
        if (!step.copy()) {
            // remove identical keys from the source by MIGRATE REPLACE, without counting them as moved
            long moved = io.progress().movedKeys;
            unsent.addAll(migrate(io, clashes.same(), true));
            io.progress().movedKeys = moved;
        } else if (!clashes.same().isEmpty()) {
            // an import that was killed may have brought them without their marks
            withMarks(io, clashes.same(), List::of);
        }
        if (isRepeated) {
            io.progress().movedKeys += clashes.same().size();
        } else {
            io.progress().foundKeys += clashes.same().size();
        }
        return unsent;
    }

    private KeyClashes findClashes(StepIo io, List<byte[]> keys) {
        KeyClashes.Finder finder = new KeyClashes.Finder(io, step, distance, key -> context.addressOf(ownerOf(key)));
        while (true) {
            KeyClashes clashes = finder.among(keys);
            if (clashes.trouble().isEmpty()) {
                return clashes;
            }
            NodeReply trouble = clashes.trouble().get();
            if (trouble.answered() && !isTransient(trouble)) {
                throw new RefusedException(StepObstacle.TARGET_SAYS, Reason.fromReply(trouble));
            }
            retry(io, Reason.fromReply(trouble));
            learnOwners(io);
        }
    }

    /** Sends MIGRATE to the source. Returns the keys that must be tried again, after a pause if there are any. */
    private List<byte[]> migrate(StepIo io, List<byte[]> keys, boolean replace) {
        List<byte[]> unsent = new ArrayList<>();
        if (keys.isEmpty()) {
            return unsent;
        }
        BatchSize size = tuning.size(context.throttle().pace());
        List<Batch> batches = batches(keys, size);
        long began = System.nanoTime();
        List<NodeReply> replies = withMarks(io, keys, () -> send(io, batches, size, replace));
        long nanos = System.nanoTime() - began;
        for (int i = 0; i < batches.size(); i++) {
            if (i < replies.size() && replies.get(i).isOk()) {
                io.progress().movedKeys += batches.get(i).keys().size();
            } else {
                unsent.addAll(batches.get(i).keys());
            }
        }
        if (unsent.isEmpty()) {
            attempts = 0;
            distance = distance.after(nanos);
            roundKeys = Math.clamp(distance.keysAfter(keys.size(), nanos), MIN_ROUND_KEYS, MAX_ROUND_KEYS);
        }
        StepIo.refusal(replies).ifPresent(trouble -> recover(io, trouble));
        return unsent;
    }

    private List<NodeReply> withMarks(StepIo io, List<byte[]> keys, Supplier<List<NodeReply>> send) {
        return hasBless
                ? new BlessMarks(io, step.source(), step.database())
                        .aroundKeys(
                                keys,
                                false,
                                this::ownerOf,
                                send,
                                replies -> StepIo.refusal(replies).isEmpty())
                : send.get();
    }

    /** Sends the batches in groups, between which the source serves its clients. Returns one reply for each batch that was sent. */
    private List<NodeReply> send(StepIo io, List<Batch> batches, BatchSize size, boolean replace) {
        List<List<NodeCommand>> groups = new ArrayList<>();
        List<Integer> keys = new ArrayList<>();
        for (Batch batch : batches) {
            if (groups.isEmpty() || keys.getLast() + batch.keys().size() > size.keys()) {
                groups.add(new ArrayList<>());
                keys.add(0);
            }
            groups.getLast().add(command(batch, size, replace));
            keys.add(keys.removeLast() + batch.keys().size());
        }
        if (step.database() != 0) {
            // the connection is shared, so each group leaves it in database 0
            groups.forEach(group -> {
                group.addFirst(NodeCommand.of("SELECT", step.database()));
                group.addLast(NodeCommand.of("SELECT", 0));
            });
        }
        List<NodeCommand> commands = ClusterGateway.flat(groups);
        List<NodeReply> all = sendGroups(io, groups, keys);
        List<NodeReply> replies = new ArrayList<>();
        Optional<NodeReply> failedSelect = Optional.empty();
        for (int i = 0; i < all.size(); i++) {
            if (commands.get(i).name().equals("SELECT")) {
                failedSelect = failedSelect.isPresent() ? failedSelect : StepIo.refusal(List.of(all.get(i)));
            } else {
                replies.add(failedSelect.orElse(all.get(i)));
            }
        }
        failedSelect.filter(any -> replies.size() < batches.size()).ifPresent(replies::add);
        return replies;
    }

    /** Returns the replies up to the first group with an error, and those of the groups that were in flight then. */
    private List<NodeReply> sendGroups(StepIo io, List<List<NodeCommand>> groups, List<Integer> keys) {
        MigrateSender sender = new MigrateSender(context.gateway(), tuning, context.inbox());
        List<NodeReply> all = new ArrayList<>();
        for (int next = 0; next < groups.size() && StepIo.refusal(all).isEmpty(); ) {
            List<NodeReply> replies =
                    io.await(sender.send(step.source(), groups.subList(next, groups.size()), tuning.pacing()));
            for (int seen = 0; seen < replies.size(); seen += groups.get(next++).size()) {
                tuning.moved(groups.get(next).size() - (step.database() == 0 ? 0 : 2), keys.get(next));
            }
            all.addAll(replies);
        }
        return all;
    }

    private NodeCommand command(Batch batch, BatchSize size, boolean replace) {
        List<String> options = Stream.concat(
                        step.copy() ? Stream.of("COPY") : Stream.empty(),
                        replace ? Stream.of("REPLACE") : Stream.empty())
                .toList();
        return context.routes()
                .migrateTo(batch.owner(), step.source())
                .of(batch.keys(), step.into(), size.timeoutMillis(), options);
    }

    /** Prepares the next attempt after an error of MIGRATE. Throws {@link RefusedException} if that would not help. */
    private void recover(StepIo io, NodeReply trouble) {
        Outcome outcome = Outcome.of(trouble);
        if (outcome != Outcome.KEY_EXISTS && !isTransient(trouble)) {
            throw new RefusedException(CopyObstacle.SOURCE_WITHHOLDS, Reason.fromReply(trouble));
        }
        // check for existing keys from now on: clients write to the cluster, or some of the keys have arrived
        mayClash = true;
        if (outcome == Outcome.TIMED_OUT) {
            tuning.timedOut();
        }
        retry(io, Reason.of(CopyObstacle.SOURCE_WITHHOLDS, Reason.fromReply(trouble)));
        if (outcome != Outcome.KEY_EXISTS) {
            learnOwners(io);
        }
    }

    private NodeId ownerOf(byte[] key) {
        NodeId owner = owners[HashSlot.of(key)];
        if (owner == null) {
            throw new RefusedException(PlanObstacle.NO_OWNER, SlotSet.ofSlots(List.of(HashSlot.of(key))));
        }
        return owner;
    }

    private List<Batch> batches(List<byte[]> keys, BatchSize size) {
        Map<Integer, Batch> open = new TreeMap<>();
        List<Batch> batches = new ArrayList<>();
        for (byte[] key : keys) {
            NodeId owner = ownerOf(key);
            int group = batchesBySlot ? HashSlot.of(key) : masters.indexOf(owner);
            Batch batch = open.computeIfAbsent(group, any -> new Batch(owner, new ArrayList<>()));
            batch.keys().add(key);
            if (batch.keys().size() >= size.keys()) {
                batches.add(batch);
                open.remove(group);
            }
        }
        batches.addAll(open.values());
        return batches;
    }

    /** Whether to send the same keys again: the owner has changed or is busy, or the reply timed out. */
    private static boolean isTransient(NodeReply trouble) {
        return Outcome.of(trouble) == Outcome.TRY_AGAIN
                || List.of("MOVED", "ASK", "IOERR").contains(MigrateCommand.errorCode(trouble));
    }

    private void retry(StepIo io, Reason reason) {
        attempts++;
        if (attempts == MAX_ATTEMPTS) {
            throw new RefusedException(reason);
        }
        io.sleep(StepIo.POLL_INTERVAL);
    }
}
