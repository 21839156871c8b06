package org.clusterarium.embeddednode.data.rdb;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.keyspace.ListValue;
import org.clusterarium.embeddednode.data.keyspace.MalformedListpackException;
import org.clusterarium.embeddednode.data.keyspace.PackedCursor;
import org.clusterarium.embeddednode.data.keyspace.SetValue;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.clusterarium.embeddednode.resp.Decimal;
import org.clusterarium.model.keyspace.ValueSize;
import org.jspecify.annotations.Nullable;

/**
 * Reads the body of a value in any form that a server from redis 2.6 to 8.10 and Valkey 9.1 writes ({@code rdbLoadObject}). Memory taken is
 * bounded by the bytes that are there and what they decompress to.
 */
final class ValueReader {
    private static final int NODE_PLAIN = 1;
    private static final int NODE_PACKED = 2;

    private final RdbInput in;
    private final ValueFactory values;

    ValueReader(RdbInput in, ValueFactory values) {
        this.in = in;
        this.values = values;
    }

    /**
     * Reads a value. Returns null for an empty collection; servers skip such keys ({@code RDB_LOAD_ERR_EMPTY_KEY}).
     *
     * @throws RdbFormatException if it is damaged, or of a type that this node cannot store
     */
    @Nullable
    Value read(int type) {
        return switch (type) {
            case RdbFormat.TYPE_STRING -> new StringValue(in.readString());
            case RdbFormat.TYPE_LIST,
                    RdbFormat.TYPE_LIST_ZIPLIST,
                    RdbFormat.TYPE_QUICKLIST_ZIPLISTS,
                    RdbFormat.TYPE_QUICKLIST -> list(elements(type));
            case RdbFormat.TYPE_SET -> set(strings(1));
            case RdbFormat.TYPE_SET_INTSET -> set(intset());
            case RdbFormat.TYPE_SET_LISTPACK -> set(Listpack.elements(in.readString()));
            case RdbFormat.TYPE_HASH -> hash(strings(2));
            case RdbFormat.TYPE_HASH_ZIPMAP -> hash(Ziplist.zipmap(in.readString()));
            case RdbFormat.TYPE_HASH_ZIPLIST -> hash(Ziplist.elements(in.readString()));
            case RdbFormat.TYPE_HASH_LISTPACK -> hash(Listpack.elements(in.readString()));
            case RdbFormat.TYPE_TEMPLATE_LISTPACK, RdbFormat.TYPE_TEMPLATE_ARRAY -> hash(HashTemplates.pairs(in, type));
            case RdbFormat.TYPE_SET_LISTPACK_MEMBER_TTL, RdbFormat.TYPE_SET_MEMBER_TTL -> setWithoutExpiry(type);
            case RdbFormat.TYPE_HASH_2 -> valkeyHashWithExpiry();
            case RdbFormat.TYPE_HASH_FIELD_TTL -> redisHashWithExpiry();
            case RdbFormat.TYPE_HASH_LISTPACK_FIELD_TTL -> listpackHashWithExpiry();
            case RdbFormat.TYPE_ZSET_TEXT -> sortedSet(ScoreText::read);
            case RdbFormat.TYPE_ZSET -> sortedSet(from -> Double.longBitsToDouble(from.readLittleEndian(8)));
            case RdbFormat.TYPE_ZSET_ZIPLIST -> packedSortedSet(Ziplist.elements(in.readString()));
            case RdbFormat.TYPE_ZSET_LISTPACK -> packedSortedSet(Listpack.elements(in.readString()));
            case RdbFormat.TYPE_STREAM_1,
                    RdbFormat.TYPE_STREAM_2,
                    RdbFormat.TYPE_STREAM_3,
                    RdbFormat.TYPE_STREAM_4,
                    RdbFormat.TYPE_STREAM_5 -> new StreamReader(in, type, values).read();
            case RdbFormat.TYPE_ARRAY -> array();
            case RdbFormat.TYPE_MODULE_OLD, RdbFormat.TYPE_MODULE ->
                throw in.damaged("Values of modules are not supported (value type " + type + ")");
            default -> throw in.damaged("Value type " + type + " is not supported");
        };
    }

    /** Reads an array. A node that emulates Valkey refuses it, because Valkey's RDB format could not save it again. */
    private @Nullable Value array() {
        if (values.limits().get(Directives.ANSWER_AS).isValkey()) {
            throw in.damaged("Arrays are not supported");
        }
        int from = in.position();
        ArrayReader array = new ArrayReader(in);
        array.skip(new ValueSize());
        return array.isEmpty() ? null : values.array(Arrays.copyOfRange(in.bytes, from, in.position()));
    }

    private List<byte[]> elements(int type) {
        return switch (type) {
            case RdbFormat.TYPE_LIST_ZIPLIST -> Ziplist.elements(in.readString());
            case RdbFormat.TYPE_QUICKLIST_ZIPLISTS -> quicklist(() -> Ziplist.elements(in.readString()));
            case RdbFormat.TYPE_QUICKLIST -> quicklist(this::quicklistNode);
            default -> strings(1);
        };
    }

    /** A length and that many groups of strings. */
    private List<byte[]> strings(int perItem) {
        long items = in.readItemCount();
        List<byte[]> strings = new ArrayList<>();
        for (long i = 0; i < items * perItem; i++) {
            strings.add(in.readString());
        }
        return strings;
    }

    private List<byte[]> quicklist(Supplier<List<byte[]>> readNode) {
        long nodes = in.readItemCount();
        List<byte[]> elements = new ArrayList<>();
        for (long i = 0; i < nodes; i++) {
            elements.addAll(readNode.get());
        }
        return elements;
    }

    private List<byte[]> quicklistNode() {
        long container = in.readLength();
        if (container == NODE_PLAIN) {
            return List.of(in.readString());
        } else if (container == NODE_PACKED) {
            return Listpack.elements(in.readString());
        }
        throw in.damaged("Quicklist node of unknown kind " + container);
    }

    private List<byte[]> intset() {
        RdbInput set = new RdbInput(in.readString(), 0);
        int size = (int) set.readLittleEndian(4);
        long count = set.readLittleEndian(4);
        if ((size != 2 && size != 4 && size != 8) || set.remaining() != count * size) {
            throw in.damaged("Intset with a wrong length");
        }
        List<byte[]> members = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            long value = PackedCursor.signExtended(set.readLittleEndian(size), size * 8);
            members.add(Decimal.text(value));
        }
        return members;
    }

    private @Nullable Value list(List<byte[]> elements) {
        ListValue list = values.list();
        elements.forEach(list::addLast);
        return elements.isEmpty() ? null : list;
    }

    private @Nullable Value set(List<byte[]> members) {
        SetValue set = values.set();
        for (byte[] member : members) {
            if (!set.add(member)) {
                throw in.damaged("Duplicate set members detected");
            }
        }
        return members.isEmpty() ? null : set;
    }

    /** Reads a set whose members can expire, if none does. A server keeps this form after SPERSIST. */
    private @Nullable Value setWithoutExpiry(int type) {
        List<SetMember> members = SetMember.read(in, type);
        if (members.stream().anyMatch(SetMember::expires)) {
            throw in.damaged("Sets whose members expire are not supported");
        }
        return set(members.stream().map(SetMember::name).toList());
    }

    private @Nullable Value hash(List<byte[]> pairs) {
        if (pairs.size() % 2 != 0) {
            throw in.damaged("Hash field without value");
        }
        HashValue hash = values.hash();
        for (int i = 0; i < pairs.size(); i += 2) {
            if (!hash.put(pairs.get(i), pairs.get(i + 1))) {
                throw in.damaged("Duplicate hash fields detected");
            }
        }
        return pairs.isEmpty() ? null : hash;
    }

    /** Reads a hash with field expiry in redis-server's format: each time is stored as its offset from the earliest expiry plus 1; 0 means none. */
    private @Nullable Value redisHashWithExpiry() {
        long earliestExpiry = in.readLittleEndian(8);
        long items = in.readItemCount();
        List<byte[]> pairs = new ArrayList<>();
        List<Long> expiries = new ArrayList<>();
        for (long i = 0; i < items; i++) {
            long offset = in.readUnsigned();
            expiries.add(offset == 0 ? KeyspaceVisitor.NO_EXPIRY : earliestExpiry + offset - 1);
            pairs.add(in.readString());
            pairs.add(in.readString());
        }
        return hash(pairs, expiries);
    }

    private @Nullable Value listpackHashWithExpiry() {
        in.readLittleEndian(8); // skips the earliest expiry: the listpack has absolute times
        List<byte[]> triples = Listpack.elements(in.readString());
        if (triples.size() % 3 != 0) {
            throw in.damaged("Hash field without value or expiry");
        }
        List<byte[]> pairs = new ArrayList<>();
        List<Long> expiries = new ArrayList<>();
        for (int i = 0; i < triples.size(); i += 3) {
            byte[] expiry = triples.get(i + 2);
            if (!Decimal.isLong(expiry)) {
                throw in.damaged("Expiry of a hash field is not a number");
            }
            long millis = Decimal.toLong(expiry);
            expiries.add(millis == 0 ? KeyspaceVisitor.NO_EXPIRY : millis);
            pairs.add(triples.get(i));
            pairs.add(triples.get(i + 1));
        }
        return hash(pairs, expiries);
    }

    /** Reads a hash as Valkey writes it: the time follows each field. */
    private @Nullable Value valkeyHashWithExpiry() {
        long items = in.readItemCount();
        List<byte[]> pairs = new ArrayList<>();
        List<Long> expiries = new ArrayList<>();
        for (long i = 0; i < items; i++) {
            pairs.add(in.readString());
            pairs.add(in.readString());
            expiries.add(in.readLittleEndian(8));
        }
        return hash(pairs, expiries);
    }

    private @Nullable Value hash(List<byte[]> pairs, List<Long> expiries) {
        Value value = hash(pairs);
        for (int i = 0; i < expiries.size(); i++) {
            long expireAt = expiries.get(i);
            if (expireAt != KeyspaceVisitor.NO_EXPIRY && value instanceof HashValue hash) {
                checkFieldExpiry(expireAt);
                hash.expireAt(pairs.get(2 * i), expireAt);
            }
        }
        return value;
    }

    /** Rejects a negative expiry, and any field expiry if the emulated version lacks the feature: such fields would never expire. */
    private void checkFieldExpiry(long expireAt) {
        if (!values.limits().get(Directives.ANSWER_AS).isNewerThanRedis7()) {
            throw in.damaged("Hashes whose fields expire are not supported");
        }
        if (expireAt < 0) {
            throw in.damaged("Expiry of a hash field is negative");
        }
    }

    private @Nullable Value sortedSet(ToDoubleFunction<RdbInput> score) {
        long items = in.readItemCount();
        SortedSetValue sorted = values.sortedSet();
        for (long i = 0; i < items; i++) {
            add(sorted, in.readString(), score.applyAsDouble(in));
        }
        return items == 0 ? null : sorted;
    }

    private @Nullable Value packedSortedSet(List<byte[]> pairs) {
        if (pairs.size() % 2 != 0) {
            throw in.damaged("Zset member without score");
        }
        SortedSetValue sorted = values.sortedSet();
        for (int i = 0; i < pairs.size(); i += 2) {
            add(sorted, pairs.get(i), ScoreText.parse(pairs.get(i + 1), in));
        }
        return pairs.isEmpty() ? null : sorted;
    }

    private void add(SortedSetValue sorted, byte[] member, double score) {
        if (Double.isNaN(score)) {
            throw in.damaged("Zset with NAN score detected");
        }
        if (!sorted.put(member, score)) {
            throw in.damaged("Duplicate zset fields detected");
        }
    }

    /** Scores of sorted sets as text ({@code rdbLoadDoubleValue}, {@code zzlStrtod}). */
    private static final class ScoreText {
        private static final int LONGEST = 128;
        private static final int NAN = 253;
        private static final int PLUS_INFINITY = 254;
        private static final int MINUS_INFINITY = 255;

        private ScoreText() {}

        /** Reads a score that is preceded by a length byte. */
        static double read(RdbInput in) {
            int length = in.readByte();
            return switch (length) {
                case NAN -> throw in.damaged("Zset with NAN score detected");
                case PLUS_INFINITY -> Double.POSITIVE_INFINITY;
                case MINUS_INFINITY -> Double.NEGATIVE_INFINITY;
                default -> parse(in.readRaw(length), in);
            };
        }

        /** Parses a decimal number or an infinity. These are the forms that Redis writes and C's strtod reads. */
        static double parse(byte[] bytes, RdbInput where) {
            if (bytes.length > 0 && bytes.length <= LONGEST) {
                String text = new String(bytes, StandardCharsets.ISO_8859_1);
                if (text.equals("inf") || text.equals("+inf")) {
                    return Double.POSITIVE_INFINITY;
                }
                if (text.equals("-inf")) {
                    return Double.NEGATIVE_INFINITY;
                }
                if (text.chars().allMatch(c -> c >= '0' && c <= '9' || "+-.eE".indexOf(c) >= 0)) {
                    try {
                        return Double.parseDouble(text);
                    } catch (NumberFormatException notANumber) {
                        throw where.damaged("Score that is not a number: " + text);
                    }
                }
            }
            throw where.damaged("Score that is not a number");
        }
    }

    /** Reads the listpack, the compact form of small values since redis 7. */
    static final class Listpack {
        private Listpack() {}

        /**
         * All elements, integers as text.
         *
         * @throws RdbFormatException if it is damaged
         */
        static List<byte[]> elements(byte[] blob) {
            try {
                List<byte[]> elements = new ArrayList<>();
                PackedCursor cursor = PackedCursor.of(PackedCursor.withUsualBackLengths(blob));
                while (cursor.hasNext()) {
                    cursor.next();
                    elements.add(cursor.word());
                }
                PackedCursor.checkCount(blob, elements.size());
                return elements;
            } catch (MalformedListpackException damage) {
                throw new RdbInput(blob, 0).damaged(String.valueOf(damage.getMessage()));
            }
        }
    }
}
