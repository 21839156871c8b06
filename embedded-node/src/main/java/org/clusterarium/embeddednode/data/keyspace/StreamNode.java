package org.clusterarium.embeddednode.data.keyspace;

import java.util.Arrays;

/**
 * A stream node: consecutive entries in one listpack, as in {@code t_stream.c}. Field names equal to the first entry's are not repeated, ids are stored as deltas,
 * and deleted entries are only marked. The listpack's master entry (counts, common fields) is stored separately.
 */
public final class StreamNode {
    static final int DELETED = 1;
    static final int SAME_FIELDS = 2;
    /** The elements that begin every entry: its flags, and the deltas of its id's milliseconds and sequence number. */
    private static final int FIXED_WORDS = 3;

    private static final int OBJECT_BYTES = 144;
    private static final int ARRAY_BYTES = 24;

    private final StreamId first;
    private final byte[][] fields;
    private final int headBytes;
    private final PackedElements entries;
    private StreamId last;
    private int present;
    private int deleted;

    private StreamNode(StreamId first, byte[][] fields, PackedElements entries) {
        this.first = first;
        this.fields = fields;
        this.entries = entries;
        this.last = first;
        int bytes = PackedElements.size(fields.length) + PackedElements.size(0);
        for (byte[] field : fields) {
            bytes += PackedElements.size(field);
        }
        this.headBytes = bytes;
    }

    /** A node without entries whose common fields are those of {@code words[from..]}: field, value, field, value … */
    static StreamNode of(StreamId first, byte[][] words, int from) {
        byte[][] fields = new byte[(words.length - from) / 2][];
        for (int i = 0; i < fields.length; i++) {
            fields[i] = words[from + 2 * i];
        }
        return new StreamNode(first, fields, new PackedElements(64));
    }

    /**
     * Reads a node as servers write it.
     *
     * @throws MalformedListpackException if it is damaged
     */
    public static StreamNode read(StreamId first, byte[] listpack) {
        PackedCursor head = PackedCursor.of(listpack);
        long present = nextNumber(head);
        long deleted = nextNumber(head);
        long count = nextNumber(head);
        if (present < 0 || deleted < 0 || count < 0 || Math.max(Math.max(present, deleted), count) > listpack.length) {
            throw new MalformedListpackException("Stream node with a wrong number of entries");
        }
        byte[][] fields = new byte[(int) count][];
        for (int i = 0; i < fields.length; i++) {
            head.next();
            fields[i] = head.word();
        }
        if (nextNumber(head) != 0) {
            throw new MalformedListpackException("Stream node without end of its first part");
        }
        byte[] rest = Arrays.copyOfRange(listpack, head.position(), listpack.length - 1);
        int elements = validateEntries(fields.length, rest);
        PackedCursor.checkCount(listpack, elements + fields.length + FIXED_WORDS + 1);
        StreamNode node = new StreamNode(first, fields, new PackedElements(rest, elements));
        node.countEntries();
        if (node.present != present || node.deleted != deleted) {
            throw new MalformedListpackException("Stream node with a wrong number of entries");
        }
        return node;
    }

    private static long nextNumber(PackedCursor cursor) {
        cursor.next();
        return cursor.number();
    }

    /** Validates the encoded entries; returns their number of listpack elements. */
    private static int validateEntries(int commonFields, byte[] entries) {
        PackedCursor cursor = new PackedCursor(entries, 0, entries.length);
        int elements = 0;
        while (cursor.hasNext()) {
            long flags = nextNumber(cursor);
            nextNumber(cursor); // milliseconds delta
            nextNumber(cursor); // sequence delta
            boolean sameFields = (flags & SAME_FIELDS) != 0;
            long words = sameFields ? commonFields : 2 * nextNumber(cursor);
            if (flags < 0 || flags > (DELETED | SAME_FIELDS) || words < 0 || words > entries.length) {
                throw new MalformedListpackException("Stream entry of an unknown form");
            }
            for (long left = words; left > 0; left--) {
                cursor.next();
            }
            long length = words + FIXED_WORDS + (sameFields ? 0 : 1);
            if (nextNumber(cursor) != length) {
                throw new MalformedListpackException("Stream entry with a wrong length");
            }
            elements += (int) length + 1;
        }
        return elements;
    }

    private void countEntries() {
        StreamEntry entry = new StreamEntry(this);
        while (entry.next()) {
            int order = entry.compareId(last);
            boolean isFirst = present + deleted == 0;
            if (isFirst ? order < 0 : order <= 0) {
                throw new MalformedListpackException("Stream entries out of order");
            }
            last = entry.id();
            if (entry.isDeleted()) {
                deleted++;
            } else {
                present++;
            }
        }
        if (present + deleted == 0) {
            throw new MalformedListpackException("Stream node without entries");
        }
    }

    /** The whole listpack. */
    public byte[] listpack() {
        PackedElements elements = new PackedElements(bytes());
        elements.add(present);
        elements.add(deleted);
        elements.add(fields.length);
        for (byte[] field : fields) {
            elements.add(field);
        }
        elements.add(0);
        elements.addAll(entries);
        return elements.listpack();
    }

    /** Bytes of the whole listpack. */
    int bytes() {
        return PackedElements.HEADER
                + PackedElements.size(present)
                + PackedElements.size(deleted)
                + headBytes
                + entries.length()
                + 1;
    }

    long memoryBytes() {
        return OBJECT_BYTES + (long) fields.length * ARRAY_BYTES + headBytes + entries.array().length;
    }

    PackedCursor cursor(int place) {
        return new PackedCursor(entries.array(), place, entries.length());
    }

    /** The base id of the deltas: the id of the first entry, deleted or not. */
    public StreamId first() {
        return first;
    }

    /** The id of its last entry, deleted or not. */
    StreamId last() {
        return last;
    }

    /** Number of common fields. */
    int fields() {
        return fields.length;
    }

    byte[] field(int index) {
        return fields[index];
    }

    /** The number of entries that are not deleted. */
    int present() {
        return present;
    }

    /** The number of entries, including deleted ones. */
    int totalEntries() {
        return present + deleted;
    }

    /** Appends an entry with the fields and values {@code words[from..]}. */
    void append(StreamId id, byte[][] words, int from) {
        boolean sameFields = hasFields(words, from);
        int count = (words.length - from) / 2;
        entries.add(sameFields ? SAME_FIELDS : 0);
        entries.add(id.millis() - first.millis());
        entries.add(id.sequence() - first.sequence());
        if (!sameFields) {
            entries.add(count);
        }
        for (int i = from; i < words.length; i++) {
            if (!sameFields || (i - from) % 2 == 1) {
                entries.add(words[i]);
            }
        }
        // Ends the entry with its element count, which Redis needs to read backwards.
        entries.add(FIXED_WORDS + (sameFields ? count : 2 * count + 1));
        present++;
        last = id;
    }

    private boolean hasFields(byte[][] words, int from) {
        if (words.length - from != 2 * fields.length) {
            return false;
        }
        for (int i = 0; i < fields.length; i++) {
            if (!Arrays.equals(fields[i], words[from + 2 * i])) {
                return false;
            }
        }
        return true;
    }

    /** Releases the spare capacity; call it when no more entries will be appended. */
    void close() {
        entries.shrink();
    }

    /** Marks an entry as deleted; it must not be deleted already. */
    void delete(StreamEntry entry) {
        entries.array()[entry.offsetInNode()] |= DELETED;
        present--;
        deleted++;
    }

    StreamNode copy() {
        StreamNode copy = new StreamNode(first, fields, entries.copy());
        copy.last = last;
        copy.present = present;
        copy.deleted = deleted;
        return copy;
    }
}
