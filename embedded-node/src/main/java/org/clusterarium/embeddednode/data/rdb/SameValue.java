package org.clusterarium.embeddednode.data.rdb;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.keyspace.SetValue;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.data.keyspace.StreamGroup;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.data.keyspace.Value;

/**
 * Compares two DUMP payloads by content. Their bytes can differ for equal values: they carry the server's RDB version, and large sets and hashes have a different
 * order in each process.
 */
public final class SameValue {
    private static final int FOOTER = 10;

    private SameValue() {}

    /** Whether two payloads hold the same value. Values that cannot be decoded, such as those of modules, count as equal only if their bytes are. */
    public static boolean in(byte[] one, byte[] other) {
        return in(one, other, true);
    }

    /**
     * Whether two payloads hold the same value.
     *
     * @param withFieldExpiry whether hash fields and set members must also expire at the same times
     */
    public static boolean in(byte[] one, byte[] other, boolean withFieldExpiry) {
        if (one.length <= FOOTER || other.length <= FOOTER) {
            return false;
        }
        if (Arrays.equals(one, 0, one.length - FOOTER, other, 0, other.length - FOOTER)) {
            return true;
        }
        try {
            return canCompare(one, other)
                    && RdbFormat.keyType(one[0] & 0xff) == RdbFormat.keyType(other[0] & 0xff)
                    && content(one, withFieldExpiry).equals(content(other, withFieldExpiry));
        } catch (RdbFormatException unreadable) {
            return false;
        }
    }

    /** Whether both payloads can be decoded, so that false from {@link #in} proves a difference. Module values and unknown types cannot. */
    public static boolean canCompare(byte[] one, byte[] other) {
        return isReadable(one) && isReadable(other);
    }

    private static boolean isReadable(byte[] payload) {
        return DumpPayload.isKnown(payload) && !PortableValue.isModuleValue(payload);
    }

    private static List<ByteBuffer> content(byte[] payload, boolean withFieldExpiry) {
        int type = payload[0] & 0xff;
        RdbInput in = DumpPayload.body(payload);
        return switch (type) {
            case RdbFormat.TYPE_ARRAY -> new ArrayReader(in).content();
            case RdbFormat.TYPE_BITMAP -> RoaringReader.content(in);
            case RdbFormat.TYPE_PATH_HASH -> pathHash(in);
            case RdbFormat.TYPE_SET_LISTPACK_MEMBER_TTL, RdbFormat.TYPE_SET_MEMBER_TTL ->
                SetMember.read(in, type).stream()
                        .map(member -> member(
                                member.name(), withFieldExpiry ? member.expireAtMillis() : KeyspaceVisitor.NO_EXPIRY))
                        .sorted()
                        .toList();
            default -> content(PortableValue.read(payload), withFieldExpiry);
        };
    }

    private static List<ByteBuffer> pathHash(RdbInput in) {
        List<ByteBuffer> parts = new ArrayList<>();
        for (long paths = in.readItemCount(); paths > 0; paths--) {
            byte[] path = in.readString();
            for (long fields = in.readItemCount(); fields > 0; fields--) {
                parts.add(pair(path, pair(in.readString(), in.readString()).array()));
            }
        }
        Collections.sort(parts);
        return parts;
    }

    private static ByteBuffer member(byte[] name, long expireAtMillis) {
        return pair(name, bytes((double) expireAtMillis));
    }

    private static List<ByteBuffer> content(Value value, boolean withFieldExpiry) {
        List<ByteBuffer> parts = new ArrayList<>();
        if (value instanceof SetValue set) {
            set.forEachMember(member -> parts.add(member(member, KeyspaceVisitor.NO_EXPIRY)));
        } else if (value instanceof HashValue hash) {
            hash.forEachField((field, text) -> parts.add(pair(
                    field,
                    pair(text, bytes(withFieldExpiry ? (double) hash.expireAt(field) : 0))
                            .array())));
        } else if (value instanceof SortedSetValue sorted) {
            sorted.forEachMember(member -> parts.add(pair(member.key(), bytes(member.score() + 0.0))));
        } else if (value instanceof StreamValue stream) {
            return content(stream);
        } else {
            parts.add(ByteBuffer.wrap(DumpPayload.of(value, false)));
        }
        Collections.sort(parts);
        return parts;
    }

    /** A stream's comparable content. Leaves out what differs even between master and replica: consumers' seen times and the packing of entries. */
    private static List<ByteBuffer> content(StreamValue stream) {
        List<ByteBuffer> parts = new ArrayList<>(List.of(named(new byte[0], stream.lastId())));
        stream.forward(StreamId.ZERO, StreamId.MAX, entry -> {
            parts.add(named(new byte[0], entry.id()));
            entry.forEachWord((bytes, from, length) ->
                    parts.add(ByteBuffer.wrap(Arrays.copyOfRange(bytes, from, from + length))));
            return true;
        });
        for (StreamGroup group : stream.groups()) {
            parts.add(named(group.name(), group.lastDelivered()));
            group.pending()
                    .forEach((id, pending) -> parts.add(named(pending.consumer().name(), id)));
        }
        return parts;
    }

    private static ByteBuffer named(byte[] name, StreamId id) {
        return pair(name, id.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] bytes(double score) {
        return ByteBuffer.allocate(Double.BYTES).putDouble(score).array();
    }

    private static ByteBuffer pair(byte[] first, byte[] second) {
        return ByteBuffer.allocate(Integer.BYTES + first.length + second.length)
                .putInt(first.length)
                .put(first)
                .put(second)
                .flip();
    }
}
