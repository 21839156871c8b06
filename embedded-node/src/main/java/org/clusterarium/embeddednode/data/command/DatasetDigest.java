package org.clusterarium.embeddednode.data.command;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.Function;
import org.clusterarium.embeddednode.data.keyspace.ArrayValue;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.keyspace.ListValue;
import org.clusterarium.embeddednode.data.keyspace.SetValue;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.resp.DoubleText;
import org.jspecify.annotations.Nullable;

/** DEBUG DIGEST and DEBUG DIGEST-VALUE. Equal data gives the digest of redis-server 7.0, so that you can compare a master with its replica. */
final class DatasetDigest {
    private static final int STREAM_TYPE = 6;

    private final Function<byte[], String> sha1;
    private final byte[] sum = new byte[20];

    /**
     * Creates an empty digest.
     *
     * @param sha1 computes a SHA-1 hash as hexadecimal digits
     */
    DatasetDigest(Function<byte[], String> sha1) {
        this.sha1 = sha1;
    }

    String ofAll(Databases keyspace) {
        for (int number = 0; number < keyspace.databases(); number++) {
            if (keyspace.size(number) > 0) {
                Database database = keyspace.db(number);
                append(bigEndian(number));
                database.forEach(entry -> add(part(entry.key()).value(database, entry).sum));
            }
        }
        return HexFormat.of().formatHex(sum);
    }

    /** The digest of one value; all zeros for a missing key. */
    String ofValue(Database database, @Nullable Entry entry) {
        return HexFormat.of().formatHex(entry == null ? sum : value(database, entry).sum);
    }

    private DatasetDigest value(Database database, Entry entry) {
        Value value = entry.value();
        append(bigEndian(
                value instanceof StreamValue ? STREAM_TYPE : value.type().ordinal()));
        if (value instanceof StringValue string) {
            append(string.bytes());
        } else if (value instanceof ListValue list) {
            list.forEach(this::append);
        } else if (value instanceof SetValue set) {
            set.forEachMember(this::add);
        } else if (value instanceof HashValue hash) {
            hash.forEachField((field, content) -> add(part(field, content).sum));
        } else if (value instanceof SortedSetValue sorted) {
            sorted.forEachMember(member -> add(part(member.key(), Arguments.bytes(DoubleText.of(member.score()))).sum));
        } else if (value instanceof ArrayValue array) {
            append(array.body());
        } else {
            ((StreamValue) value).forward(StreamId.ZERO, StreamId.MAX, item -> {
                append(Arguments.bytes(item.id().toString().replace('-', '.')));
                item.forEachWord((array, offset, length) -> append(Arrays.copyOfRange(array, offset, offset + length)));
                return true;
            });
        }
        if (database.expireAt(entry) != KeyspaceVisitor.NO_EXPIRY) {
            add(Arguments.bytes("!!expire!!"));
        }
        return this;
    }

    private DatasetDigest part(byte[]... words) {
        DatasetDigest part = new DatasetDigest(sha1);
        Arrays.stream(words).forEach(part::append);
        return part;
    }

    /** Mixes data into the digest by XOR, so the order of calls does not matter. */
    private void add(byte[] data) {
        byte[] hash = hash(data);
        for (int i = 0; i < sum.length; i++) {
            sum[i] ^= hash[i];
        }
    }

    /** Mixes data into the digest and rehashes it, so the order of calls matters. */
    private void append(byte[] data) {
        add(data);
        System.arraycopy(hash(sum), 0, sum, 0, sum.length);
    }

    private byte[] hash(byte[] data) {
        return HexFormat.of().parseHex(sha1.apply(data));
    }

    private static byte[] bigEndian(int number) {
        return new byte[] {(byte) (number >> 24), (byte) (number >> 16), (byte) (number >> 8), (byte) number};
    }
}
