package org.clusterarium.embeddednode.data.rdb;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.model.keyspace.KeyType;

/**
 * A value in a form that an older server, or another product, takes by RESTORE.
 *
 * @param payload for RESTORE
 * @param expiries of the fields of a hash that the payload does not have; HPEXPIREAT sets them
 */
public record PortableValue(byte[] payload, List<FieldExpiry> expiries) {
    /** @param atMillis Unix time */
    public record FieldExpiry(byte[] field, long atMillis) {}

    /**
     * Converts a value only if the server cannot take it as it is. A form that is not known here is passed on unread.
     *
     * @param dumped by any server
     * @param reads whether the server knows a version of the format
     * @throws RdbFormatException if the server cannot take the value, and this program cannot convert it
     */
    public static PortableValue of(byte[] dumped, IntPredicate reads) {
        int type = dumped[0] & 0xff;
        boolean isKnown = DumpPayload.isKnown(dumped);
        if (reads.test(isKnown ? RdbFormat.versionWith(type) : DumpPayload.version(dumped))) {
            return new PortableValue(isKnown ? DumpPayload.withOldestVersion(dumped) : dumped, List.of());
        }
        if (isArray(dumped)) {
            throw new RdbFormatException("An array has no older form", 0);
        }
        Value value = read(dumped);
        List<FieldExpiry> expiries = new ArrayList<>();
        if (value instanceof HashValue hash) {
            hash.forEachField((field, text) -> {
                if (hash.expireAt(field) != KeyspaceVisitor.NO_EXPIRY) {
                    expiries.add(new FieldExpiry(field, hash.expireAt(field)));
                }
            });
            expiries.forEach(expiry -> hash.persist(expiry.field()));
        }
        return new PortableValue(DumpPayload.of(value, false), expiries);
    }

    /** Whether only a server with the same module can take the value. */
    public static boolean isOfModule(byte[] dumped) {
        return RdbFormat.keyType(dumped[0] & 0xff) == KeyType.MODULE;
    }

    /** Whether it is an array of Redis 8.8, which no other type can stand for. */
    public static boolean isArray(byte[] dumped) {
        return dumped[0] == RdbFormat.TYPE_ARRAY && DumpPayload.isKnown(dumped);
    }

    /** Reads every form that the node stores, also hashes whose fields expire. */
    static Value read(byte[] dumped) {
        if (!DumpPayload.isKnown(dumped)) {
            throw new RdbFormatException("Value type " + (dumped[0] & 0xff) + " is newer than this program", 0);
        }
        ConfigStore config = new ConfigStore();
        config.set(Directives.ANSWER_AS, ServerVersion.REDIS_8_0);
        return DumpPayload.read(dumped, new Databases(1, false, () -> 0, config).values());
    }
}
