package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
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
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * {@link PlanStep.ImportKeys}: the source is scanned, and sends what was found to the owners of the slots.
 */
final class ImportStep extends NodeStep {
    /** Few enough that they fit into one piece of commands even if each goes alone. */
    private static final int SCANNED = 500;

    private static final int MOST_ATTEMPTS = 50;

    private final PlanStep.ImportKeys step;
    private final List<NodeAddress> members;
    private final boolean replaces;
    private final @Nullable NodeId[] owners = new NodeId[HashSlot.COUNT];
    private List<Verification> results = List.of();
    private List<NodeId> masters = List.of();
    private String cursor = "0";
    private BatchSize size = BatchSize.FIRST;
    private int attempts;
    private long moved;
    private long found;
    /** Whether the cluster may have had keys before. */
    private boolean mayClash;

    ImportStep(StepContext context, PlanStep.ImportKeys step) {
        super(context);
        this.step = step;
        members = context.members();
        replaces = step.replace() || context.options().move().replace();
    }

    @Override
    public long movedKeys() {
        return moved;
    }

    @Override
    public long foundKeys() {
        return found;
    }

    /** Some keys of one owner, as they are sent. */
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
        for (ClusterNode master : context().now().masters()) {
            if (!master.slots().isEmpty()) {
                rights.at(master.id(), "info", "select", "type", restore).database(addressOf(master.id()), step.into());
                rights.atEach(context().replicasOf(master.id()), "info");
                if (!replaces) {
                    rights.at(master.id(), "dump", "exists");
                }
            }
        }
    }

    private boolean isSourceClustered() {
        return context()
                .gateway()
                .send(step.source(), NodeCommand.of("INFO", "cluster"))
                .exceptionally(refused -> new NodeReply.Nothing())
                .toCompletableFuture()
                .join()
                .text()
                .flatMap(info -> InfoReply.parse(info).text("cluster_enabled"))
                .filter("1"::equals)
                .isPresent();
    }

    @Override
    public void begin() {
        learnOwners(() -> askEach(masters.stream().map(this::addressOf).toList(), INFO, replies -> {
            mayClash = !replies.stream().allMatch(ImportStep::hasNoKeys);
            checkOwners(this::scan);
        }));
    }

    /** Goes on unless a master has evicted keys, or a replica has refused some. */
    private void checkOwners(Runnable then) {
        List<NodeId> asked = masters;
        hear(CompletableFuture.supplyAsync(() -> context().targets.check(asked), Thread::startVirtualThread), found -> {
            results = found;
            Verification.firstFailure(found).ifPresentOrElse(this::fail, then);
        });
    }

    @Override
    public List<Verification> verifications() {
        return results;
    }

    private static boolean hasNoKeys(NodeReply keyspace) {
        return keyspace.text()
                .filter(text -> InfoReply.parse(text).keysByDatabase().isEmpty())
                .isPresent();
    }

    private void learnOwners(Runnable then) {
        nodeViews(members, views -> {
            ClusterTopology topology = MergedView.of(views);
            for (ClusterNode master : topology.masters()) {
                master.slots().stream().forEach(slot -> owners[slot] = master.id());
            }
            masters = topology.owners().stream().map(ClusterNode::id).toList();
            then.run();
        });
    }

    private void scan() {
        inPace(this::scanNow);
    }

    private void scanNow() {
        int most = Math.min(SCANNED, context().throttle().mostKeys());
        NodeCommand scan = NodeCommand.of("SCAN", cursor, "COUNT", Integer.toString(most));
        askIn(step.database(), step.source(), List.of(scan), replies -> {
            if (replies.get(0) instanceof NodeReply.Sequence answer
                    && answer.items().size() == 2) {
                cursor = answer.items().get(0).text().orElse("0");
                bring(answer.items().get(1).texts(), false, () -> checkOwners(this::nextScan));
            } else {
                again(this::scan, why(PlanObstacle.SOURCE_LISTS_NOTHING, said(replies.get(0))));
            }
        });
    }

    private void nextScan() {
        if (cursor.equals("0")) {
            complete();
        } else if (!stopsHere()) {
            scan();
        }
    }

    /**
     * Keys that the cluster has already are left out if it has the same value: an import before this one may have brought them.
     *
     * @param isSecond whether they may have arrived a moment ago
     */
    private void bring(List<byte[]> keys, boolean isSecond, Runnable then) {
        context().throttle().sent(keys.size(), System.nanoTime());
        if (!mayClash || replaces) {
            send(keys, replaces, then);
            return;
        }
        KeyClashes clashes = new KeyClashes(context().gateway(), step, key -> addressOf(ownerOf(key)));
        hear(clashes.among(keys), both -> {
            if (both.trouble().isPresent()) {
                Reason reason = said(both.trouble().get());
                if (isTransient(both.trouble().get()) || !both.trouble().get().answered()) {
                    again(() -> learnOwners(() -> bring(keys, isSecond, then)), reason);
                } else {
                    fail(why(PlanObstacle.TARGET_SAYS, reason));
                }
                return;
            }
            if (both.different().isPresent()) {
                fail(both.different().get());
                return;
            }
            // the source keeps no key that the cluster has, unless it is copied
            List<byte[]> there = step.copy() ? List.of() : both.same();
            send(
                    both.missing(),
                    false,
                    () -> send(there, true, () -> {
                        moved -= there.size();
                        if (isSecond) {
                            moved += both.same().size();
                        } else {
                            found += both.same().size();
                        }
                        then.run();
                    }));
        });
    }

    private void send(List<byte[]> keys, boolean replace, Runnable then) {
        if (keys.isEmpty()) {
            then.run();
            return;
        }
        List<String> options = Stream.concat(
                        step.copy() ? Stream.of("COPY") : Stream.empty(),
                        replace ? Stream.of("REPLACE") : Stream.empty())
                .toList();
        List<Batch> batches = batches(keys);
        List<NodeCommand> commands = batches.stream()
                .map(batch -> context()
                        .routes()
                        .migrateTo(batch.owner(), step.source())
                        .of(batch.keys(), step.into(), size.timeoutMillis(), options))
                .toList();
        askIn(step.database(), step.source(), commands, replies -> {
            List<byte[]> unsent = new ArrayList<>();
            Optional<NodeReply> trouble = Optional.empty();
            for (int i = 0; i < replies.size(); i++) {
                if (replies.get(i).isOk()) {
                    moved += batches.get(i).keys().size();
                } else {
                    unsent.addAll(batches.get(i).keys());
                    trouble = Optional.of(replies.get(i));
                }
            }
            if (trouble.isEmpty()) {
                attempts = 0;
                then.run();
                return;
            }
            Outcome outcome = Outcome.of(trouble.get());
            Reason reason = said(trouble.get());
            if (outcome == Outcome.KEY_EXISTS) {
                // clients write to the cluster meanwhile
                mayClash = true;
                again(() -> bring(unsent, true, then), reason);
            } else if (isTransient(trouble.get())) {
                size = outcome == Outcome.TIMED_OUT ? size.afterTimeout() : size;
                mayClash = true;
                again(() -> learnOwners(() -> bring(unsent, true, then)), reason);
            } else {
                fail(why(PlanObstacle.SOURCE_WITHHOLDS, reason));
            }
        });
    }

    private NodeId ownerOf(byte[] key) {
        NodeId owner = owners[HashSlot.of(key)];
        if (owner == null) {
            throw new RefusedException(PlanObstacle.NO_OWNER, SlotSet.ofSlots(List.of(HashSlot.of(key))));
        }
        return owner;
    }

    private List<Batch> batches(List<byte[]> keys) {
        Map<NodeId, Batch> open = new TreeMap<>();
        List<Batch> batches = new ArrayList<>();
        for (byte[] key : keys) {
            NodeId owner = ownerOf(key);
            Batch batch = open.computeIfAbsent(owner, id -> new Batch(id, new ArrayList<>()));
            batch.keys().add(key);
            if (batch.keys().size() >= size.keys()) {
                batches.add(batch);
                open.remove(owner);
            }
        }
        batches.addAll(open.values());
        return batches;
    }

    /** The owner has changed, or is busy, or the answer came late: then the same keys are sent again. */
    private static boolean isTransient(NodeReply trouble) {
        return Outcome.of(trouble) == Outcome.TRY_AGAIN
                || List.of("MOVED", "ASK", "IOERR").contains(MigrateCommand.errorCode(trouble));
    }

    private void again(Runnable next, Reason reason) {
        attempts++;
        if (attempts == MOST_ATTEMPTS) {
            fail(reason);
        } else {
            later(next);
        }
    }
}
