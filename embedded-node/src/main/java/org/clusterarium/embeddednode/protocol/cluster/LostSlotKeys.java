package org.clusterarium.embeddednode.protocol.cluster;

import java.util.List;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.command.Arguments;

/** Deletes the keys of slots that this node no longer owns ({@code delKeysInSlot}). */
final class LostSlotKeys {
    private static final int KEYS_PER_COMMAND = 1000;
    private static final byte[] DEL = Arguments.bytes("DEL");

    private LostSlotKeys() {}

    /** Deletes the keys of a slot, here and at replicas. */
    static void delete(ClusterState state, int slot) {
        NodeEnvironment env = state.env;
        List<byte[]> keys = env.keyspace().keysInSlot(slot, Integer.MAX_VALUE);
        env.keyspace().deleteSlot(slot);
        for (int from = 0; from < keys.size(); from += KEYS_PER_COMMAND) {
            List<byte[]> some = keys.subList(from, Math.min(keys.size(), from + KEYS_PER_COMMAND));
            byte[][] command = new byte[1 + some.size()][];
            command[0] = DEL;
            for (int i = 0; i < some.size(); i++) {
                command[i + 1] = some.get(i);
            }
            env.replication().propagate(0, command);
        }
    }
}
