package org.clusterarium.embeddednode.data.keyspace;

import org.clusterarium.embeddednode.resp.Decimal;
import org.jspecify.annotations.Nullable;

/** A key with its value. Kept small, because there is one instance per key. */
public class Entry extends Member {
    private static final int ENTRY_BYTES = 48;
    private static final int ARRAY_HEADER_BYTES = 16;

    /** A {@link Value}, a {@link Counter}, or the bytes of a short plain string ({@link OwnBytes}), which saves an object and a memory access. */
    private Object value;

    /** Position in the {@link ExpiryHeap}, -1 without expiry. */
    int heapIndex = -1;

    /** Unix time in seconds of the last access. */
    int accessSeconds;

    /** The number of the last {@link KeyspaceSnapshot} that visited this entry, or of the newest snapshot when the entry was created. */
    int snapshot;

    Entry(byte[] key, int hash, Value value) {
        super(key, hash);
        this.value = storedForm(null, value);
    }

    private static Object storedForm(byte @Nullable [] before, Value value) {
        boolean plain = value.getClass() == StringValue.class;
        return plain && OwnBytes.isShort(((StringValue) value).array())
                ? OwnBytes.keep(before, ((StringValue) value).array())
                : value;
    }

    /** The current value. A returned plain string is not affected by later changes to the entry. */
    public Value value() {
        if (value instanceof byte[] bytes) {
            return new StringValue(bytes.clone());
        }
        return value instanceof Counter counter ? new StringValue(Decimal.text(counter.number)) : (Value) value;
    }

    void value(Value changed) {
        Object storedForm = storedForm(shortString(), changed);
        if (storedForm != value) {
            value = storedForm;
        }
    }

    /** The bytes of a short plain string; null for any other value. Later writes to the entry may overwrite the array. */
    public byte @Nullable [] shortString() {
        return value instanceof byte[] bytes ? bytes : null;
    }

    /** Whether the value is a number that {@link #count} stored. */
    public boolean isCounter() {
        return value instanceof Counter;
    }

    /** The number that {@link #count} stored; only for a counter. */
    public long count() {
        return ((Counter) value).number;
    }

    /** Stores the number as a {@link Counter}, which readers see as its decimal text. */
    public void count(long number) {
        if (value instanceof Counter counter) {
            counter.number = number;
        } else {
            value = new Counter(number);
        }
    }

    /** Unix time in seconds of the last access by a command that counts as one. */
    public int accessSeconds() {
        return accessSeconds;
    }

    /** Bytes of memory that key and value take, estimated. */
    public long memoryBytes() {
        return ENTRY_BYTES + ARRAY_HEADER_BYTES + (key.length + 7L) / 8 * 8 + value().memoryBytes();
    }

    /** Sets the last access time so that the key has been idle for the given seconds. */
    public void idle(long nowMillis, long seconds) {
        accessSeconds = (int) Math.max(0, nowMillis / 1000 - seconds);
    }

    @Override
    int prefetch() {
        Object held = value;
        int seen = held instanceof byte[] bytes ? bytes.length : 0;
        return super.prefetch() + (held instanceof Counter counter ? (int) counter.number : seen);
    }

    /** An entry of a cluster node, linked with the others of its slot. */
    static final class Slotted extends Entry {
        @Nullable
        Slotted nextInSlot;

        @Nullable
        Slotted previousInSlot;

        Slotted(byte[] key, int hash, Value value) {
            super(key, hash, value);
        }
    }
}
