package org.clusterarium.app.engine.migration;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.data.rdb.PortableValue;
import org.clusterarium.embeddednode.data.rdb.SameValue;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.Bless;
import org.clusterarium.model.migration.DataFeature;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationStatus.Difference;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.Replay;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.HashSlot;
import org.slf4j.LoggerFactory;

/**
 * Compares all keys of source and target on its own thread, and has differing keys copied again. Without a replication stream, this is also how keys are copied.
 *
 * <p>While clients write, keys can differ just because the target lags. A key counts as a difference only if it still differs after the target has caught up, and no
 * command has changed it meanwhile. It is read again after its repair.
 */
final class Comparison implements AutoCloseable {
    private static final int SUSPECTS = 2_000;
    private static final int MAX_SUSPECTS = 20_000;
    private static final int BATCHES_PER_SECOND = 5;
    private static final int MAX_REPAIRS = 3;
    private static final long WAIT_MILLIS = 5;
    private static final long IDLE_MILLIS = 25;
    private static final long BETWEEN_SCANS_MILLIS = 1_000;
    /** A key or hash field that expires within this time may already be gone on one side only. */
    private static final long EXPIRING_MILLIS = 2_000;

    private final Direction run;
    private final Progress progress;
    private final Links source;
    private final Links target;
    /** Counts the events after which the target may be wrong. Each one requires a new pass. */
    private final AtomicInteger requestedPass = new AtomicInteger(1);
    /** Whether each key has changed since it was read the second time. */
    private final Map<Key, Boolean> changedSinceRead = new ConcurrentHashMap<>();

    private final Queue<Suspect> suspects = new ConcurrentLinkedQueue<>();
    /** Differences that must be read back, and whether the follower has copied each. */
    private final Map<Key, Boolean> repairs = new ConcurrentHashMap<>();

    /** Keys that differed at the first read, and are not yet rechecked. */
    private final Set<Key> unequal = new LinkedHashSet<>();

    private volatile int completedPass;
    private volatile int currentPass;
    private volatile long lastChanges;
    private volatile boolean isClosed;
    private volatile Optional<MigrationException> failure = Optional.empty();
    private long changes;
    private boolean isSourceLossChecked;

    /** The streams whose snapshots this pass completes. Until then, a key that differs is no difference. */
    private List<Spool> unread = List.of();

    /**
     * A key that must be copied again.
     *
     * @param kind empty if the key is copied again without counting as a difference
     * @param isNew false if it was repaired before
     */
    private record Suspect(Key key, Optional<Difference.Kind> kind, boolean isNew) {}

    /** Aborts a pass whose result would no longer be valid. */
    private static final class RestartException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    Comparison(Direction run) {
        this.run = run;
        this.progress = run.progress;
        this.source = new Links(run.from, "DUMP");
        this.target = new Links(run.to, "DUMP");
    }

    void start() {
        Thread.ofPlatform().daemon().name("migration-comparison").start(this::work);
    }

    /** Requests a new comparison of all keys. */
    void requestPass() {
        requestedPass.incrementAndGet();
    }

    /** Whether all keys were compared since the last request, and the follower has taken all differing keys. */
    boolean isDone() {
        return completedPass == requestedPass.get() && suspects.isEmpty();
    }

    /** Returns how many keys the last complete pass had copied again. */
    long lastChanges() {
        return lastChanges;
    }

    /** Records that commands have changed these keys in the target. */
    void changed(Collection<Key> keys) {
        if (!changedSinceRead.isEmpty()) {
            keys.forEach(key -> changedSinceRead.replace(key, true));
        }
    }

    /** Records that the follower copies these keys again in its current round. */
    void copied(Collection<Key> keys) {
        changed(keys);
        keys.forEach(key -> repairs.replace(key, true));
    }

    /** Hands the keys that differ to the follower, which copies them again. Throws what has ended the comparison. */
    void takeSuspects(Replay replay) {
        failure.ifPresent(why -> {
            throw why;
        });
        while (replay.staleKeys() < maxSuspects() && !suspects.isEmpty()) {
            Suspect suspect = suspects.element();
            if (Boolean.FALSE.equals(changedSinceRead.remove(suspect.key()))
                    && !replay.isInDoubt(suspect.key())
                    && suspect.kind().isPresent()) {
                requireNoOwnWrite(suspect.key(), suspect.kind().get());
                repairs.put(suspect.key(), false);
                if (suspect.isNew()) {
                    progress.differs(suspect.key(), suspect.kind().get());
                }
            }
            replay.markStale(suspect.key());
            // remove it last: the comparison takes an empty queue to mean that all repairs are listed
            suspects.remove();
        }
    }

    /** Refuses to undo what a client may have written to the target. That is open before the first switch, and after a restart. A scan finds all changes as differences. */
    private void requireNoOwnWrite(Key key, Difference.Kind kind) {
        if (!run.streams.isScanning() && (kind == Difference.Kind.EXTRA || kind == Difference.Kind.VALUE)) {
            run.values.require(
                    run.values.isWayBack() ? Kind.OLD_SIDE_WRITTEN : Kind.TARGET_WRITTEN,
                    run.to.name(),
                    key.id().name());
        }
    }

    private void work() {
        while (!isClosed && failure.isEmpty()) {
            currentPass = requestedPass.get();
            try {
                boolean isScanning = run.streams.isScanning();
                if ((completedPass != currentPass || isScanning) && run.isReadyToCompare()) {
                    compareAllKeys();
                    completedPass = currentPass;
                    for (long until = Pace.millis() + BETWEEN_SCANS_MILLIS; isScanning && Pace.millis() < until; ) {
                        requireCurrentPass();
                        Pace.sleep(WAIT_MILLIS);
                    }
                }
            } catch (RestartException again) {
                changedSinceRead.clear();
            } catch (MigrationException e) {
                changedSinceRead.clear();
                failure = e.isTransient() ? failure : Optional.of(e);
                Pace.sleep(BETWEEN_SCANS_MILLIS);
            } catch (RuntimeException | OutOfMemoryError e) {
                LoggerFactory.getLogger(Comparison.class).debug("The comparison has failed", e);
                failure = Optional.of(new MigrationException(Kind.FAILED, e.toString()));
            }
            Pace.sleep(IDLE_MILLIS);
        }
        source.close();
        target.close();
    }

    private void compareAllKeys() {
        Layout from = run.from.completeLayout();
        Layout to = run.to.completeLayout();
        awaitTarget();
        progress.comparedKeys.set(0);
        unequal.clear();
        repairs.clear();
        changes = 0;
        unread = run.streams.all().stream().filter(Spool::isUnread).toList();
        isSourceLossChecked = run.streams.isScanning();
        if (run.streams.isScanning()
                && (completedPass > 0 || !run.values.accepted().contains(Kind.TARGET_NOT_EMPTY))) {
            requireNoLoss(from, to);
        }
        try (QuickCheck quick = new QuickCheck(run)) {
            boolean hasExpiries = shows("keyspace", InfoReply::hasVolatileKeys, from, to);
            boolean hasMarks = run.values.from().formats().has(DataFeature.BLESS)
                    && shows("stats", info -> Bless.count(info).orElse(0) > 0, from, to);
            source.scan(from.addresses(), !run.streams.isScanning() && progress.pace.limit() == 0, (all, strings) -> {
                List<Key> keys = all.stream()
                        .filter(key -> run.values.has(key.database()))
                        .toList();
                // skip the quick check in scan mode: it relies on an up-to-date target to find the short strings
                boolean isQuick =
                        !keys.isEmpty() && !hasMarks && !run.streams.isScanning() && progress.pace.limit() == 0;
                compareDumps(isQuick ? quick.compare(keys, strings, hasExpiries) : keys);
                progress.comparedKeys.addAndGet(keys.size());
            });
            compareDumps(quick.finish());
            target.scan(to.addresses(), false, (all, strings) -> {
                List<Key> keys = all.stream().filter(run.values::isInSource).toList();
                runThrottled(keys, page -> findExtra(quick.exist(page)));
            });
            findExtra(quick.finish());
        }
        repairUnequalKeys();
        requireCurrentPass();
        unread.forEach(spool -> spool.unread(false));
        lastChanges = changes;
    }

    /** Whether a section of INFO shows something on any master of either side. */
    private boolean shows(String section, Predicate<InfoReply> fact, Layout from, Layout to) {
        return source.infos(from.addresses(), section).values().stream().anyMatch(fact)
                || target.infos(to.addresses(), section).values().stream().anyMatch(fact);
    }

    private void compareDumps(List<Key> keys) {
        // honour a pause even if the quick check left no keys to compare
        runThrottled(List.of(), none -> {});
        portions(keys).forEach(portion -> runThrottled(portion, this::compare));
    }

    private void requireNoLoss(Layout from, Layout to) {
        long[] copied = new long[HashSlot.COUNT];
        target.scan(
                to.addresses(),
                false,
                (keys, strings) -> keys.stream().filter(run.values::isInSource).forEach(key -> copied[key.slot()]++));
        for (Layout.Master master : from.masters()) {
            long keys = source.info(master.address(), "keyspace").keys();
            run.values.requireNoLoss(
                    master.address().hostAndPort(),
                    keys,
                    master.slots().stream().mapToLong(slot -> copied[slot]).sum());
        }
    }

    /** Splits keys into batches by size. The sizes come from the target if possible, to spare the source. */
    private List<List<Key>> portions(List<Key> keys) {
        return run.streams.isScanning()
                ? KeyValue.portions(source, run.from.lastLayout(), keys, run.distance())
                : KeyValue.portions(target, run.to.lastLayout(), keys, run.distance());
    }

    private int maxSuspects() {
        return run.distance().scale(SUSPECTS, MAX_SUSPECTS);
    }

    /** Under a limit, a large batch is split, so that the pace stays even. */
    private void runThrottled(List<Key> keys, Consumer<List<Key>> check) {
        int from = 0;
        do {
            long limit = progress.pace.limit();
            long share = limit == 0 ? keys.size() : Math.max(Links.KEYS_PER_SCAN, limit / BATCHES_PER_SECOND);
            int to = (int) Math.min(keys.size(), from + share);
            runWhenAllowed(keys.subList(from, to), check);
            from = to;
        } while (from < keys.size());
    }

    private void runWhenAllowed(List<Key> keys, Consumer<List<Key>> check) {
        requireCurrentPass();
        while (progress.pace.allowed() == 0 || progress.isPaused() || suspects.size() > maxSuspects()) {
            Pace.sleep(WAIT_MILLIS);
            requireCurrentPass();
        }
        check.accept(keys);
        progress.pace.used(keys.size());
        if (unequal.size() >= maxSuspects()) {
            repairUnequalKeys();
        }
    }

    private void requireCurrentPass() {
        if (isClosed || requestedPass.get() != currentPass) {
            throw new RestartException();
        }
    }

    private void compare(List<Key> keys) {
        Map<Key, KeyValue> original = read(source, run.from, keys);
        Map<Key, KeyValue> copy = read(target, run.to, keys);
        for (Key key : keys) {
            if (!original.containsKey(key)
                    || !copy.containsKey(key)
                    || run.values
                            .difference(key, original.get(key), copy.get(key))
                            .isPresent()) {
                unequal.add(key);
            }
        }
    }

    private Map<Key, KeyValue> read(Links links, Side side, Collection<Key> keys) {
        Map<Key, KeyValue> values = KeyValue.read(
                links, side.lastLayout(), side.equals(run.from) ? run.values.from() : run.values.to(), keys, false);
        if (values.size() < keys.size()) {
            // poll the layout again, because slots may have moved
            side.completeLayout();
        }
        return values;
    }

    private void findExtra(List<Key> keys) {
        Map<Key, NodeReply> found =
                source.askEachKey(run.from.lastLayout(), keys, key -> NodeCommand.of("EXISTS", key));
        keys.stream()
                .filter(key -> !new NodeReply.Int(1).equals(found.get(key)))
                .forEach(unequal::add);
    }

    /** Checks the unequal keys again after the target has caught up, repairs them, and verifies the repairs. */
    private void repairUnequalKeys() {
        List<Key> keys = List.copyOf(unequal);
        unequal.clear();
        for (int round = 0; !keys.isEmpty(); round++) {
            repair(keys, round == 0);
            keys = awaitRepairs();
            if (!keys.isEmpty() && round == MAX_REPAIRS) {
                giveUp(keys);
                return;
            } else if (!keys.isEmpty() && round > 0) {
                // wait, because expiring fields differ until both sides have deleted them
                Pace.sleep(BETWEEN_SCANS_MILLIS);
            }
        }
    }

    /** Returns the keys that were differences, once the follower has copied them. */
    private List<Key> awaitRepairs() {
        while (!run.streams.isScanning() && (!suspects.isEmpty() || repairs.containsValue(false))) {
            requireCurrentPass();
            run.streams.signalWork();
            Pace.sleep(1);
        }
        List<Key> keys = List.copyOf(repairs.keySet());
        repairs.clear();
        return keys;
    }

    /** Fails for keys that still differ after all repairs. Only adds a note for module values, whose bytes can differ, or if the user has accepted evictions. */
    private void giveUp(List<Key> keys) {
        if (!run.values.accepted().contains(Kind.LOW_MEMORY)) {
            for (List<Key> portion : KeyValue.portions(source, run.from.lastLayout(), keys, run.distance())) {
                read(source, run.from, portion).forEach((key, value) -> {
                    if (value.payload().filter(PortableValue::isModuleValue).isEmpty()) {
                        throw new MigrationException(
                                Kind.NOT_REPAIRED, run.to.name(), key.id().name());
                    }
                });
            }
        }
        progress.note(Notice.of(
                Kind.STILL_DIFFERENT, run.to.name(), keys.getFirst().id().name()));
    }

    private void repair(List<Key> keys, boolean isNew) {
        for (List<Key> portion : KeyValue.portions(source, run.from.lastLayout(), keys, run.distance())) {
            if (run.streams.isScanning() && !run.values.keepsModules()) {
                portion.forEach(key -> suspects.add(new Suspect(key, Optional.empty(), isNew)));
                changes += portion.size();
            } else {
                recheck(portion, isNew);
            }
            run.streams.signalWork();
        }
    }

    /** Reads the keys again, the target after it has caught up. Keys that still differ, or cannot be read, become suspects. */
    private void recheck(List<Key> keys, boolean isNew) {
        keys.forEach(key -> changedSinceRead.put(key, false));
        Map<Key, KeyValue> original = read(source, run.from, keys);
        awaitTarget();
        Map<Key, KeyValue> copy = read(target, run.to, keys);
        long soon = System.currentTimeMillis() + EXPIRING_MILLIS;
        for (Key key : keys) {
            KeyValue one = original.get(key);
            KeyValue other = copy.get(key);
            boolean isRead = one != null && other != null;
            Optional<Difference.Kind> kind =
                    one != null && other != null ? run.values.difference(key, one, other) : Optional.empty();
            if (isRead && kind.isEmpty()) {
                changedSinceRead.remove(key);
            } else {
                if (!isSourceLossChecked
                        && kind.equals(Optional.of(Difference.Kind.EXTRA))
                        && Boolean.FALSE.equals(changedSinceRead.get(key))) {
                    requireNoLoss(run.from.lastLayout(), run.to.lastLayout());
                    isSourceLossChecked = true;
                }
                boolean isExpiring =
                        Stream.of(one, other).anyMatch(value -> value != null && expiresBefore(value, soon));
                boolean isProven = one != null
                        && other != null
                        && canCompare(one, other)
                        && !isExpiring
                        && unread.isEmpty()
                        && !(kind.equals(Optional.of(Difference.Kind.VALUE))
                                && run.silentChanges.explains(key, source, target));
                suspects.add(new Suspect(key, kind.filter(any -> isProven && !run.streams.isScanning()), isNew));
                changes++;
            }
        }
    }

    private static boolean expiresBefore(KeyValue value, long millis) {
        return value.expireAtMillis() >= 0 && value.expireAtMillis() < millis
                || value.payload()
                        .filter(dumped -> PortableValue.hasFieldExpiringBefore(dumped, millis))
                        .isPresent();
    }

    /** Whether the values can be compared. In formats that this program cannot parse, equal values can have different bytes; they are copied again, but not counted. */
    private static boolean canCompare(KeyValue one, KeyValue other) {
        return one.payload().isEmpty()
                || other.payload().isEmpty()
                || SameValue.canCompare(one.payload().get(), other.payload().get());
    }

    private void awaitTarget() {
        Streams.Goal goal = run.streams.goal(source).orElseThrow(RestartException::new);
        // also wait for the follower's current round: it may have read keys that it has not yet written
        long round = run.rounds() + 1;
        while (!goal.isReached() || run.rounds() < round) {
            requireCurrentPass();
            run.streams.signalWork();
            Pace.sleep(1);
        }
        requireCurrentPass();
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
