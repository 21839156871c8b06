package org.clusterarium.model.key;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A key's metadata, without its value.
 *
 * @param slot empty outside a cluster
 * @param node that has the key, or would have it
 * @param facts empty if there is no such key
 */
public record KeyDetails(KeyId key, OptionalInt slot, NodeAddress node, Optional<Facts> facts) {
    /**
     * The metadata of an existing key.
     *
     * @param typeName as the server calls it, such as {@code zset}, or a module's type
     * @param bytes memory usage, estimated from some of its elements
     * @param size elements, fields or entries; for a string, its length in bytes; -1 if the server does not report it
     * @param encoding how the server stores it, such as {@code listpack}
     * @param ttlMillis until it expires; empty for never
     */
    public record Facts(
            KeyType type, String typeName, long bytes, long size, String encoding, OptionalLong ttlMillis) {}
}
