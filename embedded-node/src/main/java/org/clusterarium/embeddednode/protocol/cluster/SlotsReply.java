package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.clusterarium.model.topology.SlotRange;

/** CLUSTER SLOTS ({@code clusterReplyMultiBulkSlots}). */
final class SlotsReply {
    private final ClusterState state;

    SlotsReply(ClusterState state) {
        this.state = state;
    }

    void write(CommandCall call) {
        List<Owned> ranges = new ArrayList<>();
        for (KnownNode node : state.nodes()) {
            node.slots().ranges().forEach(range -> ranges.add(new Owned(range, node)));
        }
        ranges.sort((one, other) ->
                Integer.compare(one.range().first(), other.range().first()));
        call.reply().array(ranges.size());
        boolean isPlaintext = Endpoints.isPlaintext(state, call.client());
        ranges.forEach(owned -> range(call.reply(), owned, isPlaintext));
    }

    private record Owned(SlotRange range, KnownNode owner) {}

    private void range(ReplyWriter reply, Owned owned, boolean isPlaintext) {
        List<KnownNode> available =
                owned.owner().replicas.stream().filter(this::isAvailable).toList();
        reply.array(3 + available.size());
        reply.integer(owned.range().first());
        reply.integer(owned.range().last());
        node(reply, owned.owner(), isPlaintext);
        available.forEach(replica -> node(reply, replica, isPlaintext));
    }

    /** A replica that has data: clients may read from it. */
    private boolean isAvailable(KnownNode replica) {
        long offset = replica.equals(state.myself) ? state.env.replication().offset() : replica.offset;
        return !replica.isFailed() && offset != 0;
    }

    private void node(ReplyWriter reply, KnownNode node, boolean isPlaintext) {
        String type = Endpoints.type(state);
        boolean byName = type.equals(Endpoints.HOSTNAME);
        reply.array(4);
        if (type.equals(Endpoints.UNKNOWN)) {
            reply.nullBulk();
        } else {
            reply.bulk(Endpoints.preferred(state, node));
        }
        reply.integer(Endpoints.port(node, isPlaintext));
        reply.bulk(node.id.value());
        boolean includeIp = byName || type.equals(Endpoints.UNKNOWN);
        boolean includeHostname = !byName && !node.hostname.isEmpty();
        reply.map((includeIp ? 1 : 0) + (includeHostname ? 1 : 0));
        if (includeIp) {
            reply.bulk("ip");
            reply.bulk(node.address.ip());
        }
        if (includeHostname) {
            reply.bulk("hostname");
            reply.bulk(node.hostname);
        }
    }
}
