package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.clusterarium.model.topology.SlotRange;

/** CLUSTER SHARDS ({@code clusterReplyShards}). */
final class ShardsReply {
    private static final int FIELDS = 7;

    private final ClusterState state;

    ShardsReply(ClusterState state) {
        this.state = state;
    }

    void write(CommandCall call) {
        List<List<KnownNode>> shards = shards();
        call.reply().array(shards, shard -> shard(call.reply(), shard));
    }

    /**
     * Groups the nodes by shard. Servers after 7.0 keep a replaced master in its shard; 7.0 shows it as a separate shard.
     * Nodes without a shard id (7.0) are grouped by their master.
     */
    private List<List<KnownNode>> shards() {
        Map<String, List<KnownNode>> shards = new LinkedHashMap<>();
        boolean newer = state.config(Directives.ANSWER_AS).isNewerThanRedis7();
        for (KnownNode master : state.nodes()) {
            if (!master.isReplica()) {
                String shard = newer && !master.shardId.isEmpty() ? master.shardId : master.id.value();
                List<KnownNode> nodes = shards.computeIfAbsent(shard, id -> new ArrayList<>());
                nodes.add(master);
                nodes.addAll(master.replicas);
            }
        }
        return List.copyOf(shards.values());
    }

    private void shard(ReplyWriter reply, List<KnownNode> nodes) {
        boolean withId = state.config(Directives.ANSWER_AS).isValkey();
        reply.map(withId ? 3 : 2);
        reply.bulk("slots");
        List<SlotRange> ranges =
                nodes.stream().flatMap(node -> node.slots().ranges().stream()).toList();
        reply.array(ranges.size() * 2);
        for (SlotRange range : ranges) {
            reply.integer(range.first());
            reply.integer(range.last());
        }
        reply.bulk("nodes");
        reply.array(nodes, node -> node(reply, node));
        if (withId) {
            reply.field("id", nodes.get(0).shardId);
        }
    }

    private void node(ReplyWriter reply, KnownNode node) {
        boolean isSecured = state.config(Directives.TLS.cluster);
        boolean hasBothPorts = isSecured && node.address.otherPort() != 0;
        reply.map(FIELDS + (node.hostname.isEmpty() ? 0 : 1) + (hasBothPorts ? 1 : 0));
        reply.field("id", node.id.value());
        if (hasBothPorts) {
            reply.field("port", node.address.otherPort());
        }
        reply.field(isSecured ? "tls-port" : "port", node.address.port());
        reply.field("ip", node.address.ip());
        reply.field("endpoint", Endpoints.preferred(state, node));
        if (!node.hostname.isEmpty()) {
            reply.field("hostname", node.hostname);
        }
        long offset = node.equals(state.myself) ? state.env.replication().offset() : node.offset;
        reply.field("role", node.isReplica() ? "replica" : "master");
        reply.field("replication-offset", offset);
        reply.field("health", health(node, offset));
    }

    private static String health(KnownNode node, long offset) {
        if (node.isFailed()) {
            return "fail";
        }
        return node.isReplica() && offset == 0 ? "loading" : "online";
    }
}
