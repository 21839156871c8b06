package org.clusterarium.embeddednode.data.rdb;

import java.util.Collection;
import org.clusterarium.embeddednode.data.keyspace.ArrayValue;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.keyspace.ListValue;
import org.clusterarium.embeddednode.data.keyspace.SetValue;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.data.keyspace.StreamConsumer;
import org.clusterarium.embeddednode.data.keyspace.StreamGroup;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamNode;
import org.clusterarium.embeddednode.data.keyspace.StreamPending;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.clusterarium.embeddednode.data.keyspace.Value;

/**
 * Writes the body of a value in the form that all servers read ({@code rdbSaveObject}): plain types, streams as redis 7.0 has them. Hashes with
 * fields that expire have the form of the server that the node answers as.
 */
final class ValueWriter {
    private static final int ID_BYTES = 16;

    private final RdbOutput out;

    ValueWriter(RdbOutput out) {
        this.out = out;
    }

    /** The type byte for a value. */
    static int type(Value value) {
        return switch (value.type()) {
            case STRING -> RdbFormat.TYPE_STRING;
            case LIST -> RdbFormat.TYPE_LIST;
            case SET -> RdbFormat.TYPE_SET;
            case HASH -> typeOf((HashValue) value);
            case ZSET -> RdbFormat.TYPE_ZSET;
            case STREAM -> RdbFormat.TYPE_STREAM_2;
            case ARRAY -> RdbFormat.TYPE_ARRAY;
        };
    }

    private static int typeOf(HashValue hash) {
        if (hash.expiringFields() == 0) {
            return RdbFormat.TYPE_HASH;
        }
        return hash.usesValkeyFormat() ? RdbFormat.TYPE_HASH_2 : RdbFormat.TYPE_HASH_FIELD_TTL;
    }

    /** Writes the body, without type. */
    void write(Value value) {
        if (value instanceof StringValue string) {
            out.writeString(string.bytes());
        } else if (value instanceof ListValue list) {
            out.writeLength(list.size());
            list.forEach(out::writeString);
        } else if (value instanceof SetValue set) {
            out.writeLength(set.size());
            set.forEachMember(out::writeString);
        } else if (value instanceof HashValue hash) {
            writeHash(hash);
        } else if (value instanceof SortedSetValue sorted) {
            out.writeLength(sorted.size());
            sorted.forEachMember(member -> {
                out.writeString(member.key());
                out.writeLittleEndian(Double.doubleToLongBits(member.score()), 8);
            });
        } else if (value instanceof StreamValue stream) {
            writeStream(stream, true);
        } else if (value instanceof ArrayValue array) {
            out.writeRaw(array.body(), 0, array.body().length);
        } else {
            throw new IllegalArgumentException("no RDB form of " + value.type());
        }
    }

    private void writeHash(HashValue hash) {
        boolean expires = hash.expiringFields() > 0;
        long first = hash.nextExpiry();
        boolean asRedis = expires && !hash.usesValkeyFormat();
        if (asRedis) {
            out.writeLittleEndian(first, 8);
        }
        out.writeLength(hash.size());
        hash.forEachField((field, content) -> {
            long expireAt = expires ? hash.expireAt(field) : KeyspaceVisitor.NO_EXPIRY;
            if (asRedis) {
                out.writeLength(expireAt == KeyspaceVisitor.NO_EXPIRY ? 0 : expireAt - first + 1);
            }
            out.writeString(field);
            out.writeString(content);
            if (expires && !asRedis) {
                out.writeLittleEndian(expireAt, 8);
            }
        });
    }

    /** The version of the format to announce for such a value. */
    static int version(Value value) {
        return Math.max(RdbFormat.VERSION_WRITTEN, RdbFormat.versionWith(type(value)));
    }

    /** @param hasCounters true for the format of Redis 7.0, false for that of 5.0 */
    void writeStream(StreamValue stream, boolean hasCounters) {
        out.writeLength(stream.nodes().size());
        for (StreamNode node : stream.nodes()) {
            out.writeLength(ID_BYTES);
            writeRawId(node.first());
            out.writeBlob(node.listpack());
        }
        out.writeLength(stream.length());
        writeId(stream.lastId());
        if (hasCounters) {
            writeId(stream.firstId());
            writeId(stream.maxDeletedId());
            out.writeLength(stream.entriesAdded());
        }
        out.writeLength(stream.groups().size());
        stream.groups().forEach(group -> writeGroup(group, hasCounters));
    }

    private void writeGroup(StreamGroup group, boolean hasCounters) {
        out.writeString(group.name());
        writeId(group.lastDelivered());
        if (hasCounters) {
            out.writeLength(group.entriesRead());
        }
        Collection<StreamPending> all = group.pending().values();
        out.writeLength(all.size());
        for (StreamPending pending : all) {
            writeRawId(pending.id());
            out.writeLittleEndian(pending.deliveredMillis(), 8);
            out.writeLength(pending.deliveries());
        }
        out.writeLength(group.consumers().size());
        for (StreamConsumer consumer : group.consumers()) {
            out.writeString(consumer.name());
            out.writeLittleEndian(consumer.seenMillis(), 8);
            out.writeLength(consumer.pending().size());
            consumer.pending().keySet().forEach(this::writeRawId);
        }
    }

    private void writeId(StreamId id) {
        out.writeLength(id.millis());
        out.writeLength(id.sequence());
    }

    private void writeRawId(StreamId id) {
        out.writeBigEndian(id.millis(), 8);
        out.writeBigEndian(id.sequence(), 8);
    }
}
