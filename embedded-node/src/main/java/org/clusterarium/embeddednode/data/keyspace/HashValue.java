package org.clusterarium.embeddednode.data.keyspace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjLongConsumer;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.jspecify.annotations.Nullable;

/** A hash. A small one is an array of fields and values in insertion order (Redis's listpack); a large one is a hash table. */
public final class HashValue implements CollectionValue {
    private static final int FIRST_PAIRS = 4;
    private static final int PAIR_BYTES = 40;
    private static final int NODE_BYTES = 68;

    private final ValueFactory factory;
    /** Field, value, field, value…; empty once there is a table. */
    private byte[][] pairs = new byte[2 * FIRST_PAIRS][];

    private int pairCount;
    private @Nullable MemberTable<Field> table;

    /** The expiries of fields; null until the first field gets one, because most hashes never do. */
    private @Nullable FieldExpiries expiries;

    private static final class Field extends Member {
        byte[] value;

        Field(byte[] field, int hash, byte[] value) {
            super(field, hash);
            this.value = value;
        }

        void value(byte[] changed) {
            byte[] kept = OwnBytes.keep(value, changed);
            if (kept != value) {
                value = kept;
            }
        }
    }

    HashValue(ValueFactory factory) {
        this.factory = factory;
    }

    @Override
    public int size() {
        return table == null ? pairCount : table.size();
    }

    /** The value of a field, null when there is none; not to be modified. */
    public byte @Nullable [] get(byte[] field) {
        byte[] kept = storedValue(field);
        return kept == null ? null : OwnBytes.safeToShare(kept);
    }

    private byte @Nullable [] storedValue(byte[] field) {
        if (table != null) {
            Field found = table.find(field);
            return found == null ? null : found.value;
        }
        int at = indexOf(field);
        return at < 0 ? null : pairs[at + 1];
    }

    private int indexOf(byte[] field) {
        for (int at = 0; at < 2 * pairCount; at += 2) {
            byte[] candidate = pairs[at];
            if (candidate.length == field.length && Arrays.equals(candidate, field)) {
                return at;
            }
        }
        return -1;
    }

    /** Sets a field and removes its expiry; true if the field is new. */
    public boolean put(byte[] field, byte[] value) {
        if (expiries != null) {
            expiries.remove(field);
        }
        NodeConfig limits = factory.limits;
        if (table == null
                && (field.length > limits.get(Directives.HASH_MAX_LISTPACK_VALUE)
                        || value.length > limits.get(Directives.HASH_MAX_LISTPACK_VALUE))) {
            toTable();
        }
        if (table != null) {
            return putInTable(table, field, value);
        }
        int at = indexOf(field);
        if (at >= 0) {
            pairs[at + 1] = OwnBytes.keep(pairs[at + 1], value);
            return false;
        }
        if (2 * pairCount == pairs.length) {
            pairs = Arrays.copyOf(pairs, 2 * pairs.length);
        }
        pairs[2 * pairCount] = field;
        pairs[2 * pairCount + 1] = OwnBytes.keep(null, value);
        pairCount++;
        if (pairCount > limits.get(Directives.HASH_MAX_LISTPACK_ENTRIES)) {
            toTable();
        }
        return true;
    }

    private static boolean putInTable(MemberTable<Field> table, byte[] field, byte[] value) {
        Field found = table.find(field);
        if (found != null) {
            found.value(value);
            return false;
        }
        table.add(new Field(field, table.hashOf(field), OwnBytes.keep(null, value)));
        return true;
    }

    /** Converts to the hashtable encoding, unless the hash has it already. */
    public void toTable() {
        if (table != null) {
            return;
        }
        MemberTable<Field> made = new MemberTable<>(factory.hash);
        for (int at = 0; at < 2 * pairCount; at += 2) {
            made.add(new Field(pairs[at], made.hashOf(pairs[at]), pairs[at + 1]));
        }
        table = made;
        pairs = new byte[0][];
        pairCount = 0;
    }

    /** Removes a field; false when there is none. */
    public boolean remove(byte[] field) {
        if (expiries != null) {
            expiries.remove(field);
        }
        if (table != null) {
            Field found = table.find(field);
            if (found != null) {
                table.remove(found);
                table.maintain(1);
            }
            return found != null;
        }
        int at = indexOf(field);
        if (at < 0) {
            return false;
        }
        System.arraycopy(pairs, at + 2, pairs, at, 2 * pairCount - at - 2);
        pairCount--;
        return true;
    }

    /** Unix milliseconds at which a field expires, {@link KeyspaceVisitor#NO_EXPIRY} when it does not. */
    public long expireAt(byte[] field) {
        return expiries == null ? KeyspaceVisitor.NO_EXPIRY : expiries.of(field);
    }

    /** Sets the expiry of an existing field, in Unix milliseconds. Call {@link Database#fieldExpiriesChanged} afterwards. */
    public void expireAt(byte[] field, long millis) {
        expiries().put(field, millis);
    }

    /** Converts to the encoding that supports field expiry, as redis-server does for HEXPIRE even if no field gets an expiry. */
    public void enableFieldExpiry() {
        expiries();
    }

    private FieldExpiries expiries() {
        FieldExpiries made = expiries;
        if (made == null) {
            made = new FieldExpiries();
            expiries = made;
            if (factory.limits.get(Directives.ANSWER_AS).isValkey()) {
                toTable();
            }
        }
        return made;
    }

    /** Removes a field's expiry; false if it had none. */
    public boolean persist(byte[] field) {
        return expiries != null && expiries.remove(field);
    }

    /** The number of fields with an expiry. */
    public int expiringFields() {
        return expiries == null ? 0 : expiries.size();
    }

    /** Unix milliseconds at which the next field expires, {@link Long#MAX_VALUE} when none does. */
    public long nextExpiry() {
        return expiries == null ? Long.MAX_VALUE : expiries.next();
    }

    /** Removes and returns up to {@code max} fields that expired before the given Unix time in milliseconds. */
    List<byte[]> removeExpired(long millis, int max) {
        List<byte[]> due = expiries == null ? List.of() : expiries.before(millis, max);
        due.forEach(this::remove);
        return due;
    }

    /** Whether fields with an expiry are stored and serialized in Valkey's format. */
    public boolean usesValkeyFormat() {
        return factory.limits.get(Directives.ANSWER_AS).isValkey();
    }

    /** Visits all fields with values, which the visitor must not modify or keep, in order of arrival while small, otherwise in no particular but deterministic order. */
    public void forEachField(BiConsumer<byte[], byte[]> visitor) {
        for (int at = 0; at < 2 * pairCount; at += 2) {
            visitor.accept(pairs[at], pairs[at + 1]);
        }
        if (table != null) {
            table.forEach(field -> visitor.accept(field.key, field.value));
        }
    }

    /** One step of HSCAN; a small hash comes as a whole. */
    public long scan(long cursor, BiConsumer<byte[], byte[]> visitor) {
        if (table != null) {
            return table.scan(cursor, field -> visitor.accept(field.key, field.value));
        }
        forEachField(visitor);
        return 0;
    }

    /** Passes a random field and its value to the visitor. The hash must not be empty. */
    public void random(IntUnaryOperator random, BiConsumer<byte[], byte[]> visitor) {
        if (table == null) {
            int at = 2 * random.applyAsInt(pairCount);
            visitor.accept(pairs[at], pairs[at + 1]);
            return;
        }
        Field field = table.random(random);
        if (field != null) {
            visitor.accept(field.key, field.value);
        }
    }

    @Override
    public ValueType type() {
        return ValueType.HASH;
    }

    @Override
    public String encoding() {
        String packed = expiries == null ? "listpack" : "listpackex";
        return table == null ? packed : "hashtable";
    }

    @Override
    public long memoryBytes() {
        long[] bytes = {0};
        int each = table == null ? PAIR_BYTES : NODE_BYTES;
        forEachField((field, value) -> bytes[0] += each + field.length + value.length);
        return bytes[0] + (long) FieldExpiries.EACH_BYTES * expiringFields();
    }

    @Override
    public HashValue copy() {
        HashValue copy = factory.hash();
        if (table != null) {
            copy.toTable();
        }
        forEachField(copy::put);
        if (expiries != null) {
            copy.enableFieldExpiry();
            expiries.forEach(copy::expireAt);
        }
        return copy;
    }

    /** The expiry times of one hash's fields, indexed by field and by time. */
    static final class FieldExpiries {
        /** The estimated memory of one field's expiry. */
        static final int EACH_BYTES = 136;

        private record Expiry(long millis, byte[] field) {}

        private final TreeMap<byte[], Expiry> byField = new TreeMap<>(Arrays::compareUnsigned);
        private final TreeSet<Expiry> byTime = new TreeSet<>(
                Comparator.comparingLong(Expiry::millis).thenComparing(Expiry::field, Arrays::compareUnsigned));

        int size() {
            return byField.size();
        }

        long of(byte[] field) {
            Expiry found = byField.get(field);
            return found == null ? KeyspaceVisitor.NO_EXPIRY : found.millis;
        }

        void put(byte[] field, long millis) {
            Expiry expiry = new Expiry(millis, field);
            forget(byField.put(field, expiry));
            byTime.add(expiry);
        }

        boolean remove(byte[] field) {
            return forget(byField.remove(field));
        }

        private boolean forget(@Nullable Expiry gone) {
            return gone != null && byTime.remove(gone);
        }

        /** The earliest time, {@link Long#MAX_VALUE} for none. */
        long next() {
            return byTime.isEmpty() ? Long.MAX_VALUE : byTime.first().millis;
        }

        /** Up to {@code max} fields that expire before the given time, earliest first. */
        List<byte[]> before(long millis, int max) {
            List<byte[]> due = new ArrayList<>();
            for (Expiry expiry : byTime) {
                if (expiry.millis >= millis || due.size() == max) {
                    return due;
                }
                due.add(expiry.field);
            }
            return due;
        }

        void forEach(ObjLongConsumer<byte[]> visitor) {
            byField.values().forEach(expiry -> visitor.accept(expiry.field, expiry.millis));
        }
    }
}
