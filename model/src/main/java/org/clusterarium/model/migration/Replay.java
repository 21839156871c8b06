package org.clusterarium.model.migration;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Transaction.Write;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotSet;

/**
 * Decides what the target gets for each command of the source. A <i>stream</i> is what one source master sends: a snapshot, then its commands.
 *
 * <p>Usually the target gets the same command, in a transaction with its position. Some commands cannot be replayed: the target does not know them, their keys are
 * in several slots, or their slot is moving between two source masters. Their keys become <i>stale</i>. The caller reads a stale key from the source, and calls
 * {@link #copied}. That value is ahead of the stream, so the key ignores commands until the stream has caught up.
 *
 * <p>Not thread-safe.
 */
public final class Replay {
    /** Stands for a source that sends no commands. */
    public static final int NO_STREAM = 0;

    private final List<SlotState> slots = new ArrayList<>();
    private final CommandKeys commands;
    private final boolean isSourceCluster;
    private final BitSet changedSlots = new BitSet();
    private final Set<Key> stale = new LinkedHashSet<>();
    private final Map<Key, Ahead> ahead = new HashMap<>();

    /** What may have expired in the target although the source still had it. Each constant includes those before it. */
    public enum Expiring {
        NOTHING,
        KEYS,
        /** Fields of hashes, and members of sets. */
        FIELDS;

        public Expiring or(Expiring other) {
            return other.compareTo(this) > 0 ? other : this;
        }

        /** What can expire after this command. */
        public static Expiring after(NodeCommand command) {
            return switch (command.name()) {
                case "HPEXPIREAT", "HSETEX", "SPEXPIREAT", "SADDEX" -> FIELDS;
                case "PEXPIREAT",
                        "EXPIREAT",
                        "MSETEX",
                        "RESTORE",
                        "RESTORE-ASKING",
                        "EXPIRE",
                        "PEXPIRE",
                        "SETEX",
                        "PSETEX",
                        "EVAL",
                        "EVALSHA" -> KEYS;
                case "SET" -> command.size() > 3 ? KEYS : NOTHING;
                default -> NOTHING;
            };
        }
    }

    /** Marks a key whose value in the target was read at this position, ahead of the replayed stream. */
    private record Ahead(int stream, long position) {}

    /**
     * @param stored the answers to HGETALL of the position keys: of all slots if either side is a cluster, otherwise only of slot 0
     */
    public Replay(List<NodeReply> stored, CommandKeys commands, boolean isSourceCluster) {
        this.commands = commands;
        this.isSourceCluster = isSourceCluster;
        for (NodeReply fields : stored) {
            slots.add(new SlotState(slots.size(), fields));
            stale.addAll(slots.getLast().marked());
        }
    }

    private int slotOf(Key key) {
        return slots.size() == 1 ? 0 : key.slot();
    }

    private SlotState slotToChange(int slot) {
        changedSlots.set(slot);
        return slots.get(slot);
    }

    private IntStream among(SlotSet some) {
        return some.stream().filter(slot -> slot < slots.size());
    }

    /**
     * Where the stream must be read from, so that no slot misses a write.
     *
     * @param claimed slots of its snapshot
     * @param shards the slots of each master of the target: one of them may have lost its last writes in a failover
     */
    public Position resumeAt(int stream, SlotSet claimed, List<SlotSet> shards) {
        Comparator<Position> order = Comparator.comparingLong(Position::bytes);
        if (among(claimed).anyMatch(slot -> slots.get(slot).applied(stream) < 0)) {
            return Position.START;
        }
        return shards.stream()
                .flatMap(
                        shard -> among(shard)
                                .mapToObj(slots::get)
                                .flatMap(slot -> slot.checkpoint(stream).stream())
                                .max(order)
                                .stream())
                .min(order)
                .orElse(Position.START);
    }

    /** Records that all slots of a master of the target have applied the stream up to this position. Only for a position whose writes the target has confirmed. */
    public void checkpoint(int stream, Position position, SlotSet shard) {
        among(shard).limit(1).forEach(slot -> slotToChange(slot).checkpoint(stream, position));
    }

    /** Returns the given slots whose position in the stream is lower than {@code position}; for 0, those that have nothing from the stream. */
    public SlotSet before(int stream, long position, SlotSet some) {
        return some.and(where(slot -> slot.applied(stream) < position));
    }

    /** The slots that replay commands of the stream. */
    public SlotSet ownedBy(int stream) {
        return where(slot -> slot.owner() == stream);
    }

    /** Whether a migration has ever written to this target. */
    public boolean isKnown() {
        return slots.stream().anyMatch(slot -> slot.wasCopied() || slot.applied(NO_STREAM) >= 0);
    }

    /**
     * Whether the target still has the positions of a slot. Call this only when it has confirmed all transactions.
     *
     * @param stored the answer to HGETALL of the position key
     */
    public boolean isStored(int slot, NodeReply stored) {
        return slots.get(slot).hasPositionsOf(new SlotState(slot, stored));
    }

    /** The slots that have received data from any stream. */
    public SlotSet copiedEarlier() {
        return where(SlotState::wasCopied);
    }

    private SlotSet where(Predicate<SlotState> condition) {
        BitSet found = new BitSet();
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            found.set(slot, condition.test(slots.get(slot % slots.size())));
        }
        return SlotSet.ofBits(found);
    }

    /** The slots that wait for {@link #settle}, because they have moved in the source. */
    public SlotSet unsettled() {
        return ownedBy(SlotState.NO_OWNER);
    }

    /** Resets the slots to the source's state at position 0 of the stream. They are empty if a snapshot follows. */
    public void begin(int stream, SlotSet claimed) {
        among(claimed).forEach(number -> {
            SlotState slot = slotToChange(number);
            for (Key key : List.copyOf(slot.marked())) {
                slot.unmark(key);
                stale.remove(key);
                ahead.remove(key);
            }
            slot.ownedBy(stream);
            slot.applied(stream, 0);
        });
    }

    /** Records that the slots have everything up to the position: the end of a snapshot, or a FLUSHDB. */
    public void reached(int stream, long position, SlotSet some) {
        among(some).forEach(slot -> slotToChange(slot).applied(stream, position));
    }

    /** Assigns unsettled slots to the stream. Call this only when all streams have passed the moment at which the source reported this owner. */
    public void settle(int stream, SlotSet owned) {
        among(owned.and(unsettled())).forEach(slot -> slotToChange(slot).ownedBy(stream));
    }

    /**
     * Processes a command of a stream: queues it for the target, skips it, or marks its keys as stale.
     *
     * @param keys as {@link CommandKeys#of} finds them; at least one
     */
    public void accept(int stream, Position position, NodeCommand command, List<Key> keys, Expiring expiring) {
        List<NodeCommand> parts = CommandKeys.split(command);
        BitSet touched = new BitSet();
        for (NodeCommand part : parts) {
            List<Key> own = parts.size() == 1 ? keys : List.of(Key.of(position.database(), part.word(1)));
            List<Key> due = new ArrayList<>(own.size());
            for (Key key : own) {
                int slot = slotOf(key);
                if (slots.get(slot).applied(stream) < position.bytes()
                        && !key.name().startsWith(PositionKeys.PREFIX)) {
                    touched.set(slot);
                    due.add(key);
                }
            }
            if (!due.isEmpty()) {
                queueOrMarkStale(
                        stream,
                        position,
                        new Write(position.database(), part, due),
                        due.size() == own.size(),
                        expiring);
            }
        }
        touched.stream().forEach(slot -> slotToChange(slot).applied(stream, position.bytes()));
    }

    /** Queues a write for the target, or marks its keys as stale if it cannot be replayed. Skips it if the copied values of all its keys include it. */
    private void queueOrMarkStale(
            int stream, Position position, Write write, boolean areAllKeysDue, Expiring expiring) {
        int number = slotOf(write.keys().getFirst());
        SlotState slot = slotToChange(number);
        String name = write.command().name();
        boolean isReplayed = areAllKeysDue && commands.canReplay(write.command(), expiring);
        // never replay a deletion in a slot that has moved: its old owner deletes keys that still exist at the new one
        isReplayed &= !(slot.hasMoved() && name.equals("UNLINK"));
        int keysAlreadyCopied = 0;
        for (Key key : write.keys()) {
            if (isSourceCluster && slots.get(slotOf(key)).owner() != stream) {
                slotToChange(slotOf(key)).moves();
            }
            Ahead copy = ahead.get(key);
            boolean copyIncludesWrite = copy != null && copy.stream() == stream && position.bytes() <= copy.position();
            keysAlreadyCopied += copyIncludesWrite ? 1 : 0;
            isReplayed &= slotOf(key) == number && slot.owner() == stream && !stale.contains(key);
            isReplayed &= copy == null || copy.stream() == stream;
        }
        if (keysAlreadyCopied == write.keys().size()) {
            return;
        }
        if (!isReplayed || keysAlreadyCopied > 0) {
            write.keys().forEach(this::markStale);
            return;
        }
        // send EXISTS or HEXISTS first, to notice a key or field that has expired in the target but not in the source
        if (expiring != Expiring.NOTHING && !name.equals("UNLINK") && !isOverwriting(write.command())) {
            write.keys()
                    .forEach(key -> slot.add(new Write(key.database(), NodeCommand.of("EXISTS", key), List.of(key))));
        }
        if (expiring == Expiring.FIELDS) {
            for (byte[] field : CommandKeys.fields(write.command())) {
                slot.add(new Write(
                        write.database(), NodeCommand.of("HEXISTS", write.keys().getFirst(), field), write.keys()));
            }
        }
        slot.add(write);
    }

    private static boolean isOverwriting(NodeCommand command) {
        return command.name().equals("SET")
                && (command.size() == 3
                        || command.size() == 5 && command.text(3).equals("PXAT"));
    }

    /** Marks the key as stale: it must be read from the source again. */
    public void markStale(Key key) {
        ahead.remove(key);
        stale.add(key);
        slotToChange(slotOf(key)).mark(key);
    }

    /** Marks the keys that are ahead of a disconnected stream as stale again. It may continue at another master, which never had their values. */
    public void interrupted(int stream) {
        ahead.entrySet().stream()
                .filter(copy -> copy.getValue().stream() == stream)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::markStale);
    }

    /** Records that the stream has ended for good. Its slots have no owner afterwards. */
    public void ended(int stream) {
        interrupted(stream);
        among(ownedBy(stream)).forEach(slot -> slotToChange(slot).ownedBy(SlotState.NO_OWNER));
    }

    public int staleKeys() {
        return stale.size();
    }

    /** Returns some stale keys and moves them to the end of the queue, so that an unreadable key does not block the others. */
    public List<Key> nextStale(int maxKeys) {
        List<Key> next = stale.stream().limit(maxKeys).toList();
        next.forEach(stale::remove);
        stale.addAll(next);
        return next;
    }

    /**
     * Queues the value of a stale key that was read from the source.
     *
     * @param value the commands that give the target this value, or delete the key
     * @param stream of the master that answered, or {@link #NO_STREAM}
     * @param position of that stream at the moment of the answer
     */
    public void copied(Key key, List<NodeCommand> value, int stream, long position) {
        SlotState slot = slotToChange(slotOf(key));
        value.forEach(command -> slot.add(new Write(key.database(), command, List.of())));
        stale.remove(key);
        if (stream == NO_STREAM) {
            slot.unmark(key);
        } else {
            ahead.put(key, new Ahead(stream, position));
        }
    }

    /** Clears the marks of copied keys that the stream has caught up with. All its commands up to the position must have gone through {@link #accept}. */
    public void passed(int stream, long position) {
        ahead.entrySet().removeIf(copy -> {
            boolean isPassed =
                    copy.getValue().stream() == stream && copy.getValue().position() <= position;
            if (isPassed) {
                SlotState slot = slotToChange(slotOf(copy.getKey()));
                slot.unmark(copy.getKey());
                slot.applied(stream, position);
            }
            return isPassed;
        });
    }

    /** Whether the key is stale, or its value is ahead of its stream. */
    public boolean isInDoubt(Key key) {
        return stale.contains(key) || ahead.containsKey(key);
    }

    /** Returns and clears the writes queued for the target, one transaction for each slot. */
    public List<Transaction> take() {
        List<Transaction> due = changedSlots.stream()
                .mapToObj(slot -> slots.get(slot).take())
                .filter(transaction -> !transaction.writes().isEmpty())
                .toList();
        changedSlots.clear();
        return due;
    }
}
