package org.clusterarium.embeddednode.data.rdb;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.data.keyspace.PackedCursor;
import org.clusterarium.model.keyspace.KeyType;

/** Numbers of the RDB format ({@code rdb.h}). */
final class RdbFormat {
    static final int MAGIC_LENGTH = 9;
    /** The RDB version of Redis 4.0. It has all types of values that are older than streams. */
    static final int VERSION_OF_REDIS_4 = 8;

    /** The RDB version that every server from 5.0 on reads. */
    static final int VERSION_WRITTEN = 9;
    /** The RDB version of Redis 7.0. It has listpacks and {@link #TYPE_STREAM_2}. */
    static final int VERSION_OF_REDIS_7_0 = 10;
    /** The RDB version of Redis 7.4. It has {@link #TYPE_HASH_FIELD_TTL}. */
    static final int VERSION_OF_REDIS_7_4 = 12;
    /** The RDB version of redis-server 8.6. It has {@link #TYPE_STREAM_4} and module metadata of keys. */
    static final int VERSION_OF_REDIS_8_6 = 13;
    /** The RDB version of redis-server 8.8, the newest one that the Java node loads. It has {@link #TYPE_STREAM_5} and {@link #TYPE_ARRAY}. */
    static final int VERSION_OF_REDIS_8_8 = 14;
    /** The RDB version of Redis 8.10. It has hashes with templates. */
    static final int VERSION_OF_REDIS_8_10 = 15;
    /** The RDB version of Redis 8.12. It has bitmaps, sets whose members expire, and {@link #NO_EVICT}. */
    static final int VERSION_OF_REDIS_8_12 = 17;
    /** The newest RDB version that Valkey shares with redis-server. Valkey reads no version between this and its own. */
    static final int VERSION_SHARED = 11;
    /** Valkey's own version, which has {@link #TYPE_HASH_2}. */
    static final int VERSION_OF_VALKEY = 80;
    /** The RDB version of Valkey 9.2. It has {@link #TYPE_PATH_HASH}. */
    static final int VERSION_OF_VALKEY_9_2 = 81;

    /** Redis's opcode for the BLESS mark of the next key. */
    static final int NO_EVICT = 0xf1;
    /** Redis's opcode for a hash template. Valkey uses the same number for a command inside a forkless full sync. */
    static final int HASH_TEMPLATE = 0xf2;

    /** Valkey's opcode for a slot that is being imported. redis-server uses the same number for module metadata of a key. */
    static final int SLOT_IMPORT = 0xf3;

    static final int SLOT_INFO = 0xf4;
    static final int FUNCTION = 0xf5;
    /** The opcode for module data that belongs to no key. */
    static final int MODULE_AUX = 0xf7;

    static final int IDLE = 0xf8;
    static final int FREQUENCY = 0xf9;
    static final int AUX = 0xfa;
    static final int RESIZE = 0xfb;
    static final int EXPIRE_MILLIS = 0xfc;
    static final int EXPIRE_SECONDS = 0xfd;
    static final int SELECT = 0xfe;
    static final int END = 0xff;

    static final int TYPE_STRING = 0;
    static final int TYPE_LIST = 1;
    static final int TYPE_SET = 2;
    static final int TYPE_ZSET_TEXT = 3;
    static final int TYPE_HASH = 4;
    static final int TYPE_ZSET = 5;
    static final int TYPE_MODULE_OLD = 6;
    static final int TYPE_MODULE = 7;
    static final int TYPE_HASH_ZIPMAP = 9;
    static final int TYPE_LIST_ZIPLIST = 10;
    static final int TYPE_SET_INTSET = 11;
    static final int TYPE_ZSET_ZIPLIST = 12;
    static final int TYPE_HASH_ZIPLIST = 13;
    static final int TYPE_QUICKLIST_ZIPLISTS = 14;
    static final int TYPE_STREAM_1 = 15;
    static final int TYPE_HASH_LISTPACK = 16;
    static final int TYPE_ZSET_LISTPACK = 17;
    static final int TYPE_QUICKLIST = 18;
    static final int TYPE_STREAM_2 = 19;
    static final int TYPE_SET_LISTPACK = 20;
    static final int TYPE_STREAM_3 = 21;
    /** Valkey's type of a hash in which each field has its expiry. */
    static final int TYPE_HASH_2 = 22;
    /** Valkey's type of a path hash: paths, each with fields and values. */
    static final int TYPE_PATH_HASH = 23;

    static final int TYPE_HASH_FIELD_TTL = 24;
    static final int TYPE_HASH_LISTPACK_FIELD_TTL = 25;
    /** A stream that also stores the message ids of idempotent producers. */
    static final int TYPE_STREAM_4 = 26;
    /** A stream that also stores the pending entries released by XNACK. */
    static final int TYPE_STREAM_5 = 27;

    static final int TYPE_ARRAY = 28;
    /** A hash whose field names precede its values, as DUMP writes it. In a file, the next type has the id of a template instead of the names. */
    static final int TYPE_TEMPLATE_LISTPACK = 29;

    static final int TYPE_TEMPLATE_LISTPACK_REF = 30;
    static final int TYPE_TEMPLATE_ARRAY = 31;
    static final int TYPE_TEMPLATE_ARRAY_REF = 32;
    static final int TYPE_BITMAP = 33;
    static final int TYPE_SET_LISTPACK_MEMBER_TTL = 34;
    static final int TYPE_SET_MEMBER_TTL = 35;

    static final int LENGTH_14_BITS = 0x40;
    static final int LENGTH_32_BITS = 0x80;
    static final int LENGTH_64_BITS = 0x81;
    static final int INT8 = 0xc0;
    static final int INT16 = 0xc1;
    static final int INT32 = 0xc2;
    static final int LZF = 0xc3;

    private RdbFormat() {}

    /** Whether a node that emulates the given server reads that RDB version. A node that emulates Redis accepts every known version, also a newer one than its own. The reader fails later at a type that the node lacks. */
    static boolean isReadable(long version, ServerVersion reader) {
        return reader.isValkey()
                ? version <= VERSION_SHARED || version == VERSION_OF_VALKEY
                : version <= VERSION_OF_REDIS_8_8;
    }

    /** Whether this program knows all value types of the given RDB version. */
    static boolean isKnown(int version) {
        return version <= VERSION_OF_REDIS_8_12 || version == VERSION_OF_VALKEY || version == VERSION_OF_VALKEY_9_2;
    }

    /** Whether this program knows the type number in that RDB version. A later Valkey may reuse redis-server's numbers for other types. */
    static boolean isKnown(int type, int version) {
        if (type <= TYPE_HASH_2) {
            return true;
        } else if (type == TYPE_PATH_HASH) {
            return version >= VERSION_OF_VALKEY_9_2;
        } else if (type <= TYPE_ARRAY) {
            return version <= VERSION_OF_VALKEY;
        }
        return type <= TYPE_SET_MEMBER_TTL && version >= versionWith(type) && version < VERSION_OF_VALKEY;
    }

    /**
     * The oldest RDB version that a value can be marked with. Some servers that write 14 and 15 encode long elements of a listpack in their own way, and later
     * servers repair these only in a value with one of these two versions.
     *
     * @param version in which the value was written
     * @param longestListpack of the value, in bytes
     */
    static int versionWith(int type, int version, long longestListpack) {
        return mayHaveShortBackLengths(version) && longestListpack > PackedCursor.FIRST_SHORT_BACK_LENGTH
                ? Math.max(VERSION_OF_REDIS_8_8, versionWith(type))
                : versionWith(type);
    }

    static boolean mayHaveShortBackLengths(int version) {
        return version == VERSION_OF_REDIS_8_8 || version == VERSION_OF_REDIS_8_10;
    }

    /** The oldest RDB version that has the given type, which must be a known one. */
    static int versionWith(int type) {
        return switch (type) {
            case TYPE_HASH_LISTPACK, TYPE_ZSET_LISTPACK, TYPE_QUICKLIST, TYPE_STREAM_2 -> VERSION_OF_REDIS_7_0;
            case TYPE_SET_LISTPACK, TYPE_STREAM_3 -> VERSION_SHARED;
            case TYPE_HASH_2 -> VERSION_OF_VALKEY;
            case TYPE_HASH_FIELD_TTL, TYPE_HASH_LISTPACK_FIELD_TTL -> VERSION_OF_REDIS_7_4;
            case TYPE_STREAM_4 -> VERSION_OF_REDIS_8_6;
            case TYPE_STREAM_5, TYPE_ARRAY -> VERSION_OF_REDIS_8_8;
            case TYPE_TEMPLATE_LISTPACK, TYPE_TEMPLATE_LISTPACK_REF, TYPE_TEMPLATE_ARRAY, TYPE_TEMPLATE_ARRAY_REF ->
                VERSION_OF_REDIS_8_10;
            case TYPE_BITMAP, TYPE_SET_LISTPACK_MEMBER_TTL, TYPE_SET_MEMBER_TTL -> VERSION_OF_REDIS_8_12;
            case TYPE_PATH_HASH -> VERSION_OF_VALKEY_9_2;
            case TYPE_STREAM_1 -> VERSION_WRITTEN;
            default -> VERSION_OF_REDIS_4;
        };
    }

    /** The data type that an RDB type number encodes. */
    static KeyType keyType(int type) {
        return switch (type) {
            case TYPE_STRING -> KeyType.STRING;
            case TYPE_LIST, TYPE_LIST_ZIPLIST, TYPE_QUICKLIST_ZIPLISTS, TYPE_QUICKLIST -> KeyType.LIST;
            case TYPE_SET, TYPE_SET_INTSET, TYPE_SET_LISTPACK, TYPE_SET_LISTPACK_MEMBER_TTL, TYPE_SET_MEMBER_TTL ->
                KeyType.SET;
            case TYPE_ZSET_TEXT, TYPE_ZSET, TYPE_ZSET_ZIPLIST, TYPE_ZSET_LISTPACK -> KeyType.SORTED_SET;
            case TYPE_STREAM_1, TYPE_STREAM_2, TYPE_STREAM_3, TYPE_STREAM_4, TYPE_STREAM_5 -> KeyType.STREAM;
            case TYPE_ARRAY -> KeyType.ARRAY;
            case TYPE_BITMAP -> KeyType.BITMAP;
            case TYPE_PATH_HASH -> KeyType.PATH_HASH;
            case TYPE_MODULE_OLD, TYPE_MODULE -> KeyType.MODULE;
            default -> KeyType.HASH;
        };
    }

    /** The magic header of an image with that RDB version. */
    static byte[] magic(int version) {
        String text = version >= VERSION_OF_VALKEY ? "VALKEY%03d" : "REDIS%04d";
        return String.format(Locale.ROOT, text, version).getBytes(StandardCharsets.US_ASCII);
    }
}
