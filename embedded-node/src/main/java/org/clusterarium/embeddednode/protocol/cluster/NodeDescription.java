package org.clusterarium.embeddednode.protocol.cluster;

import java.util.Map;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;

/** The line of a node in CLUSTER NODES and nodes.conf ({@code clusterGenNodeDescription}). */
final class NodeDescription {
    /** A generous estimate of a line's length, for sizing buffers. */
    static final int LINE = 160;

    private final ClusterState state;

    NodeDescription(ClusterState state) {
        this.state = state;
    }

    String of(KnownNode node, Client client) {
        StringBuilder line = new StringBuilder(LINE);
        append(line, node, Endpoints.isPlaintext(state, client), "");
        return line.toString();
    }

    /** @param more what follows the address and host name */
    private void append(StringBuilder line, KnownNode node, boolean isPlaintext, String more) {
        line.append(node.id.value())
                .append(' ')
                .append(node.address.ip())
                .append(':')
                .append(Endpoints.port(node, isPlaintext))
                .append('@')
                .append(node.address.busPort());
        if (!node.hostname.isEmpty() || !more.isEmpty()) {
            line.append(',').append(node.hostname);
        }
        line.append(more).append(' ');
        FlagText.append(line, node.flags());
        line.append(' ')
                .append(node.master == null ? "-" : node.master.id.value())
                .append(' ')
                .append(node.pingSentMillis())
                .append(' ')
                .append(node.pongReceivedMillis())
                .append(' ')
                .append(Long.toUnsignedString(node.effectiveEpoch()))
                .append(' ')
                .append(node.isConnected() || node.has(BusFlags.MYSELF) ? "connected" : "disconnected");
        line.append(node.slots().words());
        if (node.has(BusFlags.MYSELF)) {
            openSlots(line, state.migrating, "->-");
            openSlots(line, state.importing, "-<-");
        }
    }

    private static void openSlots(StringBuilder line, Map<Integer, KnownNode> open, String arrow) {
        open.forEach((slot, peer) ->
                line.append(" [").append(slot).append(arrow).append(peer.id).append(']'));
    }

    /** All nodes, each line with a line end. */
    String ofAll(Client client) {
        boolean isPlaintext = Endpoints.isPlaintext(state, client);
        StringBuilder text = new StringBuilder(LINE * state.nodes().size());
        for (KnownNode node : state.nodes()) {
            append(text, node, isPlaintext, "");
            text.append('\n');
        }
        return text.toString();
    }

    /** The line of a node in nodes.conf, with its shard where the server knows any; empty for a node in handshake, which is not in it. */
    String inFile(KnownNode node) {
        if (node.inHandshake()) {
            return "";
        }
        boolean hasShard =
                !node.shardId.isEmpty() && state.config(Directives.ANSWER_AS).isNewerThanRedis7();
        StringBuilder line = new StringBuilder(LINE);
        append(line, node, false, hasShard ? ",shard-id=" + node.shardId : "");
        return line.append('\n').toString();
    }
}
