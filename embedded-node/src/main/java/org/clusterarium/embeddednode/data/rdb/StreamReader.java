package org.clusterarium.embeddednode.data.rdb;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.data.keyspace.MalformedListpackException;
import org.clusterarium.embeddednode.data.keyspace.PackedCursor;
import org.clusterarium.embeddednode.data.keyspace.StreamConsumer;
import org.clusterarium.embeddednode.data.keyspace.StreamGroup;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamNode;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;

/** Reads a stream in the forms of redis 5, 7.0, 7.2, 8.6 and 8.8 ({@code rdbLoadObject}, {@code t_stream.c}). */
final class StreamReader {
    private static final int ID_BYTES = 16;

    private final RdbInput in;
    private final int type;
    private final StreamValue stream;

    /** A pending entry from the group's list, which the file stores before the consumers that own the entries. */
    private record Delivery(StreamId id, long millis, long times) {}

    StreamReader(RdbInput in, int type, ValueFactory values) {
        this.in = in;
        this.type = type;
        this.stream = values.stream();
    }

    StreamValue read() {
        long nodes = in.readItemCount();
        for (long i = 0; i < nodes; i++) {
            RdbInput key = new RdbInput(in.readString(), 0);
            if (key.remaining() != ID_BYTES) {
                throw in.damaged("Stream node with a wrong id");
            }
            readNode(rawId(key), in.readString());
        }
        if (in.readUnsigned() != stream.length()) {
            throw in.damaged("Stream with a wrong number of entries");
        }
        StreamId lastId = id();
        StreamId maxDeletedId = StreamId.ZERO;
        long added = stream.length();
        if (type != RdbFormat.TYPE_STREAM_1) {
            id();
            maxDeletedId = id();
            added = in.readUnsigned();
        }
        if (stream.lastEntryId().compareTo(lastId) > 0) {
            throw in.damaged("Stream with an entry beyond its last id");
        }
        stream.set(lastId, maxDeletedId, added);
        long groups = in.readItemCount();
        for (long i = 0; i < groups; i++) {
            readGroup();
        }
        if (type >= RdbFormat.TYPE_STREAM_4) {
            skipProducers();
        }
        return stream;
    }

    /** Skips the state of idempotent producers: two retention limits, each producer's message ids with their entry ids, and two counters. */
    private void skipProducers() {
        in.readUnsigned();
        in.readUnsigned();
        for (long producers = in.readItemCount(); producers > 0; producers--) {
            in.readString();
            for (long messages = in.readItemCount(); messages > 0; messages--) {
                in.readString();
                id();
            }
        }
        in.readUnsigned();
        in.readUnsigned();
    }

    private void readNode(StreamId first, byte[] listpack) {
        try {
            if (!stream.addNode(StreamNode.read(first, PackedCursor.withUsualBackLengths(listpack)))) {
                throw in.damaged("Stream entries out of order");
            }
        } catch (MalformedListpackException damage) {
            throw in.damaged(String.valueOf(damage.getMessage()));
        }
    }

    private StreamId id() {
        return new StreamId(in.readUnsigned(), in.readUnsigned());
    }

    private static StreamId rawId(RdbInput from) {
        return new StreamId(from.readBigEndian(8), from.readBigEndian(8));
    }

    private void readGroup() {
        byte[] name = in.readString();
        StreamId delivered = id();
        long read = type == RdbFormat.TYPE_STREAM_1 ? stream.numberOf(delivered) : in.readUnsigned();
        if (stream.group(name) != null) {
            throw in.damaged("Duplicated consumer group name");
        }
        StreamGroup group = stream.addGroup(name, delivered, read);
        List<Delivery> deliveries = deliveries();
        Map<StreamId, Delivery> unowned = new HashMap<>();
        deliveries.forEach(delivery -> unowned.put(delivery.id(), delivery));
        long consumers = in.readItemCount();
        for (long i = 0; i < consumers; i++) {
            readConsumer(group, unowned);
        }
        if (type >= RdbFormat.TYPE_STREAM_5) {
            readReleased(group, unowned);
        }
        if (!unowned.isEmpty()) {
            throw in.damaged("Pending entry that belongs to no consumer");
        }
    }

    private List<Delivery> deliveries() {
        long count = in.readItemCount();
        List<Delivery> deliveries = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            StreamId id = rawId(in);
            if (!deliveries.isEmpty()
                    && deliveries.get(deliveries.size() - 1).id().compareTo(id) >= 0) {
                throw in.damaged("Pending entries out of order");
            }
            deliveries.add(new Delivery(id, in.readLittleEndian(8), in.readUnsigned()));
        }
        return deliveries;
    }

    private void readConsumer(StreamGroup group, Map<StreamId, Delivery> unowned) {
        byte[] name = in.readString();
        long seen = in.readLittleEndian(8);
        if (type >= RdbFormat.TYPE_STREAM_3) {
            in.readLittleEndian(8);
        }
        if (group.consumer(name) != null) {
            throw in.damaged("Duplicated consumer name");
        }
        assign(in.readItemCount(), group.addConsumer(name, seen), group, unowned);
    }

    /** Entries that XNACK has released have no consumer. Here they get one with an empty name, as XPENDING of Redis 8.8 shows them, and can be claimed. */
    private void readReleased(StreamGroup group, Map<StreamId, Delivery> unowned) {
        long released = in.readItemCount();
        if (released > 0) {
            byte[] name = new byte[0];
            StreamConsumer known = group.consumer(name);
            assign(released, known == null ? group.addConsumer(name, 0) : known, group, unowned);
        }
    }

    private void assign(long owned, StreamConsumer consumer, StreamGroup group, Map<StreamId, Delivery> unowned) {
        for (long i = 0; i < owned; i++) {
            Delivery delivery = unowned.remove(rawId(in));
            if (delivery == null) {
                throw in.damaged("Consumer entry not found in group global PEL");
            }
            group.assign(delivery.id(), consumer, delivery.millis(), delivery.times());
        }
    }
}
