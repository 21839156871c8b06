package org.clusterarium.embeddednode.data.rdb;

import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.model.keyspace.ValueSize;

/** Finds the end of a value without decoding it ({@code rdbLoadObject}). Knows every type of {@link RdbFormat}. */
final class ValueSkipper {
    private static final int RAW_ID_BYTES = 16;
    /** The kind of a list node that holds one long element. */
    private static final int PLAIN_NODE = 1;

    private static final int MODULE_END = 0;
    private static final int MODULE_SIGNED = 1;
    private static final int MODULE_UNSIGNED = 2;
    private static final int MODULE_FLOAT = 3;
    private static final int MODULE_DOUBLE = 4;
    private static final int MODULE_STRING = 5;

    /** Length bytes from this value on stand for NaN or infinity; no score text follows. */
    private static final int SCORES_WITHOUT_TEXT = 253;

    private final RdbInput in;
    private final ValueSize size;
    final HashTemplates templates = new HashTemplates();
    /** The template that the last value refers to. */
    HashTemplates.Template template = HashTemplates.NONE;
    /** The offset of the last value, after the id of its template if that stands alone. */
    long start;
    /** Bytes of the longest listpack of the last value, unless that is a stream or has a template. */
    long longestListpack;
    /** The id of the data type of the last value of a module. */
    long moduleId;

    /**
     * Creates the skipper.
     *
     * @param size receives the size statistics of each skipped value
     */
    ValueSkipper(RdbInput in, ValueSize size) {
        this.in = in;
        this.size = size;
    }

    /**
     * Skips a value of the given RDB type.
     *
     * @throws RdbFormatException if the value is damaged, or its type is unknown
     */
    void skip(int type) {
        template = HashTemplates.NONE;
        start = in.offset();
        longestListpack = 0;
        if (type == RdbFormat.TYPE_STRING) {
            string();
            return;
        }
        size.clear();
        switch (type) {
            case RdbFormat.TYPE_HASH_ZIPMAP -> packed(0, 1, 1);
            case RdbFormat.TYPE_LIST_ZIPLIST -> ziplist(1);
            case RdbFormat.TYPE_ZSET_ZIPLIST, RdbFormat.TYPE_HASH_ZIPLIST -> ziplist(2);
            case RdbFormat.TYPE_SET_INTSET -> packed(4, 4, 1);
            case RdbFormat.TYPE_SET_LISTPACK -> listpack(1);
            case RdbFormat.TYPE_HASH_LISTPACK, RdbFormat.TYPE_ZSET_LISTPACK -> listpack(2);
            case RdbFormat.TYPE_HASH_LISTPACK_FIELD_TTL -> {
                in.skip(8);
                listpack(3);
                size.expires();
            }
            case RdbFormat.TYPE_LIST, RdbFormat.TYPE_SET -> elements(0);
            case RdbFormat.TYPE_ZSET -> elements(8);
            case RdbFormat.TYPE_QUICKLIST_ZIPLISTS -> each(() -> ziplist(1));
            case RdbFormat.TYPE_HASH -> {
                for (long left = in.readLength(); left > 0; left--) {
                    field(false);
                }
            }
            case RdbFormat.TYPE_HASH_2 ->
                each(() -> {
                    field(false);
                    if (in.readLittleEndian(8) != KeyspaceVisitor.NO_EXPIRY) {
                        size.expires();
                    }
                });
            case RdbFormat.TYPE_HASH_FIELD_TTL -> {
                in.skip(8);
                each(() -> field(in.readUnsigned() != 0));
            }
            case RdbFormat.TYPE_ZSET_TEXT ->
                each(() -> {
                    size.element(in.skipString());
                    int length = in.readByte();
                    in.skip(length < SCORES_WITHOUT_TEXT ? length : 0);
                });
            case RdbFormat.TYPE_QUICKLIST ->
                each(() -> {
                    if (in.readLength() == PLAIN_NODE) {
                        size.pack(in.skipString(), 1);
                    } else {
                        listpack(1);
                    }
                });
            default -> otherType(type);
        }
    }

    private void otherType(int type) {
        switch (type) {
            case RdbFormat.TYPE_STREAM_1,
                    RdbFormat.TYPE_STREAM_2,
                    RdbFormat.TYPE_STREAM_3,
                    RdbFormat.TYPE_STREAM_4,
                    RdbFormat.TYPE_STREAM_5 -> stream(type);
            case RdbFormat.TYPE_ARRAY -> new ArrayReader(in).skip(size);
            case RdbFormat.TYPE_TEMPLATE_LISTPACK_REF -> templateListpack();
            case RdbFormat.TYPE_TEMPLATE_ARRAY_REF -> templateArray();
            case RdbFormat.TYPE_BITMAP -> RoaringReader.skip(in, size);
            case RdbFormat.TYPE_SET_LISTPACK_MEMBER_TTL -> {
                in.skip(8);
                listpack(2);
                size.expires();
            }
            case RdbFormat.TYPE_SET_MEMBER_TTL -> expiringMembers();
            case RdbFormat.TYPE_PATH_HASH -> paths();
            case RdbFormat.TYPE_MODULE -> {
                moduleId = in.readUnsigned();
                module();
            }
            default -> throw in.damaged("Value type " + type + " is not supported");
        }
    }

    private void templateListpack() {
        long bytes = in.skipPacked(HashTemplates.HEAD_WITH_ID);
        template = templates.ofListpack(in);
        size.pack(bytes, template.fields());
    }

    private void templateArray() {
        template = templates.get(in.readLength(), in);
        start = in.offset();
        for (long left = template.fields(); left > 0; left--) {
            size.templateValue(in.skipString());
        }
    }

    private void expiringMembers() {
        in.skip(8);
        for (long left = in.readLength(); left > 0; left--) {
            if (in.readUnsigned() != 0) {
                size.expires();
            }
            size.element(in.skipString());
        }
    }

    private void paths() {
        for (long paths = in.readLength(); paths > 0; paths--) {
            long path = in.skipString();
            long fields = in.readLength();
            long bytes = 0;
            long longest = 0;
            for (long left = fields; left > 0; left--) {
                long field = in.skipString();
                long value = in.skipString();
                bytes += field + value;
                longest = Math.max(longest, Math.max(field, value));
            }
            size.path(path, fields, bytes, longest);
        }
    }

    private void string() {
        int length = in.skipShort();
        if (length >= 0) {
            size.string(length, false);
        } else {
            boolean isNumber = in.isNumberNext();
            size.string(in.skipString(), isNumber);
        }
    }

    private void ziplist(int each) {
        packed(8, 2, each);
    }

    private void listpack(int each) {
        longestListpack = Math.max(longestListpack, packed(4, 2, each));
    }

    /**
     * Skips a packed value, and returns its length.
     *
     * @param at the offset of the entry count in its header
     * @param each the number of entries per element
     */
    private long packed(int at, int width, int each) {
        long bytes = in.skipPacked(at + width);
        size.pack(bytes, in.inHead(at, width) / each);
        return bytes;
    }

    /**
     * Skips a counted list of strings.
     *
     * @param after the number of bytes that follow each string
     */
    private void elements(int after) {
        for (long left = in.readLength(); left > 0; left--) {
            size.element(in.skipString());
            in.skip(after);
        }
    }

    private void field(boolean expires) {
        size.fieldOrValue(in.skipString());
        size.fieldOrValue(in.skipString());
        if (expires) {
            size.expires();
        }
    }

    private long each(Runnable item) {
        long count = in.readLength();
        for (long left = count; left > 0; left--) {
            item.run();
        }
        return count;
    }

    private void numbers(int count) {
        for (int i = 0; i < count; i++) {
            in.readUnsigned();
        }
    }

    private void stream(int type) {
        each(() -> {
            in.skipString();
            size.pack(in.skipString(), 0);
        });
        size.entries(in.readUnsigned());
        // last id; since 7.0 also the first id, the last deleted one, and how many were added
        numbers(type == RdbFormat.TYPE_STREAM_1 ? 2 : 7);
        each(() -> {
            in.skipString();
            numbers(type == RdbFormat.TYPE_STREAM_1 ? 2 : 3);
            size.pending(each(() -> {
                in.skip(RAW_ID_BYTES + 8);
                in.readUnsigned();
            }));
            each(() -> {
                in.skipString();
                in.skip(type >= RdbFormat.TYPE_STREAM_3 ? 16 : 8);
                each(() -> in.skip(RAW_ID_BYTES));
            });
            if (type >= RdbFormat.TYPE_STREAM_5) {
                each(() -> in.skip(RAW_ID_BYTES));
            }
        });
        if (type >= RdbFormat.TYPE_STREAM_4) {
            numbers(2);
            each(() -> {
                in.skipString();
                each(() -> {
                    in.skipString();
                    numbers(2);
                });
            });
            numbers(2);
        }
    }

    /** Skips a module's data up to its end marker. */
    void module() {
        for (long part = in.readLength(); part != MODULE_END; part = in.readLength()) {
            switch ((int) part) {
                case MODULE_SIGNED, MODULE_UNSIGNED -> in.readUnsigned();
                case MODULE_FLOAT -> in.skip(4);
                case MODULE_DOUBLE -> in.skip(8);
                case MODULE_STRING -> in.skipString();
                default -> throw in.damaged("Value of a module has an unknown part");
            }
        }
    }
}
