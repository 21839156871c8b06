package org.clusterarium.model.migration;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Transaction.Write;

/**
 * The migration state of one slot, as stored in the target. Its {@linkplain PositionKeys position key} has these fields:
 * <ul>
 * <li>{@code at:N}: the position in stream N up to which the slot has all writes
 * <li>{@code from:N}: the same for all slots of this master of the target
 * <li>{@code owner}: the stream whose commands are replayed; 0 while the slot moves in the source
 * <li>{@code moved}: present if the slot has ever moved in the source
 * <li>{@code key:DATABASE:NAME}: a key that must be read from the source again
 * </ul>
 */
final class SlotState {
    static final int NO_OWNER = 0;

    private static final String AT = "at:";
    private static final String FROM = "from:";
    private static final String KEY = "key:";
    private static final String OWNER = "owner";
    private static final String MOVED = "moved";

    private final int slot;
    private final Map<Integer, Long> applied = new HashMap<>(2);
    private final Map<Integer, Position> checkpoints = new HashMap<>(0);
    private final Set<Key> marked = new HashSet<>(0);
    private int owner;
    private boolean hasMoved;

    /** The writes queued for the next transaction. */
    private final List<Write> writes = new ArrayList<>(0);

    private final Map<String, String> changedFields = new LinkedHashMap<>(0);
    private final Set<String> removedFields = new HashSet<>(0);

    /** @param stored the answer to HGETALL of the position key */
    SlotState(int slot, NodeReply stored) {
        this.slot = slot;
        List<byte[]> words = stored.texts();
        for (int i = 0; i + 1 < words.size(); i += 2) {
            read(latin(words.get(i)), latin(words.get(i + 1)));
        }
    }

    private static String latin(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private void read(String field, String value) {
        if (field.startsWith(AT)) {
            applied.put(Integer.valueOf(field.substring(AT.length())), Long.valueOf(value));
        } else if (field.startsWith(FROM)) {
            checkpoints.put(Integer.valueOf(field.substring(FROM.length())), Position.parse(value));
        } else if (field.startsWith(KEY)) {
            int end = field.indexOf(':', KEY.length());
            marked.add(new Key(Integer.parseInt(field.substring(KEY.length(), end)), field.substring(end + 1)));
        } else if (field.equals(OWNER)) {
            owner = Integer.parseInt(value);
        } else if (field.equals(MOVED)) {
            hasMoved = true;
        }
    }

    int owner() {
        return owner;
    }

    boolean hasMoved() {
        return hasMoved;
    }

    boolean wasCopied() {
        return applied.keySet().stream().anyMatch(stream -> stream != Replay.NO_STREAM);
    }

    boolean hasPositionsOf(SlotState other) {
        return applied.equals(other.applied);
    }

    Set<Key> marked() {
        return marked;
    }

    Optional<Position> checkpoint(int stream) {
        return Optional.ofNullable(checkpoints.get(stream));
    }

    /** Returns the position up to which the stream was applied; -1 if the slot has nothing from it. */
    long applied(int stream) {
        return applied.getOrDefault(stream, -1L);
    }

    void applied(int stream, long position) {
        if (position > applied(stream)) {
            applied.put(stream, position);
            changedFields.put(AT + stream, Long.toString(position));
        }
    }

    void checkpoint(int stream, Position position) {
        changedFields.put(FROM + stream, position.text());
    }

    void ownedBy(int stream) {
        if (owner != stream) {
            owner = stream;
            changedFields.put(OWNER, Integer.toString(stream));
        }
    }

    /** Marks the slot as moving in the source, because a master that does not own it has written to it. */
    void moves() {
        ownedBy(NO_OWNER);
        if (!hasMoved) {
            hasMoved = true;
            changedFields.put(MOVED, "");
        }
    }

    void mark(Key key) {
        if (marked.add(key)) {
            removedFields.remove(field(key));
            changedFields.put(field(key), "");
        }
    }

    void unmark(Key key) {
        if (marked.remove(key)) {
            changedFields.remove(field(key));
            removedFields.add(field(key));
        }
    }

    private static String field(Key key) {
        return KEY + key.database() + ":" + key.name();
    }

    void add(Write write) {
        writes.add(write);
    }

    /** Returns and clears the queued writes and state changes, as one transaction. */
    Transaction take() {
        List<Write> all = new ArrayList<>(writes);
        Key key = PositionKeys.of(slot);
        if (!changedFields.isEmpty()) {
            List<Object> words = new ArrayList<>(List.of("HSET", key));
            changedFields.forEach((field, value) -> words.addAll(List.of(new Key(0, field), value)));
            all.add(new Write(0, NodeCommand.of(words.toArray()), List.of()));
        }
        if (!removedFields.isEmpty()) {
            List<Object> words = new ArrayList<>(List.of("HDEL", key));
            removedFields.forEach(field -> words.add(new Key(0, field)));
            all.add(new Write(0, NodeCommand.of(words.toArray()), List.of()));
        }
        writes.clear();
        changedFields.clear();
        removedFields.clear();
        return new Transaction(slot, all);
    }
}
