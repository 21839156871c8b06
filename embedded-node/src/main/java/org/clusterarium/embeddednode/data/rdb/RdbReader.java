package org.clusterarium.embeddednode.data.rdb;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.FunctionStore;
import org.clusterarium.embeddednode.core.ScriptException;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.text.KeyName;

/** Reads an RDB image of any server up to redis 8.8 and, for a node that answers as Valkey, Valkey 9 ({@code rdbLoadRio}). */
public final class RdbReader {
    /** The maximum number of databases; a larger database number in a file means damage. */
    private static final int MAX_DATABASES = 1 << 20;

    private static final String REDIS = "REDIS";
    private static final String VALKEY = "VALKEY";

    private final ValueFactory values;
    private final byte[] bytes;
    private final RdbInput input;
    private final Map<String, String> aux = new LinkedHashMap<>();
    private long expireAtMillis = KeyspaceVisitor.NO_EXPIRY;
    private int database;
    private final List<byte[]> libraries = new ArrayList<>();

    private RdbReader(byte[] bytes, ValueFactory values) {
        this.values = values;
        this.bytes = bytes;
        this.input = new RdbInput(bytes, RdbFormat.MAGIC_LENGTH);
    }

    /**
     * What is known of an image besides its keys.
     *
     * @param aux pieces of information such as {@code repl-id}, in file order
     * @param libraries the code of its libraries of functions
     * @param length bytes of the image, checksum included; what follows is not RDB (an AOF may go on with commands)
     */
    public record Summary(Map<String, String> aux, List<byte[]> libraries, int length) {
        /**
         * Replaces a node's function libraries with those of the image.
         *
         * @throws RdbFormatException if one cannot be loaded
         */
        public void loadLibraries(FunctionStore functions) {
            try {
                functions.replace(libraries);
            } catch (ScriptException e) {
                throw new RdbFormatException("Failed loading library: " + e.text(), length);
            }
        }
    }

    /** Whether the bytes begin like an RDB image. */
    public static boolean isRdb(byte[] bytes) {
        return startsWith(bytes, REDIS) || startsWith(bytes, VALKEY);
    }

    private static boolean startsWith(byte[] bytes, String word) {
        return bytes.length >= word.length()
                && new String(bytes, 0, word.length(), StandardCharsets.ISO_8859_1).equals(word);
    }

    /**
     * Reads an image, passing its keys to the visitor.
     *
     * @throws RdbFormatException if the image is damaged, newer than understood, or holds a type of value not supported
     */
    public static Summary read(byte[] bytes, ValueFactory values, KeyspaceVisitor visitor) {
        int version = version(bytes, values.limits().get(Directives.ANSWER_AS));
        RdbReader reader = new RdbReader(bytes, values);
        reader.readItems(visitor);
        if (version >= 5) {
            reader.verifyChecksum();
        }
        return new Summary(reader.aux, reader.libraries, reader.input.position());
    }

    private static int version(byte[] bytes, ServerVersion reader) {
        int version = version(bytes);
        if (!RdbFormat.isReadable(version, reader)) {
            throw new RdbFormatException(
                    "Can't handle RDB format version " + String.format(Locale.ROOT, "%04d", version), 5);
        }
        return version;
    }

    /** The version that an image names at its beginning. */
    static int version(byte[] bytes) {
        if (!isRdb(bytes) || bytes.length < RdbFormat.MAGIC_LENGTH) {
            throw new RdbFormatException("Wrong signature trying to load DB from file", 0);
        }
        int digits = startsWith(bytes, VALKEY) ? VALKEY.length() : REDIS.length();
        String text = new String(bytes, digits, RdbFormat.MAGIC_LENGTH - digits, StandardCharsets.ISO_8859_1);
        int version = text.chars().allMatch(c -> c >= '0' && c <= '9') ? Integer.parseInt(text) : 0;
        if (version < 1) {
            throw new RdbFormatException("Can't handle RDB format version " + text, 5);
        }
        return version;
    }

    private void readItems(KeyspaceVisitor visitor) {
        int opcode = input.readByte();
        while (opcode != RdbFormat.END) {
            switch (opcode) {
                case RdbFormat.AUX -> aux.put(input.readText(), input.readText());
                case RdbFormat.SELECT -> database = database(input);
                case RdbFormat.RESIZE -> input.skipLengths(2);
                case RdbFormat.SLOT_INFO -> input.skipLengths(3);
                case RdbFormat.SLOT_IMPORT -> skipSlotImport();
                case RdbFormat.EXPIRE_MILLIS -> expireAtMillis = input.readLittleEndian(8);
                case RdbFormat.EXPIRE_SECONDS -> expireAtMillis = input.readLittleEndian(4) * 1000;
                case RdbFormat.IDLE -> input.skipLengths(1);
                case RdbFormat.FREQUENCY -> input.readByte();
                case RdbFormat.FUNCTION -> libraries.add(input.readString());
                default -> readKey(opcode, visitor);
            }
            opcode = input.readByte();
        }
    }

    /** Skips Valkey's record of a slot import: the migration's name and its slot ranges. */
    private void skipSlotImport() {
        if (startsWith(bytes, REDIS)) {
            throw new RdbFormatException("Metadata of modules are not supported", input.position());
        }
        input.readString();
        for (long ranges = input.readLength(); ranges > 0; ranges--) {
            input.skipLengths(2);
        }
    }

    /** The number after {@link RdbFormat#SELECT}. */
    static int database(RdbInput in) {
        long number = in.readLength();
        if (number >= MAX_DATABASES) {
            throw in.damaged("Database number " + number + " out of range");
        }
        return (int) number;
    }

    private void readKey(int type, KeyspaceVisitor visitor) {
        byte[] key = input.readString();
        if (RdbFormat.keyType(type) == KeyType.MODULE) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.NEWER,
                    "Key " + KeyName.of(key) + " is a value of a module, which the Java node cannot store");
        }
        Value value = new ValueReader(input, values).read(type);
        if (value != null) {
            visitor.entry(database, key, value, expireAtMillis);
        }
        expireAtMillis = KeyspaceVisitor.NO_EXPIRY;
    }

    private void verifyChecksum() {
        int length = input.position();
        long stored = input.readLittleEndian(8);
        if (stored != 0 && stored != Crc64.of(bytes, 0, length)) {
            throw new RdbFormatException("Wrong RDB checksum", length);
        }
    }
}
