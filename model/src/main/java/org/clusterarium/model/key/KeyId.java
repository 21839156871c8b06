package org.clusterarium.model.key;

import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.HashSlot;

/**
 * A key of a database.
 *
 * @param name as a user types it; it is kept as {@link KeyName#exact} writes it
 * @param database 0 in most clusters
 */
public record KeyId(String name, int database) {
    public KeyId {
        name = KeyName.exact(KeyName.bytes(name));
    }

    public static KeyId of(byte[] key, int database) {
        return new KeyId(KeyName.exact(key), database);
    }

    public byte[] bytes() {
        return KeyName.bytes(name);
    }

    public int slot() {
        return HashSlot.of(bytes());
    }
}
