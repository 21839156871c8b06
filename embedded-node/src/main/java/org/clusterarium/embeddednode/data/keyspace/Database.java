package org.clusterarium.embeddednode.data.keyspace;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.clusterarium.embeddednode.config.EventClass;
import org.jspecify.annotations.Nullable;

/** One numbered database: keys with values and expiries. Lookups honour the {@link ExpiryMode} of its {@link Databases}. */
public final class Database {
    private static final long MILLIS_PER_SECOND = 1000;
    private static final int MAX_SAMPLES = 500;
    /** Sampling stops at this many bytes, because measuring large collections is slow. */
    private static final long MAX_SAMPLED_BYTES = 4 << 20;

    private final Databases all;
    private int number;
    private final MemberTable<Entry> table;
    private final ExpiryHeap expiries = new ExpiryHeap();
    private final ExpiringHashes expiringHashes = new ExpiringHashes();
    private final @Nullable SlotIndex slots;
    private final Lookahead lookahead;

    Database(Databases all, int number, Lookahead lookahead, SipHash hash, @Nullable SlotIndex slots) {
        this.all = all;
        this.number = number;
        this.table = new MemberTable<>(hash);
        this.slots = slots;
        this.lookahead = lookahead;
    }

    /** Prefetches the entries that these commands will look up, taking each first argument as the key. */
    public void prefetch(List<byte[][]> commands) {
        lookahead.commands(table, commands);
    }

    /** Prefetches the entries of the keys among these arguments. */
    public void prefetch(byte[][] args, int first, int step) {
        lookahead.keys(table, args, first, step);
    }

    void number(int changed) {
        number = changed;
    }

    public int number() {
        return number;
    }

    public int size() {
        return table.size();
    }

    /** The number of keys with an expiry. */
    public int volatileSize() {
        return expiries.size();
    }

    /** The number of hashes that have fields with an expiry. */
    public int expiringHashes() {
        return expiringHashes.size();
    }

    /** The entry as commands see it; counts as an access. */
    public @Nullable Entry find(byte[] key) {
        Entry entry = peek(key);
        if (entry != null) {
            touch(entry);
        }
        return entry;
    }

    private void touch(Entry entry) {
        if (all.frequency().isLfuActive()) {
            all.frequency().accessed(entry);
        } else {
            entry.accessSeconds = (int) (all.nowMillis() / MILLIS_PER_SECOND);
        }
    }

    /** Finds a key, and counts a hit or a miss for INFO stats. */
    public @Nullable Entry read(byte[] key) {
        Entry entry = find(key);
        all.countRead(entry != null);
        if (entry == null) {
            all.event(number, EventClass.KEY_MISS, "keymiss", key);
        }
        return entry;
    }

    /** The entry as commands see it, without counting as an access. */
    public @Nullable Entry peek(byte[] key) {
        Entry entry = table.find(key);
        return entry == null || !hideExpired(entry) ? entry : null;
    }

    /** Whether the key exists and has not expired. Has no side effects in any {@link ExpiryMode}. */
    public boolean containsLive(byte[] key) {
        Entry entry = table.find(key);
        return entry != null && !isExpired(entry);
    }

    /** Whether the key is there, expired or not. */
    public boolean isStored(byte[] key) {
        return table.find(key) != null;
    }

    /** Whether commands must treat the entry as expired. In mode DELETE, this also deletes it. */
    private boolean hideExpired(Entry entry) {
        if (entry.heapIndex < 0 || all.mode() == ExpiryMode.IGNORE || expiries.timeOf(entry) >= all.nowMillis()) {
            return false;
        }
        if (all.mode() == ExpiryMode.DELETE) {
            expire(entry);
        }
        return true;
    }

    private void expire(Entry entry) {
        drop(entry);
        all.expired(number, entry.key);
    }

    /** Call this method when fields of an entry's hash have got or lost an expiry. */
    public void fieldExpiriesChanged(Entry entry, HashValue hash) {
        expiringHashes.schedule(entry, hash);
    }

    private void updateExpiringHashes(Entry entry, Value value) {
        if (value.getClass() == HashValue.class) {
            expiringHashes.schedule(entry, (HashValue) value);
        } else {
            expiringHashes.forget(entry);
        }
    }

    /** The hash without its expired fields; null if no field is left. Mode DELETE deletes them; mode HIDE hides them from reading commands; mode IGNORE keeps them. */
    public @Nullable HashValue visibleHash(Entry entry, HashValue hash, boolean reads) {
        if (hash.nextExpiry() >= all.nowMillis() || all.mode() == ExpiryMode.IGNORE) {
            return hash;
        }
        HashValue visibleHash = hash;
        if (all.mode() == ExpiryMode.DELETE) {
            expireFields(entry, hash, Integer.MAX_VALUE);
        } else if (reads) {
            visibleHash = hash.copy();
            visibleHash.removeExpired(all.nowMillis(), Integer.MAX_VALUE);
        }
        return visibleHash.size() == 0 ? null : visibleHash;
    }

    private int expireFields(Entry entry, HashValue hash, int max) {
        beforeChange(entry);
        List<byte[]> fields = hash.removeExpired(all.nowMillis(), max);
        if (hash.size() == 0) {
            drop(entry);
        } else {
            expiringHashes.schedule(entry, hash);
        }
        if (!fields.isEmpty()) {
            all.expired(number, entry.key, fields);
        }
        return fields.size();
    }

    /** Stores a value; an existing key keeps its expiry. */
    public Entry put(byte[] key, Value value) {
        Entry entry = find(key);
        if (entry == null) {
            return set(key, value);
        }
        beforeChange(entry);
        updateExpiringHashes(entry, value);
        entry.value(value);
        return entry;
    }

    /** Call this method before an entry changes or is deleted, so that a running snapshot keeps its old value. */
    private void beforeChange(Entry entry) {
        KeyspaceSnapshot snapshot = all.snapshot();
        if (snapshot != null) {
            snapshot.visitOnce(this, entry);
        }
    }

    /** Call this before a command changes a key's value in place, so that a running snapshot gets the old value. */
    void beforeChange(byte[] key) {
        Entry entry = table.find(key);
        if (entry != null) {
            beforeChange(entry);
        }
    }

    /** Stores a value; an existing key loses its expiry. */
    public Entry set(byte[] key, Value value) {
        Entry entry = table.find(key);
        if (entry == null) {
            all.event(number, EventClass.NEW, "new", key);
            return add(key, value);
        }
        beforeChange(entry);
        updateExpiringHashes(entry, value);
        entry.value(value);
        touch(entry);
        if (entry.heapIndex >= 0) {
            expiries.remove(entry);
        }
        return entry;
    }

    /** Stores a key that comes from a file, without a keyspace event. */
    Entry load(byte[] key, Value value) {
        return isStored(key) ? set(key, value) : add(key, value);
    }

    /** Emits a keyspace event for this database. */
    public void event(EventClass kind, String event, byte[] key) {
        all.event(number, kind, event, key);
    }

    /** Replaces the value of an entry of this database. */
    public void replace(Entry entry, Value value) {
        beforeChange(entry);
        updateExpiringHashes(entry, value);
        entry.value(value);
    }

    private Entry add(byte[] key, Value value) {
        int hash = table.hashOf(key);
        Entry entry = slots == null ? new Entry(key, hash, value) : new Entry.Slotted(key, hash, value);
        entry.accessSeconds = (int) (all.nowMillis() / MILLIS_PER_SECOND);
        if (all.frequency().isLfuActive()) {
            all.frequency().created(entry);
        }
        entry.snapshot = all.newestSnapshot();
        table.add(entry);
        if (value.getClass() == HashValue.class) {
            expiringHashes.schedule(entry, (HashValue) value);
        }
        if (slots != null) {
            slots.add((Entry.Slotted) entry);
        }
        return entry;
    }

    /** Removes a key; false when there is none (or only an expired one). */
    public boolean remove(byte[] key) {
        Entry entry = peek(key);
        if (entry == null) {
            return false;
        }
        drop(entry);
        return true;
    }

    /** Removes an entry of this database. */
    public void drop(Entry entry) {
        beforeChange(entry);
        expiries.remove(entry);
        expiringHashes.forget(entry);
        table.remove(entry);
        if (slots != null) {
            slots.remove((Entry.Slotted) entry);
        }
    }

    /** Unix milliseconds, or {@link KeyspaceVisitor#NO_EXPIRY}. */
    public long expireAt(Entry entry) {
        return expiries.timeOf(entry);
    }

    /** Sets the expiry of an entry of this database, in Unix milliseconds. */
    public void expireAt(Entry entry, long millis) {
        beforeChange(entry);
        expiries.put(entry, millis);
    }

    /** Takes the expiry away; false when there was none. */
    public boolean persist(Entry entry) {
        boolean had = entry.heapIndex >= 0;
        beforeChange(entry);
        expiries.remove(entry);
        return had;
    }

    public void clear() {
        all.finishSnapshot();
        all.clearing(number);
        table.clear();
        expiries.clear();
        expiringHashes.clear();
        if (slots != null) {
            slots.clear();
        }
    }

    /** Deletes up to {@code max} expired keys and hash fields and notifies the listeners. Returns how many it deleted. */
    int expireCycle(int max) {
        int done = 0;
        for (Entry due; done < max && (due = expiries.dueAt(all.nowMillis())) != null; done++) {
            expire(due);
        }
        for (Entry due; done < max && (due = expiringHashes.dueBefore(all.nowMillis())) != null; ) {
            done += Math.max(1, expireFields(due, (HashValue) due.value(), max - done));
        }
        return done;
    }

    /** The estimated bytes of all keys and values. Large databases are extrapolated from the first entries in hash order, which is an unbiased sample. */
    public long memoryBytes() {
        long[] bytes = {0};
        long[] samples = {0};
        long cursor = 0;
        do {
            cursor = table.scan(cursor, entry -> {
                bytes[0] += entry.memoryBytes();
                samples[0]++;
            });
        } while (cursor != 0 && samples[0] < MAX_SAMPLES && bytes[0] < MAX_SAMPLED_BYTES);
        return samples[0] == 0 ? 0 : Math.round((double) bytes[0] / samples[0] * table.size());
    }

    /** Unix milliseconds at which some of the keys expire, for estimates. */
    public long[] expirySample() {
        return expiries.sample();
    }

    void maintain(int buckets) {
        table.maintain(buckets);
    }

    /**
     * One step of SCAN: visits some entries, expired ones included, which the visitor must not change.
     *
     * @return the next cursor, 0 at the end
     */
    public long scan(long cursor, Consumer<Entry> visitor) {
        return table.scan(cursor, visitor);
    }

    /** Visits all entries, expired ones included; the visitor must not change the database. */
    public void forEach(Consumer<Entry> visitor) {
        table.forEach(visitor);
    }

    /** Whether the entry has expired, regardless of the {@link ExpiryMode}. */
    public boolean isExpired(Entry entry) {
        return entry.heapIndex >= 0 && expiries.timeOf(entry) < all.nowMillis();
    }

    @Nullable
    Entry randomVolatile(IntUnaryOperator random) {
        return expiries.random(random);
    }

    /** A random entry, which may have expired; null if the database is empty. The operator returns a number from 0 to its argument, exclusive. */
    public @Nullable Entry random(IntUnaryOperator random) {
        return table.random(random);
    }
}
