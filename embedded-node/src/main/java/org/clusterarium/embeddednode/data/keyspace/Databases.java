package org.clusterarium.embeddednode.data.keyspace;

import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.jspecify.annotations.Nullable;

/** All databases of a node, with the state that their lookups share: the current time and the {@link ExpiryMode}. */
public final class Databases implements Keyspace {
    private static final int EXPIRED_PER_CYCLE = 20_000;
    private static final int BUCKETS_PER_CYCLE = 20_000;

    /** A callback that receives a key and its database. */
    @FunctionalInterface
    public interface KeyListener {
        void accept(int db, byte[] key);
    }

    /** Receives expired hash fields. If they were the last fields, the key has been deleted. */
    @FunctionalInterface
    public interface FieldsListener {
        void accept(int db, byte[] key, List<byte[]> fields);
    }

    /** Receives keyspace events, under the names that subscribers see. */
    @FunctionalInterface
    public interface EventListener {
        void happened(int db, EventClass kind, String event, byte[] key);
    }

    private final @Nullable Database[] databases;
    private final AccessFrequency frequency;
    private EventListener events = (db, kind, event, key) -> {};
    private final SipHash hash;
    private final Lookahead lookahead = new Lookahead();
    private final ValueFactory values;
    private final @Nullable SlotIndex slots;
    private KeyListener expiredOrEvictedListener = (db, key) -> {};
    private FieldsListener fieldsListener = (db, key, fields) -> {};
    private IntConsumer clearedListener = db -> {};
    private KeyListener storedListener = (db, key) -> {};
    private ExpiryMode mode = ExpiryMode.DELETE;
    private @Nullable KeyspaceSnapshot snapshot;
    private int newestSnapshot;
    private long nowMillis;
    private boolean expiresActively = true;
    private long hits;
    private long misses;
    private long expired;
    private long evicted;
    private long expiredFields;

    /**
     * Makes empty databases.
     *
     * @param count number of databases
     * @param slotted whether to index keys by hash slot: a cluster node, which uses database 0 only
     * @param random where the hash seed comes from
     * @param limits when small values change to their large form
     */
    public Databases(int count, boolean slotted, LongSupplier random, NodeConfig limits) {
        this.databases = new @Nullable Database[count];
        long seed = random.getAsLong();
        this.hash = new SipHash(seed, random.getAsLong());
        this.frequency = new AccessFrequency(limits, seed);
        this.values = new ValueFactory(hash, limits);
        this.slots = slotted ? new SlotIndex() : null;
    }

    public void onEvent(EventListener callback) {
        events = callback;
    }

    /** Passes a keyspace event to the event listener. */
    public void event(int db, EventClass kind, String event, byte[] key) {
        events.happened(db, kind, event, key);
    }

    public AccessFrequency frequency() {
        return frequency;
    }

    /** Sets the listener for expired keys; it also receives evicted keys. */
    public void onExpired(KeyListener callback) {
        expiredOrEvictedListener = callback;
    }

    public void onExpiredFields(FieldsListener callback) {
        fieldsListener = callback;
    }

    /** Sets the listener that gets a database's number before it is emptied, and before and after it is swapped. */
    public void onCleared(IntConsumer callback) {
        clearedListener = callback;
    }

    /** Exchanges the contents of two databases. */
    public void swap(int one, int other) {
        if (one == other) {
            return;
        }
        finishSnapshot();
        clearedListener.accept(one);
        clearedListener.accept(other);
        Database first = db(one);
        Database second = db(other);
        first.number(other);
        second.number(one);
        databases[one] = second;
        databases[other] = first;
        clearedListener.accept(one);
        clearedListener.accept(other);
    }

    /**
     * Starts a point-in-time snapshot of all keys.
     *
     * @throws IllegalStateException if another snapshot is still running
     */
    @Override
    public KeyspaceSnapshot snapshot(KeyspaceVisitor visitor) {
        if (snapshot != null) {
            throw new IllegalStateException("one snapshot at a time");
        }
        newestSnapshot++;
        KeyspaceSnapshot begun = new KeyspaceSnapshot(this, visitor, newestSnapshot);
        snapshot = begun;
        return begun;
    }

    @Nullable
    KeyspaceSnapshot snapshot() {
        return snapshot;
    }

    int newestSnapshot() {
        return newestSnapshot;
    }

    void ended(KeyspaceSnapshot over) {
        if (snapshot == over) {
            snapshot = null;
        }
    }

    void finishSnapshot() {
        if (snapshot != null) {
            snapshot.finish();
        }
    }

    /** Whether {@link #beforeChange} has to be called. */
    public boolean hasSnapshot() {
        return snapshot != null;
    }

    /** Call this before a command changes values in place, so that a running snapshot gets the old values. */
    public void beforeChange(int db, List<byte[]> keys) {
        Database database = databases[db];
        if (database != null) {
            keys.forEach(database::beforeChange);
        }
    }

    @Nullable
    Database existing(int number) {
        return databases[number];
    }

    /** Reports a key that a command has stored, possibly in a database other than its client's. */
    public void stored(int db, byte[] key) {
        storedListener.accept(db, key);
    }

    /** Sets the listener for keys reported by {@link #stored}. */
    public void onStored(KeyListener callback) {
        storedListener = callback;
    }

    void clearing(int db) {
        clearedListener.accept(db);
    }

    /** Sets the time of the current step, in Unix milliseconds. */
    public void now(long millis) {
        nowMillis = millis;
        frequency.now(millis);
    }

    /** Unix milliseconds of the current step. */
    public long nowMillis() {
        return nowMillis;
    }

    public void mode(ExpiryMode lookups) {
        mode = lookups;
    }

    ExpiryMode mode() {
        return mode;
    }

    /** The database of that number, {@code 0 <= number < databases()}. */
    public Database db(int number) {
        Database database = databases[number];
        if (database == null) {
            database = new Database(this, number, lookahead, hash, number == 0 ? slots : null);
            databases[number] = database;
        }
        return database;
    }

    void expired(int db, byte[] key) {
        expired++;
        expiredOrEvictedListener.accept(db, key);
        event(db, EventClass.EXPIRED, "expired", key);
    }

    void expired(int db, byte[] key, List<byte[]> fields) {
        expiredFields += fields.size();
        fieldsListener.accept(db, key, fields);
    }

    void evicted(int db, byte[] key) {
        evicted++;
        expiredOrEvictedListener.accept(db, key);
        event(db, EventClass.EVICTED, "evicted", key);
    }

    /** Keys deleted for lack of memory. */
    public long evictedKeys() {
        return evicted;
    }

    void countRead(boolean hit) {
        if (hit) {
            hits++;
        } else {
            misses++;
        }
    }

    /** Reads that found their key. */
    public long hits() {
        return hits;
    }

    /** Reads that did not find their key. */
    public long misses() {
        return misses;
    }

    /** The number of keys deleted because they expired. */
    public long expiredKeys() {
        return expired;
    }

    /** The number of hash fields deleted because they expired. */
    public long expiredFields() {
        return expiredFields;
    }

    /** Keys of a database whose hashes have fields that expire. */
    public long expiringHashes(int db) {
        Database database = databases[db];
        return database == null ? 0 : database.expiringHashes();
    }

    /** CONFIG RESETSTAT. */
    public void resetStats() {
        hits = 0;
        misses = 0;
        expired = 0;
        evicted = 0;
        expiredFields = 0;
    }

    /** Bytes that the dataset takes, estimated ({@link Database#memoryBytes}). */
    public long memoryBytes() {
        long bytes = 0;
        for (Database database : databases) {
            bytes += database == null ? 0 : database.memoryBytes();
        }
        return bytes;
    }

    /** Whether {@link #cycle} deletes expired keys. Lookups always do. */
    public void expireActively(boolean wanted) {
        expiresActively = wanted;
    }

    /**
     * Work for the timer: deletes expired keys when the mode is {@link ExpiryMode#DELETE}, and lets tables grow and shrink.
     *
     * @return whether it stopped at its limit of keys
     */
    public boolean cycle() {
        int left = EXPIRED_PER_CYCLE;
        for (Database database : databases) {
            if (database != null) {
                left -= mode == ExpiryMode.DELETE && expiresActively ? database.expireCycle(left) : 0;
                database.maintain(BUCKETS_PER_CYCLE);
            }
        }
        return left <= 0;
    }

    @Override
    public long size() {
        long keys = 0;
        for (Database database : databases) {
            keys += database == null ? 0 : database.size();
        }
        return keys;
    }

    @Override
    public int databases() {
        return databases.length;
    }

    @Override
    public long size(int db) {
        Database database = databases[db];
        return database == null ? 0 : database.size();
    }

    @Override
    public long volatileSize(int db) {
        Database database = databases[db];
        return database == null ? 0 : database.volatileSize();
    }

    @Override
    public boolean exists(byte[] key) {
        return db(0).peek(key) != null;
    }

    @Override
    public int countKeysInSlot(int slot) {
        return slots == null ? 0 : slots.count(slot);
    }

    @Override
    public List<byte[]> keysInSlot(int slot, int max) {
        return slots == null ? List.of() : slots.keys(slot, max);
    }

    @Override
    public void forEachInSlot(int slot, KeyspaceVisitor visitor) {
        if (slots != null) {
            slots.forEach(slot, entry -> visitIfLive(db(0), entry, visitor));
        }
    }

    @Override
    public int deleteSlot(int slot) {
        List<byte[]> keys = keysInSlot(slot, Integer.MAX_VALUE);
        ExpiryMode before = mode;
        mode = ExpiryMode.IGNORE;
        for (byte[] key : keys) {
            db(0).remove(key);
        }
        mode = before;
        return keys.size();
    }

    @Override
    public void flushAll() {
        for (Database database : databases) {
            if (database != null) {
                database.clear();
            }
        }
    }

    @Override
    public void forEach(KeyspaceVisitor visitor) {
        for (int number = 0; number < databases.length; number++) {
            Database database = databases[number];
            if (database != null) {
                database.forEach(entry -> visitIfLive(database, entry, visitor));
            }
        }
    }

    @Override
    public boolean hasArrays() {
        boolean[] found = {false};
        for (Database database : databases) {
            if (database != null && values.hasMadeArray) {
                database.forEach(entry -> found[0] |= entry.value() instanceof ArrayValue);
            }
        }
        return found[0];
    }

    private static void visitIfLive(Database database, Entry entry, KeyspaceVisitor visitor) {
        if (!database.isExpired(entry)) {
            visitor.entry(database.number(), entry.key(), entry.value(), database.expireAt(entry));
        }
    }

    @Override
    public ValueFactory values() {
        return values;
    }

    @Override
    public KeyspaceVisitor loader() {
        return (db, key, value, expireAtMillis) -> {
            Database database = db(db);
            Entry entry = database.load(key, value);
            if (expireAtMillis != KeyspaceVisitor.NO_EXPIRY) {
                database.expireAt(entry, expireAtMillis);
            }
        };
    }
}
