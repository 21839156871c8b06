package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.migration.Spool.SpoolReader;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.CommandKeys;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.Position;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.migration.Replay;
import org.clusterarium.model.migration.Replay.Expiring;
import org.clusterarium.model.migration.WriteCommands;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * Applies the replication streams to the target, starting at the positions that the target has stored. Not thread-safe. After any exception it must be discarded; a
 * new follower reads the positions again. {@link Replay} explains stale keys.
 */
final class Follower implements AutoCloseable {
    private static final int ROUND_COMMANDS = 5_000;
    private static final int ROUND_BYTES = 1 << 20;
    /** With more stale keys than this, replaying the streams pauses until some have been copied. */
    private static final int MAX_STALE_KEYS = 100_000;

    private static final long CHECKPOINT_MILLIS = 500;

    private static final Set<String> WITHOUT_DATA =
            Set.of("PING", "SELECT", "MULTI", "EXEC", "REPLCONF", "PUBLISH", "SPUBLISH", "SCRIPT");

    private final Direction run;
    private final Streams streams;
    private final Target target;
    private final Links source;
    private final CommandKeys commands;
    private final Replay replay;
    private final StaleKeyCopy staleKeys;
    private final WriteCounter writes;
    private final ScriptsAsText scripts;
    private final Map<Spool, Cursor> cursors = new LinkedHashMap<>();

    /** When the target reaches this goal, slots that have moved in the source are assigned to their new streams; see {@link Replay#settle}. */
    private Optional<Streams.Goal> settleGoal = Optional.empty();

    private long lastCheckpointMillis = Pace.millis();
    private long caughtUpMillis = Pace.millis();
    private boolean areLibrariesDue = true;
    private boolean isCopying;
    private Expiring expiring = Expiring.NOTHING;

    /** How far one stream has been read. */
    private static final class Cursor {
        private final Spool spool;
        private @Nullable SnapshotCopy copy;
        private SpoolReader reader;
        private int connections;

        Cursor(Spool spool, Position from) {
            this.spool = spool;
            this.reader = new SpoolReader(spool, from);
            this.connections = spool.connections();
        }

        Position position() {
            return copy == null ? reader.position() : copy.position();
        }
    }

    Follower(Direction run) {
        this.run = run;
        this.streams = run.streams;
        this.target = run.target;
        this.source = run.source;
        this.scripts = new ScriptsAsText(run.values);
        target.connect();
        Layout from = run.from.completeLayout();

        NodeReply ofSource = source.commandTable(from.addresses().getFirst());
        NodeReply ofTarget =
                target.links().commandTable(target.layout().addresses().getFirst());
        // some managed services have no COMMAND. A source without it is not followed, and a target refuses what it does
        // not know
        ofTarget = ofTarget.isOk() ? ofTarget : ofSource;
        commands = new CommandKeys(ofSource, ofTarget);
        writes = target.countWrites(new WriteCommands(ofTarget));
        run.unknownCommands.forEach(commands::refused);

        replay = new Replay(target.positions(PositionKeys.count(from, target.layout())), commands, from.isCluster());
        staleKeys = new StaleKeyCopy(run, replay, cursors::containsKey, this::sendQueuedWrites);
        if (!replay.isKnown() && !run.values.isWayBack()) {
            // check again that the target is empty: its address may lead to other data than when the migration began
            long keys = target.count(SlotSet.ALL, run.values);
            if (keys > 0) {
                run.values.require(Kind.TARGET_NOT_EMPTY, run.to.name(), keys);
            }
            replay.reached(Replay.NO_STREAM, 0, SlotSet.ofSlots(List.of(0)));
            sendQueuedWrites();
        }
    }

    /** Does one round of work. Returns whether more is waiting. */
    boolean step() {
        boolean wasCopying = isCopying;
        boolean hasMore = false;
        streams.ended().forEach(this::discard);
        for (Spool spool : streams.all()) {
            if (spool.hasSnapshot() && !cursors.containsKey(spool)) {
                readOrDiscard(spool, () -> open(spool));
            }
        }
        Optional<Cursor> copying =
                cursors.values().stream().filter(cursor -> cursor.copy != null).findFirst();
        isCopying = copying.isPresent() || streams.all().stream().anyMatch(spool -> !spool.hasSnapshot());
        if (copying.isPresent()) {
            hasMore = readOrDiscard(copying.get().spool, () -> copySnapshotPortion(copying.get()));
        } else {
            boolean hasTooManyStaleKeys = replay.staleKeys() > MAX_STALE_KEYS;
            for (Cursor cursor : hasTooManyStaleKeys ? List.<Cursor>of() : List.copyOf(cursors.values())) {
                hasMore |= readOrDiscard(cursor.spool, () -> replay(cursor));
            }
            if (!hasMore && !hasTooManyStaleKeys && streams.isFollowing()) {
                caughtUpMillis = Pace.millis();
            }
            run.comparison.takeSuspects(replay);
            hasMore |= staleKeys.copyBatch();
        }
        if (copying.isPresent() && copying.get().copy == null) {
            target.watchMemory();
        }
        if (wasCopying && !isCopying) {
            run.comparison.requestPass();
        }
        commit();
        return hasMore;
    }

    /** Work that reads a spool, and returns whether more is waiting. */
    private interface Reading {
        boolean run() throws IOException;
    }

    private boolean readOrDiscard(Spool spool, Reading work) {
        try {
            return work.run();
        } catch (IOException | NumberFormatException damaged) {
            run.progress.note(
                    Notice.of(Kind.SPOOL_DAMAGED, spool.folder().toString(), String.valueOf(damaged.getMessage())));
            discard(spool);
            return true;
        } catch (RdbFormatException unknown) {
            streams.discard(spool);
            throw new MigrationException(
                    Kind.VALUE_NOT_READ, spool.snapshot().toString(), String.valueOf(unknown.getMessage()));
        }
    }

    private boolean open(Spool spool) throws IOException {
        List<SlotSet> shards =
                target.layout().masters().stream().map(Layout.Master::slots).toList();
        Position from = replay.resumeAt(spool.number(), streams.claimedBy(spool), shards);
        if (!spool.has(from.bytes())) {
            run.progress.note(Notice.of(Kind.TARGET_LOST_WRITES, run.to.name()));
            discard(spool);
            return true;
        }
        Cursor cursor = new Cursor(spool, from);
        cursors.put(spool, cursor);
        spool.confirmed(from.bytes());
        if (from.bytes() < spool.head().snapshotBytes()) {
            cursor.copy = new SnapshotCopy(spool, from.bytes(), replay, run);
        } else if (from.bytes() == 0) {
            replay.begin(spool.number(), replay.before(spool.number(), 0, streams.claimedBy(spool)));
        }
        return true;
    }

    private void discard(Spool spool) {
        Cursor cursor = cursors.remove(spool);
        if (cursor != null && cursor.copy != null) {
            cursor.copy.close();
        }
        streams.discard(spool);
        replay.ended(spool.number());
        settleGoal = Optional.empty();
        run.comparison.requestPass();
    }

    private boolean copySnapshotPortion(Cursor cursor) throws IOException {
        SnapshotCopy copy = Objects.requireNonNull(cursor.copy);
        if (copy.position().bytes() == 0) {
            clear(cursor.spool, copy);
            commit();
        }
        Pace pace = run.progress.pace;
        int allowed = pace.allowed();
        if (allowed > 0) {
            pace.used(copy.step(allowed));
        }
        if (copy.isDone()) {
            copy.close();
            cursor.reader = new SpoolReader(cursor.spool, copy.position());
            cursor.copy = null;
        }
        return allowed > 0;
    }

    private void clear(Spool spool, SnapshotCopy copy) throws IOException {
        try {
            copy.clear();
        } catch (MigrationException refused) {
            if (refused.notice().kind() == Kind.SOURCE_EMPTY) {
                // this snapshot would be refused again after the user has restored the source
                discard(spool);
            }
            throw refused;
        }
    }

    private boolean replay(Cursor cursor) throws IOException {
        int stream = cursor.spool.number();

        long limit = cursor.position().bytes() + target.perRound(ROUND_BYTES);
        boolean hasMore = true;
        for (int left = target.perRound(ROUND_COMMANDS);
                left > 0 && hasMore && cursor.position().bytes() < limit;
                left--) {
            NodeCommand command = cursor.reader.next();
            if (cursor.connections != cursor.spool.connections()) {
                cursor.connections = cursor.spool.connections();
                replay.interrupted(stream);
            }
            hasMore = command != null;
            if (command != null && !WITHOUT_DATA.contains(command.name()) && !accept(cursor, command)) {
                return true;
            }
        }
        replay.passed(stream, cursor.position().bytes());
        return hasMore;
    }

    /** Handles one command of a stream. Returns false if the stream had to be discarded. */
    private boolean accept(Cursor cursor, NodeCommand command) {
        expiring = expiring.or(target.expiring()).or(Expiring.after(command));
        Position position = cursor.position();
        List<Key> keys = commands.of(position.database(), command);
        if (command.name().startsWith("EVAL")) {
            keys = scripts.keysOf(command, keys);
        }
        if (!keys.isEmpty()) {
            List<Key> kept =
                    keys.stream().filter(key -> run.values.has(key.database())).toList();
            run.comparison.changed(kept);
            // while the target lacks keys, a command must not spread a wrong value to a key that was compared already
            if (kept.size() == keys.size() && (keys.size() == 1 || !cursor.spool.isUnread())) {
                replay.accept(cursor.spool.number(), position, command, keys, expiring);
            } else {
                kept.forEach(replay::markStale);
            }
            return true;
        }
        switch (command.name()) {
            case "FUNCTION" -> areLibrariesDue = true;
            case "FLUSHALL" -> flush(cursor, key -> true);
            case "FLUSHDB" -> flush(cursor, key -> key.database() == position.database());
            case "SWAPDB" -> {
                discard(cursor.spool);
                return false;
            }
            default -> run.comparison.requestPass();
        }
        return true;
    }

    /** Replays a flush by deleting key by key, so that the slots of other source masters keep their keys, and all slots keep their positions. */
    private void flush(Cursor cursor, Predicate<Key> isFlushed) {
        int stream = cursor.spool.number();
        long position = cursor.position().bytes();
        replay.interrupted(stream);
        sendQueuedWrites();
        SlotSet slots = replay.before(stream, position, replay.ownedBy(stream));
        target.scan(
                slots,
                run.values,
                keys -> target.delete(keys.stream().filter(isFlushed).toList()));
        replay.reached(stream, position, slots);
        if (run.from.lastLayout().isCluster()) {
            run.comparison.requestPass();
        }
    }

    /**
     * Copies the last writes of a source that has stopped for good, and is no longer a master.
     *
     * @return false if the streams have not arrived up to their end yet, or lack a command that names no keys
     */
    boolean finish(OldServerFence stopped) {
        for (Cursor cursor : List.copyOf(cursors.values())) {
            readOrDiscard(cursor.spool, () -> replay(cursor));
        }
        commit();
        if (!stopped.end().isReached()
                || stopped.unsent().stream()
                        .anyMatch(write -> write.command().name().matches("FLUSH.*|SWAPDB"))) {
            return false;
        }
        stopped.unsent().stream()
                .flatMap(write -> commands.of(write.database(), write.command()).stream())
                .filter(key -> key.database() < run.values.to().databases())
                .forEach(replay::markStale);
        staleKeys.copyAll(stopped);
        return true;
    }

    /** Queries the source. Returns empty after a transient failure, which is no reason to discard the follower. */
    static <T> Optional<T> fromSource(Supplier<T> question) {
        try {
            return Optional.of(question.get());
        } catch (MigrationException e) {
            if (!e.isTransient()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private void sendQueuedWrites() {
        List<Key> failed = new ArrayList<>();
        target.apply(replay.take(), failed::add);
        failed.forEach(replay::markStale);
        if (!failed.isEmpty()) {
            sendQueuedWrites();
        }
    }

    private void commit() {
        sendQueuedWrites();
        cursors.forEach((spool, cursor) -> spool.confirmed(cursor.position().bytes()));
        settleGoal.filter(Streams.Goal::isReached).ifPresent(goal -> {
            goal.positions()
                    .keySet()
                    .forEach(spool -> spool.master()
                            .ifPresent(master ->
                                    replay.settle(spool.number(), goal.layout().stableAt(master))));
            settleGoal = Optional.empty();
        });
        if (areLibrariesDue && streams.isFollowing()) {
            fromSource(() -> Libraries.of(source, run.from.lastLayout())).ifPresent(libraries -> {
                // on the way back, skip the libraries if the server has no functions; the preview warns of this
                if (run.values.to().has(Ability.FUNCTIONS) || !run.values.isWayBack()) {
                    run.libraries.copy(libraries, target);
                }
                areLibrariesDue = false;
            });
        }
        if (settleGoal.isEmpty()
                && isCheckpointDue()
                && !isCopying
                && !streams.isScanning()
                && !replay.unsettled().isEmpty()) {
            settleGoal = fromSource(() -> streams.goal(source)).flatMap(goal -> goal);
        }
        if (isCheckpointDue()) {
            checkpoint();
        }
    }

    private boolean isCheckpointDue() {
        return Pace.millis() - lastCheckpointMillis >= CHECKPOINT_MILLIS;
    }

    /** Stores the stream positions in the target, even if nothing has changed: the write shows whether its masters are still the same. */
    private void checkpoint() {
        lastCheckpointMillis = Pace.millis();
        cursors.forEach((spool, cursor) -> target.layout()
                .masters()
                .forEach(master -> replay.checkpoint(spool.number(), cursor.position(), master.slots())));
        sendQueuedWrites();
        cursors.keySet().forEach(Spool::trim);
        target.watchMemory();
    }

    /** Whether the target has run other writes than this follower has sent, or one of its masters has lost its positions. Asks the masters. */
    boolean hasTargetChanged() {
        int slots = PositionKeys.count(run.from.lastLayout(), target.layout());
        IntStream firstSlots = target.layout().masters().stream()
                .flatMapToInt(master -> master.slots().stream().limit(1))
                .filter(slot -> slot < slots);
        return writes.differs()
                || !target.positions(firstSlots).entrySet().stream()
                        .allMatch(stored -> replay.isStored(stored.getKey(), stored.getValue()));
    }

    void copyAgain(List<Key> keys) {
        keys.forEach(replay::markStale);
    }

    boolean isCountingWrites() {
        return writes.isCounting();
    }

    void compareLibraries() {
        areLibrariesDue = true;
    }

    boolean isCopying() {
        return isCopying;
    }

    /** Whether the target has everything that was read from the source, and no key waits to be read. */
    boolean isClean() {
        return replay.staleKeys() == 0 && !areLibrariesDue;
    }

    /** Returns the time since the target last had everything that the source had sent. */
    long delayMillis() {
        return Pace.millis() - caughtUpMillis;
    }

    @Override
    public void close() {
        cursors.values().stream()
                .map(cursor -> cursor.copy)
                .filter(Objects::nonNull)
                .forEach(SnapshotCopy::close);
    }
}
