package org.clusterarium.embeddednode.data.rdb;

import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.keyspace.Value;

/** Builds an RDB image ({@code rdbSaveRio}): first {@link #aux}, then the keys by ascending database, then {@link #finish}. */
public final class RdbWriter implements KeyspaceVisitor {
    private final RdbOutput image = new RdbOutput();
    private RdbOutput database;
    private int databaseNumber = -1;
    private long keys;
    private long keysWithExpiry;

    private int version = RdbFormat.VERSION_WRITTEN;

    /**
     * Starts an image.
     *
     * @param compress whether long strings are compressed ({@code rdbcompression})
     */
    public RdbWriter(boolean compress) {
        database = new RdbOutput(compress);
        byte[] magic = RdbFormat.magic(version);
        image.writeRaw(magic, 0, magic.length);
    }

    /** Writes an AUX field; readers ignore fields that they do not know. */
    public void aux(String name, String value) {
        image.writeByte(RdbFormat.AUX);
        image.writeString(name);
        image.writeString(value);
    }

    /** Writes a function library; call it before the first key. Libraries need RDB version 10, as the streams written here do. */
    public void library(byte[] code) {
        writeLibrary(image, code);
        version = RdbFormat.VERSION_OF_REDIS_7_0;
    }

    static void writeLibrary(RdbOutput out, byte[] code) {
        out.writeByte(RdbFormat.FUNCTION);
        out.writeString(code);
    }

    @Override
    public void entry(int db, byte[] key, Value value, long expireAtMillis) {
        beginKey(db, expireAtMillis);
        writeEntry(database, key, value, expireAtMillis);
        version = Math.max(version, ValueWriter.version(value));
    }

    /** The whole image with its checksum. */
    public byte[] finish() {
        endDatabase();
        image.overwrite(0, RdbFormat.magic(version));
        image.writeByte(RdbFormat.END);
        image.writeLittleEndian(image.checksum(), 8);
        return image.toArray();
    }

    /** Expiry, type, key and value ({@code rdbSaveKeyValuePair}). */
    static void writeEntry(RdbOutput out, byte[] key, Value value, long expireAtMillis) {
        if (expireAtMillis != NO_EXPIRY) {
            out.writeByte(RdbFormat.EXPIRE_MILLIS);
            out.writeLittleEndian(expireAtMillis, 8);
        }
        out.writeByte(ValueWriter.type(value));
        out.writeString(key);
        new ValueWriter(out).write(value);
    }

    private void beginKey(int db, long expireAtMillis) {
        if (db != databaseNumber) {
            endDatabase();
            databaseNumber = db;
        }
        keys++;
        if (expireAtMillis != NO_EXPIRY) {
            keysWithExpiry++;
        }
    }

    private void endDatabase() {
        if (keys == 0) {
            return;
        }
        image.writeByte(RdbFormat.SELECT);
        image.writeLength(databaseNumber);
        image.writeByte(RdbFormat.RESIZE);
        image.writeLength(keys);
        image.writeLength(keysWithExpiry);
        image.append(database);
        database = database.emptyCopy();
        keys = 0;
        keysWithExpiry = 0;
    }
}
