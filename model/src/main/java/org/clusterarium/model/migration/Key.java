package org.clusterarium.model.migration;

import java.nio.charset.StandardCharsets;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.topology.HashSlot;

/**
 * A key of a database. Unlike {@link KeyId}, it does not escape its name for people.
 *
 * @param name its bytes, one character for each (ISO 8859-1), so that millions can be compared fast
 */
public record Key(int database, String name) implements NodeCommand.Word {
    public static Key of(int database, byte[] name) {
        return new Key(database, new String(name, StandardCharsets.ISO_8859_1));
    }

    @Override
    public byte[] bytes() {
        return name.getBytes(StandardCharsets.ISO_8859_1);
    }

    public int slot() {
        return HashSlot.of(bytes());
    }

    /** Returns the key with a human-readable, escaped name. */
    public KeyId id() {
        return KeyId.of(bytes(), database);
    }
}
