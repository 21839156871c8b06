package org.clusterarium.app.migration;

import java.util.Collection;
import java.util.HashSet;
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
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.clusterarium.embeddednode.data.rdb.SameValue;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Command;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationStatus.Difference;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.Replay;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Compares all keys of both sides on a thread of its own, and has those that differ copied again. Without a stream, this is also how keys are copied.
 *
 * <p>While clients write, keys differ only because the target is a moment behind. A key counts as a difference if it still differs when the target has caught
 * up, and no command has changed it meanwhile.
 */
final class Comparison implements AutoCloseable {
    /** A server answers so many small keys in a fraction of a millisecond, so its clients hardly wait. */
    private static final int KEYS_AT_ONCE = 50;

    private static final int MOST_SUSPECTS = 2_000;
    private static final long WAIT_MILLIS = 5;
    private static final long BETWEEN_SCANS_MILLIS = 1_000;
    /** A key that expires so soon may be gone on one side only. */
    private static final long EXPIRING_MILLIS = 2_000;

    private final Direction run;
    private final Progress progress;
    private final Links source;
    private final Links target;
    /** Grows whenever the target may have become wrong. */
    private final AtomicInteger doubts = new AtomicInteger(1);
    /** Whether each key has changed since it was read the second time. */
    private final Map<Key, Boolean> watched = new ConcurrentHashMap<>();

    private final Queue<Suspect> suspects = new ConcurrentLinkedQueue<>();
    private final Set<Key> unequal = new LinkedHashSet<>();
    private volatile int cleared;
    private volatile int started;
    private volatile long lastChanges;
    private volatile boolean isClosed;
    private volatile Optional<RuntimeException> failure = Optional.empty();
    private long changes;

    /** @param kind empty if the key is copied again without being a difference */
    private record Suspect(Key key, Optional<Difference.Kind> kind) {}

    /** Ends a pass that would prove nothing. */
    private static final class RestartException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    Comparison(Direction run) {
        this.run = run;
        this.progress = run.progress();
        this.source = new Links(run.from(), "DUMP");
        this.target = new Links(run.to(), "DUMP");
    }

    void start() {
        Thread.ofPlatform().daemon().name("migration-comparison").start(this::work);
    }

    /** All keys must be compared again. */
    void isDue() {
        doubts.incrementAndGet();
    }

    /** Whether all keys were compared since the last doubt, and the follower has taken the result. */
    boolean isDone() {
        return cleared == doubts.get() && suspects.isEmpty();
    }

    /** Keys that the last complete pass had copied again. */
    long lastChanges() {
        return lastChanges;
    }

    /** Commands have changed these keys in the target. */
    void changed(Collection<Key> keys) {
        if (!watched.isEmpty()) {
            keys.forEach(key -> watched.replace(key, true));
        }
    }

    /** For the follower, which copies the keys again. Throws what has ended the comparison. */
    void takeSuspects(Replay replay) {
        failure.ifPresent(why -> {
            throw why;
        });
        while (replay.staleKeys() < MOST_SUSPECTS && !suspects.isEmpty()) {
            Suspect suspect = suspects.remove();
            if (Boolean.FALSE.equals(watched.remove(suspect.key())) && !replay.isInDoubt(suspect.key())) {
                suspect.kind().ifPresent(kind -> progress.differs(suspect.key(), kind));
            }
            replay.distrust(suspect.key());
        }
    }

    private void work() {
        while (!isClosed && failure.isEmpty()) {
            started = doubts.get();
            try {
                boolean isScanning = run.streams().isScanning();
                if ((cleared != started || isScanning) && run.isReadyToCompare()) {
                    pass();
                    cleared = started;
                    for (long until = Pace.millis() + BETWEEN_SCANS_MILLIS; isScanning && Pace.millis() < until; ) {
                        proceed();
                        Pace.sleep(WAIT_MILLIS);
                    }
                }
            } catch (RestartException again) {
                watched.clear();
            } catch (MigrationException e) {
                watched.clear();
                failure = e.mayPass() ? failure : Optional.of(e);
                Pace.sleep(BETWEEN_SCANS_MILLIS);
            } catch (RuntimeException e) {
                failure = Optional.of(e);
            }
            Pace.sleep(WAIT_MILLIS * WAIT_MILLIS);
        }
        source.close();
        target.close();
    }

    private void pass() {
        Layout from = run.from().complete();
        Layout to = run.to().complete();
        awaitTarget();
        progress.comparedKeys.set(0);
        unequal.clear();
        changes = 0;
        for (NodeAddress master : from.addresses()) {
            source.scan(master, keys -> inPortions(keys, this::compare));
        }
        boolean isSourceEmpty =
                progress.comparedKeys.get() == 0 && run.streams().isScanning();
        for (NodeAddress master : to.addresses()) {
            target.scan(master, keys -> {
                if (isSourceEmpty && !keys.isEmpty() && run.hasCopiedBefore()) {
                    run.values().require(Kind.SOURCE_EMPTY, run.from().name(), 0L, (long) keys.size());
                }
                inPortions(keys, this::findExtra);
            });
        }
        confirm();
        lastChanges = changes;
    }

    private void inPortions(List<Key> keys, Consumer<List<Key>> check) {
        List<Key> kept =
                keys.stream().filter(key -> run.values().has(key.database())).toList();
        for (int from = 0; from < kept.size(); from += KEYS_AT_ONCE) {
            proceed();
            while (progress.pace.allowed() == 0 || progress.isPaused() || suspects.size() > MOST_SUSPECTS) {
                Pace.sleep(WAIT_MILLIS);
                proceed();
            }
            List<Key> portion = kept.subList(from, Math.min(kept.size(), from + KEYS_AT_ONCE));
            check.accept(portion);
            progress.pace.used(portion.size());
            if (unequal.size() >= MOST_SUSPECTS) {
                confirm();
            }
        }
    }

    private void proceed() {
        if (isClosed || doubts.get() != started) {
            throw new RestartException();
        }
    }

    private void compare(List<Key> keys) {
        Map<Key, KeyValue> original = read(source, run.from(), keys);
        Map<Key, KeyValue> copy = read(target, run.to(), keys);
        for (Key key : keys) {
            if (!original.containsKey(key)
                    || !copy.containsKey(key)
                    || difference(original.get(key), copy.get(key)).isPresent()) {
                unequal.add(key);
            }
        }
        progress.comparedKeys.addAndGet(keys.size());
    }

    private static Map<Key, KeyValue> read(Links links, Side side, Collection<Key> keys) {
        Map<Key, KeyValue> values = KeyValue.read(links, side.last(), keys, false);
        if (values.size() < keys.size()) {
            // slots have moved
            side.complete();
        }
        return values;
    }

    private void findExtra(List<Key> keys) {
        int database = keys.getFirst().database();
        Set<Key> missing = new HashSet<>(keys);
        KeyValue.byMaster(run.from().last(), keys).forEach((master, own) -> {
            List<Command> questions =
                    own.stream().map(key -> Command.of("EXISTS", key)).toList();
            List<NodeReply> replies =
                    Links.within(master, database, source.send(master, Links.in(database, questions)));
            IntStream.range(0, own.size())
                    .filter(i -> replies.get(i).equals(new NodeReply.Whole(1)))
                    .forEach(i -> missing.remove(own.get(i)));
        });
        unequal.addAll(missing);
    }

    private Optional<Difference.Kind> difference(KeyValue original, KeyValue copy) {
        if (original.payload().isEmpty() || copy.payload().isEmpty()) {
            return original.payload().isEmpty()
                    ? copy.payload().map(any -> Difference.Kind.EXTRA)
                    : original.payload()
                            .filter(value -> !run.values().mayLack(value))
                            .map(any -> Difference.Kind.MISSING);
        } else if (!SameValue.in(
                original.payload().get(),
                copy.payload().get(),
                run.values().to().hasFieldExpiry())) {
            return Optional.of(Difference.Kind.VALUE);
        }
        return original.expireAtMillis() == copy.expireAtMillis()
                ? Optional.empty()
                : Optional.of(Difference.Kind.EXPIRY);
    }

    /** Looks at the unequal keys again, after the target has caught up. */
    private void confirm() {
        List<Key> keys = List.copyOf(unequal);
        unequal.clear();
        for (int from = 0; from < keys.size(); from += KEYS_AT_ONCE) {
            List<Key> portion = keys.subList(from, Math.min(keys.size(), from + KEYS_AT_ONCE));
            if (run.streams().isScanning()) {
                portion.forEach(key -> suspects.add(new Suspect(key, Optional.empty())));
                changes += portion.size();
            } else {
                confirm(portion);
            }
            run.streams().arrived();
        }
    }

    private void confirm(List<Key> keys) {
        keys.forEach(key -> watched.put(key, false));
        Map<Key, KeyValue> original = read(source, run.from(), keys);
        awaitTarget();
        Map<Key, KeyValue> copy = read(target, run.to(), keys);
        long soon = System.currentTimeMillis() + EXPIRING_MILLIS;
        for (Key key : keys) {
            KeyValue one = original.get(key);
            KeyValue other = copy.get(key);
            if (one == null || other == null) {
                suspects.add(new Suspect(key, Optional.empty()));
            } else {
                boolean isExpiring = LongStream.of(one.expireAtMillis(), other.expireAtMillis())
                        .anyMatch(at -> at >= 0 && at < soon);
                difference(one, other)
                        .ifPresentOrElse(
                                kind -> suspects.add(
                                        new Suspect(key, isExpiring ? Optional.empty() : Optional.of(kind))),
                                () -> watched.remove(key));
            }
        }
    }

    private void awaitTarget() {
        Streams.Goal goal = run.streams().goal(source).orElseThrow(RestartException::new);
        while (!goal.isReached()) {
            proceed();
            Pace.sleep(1);
        }
        proceed();
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
