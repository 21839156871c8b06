package org.clusterarium.embeddednode.lua;

import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaInteger;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/**
 * A table of Lua. It replaces the table of LuaJ, which can keep a deleted key after a garbage collection. Keys from 1 on are in an array; all others are
 * in a hash table that keeps their order of insertion. No table is weak.
 */
final class Table extends Numbered {
    static final int EMPTY_BYTES = 96;
    static final int ENTRY_BYTES = 32;
    private static final int REFERENCE_BYTES = 8;
    private static final int[] NO_SLOTS = {};

    @Nullable
    Table metatable;

    boolean readOnly;

    /** The values of the keys 1 to {@link #size}; some can be nil. The hash table has no value for these keys, nor for the next one. */
    private LuaValue[] items;

    private int size;

    /** Key, value, key, value. A deleted key stays with the value nil, so that a traversal can go on from it. */
    private LuaValue[] entries = Values.NOTHING;

    /** The cells of {@link #entries} that are in use, two for each key. */
    private int used;

    /** Open addressing: the index in {@link #entries} of a key's value, or 0. */
    private int[] slots = NO_SLOTS;

    /**
     * Creates an empty table.
     *
     * @param capacity the initial capacity of the array part
     */
    Table(int number, int capacity) {
        super(number, TTABLE);
        items = capacity == 0 ? Values.NOTHING : new LuaValue[capacity];
    }

    @Override
    public boolean istable() {
        return true;
    }

    @Override
    public LuaValue rawget(int key) {
        return key > 0 && key <= size ? items[key - 1] : used == 0 ? NIL : getFromHash(valueOf(key));
    }

    @Override
    public LuaValue rawget(LuaValue key) {
        return key instanceof LuaInteger index ? rawget(index.v) : getFromHash(key);
    }

    @Override
    public void rawset(int key, LuaValue value) {
        if (key > 0 && key <= size) {
            items[key - 1] = value;
        } else if (key == size + 1 && !value.isnil() && !migrateSparseArray()) {
            append(value);
            extendArrayFromHash();
        } else {
            putInHash(valueOf(key), value);
        }
    }

    @Override
    public void rawset(LuaValue key, LuaValue value) {
        if (key instanceof LuaInteger index) {
            rawset(index.v, value);
        } else {
            putInHash(key, value);
        }
    }

    /** Sets an item of a constructor. As in Lua 5.1, nil takes a place in the array too. */
    void construct(int key, LuaValue value) {
        if (key == size + 1) {
            append(value);
            extendArrayFromHash();
        } else {
            rawset(key, value);
        }
    }

    private void append(LuaValue value) {
        if (size == items.length) {
            items = Arrays.copyOf(items, Math.max(4, 2 * size));
        }
        items[size++] = value;
    }

    /** Moves the keys that continue the array out of the hash table. */
    private void extendArrayFromHash() {
        for (LuaValue next = rawget(size + 1); !next.isnil(); next = rawget(size + 1)) {
            putInHash(valueOf(size + 1), NIL);
            append(next);
        }
    }

    /** Moves a full array part that is mostly nil, such as a queue's, into the hash table instead of growing it. Returns whether it did. */
    private boolean migrateSparseArray() {
        boolean isFullAndMostlyNil = size >= items.length
                && size >= 64
                && items[0].isnil()
                && Arrays.stream(items).filter(item -> !item.isnil()).count() <= size / 4;
        if (!isFullAndMostlyNil) {
            return false;
        }
        for (int i = 0; i < size; i++) {
            putInHash(valueOf(i + 1), items[i]);
        }
        items = Values.NOTHING;
        size = 0;
        return true;
    }

    private LuaValue getFromHash(LuaValue key) {
        int at = used == 0 ? 0 : slots[slot(key)];
        return at == 0 ? NIL : entries[at];
    }

    /** The slot of a key, or the free one where it belongs. */
    private int slot(LuaValue key) {
        int mask = slots.length - 1;
        int slot = (key.hashCode() * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(mask);
        while (slots[slot] != 0 && !key.raweq(entries[slots[slot] - 1])) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void putInHash(LuaValue key, LuaValue value) {
        int at = used == 0 ? 0 : slots[slot(key)];
        if (at != 0) {
            entries[at] = value;
        } else if (!value.isnil()) {
            if (used == entries.length) {
                rebuild();
            }
            slots[slot(key)] = used + 1;
            entries[used++] = key;
            entries[used++] = value;
        }
    }

    /** Drops the deleted keys, and makes room for at least half as many keys as are left. */
    private void rebuild() {
        LuaValue[] old = entries;
        int live = 0;
        for (int at = 1; at < old.length; at += 2) {
            live += old[at].isnil() ? 0 : 1;
        }
        entries = new LuaValue[4 * Integer.highestOneBit(Math.max(1, live + live / 2))];
        slots = new int[entries.length];
        used = 0;
        for (int at = 0; at < old.length; at += 2) {
            putInHash(old[at], old[at + 1]);
        }
    }

    /** The result of the length operator {@code #}: an index whose value is not nil while the next one is; or 0. */
    int border() {
        if (size == 0 || !items[size - 1].isnil()) {
            return size;
        }
        int low = 0;
        int high = size;
        while (high - low > 1) {
            int middle = (low + high) >>> 1;
            if (items[middle - 1].isnil()) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return low;
    }

    /**
     * Implements {@code next}: the following key with its value; nil after the last.
     *
     * @param key nil to get the first
     * @throws ScriptError if the key is not in the table
     */
    Varargs nextEntry(LuaValue key, Meter meter) {
        int position;
        if (key.isnil() || (key instanceof LuaInteger index && index.v > 0 && index.v <= size)) {
            position = key.toint();
        } else if (used > 0 && slots[slot(key)] > 0) {
            position = size + slots[slot(key)] / 2 + 1;
        } else {
            throw new ScriptError(Values.string("invalid key to 'next'"), "");
        }
        for (; position < size + used / 2; position++) {
            meter.work(1);
            if (!valueAt(position).isnil()) {
                return varargsOf(keyAt(position), valueAt(position));
            }
        }
        return NIL;
    }

    private LuaValue keyAt(int position) {
        return position < size ? valueOf(position + 1) : entries[2 * (position - size)];
    }

    private LuaValue valueAt(int position) {
        return position < size ? items[position] : entries[2 * (position - size) + 1];
    }

    /** Visits all keys with non-nil values. The visitor must not add keys. */
    void forEach(BiConsumer<LuaValue, LuaValue> visitor) {
        for (int position = 0; position < size + used / 2; position++) {
            if (!valueAt(position).isnil()) {
                visitor.accept(keyAt(position), valueAt(position));
            }
        }
    }

    /** Visits every value that the table references, including deleted keys and the metatable. */
    void forEachHeld(Consumer<LuaValue> visitor) {
        Arrays.stream(items, 0, size).forEach(visitor);
        Arrays.stream(entries, 0, used).forEach(visitor);
        visitor.accept(metatable == null ? NIL : metatable);
    }

    /** Sets a field that the node defines. */
    Table with(String name, LuaValue value) {
        rawset(Values.string(name), value);
        return this;
    }

    /** Adds a function of the node. */
    Table with(String name, Builtin.Body body) {
        return with(name, new Builtin(name, body));
    }

    /** Makes it read-only, with its metatable and all tables in it. */
    Table protect() {
        if (!readOnly) {
            readOnly = true;
            forEachHeld(value -> {
                if (value instanceof Table inner) {
                    inner.protect();
                }
            });
        }
        return this;
    }

    /** The table's estimated memory in bytes, without its keys and values. */
    long ownBytes() {
        return EMPTY_BYTES + (long) REFERENCE_BYTES * (items.length + entries.length);
    }
}
