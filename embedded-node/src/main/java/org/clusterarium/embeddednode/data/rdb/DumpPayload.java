package org.clusterarium.embeddednode.data.rdb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.clusterarium.model.keyspace.ValueSize;

/** The payload format of DUMP and RESTORE: a value, the RDB version and a checksum ({@code createDumpPayload}, {@code verifyDumpPayload}). */
public final class DumpPayload {
    private static final int VERSION_BYTES = 2;
    private static final int CHECKSUM_BYTES = 8;
    private static final int FOOTER = VERSION_BYTES + CHECKSUM_BYTES;

    private DumpPayload() {}

    /** The payload of a value; {@code compress} is the {@code rdbcompression} setting. */
    public static byte[] of(Value value, boolean compress) {
        RdbOutput out = new RdbOutput(compress);
        out.writeByte(ValueWriter.type(value));
        new ValueWriter(out).write(value);
        return withFooter(out, ValueWriter.version(value));
    }

    /** The payload of a stream for Redis 5.0 to 6.2. */
    static byte[] ofOldStream(StreamValue stream) {
        RdbOutput out = new RdbOutput();
        out.writeByte(RdbFormat.TYPE_STREAM_1);
        new ValueWriter(out).writeStream(stream, false);
        return withFooter(out, RdbFormat.VERSION_WRITTEN);
    }

    /** The payload of a value's bytes from an RDB file, marked with the given RDB version. */
    static byte[] of(int type, int version, byte[] body, int from, int length) {
        ByteBuffer payload = ByteBuffer.allocate(1 + length + FOOTER).order(ByteOrder.LITTLE_ENDIAN);
        payload.put((byte) type).put(body, from, length).putShort((short) version);
        return payload.putLong(Crc64.of(payload.array(), 0, payload.position())).array();
    }

    /** The payload marked with the oldest RDB version that has its type. Servers refuse newer versions even for types that they know. */
    static byte[] withOldestVersion(byte[] payload) {
        return of(payload[0] & 0xff, oldestVersion(payload), payload, 1, payload.length - 1 - FOOTER);
    }

    /** The oldest RDB version that a payload of a known type can be marked with. */
    static int oldestVersion(byte[] payload) {
        int type = payload[0] & 0xff;
        int oldest = RdbFormat.versionWith(type);
        boolean hasListpacks = oldest >= RdbFormat.VERSION_OF_REDIS_7_0 && oldest < RdbFormat.VERSION_OF_REDIS_8_8;
        if (!hasListpacks || !RdbFormat.mayHaveShortBackLengths(version(payload))) {
            return oldest;
        }
        ValueSkipper skipper = new ValueSkipper(body(payload), new ValueSize());
        skipper.skip(type);
        return RdbFormat.versionWith(type, version(payload), skipper.longestListpack);
    }

    /** The value of a payload, without its type. */
    static RdbInput body(byte[] payload) {
        return new RdbInput(payload, 1, payload.length - FOOTER);
    }

    /** The payload of a string, not compressed. */
    public static byte[] ofText(byte[] text) {
        return ofText(text, RdbFormat.VERSION_WRITTEN);
    }

    /** The payload of a string as a server with this version of the RDB format would dump it. Strings are the same in all versions. */
    public static byte[] ofText(byte[] text, int version) {
        RdbOutput out = new RdbOutput();
        out.writeByte(RdbFormat.TYPE_STRING);
        out.writeBlob(text);
        return withFooter(out, version);
    }

    /** The payload of FUNCTION DUMP for the given library code. */
    public static byte[] ofFunctions(List<byte[]> libraries, boolean compress) {
        RdbOutput out = new RdbOutput(compress);
        libraries.forEach(code -> RdbWriter.writeLibrary(out, code));
        return withFooter(out, libraries.isEmpty() ? RdbFormat.VERSION_WRITTEN : RdbFormat.VERSION_OF_REDIS_7_0);
    }

    /**
     * The code of the libraries in an intact payload of FUNCTION DUMP.
     *
     * @throws RdbFormatException if it holds something else
     */
    public static List<byte[]> functions(byte[] payload) {
        RdbInput in = new RdbInput(payload, 0, payload.length - FOOTER);
        List<byte[]> libraries = new ArrayList<>();
        while (in.remaining() > 0) {
            if (in.readByte() != RdbFormat.FUNCTION) {
                throw in.damaged("Not a library of functions");
            }
            libraries.add(in.readString());
        }
        return libraries;
    }

    private static byte[] withFooter(RdbOutput out, int version) {
        out.writeLittleEndian(version, VERSION_BYTES);
        out.writeLittleEndian(out.checksum(), CHECKSUM_BYTES);
        return out.toArray();
    }

    /** Whether the checksum is correct and the given server version can read the payload's RDB version. */
    public static boolean isIntact(byte[] payload, ServerVersion reader) {
        if (payload.length < FOOTER) {
            return false;
        }
        RdbInput footer = new RdbInput(payload, payload.length - FOOTER);
        long version = footer.readLittleEndian(VERSION_BYTES);
        return RdbFormat.isReadable(version, reader)
                && footer.readLittleEndian(CHECKSUM_BYTES) == Crc64.of(payload, 0, payload.length - CHECKSUM_BYTES);
    }

    /** Whether every server from 7.0 on accepts this intact payload, so that it can go to replicas and the AOF unchanged. */
    public static boolean isWidelyReadable(byte[] payload) {
        return version(payload) <= RdbFormat.VERSION_OF_REDIS_7_0;
    }

    /** The version of the format that an intact payload names. */
    static int version(byte[] payload) {
        return (int) new RdbInput(payload, payload.length - FOOTER).readLittleEndian(VERSION_BYTES);
    }

    /** Whether this program knows the RDB type of the value in an intact payload. */
    static boolean isKnown(byte[] payload) {
        return RdbFormat.isKnown(payload[0] & 0xff, version(payload));
    }

    /** Whether this program knows all value types of the given RDB version. */
    public static boolean isKnown(int version) {
        return RdbFormat.isKnown(version);
    }

    /**
     * The value of an intact payload.
     *
     * @throws RdbFormatException if the body is damaged, or of a kind not kept here
     */
    public static Value read(byte[] payload, ValueFactory values) {
        RdbInput in = new RdbInput(payload, 0, payload.length - FOOTER);
        Value value = new ValueReader(in, values).read(in.readByte());
        if (in.remaining() > 0 || value == null) {
            throw in.damaged("Payload without a value or with bytes after it");
        }
        return value;
    }
}
