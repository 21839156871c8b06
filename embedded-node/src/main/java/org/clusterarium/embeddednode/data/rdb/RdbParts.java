package org.clusterarium.embeddednode.data.rdb;

import java.util.BitSet;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.data.keyspace.Keyspace;
import org.clusterarium.embeddednode.data.keyspace.Value;

/**
 * Writes an RDB image part by part ({@code rdbSaveRio}): first {@link #aux}, then the keys in any database order, then {@link #end}. The header is written before
 * the values are known, so it has the emulated server's RDB version. If any key is an array, it has that of Redis 8.8.
 */
public final class RdbParts implements DatasetParts {
    private final Keyspace sizes;
    private final RdbOutput out;
    private final BitSet announced = new BitSet();
    private int database = -1;
    private long checksum;

    /**
     * Begins an image.
     *
     * @param sizes provides the key counts, which are a hint for readers
     * @param compress whether long strings are compressed
     */
    public RdbParts(Keyspace sizes, boolean compress) {
        this.sizes = sizes;
        out = new RdbOutput(compress);
        int usual = version(sizes.values().limits().get(Directives.ANSWER_AS));
        byte[] magic = RdbFormat.magic(sizes.hasArrays() ? RdbFormat.versionWith(RdbFormat.TYPE_ARRAY) : usual);
        out.writeRaw(magic, 0, magic.length);
    }

    private static int version(ServerVersion writer) {
        return switch (writer) {
            case REDIS_7_0 -> RdbFormat.VERSION_OF_REDIS_7_0;
            case REDIS_8_0 -> RdbFormat.VERSION_OF_REDIS_7_4;
            case VALKEY_9_1 -> RdbFormat.VERSION_OF_VALKEY;
        };
    }

    /** Writes an AUX field; readers ignore fields that they do not know. */
    public void aux(String name, String value) {
        out.writeByte(RdbFormat.AUX);
        out.writeString(name);
        out.writeString(value);
    }

    @Override
    public void library(byte[] code) {
        RdbWriter.writeLibrary(out, code);
    }

    @Override
    public void entry(int db, byte[] key, Value value, long expireAtMillis) {
        if (db != database) {
            select(db);
        }
        RdbWriter.writeEntry(out, key, value, expireAtMillis);
    }

    private void select(int db) {
        database = db;
        out.writeByte(RdbFormat.SELECT);
        out.writeLength(db);
        if (!announced.get(db)) {
            announced.set(db);
            out.writeByte(RdbFormat.RESIZE);
            out.writeLength(sizes.size(db));
            out.writeLength(sizes.volatileSize(db));
        }
    }

    @Override
    public int pending() {
        return out.length();
    }

    @Override
    public byte[] take() {
        checksum = out.checksum(checksum);
        return out.drain();
    }

    @Override
    public void end() {
        out.writeByte(RdbFormat.END);
        out.writeLittleEndian(out.checksum(checksum), 8);
    }
}
