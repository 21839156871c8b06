package org.clusterarium.simulator.survival;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.HashSlot;

/**
 * A command of the application. Its values are not kept, because they may be secret.
 *
 * @param name in capitals, with its sub-command
 * @param key the first one; empty if it has none
 * @param slot of that key; 0 if it has none
 */
public record Call(String name, String key, int slot, Kind kind) {
    private static final Set<String> SCRIPTS = Set.of("EVAL", "EVALSHA", "FCALL");
    private static final Set<String> ABOUT_CLUSTER = Set.of("CLUSTER SLOTS", "CLUSTER SHARDS", "CLUSTER NODES");

    /** What a command is for. */
    public enum Kind {
        /** May change a key. Scripts count as writes, unless they are sent as read-only. */
        WRITE,
        READ,
        /** Asks where the masters are. */
        TOPOLOGY,
        OTHER
    }

    static Call of(NodeCommand command, CommandTable table) {
        List<byte[]> keys = table.keys(command);
        if (keys.isEmpty()) {
            boolean asks = command.name().equals("SENTINEL") || ABOUT_CLUSTER.contains(command.words());
            return new Call(command.words().intern(), "", 0, asks ? Kind.TOPOLOGY : Kind.OTHER);
        }
        boolean writes = SCRIPTS.contains(command.name())
                || table.find(List.of(command.name(), command.text(1)))
                        .filter(known -> known.traits().contains("write"))
                        .isPresent();
        byte[] key = keys.getFirst();
        return new Call(
                command.words().intern(),
                new String(key, StandardCharsets.UTF_8),
                HashSlot.of(key),
                writes ? Kind.WRITE : Kind.READ);
    }

    boolean hasKey() {
        return kind == Kind.WRITE || kind == Kind.READ;
    }
}
