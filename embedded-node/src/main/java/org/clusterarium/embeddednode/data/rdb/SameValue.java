package org.clusterarium.embeddednode.data.rdb;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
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
     * @param withFieldExpiry whether hash fields must also expire at the same times
     */
    public static boolean in(byte[] one, byte[] other, boolean withFieldExpiry) {
        if (one.length <= FOOTER || other.length <= FOOTER) {
            return false;
        }
        if (Arrays.equals(one, 0, one.length - FOOTER, other, 0, other.length - FOOTER)) {
            return true;
        }
        try {
            if (PortableValue.isArray(one) && PortableValue.isArray(other)) {
                return array(one).equals(array(other));
            }
            Value first = PortableValue.read(one);
            Value second = PortableValue.read(other);
            return first.type() == second.type()
                    && content(first, withFieldExpiry).equals(content(second, withFieldExpiry));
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

    private static List<ByteBuffer> array(byte[] payload) {
        return new ArrayReader(new RdbInput(payload, 1, payload.length - FOOTER)).content();
    }

    private static List<ByteBuffer> content(Value value, boolean withFieldExpiry) {
        List<ByteBuffer> parts = new ArrayList<>();
        if (value instanceof SetValue set) {
            set.forEachMember(member -> parts.add(ByteBuffer.wrap(member)));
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
