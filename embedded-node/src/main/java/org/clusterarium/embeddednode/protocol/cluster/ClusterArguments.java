package org.clusterarium.embeddednode.protocol.cluster;

import static org.clusterarium.embeddednode.data.command.CommandError.refuseIf;

import java.nio.charset.StandardCharsets;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Reads arguments of CLUSTER as cluster.c does. */
final class ClusterArguments {
    private ClusterArguments() {}

    /** A slot ({@code getSlotOrReply}). */
    static int slot(byte[] argument) {
        long slot = Arguments.integerOr(argument, -1);
        refuseIf(slot < 0 || slot >= HashSlot.COUNT, "ERR Invalid or out of range slot");
        return (int) slot;
    }

    /** The node of that id, null if there is none. */
    static @Nullable KnownNode find(ClusterState state, byte[] argument) {
        String text = new String(argument, StandardCharsets.ISO_8859_1);
        return NodeId.isValid(text) ? state.node(new NodeId(text)) : null;
    }

    static KnownNode node(ClusterState state, byte[] argument) {
        KnownNode node = find(state, argument);
        if (node == null) {
            throw new CommandError("ERR Unknown node " + Arguments.text(argument));
        }
        return node;
    }
}
