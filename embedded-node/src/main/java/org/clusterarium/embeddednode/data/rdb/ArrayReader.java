package org.clusterarium.embeddednode.data.rdb;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.keyspace.ArraySize;
import org.clusterarium.model.keyspace.ValueSize;

/** Reads an array of Redis 8.8: the number of elements, the cursor of ARINSERT, and then index, tag and value of each element. */
final class ArrayReader {
    // tag 0 is a text of 8 bytes or more
    private static final long INTEGER = 1;
    private static final long DOUBLE = 2;
    private static final long SHORT_TEXT = 3;

    private final RdbInput in;
    private final long count;
    /** The last index that was inserted; -1 for none, which is no valid index. */
    private final long cursor;

    /** Reads the array's header. */
    ArrayReader(RdbInput in) {
        this.in = in;
        this.count = in.readLength();
        this.cursor = in.readLength() == 0 ? -1 : in.readUnsigned();
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Skips the elements and adds their estimated memory to {@code size}. */
    void skip(ValueSize size) {
        ArraySize array = new ArraySize(size);
        for (long left = count; left > 0; left--) {
            long index = in.readUnsigned();
            if (isText(in.readLength())) {
                array.element(index, in.skipString());
            } else {
                in.skip(Long.BYTES);
                array.element(index, 0);
            }
        }
        array.end();
    }

    /** The decoded content for comparisons: equal arrays give equal lists, with or without string compression. */
    List<ByteBuffer> content() {
        List<ByteBuffer> parts = new ArrayList<>(List.of(part(cursor, 0, new byte[0])));
        for (long left = count; left > 0; left--) {
            long index = in.readUnsigned();
            long tag = in.readLength();
            parts.add(part(index, tag, isText(tag) ? in.readString() : in.readRaw(Long.BYTES)));
        }
        return parts;
    }

    private boolean isText(long tag) {
        if (tag > SHORT_TEXT) {
            throw in.damaged("Array element of unknown kind " + tag);
        }
        return tag != INTEGER && tag != DOUBLE;
    }

    private static ByteBuffer part(long index, long tag, byte[] value) {
        return ByteBuffer.allocate(2 * Long.BYTES + value.length)
                .putLong(index)
                .putLong(tag)
                .put(value)
                .flip();
    }
}
