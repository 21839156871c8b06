package org.clusterarium.embeddednode.data.rdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException.Kind;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.keyspace.ValueSize;
import org.jspecify.annotations.Nullable;

/**
 * Reads an RDB file of any size key by key. Values are not decoded but provided as DUMP payloads. A higher RDB version than the known ones is no obstacle. Needs a few megabytes of memory, more only for a longer string.
 * Not thread-safe.
 */
public final class RdbFile {
    /** Part of a long value that is read at once. */
    private static final int PIECE_BYTES = 1 << 20;

    private static final int TYPICAL_NAME = 256;
    private static final int VERSION_BYTES = 2;
    private static final int FOOTER = VERSION_BYTES + Long.BYTES;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final String MODULE_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    private static final int MODULE_NAME_LENGTH = 9;
    private static final int MODULE_VERSION_BITS = 10;

    private static final int GZIP = 0x1f;

    private final boolean verifiesChecksum;
    private final FileInput in;
    /** The image that {@link #in} reads. */
    private final RdbSource image;
    /** The same image, for reading a value again that is too long for the buffer. */
    private final RdbSource longValues;

    private final ValueSkipper skipper;
    private final int version;
    private final Map<String, String> aux = new LinkedHashMap<>();
    private final List<String> functions = new ArrayList<>();
    private int database;
    private int type;
    private boolean isBlessed;
    private byte[] name = new byte[TYPICAL_NAME];
    private int nameLength;
    private final ValueSize size = new ValueSize();
    private long expireAtMillis = KeyspaceVisitor.NO_EXPIRY;
    /** The file offset of the current value. */
    private long valueStart;

    private long valueEnd;
    /** Where the file became unreadable. */
    private long failedAt = Long.MAX_VALUE;

    private final byte[] footer = new byte[FOOTER];

    private RdbFile(RdbSource source, boolean verifiesChecksum) throws IOException {
        byte[] head = new byte[Lz4Source.ENVELOPE_BYTES];
        head = Arrays.copyOf(head, source.readFully(0, head, 0, head.length));
        boolean isLz4 = Lz4Source.isEnvelope(head);
        this.image = isLz4 ? new Lz4Source(source) : source;
        this.longValues = isLz4 ? new Lz4Source(source) : source;
        // a compressed file has only the checksums of its frame
        this.verifiesChecksum = verifiesChecksum && !isLz4;
        this.in = new FileInput(image, isLz4 ? new byte[0] : head, this.verifiesChecksum);
        this.skipper = new ValueSkipper(in, size);
        if (in.peek() == GZIP) {
            throw new RdbFormatException(Kind.COMPRESSED, "The file is compressed");
        }
        requireNoCommand();
        this.version = RdbReader.version(in.readRaw(RdbFormat.MAGIC_LENGTH));
    }

    /**
     * Opens a file.
     *
     * @param verifiesChecksum whether to verify the checksum, which takes time
     * @throws RdbFormatException if it is no RDB file
     */
    public static RdbFile open(RdbSource source, boolean verifiesChecksum) throws IOException {
        try {
            return new RdbFile(source, verifiesChecksum);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Goes to the next key.
     *
     * @return false at the end
     * @throws RdbFormatException if the file is damaged, or has an unknown value type. Only the checksum distinguishes the two cases
     */
    public boolean next() throws IOException {
        try {
            try {
                return advance();
            } catch (RdbFormatException unread) {
                failedAt = offset();
                // Reports a newer format instead of damage if the checksum is right.
                boolean isIntact = image instanceof Lz4Source frame
                        ? frame.isIntact()
                        : verifiesChecksum && in.reachesChecksum(!RdbFormat.isKnown(version));
                throw isIntact ? new RdbFormatException(Kind.NEWER, String.valueOf(unread.getMessage())) : unread;
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Call it after the last key.
     *
     * @throws RdbFormatException if these keys are only the beginning of an append-only file: its preamble, or the base file in its folder
     */
    public void requireAllKeys() throws IOException {
        if ("1".equals(aux.get("aof-base"))) {
            throw new RdbFormatException(Kind.APPEND_ONLY, "The file is the base of an append-only file");
        }
        try {
            if (!(image instanceof Lz4Source)) {
                requireNoCommand();
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Throws if a command or a timestamp annotation comes next, which means that this is an append-only file. */
    private void requireNoCommand() {
        int next = in.peek();
        if (next == '*' || next == '#') {
            throw new RdbFormatException(Kind.APPEND_ONLY, "The file has commands at offset " + in.offset());
        }
    }

    private boolean advance() throws IOException {
        isBlessed = false;
        expireAtMillis = KeyspaceVisitor.NO_EXPIRY;
        while (true) {
            int opcode = in.readByte();
            switch (opcode) {
                case RdbFormat.AUX -> aux.put(in.readText(), in.readText());
                case RdbFormat.SELECT -> database = RdbReader.database(in);
                case RdbFormat.RESIZE -> in.skipLengths(2);
                case RdbFormat.SLOT_INFO -> in.skipLengths(3);
                case RdbFormat.SLOT_IMPORT -> skipSlotImport();
                case RdbFormat.HASH_TEMPLATE -> {
                    requireRedis("Commands inside a snapshot (opcode " + opcode + ") are not supported");
                    skipper.templates.read(in);
                }
                case RdbFormat.NO_EVICT -> {
                    requireRedis("Value type 241 is not supported");
                    isBlessed = true;
                }
                case RdbFormat.EXPIRE_MILLIS -> expireAtMillis = in.readLittleEndian(8);
                case RdbFormat.EXPIRE_SECONDS -> expireAtMillis = in.readLittleEndian(4) * 1000;
                case RdbFormat.IDLE -> in.skipLengths(1);
                case RdbFormat.FREQUENCY -> in.readByte();
                case RdbFormat.FUNCTION -> functions.add(in.readText());
                case RdbFormat.MODULE_AUX -> {
                    in.readUnsigned();
                    skipper.module();
                }
                case RdbFormat.END -> {
                    verifyChecksum();
                    return false;
                }
                default -> {
                    readKey(opcode);
                    return true;
                }
            }
        }
    }

    private void requireRedis(String otherwise) {
        if (version >= RdbFormat.VERSION_OF_VALKEY) {
            throw in.damaged(otherwise);
        }
    }

    private void skipSlotImport() {
        if (version < RdbFormat.VERSION_OF_VALKEY) {
            throw in.damaged("Metadata of modules are not supported");
        }
        in.skipString();
        for (long ranges = in.readLength(); ranges > 0; ranges--) {
            in.skipLengths(2);
        }
    }

    private void readKey(int opcode) {
        if (!RdbFormat.isKnown(opcode, version)) {
            throw in.damaged("Value type " + opcode + " is not supported");
        }
        type = opcode;
        readName();
        in.keep();
        skipper.skip(type);
        valueStart = skipper.start;
        valueEnd = in.offset();
        if (type == RdbFormat.TYPE_MODULE) {
            size.pack(valueEnd - valueStart, 0);
        }
    }

    private void readName() {
        nameLength = in.plainLength();
        if (nameLength < 0) {
            name = in.readString();
            nameLength = name.length;
            return;
        }
        if (nameLength > name.length) {
            name = new byte[nameLength];
        }
        System.arraycopy(in.bytes, in.position, name, 0, nameLength);
        in.position += nameLength;
    }

    private void verifyChecksum() throws IOException {
        long expected = verifiesChecksum ? in.checksum() : 0;
        // files before version 5 have no checksum, and 0 means that the server did not compute one
        long stored = version < 5 ? 0 : in.readLittleEndian(8);
        if (verifiesChecksum && stored != 0 && stored != expected) {
            throw in.damaged("Wrong RDB checksum");
        }
        if (image instanceof Lz4Source frame) {
            frame.finish();
        }
    }

    /** The AUX fields read so far, such as {@code used-mem}. */
    public Map<String, String> aux() {
        return Collections.unmodifiableMap(aux);
    }

    /** Code of the libraries of functions so far. */
    public List<String> functions() {
        return Collections.unmodifiableList(functions);
    }

    /** Number of the key's database. */
    public int database() {
        return database;
    }

    public byte[] key() {
        return Arrays.copyOf(name, nameLength);
    }

    public int keyLength() {
        return nameLength;
    }

    /** Copies the key's name without making an object. */
    public void key(byte[] into, int at) {
        System.arraycopy(name, 0, into, at, nameLength);
    }

    public KeyType type() {
        return RdbFormat.keyType(type);
    }

    /** The size statistics of the current value. The object is reused for the next key. */
    public ValueSize size() {
        return size;
    }

    /** How far the file has been read, in bytes. In a compressed file, it advances by whole blocks. */
    public long offset() {
        return Math.min(image instanceof Lz4Source frame ? frame.fileOffset() : in.offset(), failedAt);
    }

    /** Whether BLESS protects the key from eviction. A DUMP payload does not carry this mark. */
    public boolean isBlessed() {
        return isBlessed;
    }

    /** Whether the file's RDB version can have keys that are {@link #isBlessed blessed}. */
    public boolean canHaveBlessedKeys() {
        return version >= RdbFormat.VERSION_OF_REDIS_8_12 && version < RdbFormat.VERSION_OF_VALKEY;
    }

    public boolean expires() {
        return expireAtMillis != KeyspaceVisitor.NO_EXPIRY;
    }

    /** The key's expiry as Unix time; valid only if it {@link #expires}. */
    public long expireAtMillis() {
        return expireAtMillis;
    }

    /** The oldest RDB version whose servers can store the key as it is, with its mark. */
    public int keyVersion() {
        return Math.max(valueVersion(), isBlessed ? RdbFormat.VERSION_OF_REDIS_8_12 : 0);
    }

    private int valueVersion() {
        return RdbFormat.versionWith(type, version, skipper.longestListpack);
    }

    /** Bytes of the value in a DUMP payload. */
    public long valueBytes() {
        return skipper.template.names().length + valueEnd - valueStart;
    }

    /** The type in a DUMP payload, where a hash cannot refer to a template. */
    private int payloadType() {
        return switch (type) {
            case RdbFormat.TYPE_TEMPLATE_LISTPACK_REF -> RdbFormat.TYPE_TEMPLATE_LISTPACK;
            case RdbFormat.TYPE_TEMPLATE_ARRAY_REF -> RdbFormat.TYPE_TEMPLATE_ARRAY;
            default -> type;
        };
    }

    private void readAgain(long offset, byte[] into, int from, int length) throws IOException {
        if (longValues.readFully(offset, into, from, length) < length) {
            throw new IOException("the file has become shorter");
        }
    }

    /** The name of the value's module type; null for a built-in type. */
    public @Nullable String module() {
        if (type != RdbFormat.TYPE_MODULE) {
            return null;
        }
        long id = skipper.moduleId >>> MODULE_VERSION_BITS;
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < MODULE_NAME_LENGTH; i++) {
            name.append(MODULE_LETTERS.charAt((int) id & 63));
            id >>>= 6;
        }
        return name.reverse().toString();
    }

    /** The value if it is a string of at most {@code maxBytes} bytes in the file; otherwise null. */
    public byte @Nullable [] text(int maxBytes) {
        if (type != RdbFormat.TYPE_STRING || valueEnd - valueStart > maxBytes || !in.isKept()) {
            return null;
        }
        int from = in.indexOf(valueStart);
        return new RdbInput(in.bytes, from, from + (int) valueBytes()).readString();
    }

    /** The value as a DUMP payload. Only for values below 2 GB; see {@link #valueBytes}. Ask at most once for each key. */
    public byte[] payload() throws IOException {
        byte[] names = skipper.template.names();
        byte[] value = Arrays.copyOf(names, (int) valueBytes());
        if (in.isKept()) {
            System.arraycopy(in.bytes, in.indexOf(valueStart), value, names.length, value.length - names.length);
        } else {
            readAgain(valueStart, value, names.length, value.length - names.length);
        }
        return DumpPayload.of(payloadType(), valueVersion(), value, 0, value.length);
    }

    /** Sends a filled buffer and returns an empty one. */
    @FunctionalInterface
    public interface BufferSink {
        CommandBuffer send(CommandBuffer full) throws IOException;
    }

    /**
     * Writes the value as the payload argument of RESTORE.
     *
     * @param sink receives the filled buffers of a value that is too large to keep in memory
     * @return the buffer in which the argument ends
     */
    public CommandBuffer payload(CommandBuffer first, BufferSink sink) throws IOException {
        CommandBuffer to = first;
        to.beginWord(1 + valueBytes() + FOOTER);
        footer[0] = (byte) payloadType();
        to.part(footer, 0, 1);
        byte[] names = skipper.template.names();
        to.part(names, 0, names.length);
        long checksum = Crc64.of(Crc64.of(footer, 0, 1), names, 0, names.length);
        if (in.isKept()) {
            int from = in.indexOf(valueStart);
            int length = (int) (valueEnd - valueStart);
            checksum = Crc64.of(checksum, in.bytes, from, length);
            to.part(in.bytes, from, length);
        } else {
            byte[] piece = new byte[PIECE_BYTES];
            for (long at = valueStart; at < valueEnd; at += PIECE_BYTES) {
                int length = (int) Math.min(PIECE_BYTES, valueEnd - at);
                readAgain(at, piece, 0, length);
                checksum = Crc64.of(checksum, piece, 0, length);
                to.part(piece, 0, length);
                to = sink.send(to);
            }
        }
        footer[0] = (byte) valueVersion();
        LONG.set(footer, VERSION_BYTES, Crc64.of(checksum, footer, 0, VERSION_BYTES));
        to.part(footer, 0, FOOTER);
        to.endWord();
        return to;
    }
}
