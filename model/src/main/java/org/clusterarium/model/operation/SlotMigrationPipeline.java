package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.operation.MigrateCommand.BigKeys;
import org.clusterarium.model.operation.SlotMigration.Request;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.SlotSet;

/**
 * Moves the slots of one step in waves. One wave sends SETSLOT IMPORTING for all open slots, the next SETSLOT MIGRATING, then GETKEYSINSLOT, MIGRATE and
 * SETSLOT NODE. The commands of a wave are pipelined, so a server writes its
 * nodes.conf once for all of them. Not thread-safe.
 *
 * <p>Use: send all of {@link #take}, report each answer with {@link #answered}, and take again, until {@link #isFinished()}.
 */
public final class SlotMigrationPipeline {
    private final NavigableMap<Integer, SlotMigration> waiting = new TreeMap<>();
    private final Map<Integer, SlotMigration> open = new TreeMap<>();
    private final Set<Request> underWay = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<Integer, Reason> failures = new TreeMap<>();
    private final List<Integer> withCopies = new ArrayList<>();
    private final List<Integer> leftOpen = new ArrayList<>();
    private final Window window;

    private int doneSlots;
    private long movedKeys;
    private boolean hasUnconfirmedKeys;
    private boolean stopping;
    private boolean isHalted;
    /** Whether the target has taken an epoch above the source's for these slots. */
    private boolean isEpochRaised;

    /**
     * How many slots are open at once. Their keys together are no more than one list, so that a stop can soon close them. A larger slot is open alone.
     *
     * @param slots the most, at least 1
     * @param keys how many a slot has at the source
     */
    public record Window(int slots, IntToLongFunction keys) {
        /** A window for slots whose keys were not counted. */
        public static Window of(int slots) {
            return new Window(slots, slot -> 0);
        }
    }

    /** @param situation of each slot, from what source and target say of themselves now */
    public SlotMigrationPipeline(
            SlotSet slots,
            SlotMigration.Nodes ends,
            IntFunction<SlotSituation> situation,
            MoveOptions options,
            Window window) {
        slots.stream()
                .forEach(slot -> waiting.put(slot, new SlotMigration(slot, ends, situation.apply(slot), options)));
        this.window = window;
    }

    /**
     * The next wave; none while answers to the last one are missing.
     *
     * @param size of the batches of keys
     */
    public List<Request> take(BatchSize size) {
        if (!underWay.isEmpty()) {
            return List.of();
        }
        openMoreSlots(size);
        leaveOpenIfHalted();
        Set<SlotMigration> quiet = new HashSet<>(quietAmong(SlotMigration::isAboutToAssignTarget, isEpochRaised));
        // a broadcast for each slot would add work to a target that was too slow already
        quiet.addAll(quietAmong(SlotMigration::isAboutToAssignTargetAgain, false));
        List<Request> requests = new ArrayList<>();
        open.values().forEach(move -> requests.addAll(move.next(size, quiet.contains(move))));
        underWay.addAll(requests);
        return requests;
    }

    /**
     * The slots that the target may take without raising its epoch and broadcasting that, which makes every node scan all slots. The first slot of a step must
     * raise the epoch, or the source's claim could win. The last slot of a wave must broadcast, so that the other nodes learn of all of them.
     */
    private List<SlotMigration> quietAmong(Predicate<SlotMigration> isAssigned, boolean includesFirst) {
        List<SlotMigration> all = open.values().stream().filter(isAssigned).toList();
        return all.size() < 2 ? List.of() : all.subList(includesFirst ? 0 : 1, all.size() - 1);
    }

    /** Whether the next {@link #take} opens more slots. They open together, because slots in different phases would make each other wait in every wave. */
    public boolean isAboutToOpenSlots() {
        return underWay.isEmpty() && open.isEmpty() && !waiting.isEmpty() && !stopping && failures.isEmpty();
    }

    private boolean hasRoomFor(int slot, long openKeys, BatchSize size) {
        return open.size() < window.slots()
                && openKeys + window.keys().applyAsLong(slot) <= size.limits().listedKeys();
    }

    /** The slots that this move has emptied, and that the next {@link #take} gives to the target for the first time. */
    public SlotSet emptiedSlots() {
        return SlotSet.ofSlots(open.values().stream()
                .filter(SlotMigration::isAboutToAssignTarget)
                .map(SlotMigration::slot)
                .toList());
    }

    /** Whether the next {@link #take} gives slots to the target. */
    public boolean isAboutToAssignSlots() {
        return underWay.isEmpty()
                && open.values().stream()
                        .anyMatch(move -> move.isAboutToAssignTarget() || move.isAboutToAssignTargetAgain());
    }

    /** Whether the next {@link #take} overwrites or deletes copies at the target. */
    public boolean isAboutToDiscardCopies() {
        return underWay.isEmpty() && open.values().stream().anyMatch(SlotMigration::isAboutToDiscardCopies);
    }

    /** Whether the next {@link #take} follows a failed request. */
    public boolean isAboutToRetry() {
        return underWay.isEmpty() && open.values().stream().anyMatch(SlotMigration::isAboutToRetry);
    }

    /** Fails all open slots, and leaves them as they are. Call it between two waves. */
    public void failOpenSlots(Reason why) {
        fail(SlotSet.ALL, why);
    }

    /** Fails those of these slots that are open, and leaves them as they are. Call it between two waves. */
    public void fail(SlotSet slots, Reason why) {
        for (SlotMigration move : List.copyOf(open.values())) {
            if (slots.contains(move.slot())) {
                move.fail(why);
                removeIfFinished(move);
            }
        }
    }

    private void leaveOpenIfHalted() {
        for (SlotMigration move : isHalted ? List.copyOf(open.values()) : List.<SlotMigration>of()) {
            if (move.isAboutToSendKeys()) {
                remove(move);
                leftOpen.add(move.slot());
            }
        }
    }

    /** Slots are opened only while no stop is wanted and nothing has failed. */
    private void openMoreSlots(BatchSize size) {
        boolean opens = isAboutToOpenSlots();
        long keys = 0;
        while (opens
                && !waiting.isEmpty()
                && failures.isEmpty()
                && (open.isEmpty() || hasRoomFor(waiting.firstKey(), keys, size))) {
            int slot = waiting.firstKey();
            SlotMigration move = waiting.remove(slot);
            if (move != null) {
                open.put(slot, move);
                keys += window.keys().applyAsLong(slot);
                removeIfFinished(move);
            }
        }
    }

    /** @throws IllegalStateException if the request was not taken, or answered before */
    public void answered(Request request, NodeReply answer) {
        SlotMigration move = open.get(request.slot());
        if (move == null || !underWay.remove(request)) {
            throw new IllegalStateException("This request was not under way: " + request);
        }
        isEpochRaised |= move.isAboutToAssignTarget() && answer.isOk();
        int before = move.movedKeys();
        move.answered(request.keys(), answer);
        movedKeys += move.movedKeys() - before;
        removeIfFinished(move);
    }

    private void removeIfFinished(SlotMigration move) {

        if (move.isDone()) {
            remove(move);
            doneSlots++;
        } else if (move.failure().isPresent()) {
            remove(move);
            failures.put(move.slot(), move.failure().orElseThrow());
            if (move.hasLeftCopies()) {
                withCopies.add(move.slot());
            }
        }
    }

    private void remove(SlotMigration move) {
        open.remove(move.slot());

        hasUnconfirmedKeys |= move.hasUnconfirmedKeys();
    }

    /** Sends no more keys. A slot that still has some stays open with both marks, so clients find each key. Slots without keys are completed. */
    public void halt() {
        stopping = true;
        isHalted = true;
    }

    /** The slots that {@link #halt} has left half moved. */
    public SlotSet leftOpen() {
        return SlotSet.ofSlots(leftOpen);
    }

    /** Opens no more slots; the open ones are completed. */
    public void stop() {
        stopping = true;
    }

    /** Whether nothing is under way and nothing will begin: all slots moved, or stopped, or failed. */
    public boolean isFinished() {
        return open.isEmpty() && (waiting.isEmpty() || stopping || !failures.isEmpty());
    }

    /** Whether every slot has moved. */
    public boolean isComplete() {
        return open.isEmpty() && waiting.isEmpty() && failures.isEmpty() && leftOpen.isEmpty();
    }

    /** Slots that failed, with the reason; they may be open. */
    public Map<Integer, Reason> failures() {
        return new TreeMap<>(failures);
    }

    /** The failed slots that the source has kept whole, and of which the target may still have copies. */
    public SlotSet slotsWithCopies() {
        return SlotSet.ofSlots(withCopies);
    }

    /** Whether a MIGRATE timed out or lost its connection, and some of its keys were not sent again. If clients deleted them at the source, the target may still have them. */
    public boolean hasUnconfirmedKeys() {
        return hasUnconfirmedKeys;
    }

    public int doneSlots() {
        return doneSlots;
    }

    /** Number of keys moved, including those that had vanished before MIGRATE reached them. */
    public long movedKeys() {
        return movedKeys;
    }

    /**
     * The options of a move by SETSLOT and MIGRATE, in contrast to an atomic migration by the servers.
     *
     * @param databases how many databases the cluster has: 1, unless the server has {@code cluster-databases}
     * @param replace whether keys that the target already has are overwritten with those of the owner; without it such a key stops the move, unless it can only come
     *     from this very move
     * @param attempts how often an action is tried before the move gives up, at least 1
     * @param ownCopies whether a target's keys in an already open slot can only come from this operation: the target had none when the operation opened it
     * @param bigKeys the known keys of these slots that are too big for an ordinary batch
     * @param mayHaveRelayCopies whether the target may have {@link RelayCopies}. The source is still the same master, and owns the originals
     */
    public record MoveOptions(
            int databases,
            boolean replace,
            int attempts,
            boolean ownCopies,
            BigKeys bigKeys,

            boolean mayHaveRelayCopies) {
        public static final MoveOptions DEFAULT = new MoveOptions(1, false, 5, false);

        /** The options for slots without big keys. */
        public MoveOptions(int databases, boolean replace, int attempts, boolean ownCopies) {
            this(databases, replace, attempts, ownCopies, BigKeys.NONE, false);
        }

        /** Returns a copy for slots with these big keys. */
        public MoveOptions withBigKeys(BigKeys known) {
            return new MoveOptions(databases, replace, attempts, ownCopies, known, mayHaveRelayCopies);
        }

        /** Returns a copy that knows whether the copies in open slots are those of this operation. */
        public MoveOptions withOwnCopies(boolean own) {
            return new MoveOptions(databases, replace, attempts, own, bigKeys, mayHaveRelayCopies);
        }

        /** Returns a copy for servers with so many databases. */
        public MoveOptions withDatabases(int number) {
            return new MoveOptions(number, replace, attempts, ownCopies, bigKeys, mayHaveRelayCopies);
        }

        /** Returns a copy with or without permission to overwrite keys at the target. */
        public MoveOptions withReplace(boolean permitted) {
            return new MoveOptions(databases, permitted, attempts, ownCopies, bigKeys, mayHaveRelayCopies);
        }

        /** Returns a copy that says whether the target may have {@link RelayCopies}. */
        public MoveOptions withRelayCopies(boolean mayHaveThem) {
            return new MoveOptions(databases, replace, attempts, ownCopies, bigKeys, mayHaveThem);
        }
    }
}
