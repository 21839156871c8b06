package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.operation.MigrateCommand.Outcome;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** {@link PlanStep.ImportKeys}: scans the source, and sends its keys by MIGRATE to the owners of their slots. */
final class ImportStep implements Step {
    /** Keys per SCAN. Few enough to fit into one pipeline even if each key needs its own MIGRATE. */
    private static final int SCAN_COUNT = 500;

    private static final int MAX_ATTEMPTS = 50;
    private static final NodeCommand CLUSTER_SECTION = NodeCommand.of("INFO", "cluster");

    private final StepContext context;
    private final PlanStep.ImportKeys step;
    private final boolean replaces;
    private final @Nullable NodeId[] owners = new NodeId[HashSlot.COUNT];

    private List<NodeId> masters = List.of();
    private BatchSize size = BatchSize.FIRST;
    private int attempts;
    private long keptKeys;

    /** Whether the cluster may have had keys before. */
    private boolean mayClash;

    /** A node of another cluster refuses a MIGRATE with keys of several slots. */
    private boolean batchesBySlot;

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
        batchesBySlot = isClustered(io.ask(step.source(), CLUSTER_SECTION));
        mayClash = !io.askEach(masters.stream().map(context::addressOf).toList(), StepIo.INFO).stream()
                .allMatch(ImportStep::hasNoKeys);
        requireNoLoss(io);
        InfoReply sourceBefore = InfoReply.of(io.ask(step.source(), StepIo.INFO));
        ImportRestarts restarts = new ImportRestarts(io, step, sourceBefore);
        String cursor = "0";
        do {
            io.checkStop();
            List<NodeReply> page = scan(io, cursor);
            cursor = page.get(0).text().orElse("0");
            List<byte[]> left = importKeys(io, page.get(1).texts(), false);
            while (!left.isEmpty()) {
                left = importKeys(io, left, true);
            }
            requireNoLoss(io);
        } while (!cursor.equals("0"));
        NodeReply source = io.ask(step.source(), StepIo.INFO);
        learnOwners(io);
        restarts.doubt(masters, InfoReply.of(source));
        checkSource(io, sourceBefore, source);
    }

    /** A scan misses keys that clients write meanwhile. After a move the source still has them; after a copy only its counter shows them. */
    private void checkSource(StepIo io, InfoReply before, NodeReply info) {
        if (keptKeys > 0) {
            io.progress().verifications = Stream.concat(
                            io.progress().verifications.stream(),
                            Stream.of(Verification.passed(PlanObstacle.CHECKED_KEPT, keptKeys)))
                    .toList();
        }
        String source = step.source().hostAndPort();
        long left = InfoReply.of(info).keysByDatabase().getOrDefault(step.database(), 0L) - keptKeys;
        if (!info.isOk()) {
            io.progress().doubt(Verification.unverified(PlanObstacle.CHECK_UNANSWERED, source, Reason.fromReply(info)));
        } else if (step.copy() && InfoReply.of(info).mayHaveWritesSince(before)) {
            io.progress().doubt(Verification.unverified(PlanObstacle.SOURCE_WAS_WRITTEN, source));
        } else if (!step.copy() && left > 0) {
            io.progress().doubt(Verification.unverified(PlanObstacle.SOURCE_HAS_KEYS, source, left));
        }
    }

    /** Throws {@link RefusedException} if a master has evicted keys, or a replica has refused some. */
    private void requireNoLoss(StepIo io) {
        List<NodeId> asked = masters;
        io.progress().verifications = io.inBackground(() -> context.targets.check(asked));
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

    /** Returns the next cursor and the keys. */
    private List<NodeReply> scan(StepIo io, String cursor) {
        while (true) {
            io.awaitThrottle();
            int count = Math.min(SCAN_COUNT, context.throttle().maxKeys());
            NodeCommand scan = NodeCommand.of("SCAN", cursor, "COUNT", Integer.toString(count));
            NodeReply page =
                    io.askIn(step.database(), step.source(), List.of(scan)).getFirst();
            if (page.items().size() == 2) {
                return page.items();
            }
            retry(io, Reason.of(PlanObstacle.SOURCE_WITHHOLDS, Reason.fromReply(page)));
        }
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
        }
        if (isRepeated) {
            io.progress().movedKeys += clashes.same().size();
        } else {
            io.progress().foundKeys += clashes.same().size();
        }
        return unsent;
    }

    private KeyClashes findClashes(StepIo io, List<byte[]> keys) {
        KeyClashes.Finder finder = new KeyClashes.Finder(io, step, key -> context.addressOf(ownerOf(key)));
        while (true) {
            KeyClashes clashes = finder.among(keys);
            if (clashes.trouble().isEmpty()) {
                return clashes;
            }
            NodeReply trouble = clashes.trouble().get();
            if (trouble.answered() && !isTransient(trouble)) {
                throw new RefusedException(PlanObstacle.TARGET_SAYS, Reason.fromReply(trouble));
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
        List<Batch> batches = batches(keys);
        List<NodeReply> replies = io.askIn(
                step.database(),
                step.source(),
                batches.stream().map(batch -> command(batch, replace)).toList());
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i).isOk()) {
                io.progress().movedKeys += batches.get(i).keys().size();
            } else {
                unsent.addAll(batches.get(i).keys());
            }
        }
        StepIo.refusal(replies.reversed()).ifPresentOrElse(trouble -> recover(io, trouble), () -> attempts = 0);
        return unsent;
    }

    private NodeCommand command(Batch batch, boolean replace) {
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
            throw new RefusedException(PlanObstacle.SOURCE_WITHHOLDS, Reason.fromReply(trouble));
        }
        // check for existing keys from now on: clients write to the cluster, or some of the keys have arrived
        mayClash = true;
        size = outcome == Outcome.TIMED_OUT ? size.afterTimeout() : size;
        retry(io, Reason.of(PlanObstacle.SOURCE_WITHHOLDS, Reason.fromReply(trouble)));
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

    private List<Batch> batches(List<byte[]> keys) {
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
