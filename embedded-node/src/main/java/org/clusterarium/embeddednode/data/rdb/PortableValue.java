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
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.model.keyspace.KeyType;

/**
 * A value in a form that RESTORE accepts on an older server or another product.
 *
 * @param payload the payload for RESTORE
 * @param expiries hash field expiries that the payload lacks; set them with HPEXPIREAT
 */
public record PortableValue(byte[] payload, List<FieldExpiry> expiries) {
    /**
     * The expiry of one hash field.
     *
     * @param atMillis Unix time
     */
    public record FieldExpiry(byte[] field, long atMillis) {}

    /**
     * Converts a payload only if the target server cannot read it as it is. An unknown RDB type is passed on unchanged.
     *
     * @param dumped a DUMP payload from any server
     * @param reads whether the target reads a given RDB version
     * @throws RdbFormatException if the target cannot read the value, and this program cannot convert it
     */
    public static PortableValue of(byte[] dumped, IntPredicate reads) {
        boolean isKnown = DumpPayload.isKnown(dumped);
        if (reads.test(isKnown ? DumpPayload.oldestVersion(dumped) : DumpPayload.version(dumped))) {
            return new PortableValue(isKnown ? DumpPayload.withOldestVersion(dumped) : dumped, List.of());
        }
        if (isKnown) {
            requireOlderForm(dumped);
        }
        Value value = read(dumped);
        if (value instanceof StreamValue stream && !reads.test(RdbFormat.VERSION_OF_REDIS_7_0)) {
            if (!reads.test(RdbFormat.VERSION_WRITTEN)) {
                throw new RdbFormatException("A stream needs Redis 5.0 or newer", 0);
            }
            return new PortableValue(DumpPayload.ofOldStream(stream), List.of());
        }
        List<FieldExpiry> expiries = new ArrayList<>();
        if (value instanceof HashValue hash) {
            hash.forEachField((field, text) -> {
                if (hash.expireAt(field) != KeyspaceVisitor.NO_EXPIRY) {
                    expiries.add(new FieldExpiry(field, hash.expireAt(field)));
                }
            });
            expiries.forEach(expiry -> hash.persist(expiry.field()));
        }
        return new PortableValue(DumpPayload.withOldestVersion(DumpPayload.of(value, false)), expiries);
    }

    private static void requireOlderForm(byte[] dumped) {
        String value = switch (RdbFormat.keyType(dumped[0] & 0xff)) {
            case ARRAY -> "An array";
            case BITMAP -> "A bitmap";
            case PATH_HASH -> "A path hash";
            default -> hasMemberExpiringBefore(dumped, Long.MAX_VALUE) ? "A set whose members expire" : "";
        };
        if (!value.isEmpty()) {
            throw new RdbFormatException(value + " has no older form", 0);
        }
    }

    private static boolean hasMemberExpiringBefore(byte[] dumped, long millis) {
        return SetMember.isTypeOf(dumped[0])
                && SetMember.read(DumpPayload.body(dumped), dumped[0]).stream()
                        .anyMatch(member -> member.expires() && member.expireAtMillis() < millis);
    }

    /** Whether the value is a hash with a field, or a set with a member, that expires before this Unix time. */
    public static boolean hasFieldExpiringBefore(byte[] dumped, long millis) {
        if (!DumpPayload.isKnown(dumped)) {
            return false;
        }
        return RdbFormat.keyType(dumped[0] & 0xff) == KeyType.HASH
                ? of(dumped, version -> false).expiries().stream().anyMatch(expiry -> expiry.atMillis() < millis)
                : hasMemberExpiringBefore(dumped, millis);
    }

    /** Whether the value has a module type, which only a server with the same module can restore. */
    public static boolean isModuleValue(byte[] dumped) {
        return RdbFormat.keyType(dumped[0] & 0xff) == KeyType.MODULE;
    }

    /** Whether the value is a Redis 8.8 array, which cannot be converted to another type. */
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
