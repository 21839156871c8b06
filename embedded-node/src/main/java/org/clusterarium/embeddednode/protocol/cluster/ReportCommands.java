package org.clusterarium.embeddednode.protocol.cluster;

import static org.clusterarium.embeddednode.data.command.InfoSections.field;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.clusterarium.model.topology.HashSlot;

/** The read-only sub-commands of CLUSTER. */
final class ReportCommands {
    private final ClusterCore core;
    private final ClusterState state;

    ReportCommands(ClusterCore core) {
        this.core = core;
        this.state = core.state();
    }

    void nodes(CommandCall call) {
        call.reply().verbatim(core.description().ofAll(call.client()));
    }

    void myId(CommandCall call) {
        call.reply().bulk(state.myself.id.value());
    }

    void myShardId(CommandCall call) {
        call.reply().bulk(state.myself.shardId);
    }

    void info(CommandCall call) {
        Tally tally = state.tally();
        StringBuilder text = new StringBuilder(512);
        field(text, "cluster_state", state.ok ? "ok" : "fail");
        field(text, "cluster_slots_assigned", tally.assignedSlots());
        field(text, "cluster_slots_ok", tally.assignedSlots() - tally.suspectedSlots() - tally.failedSlots());
        field(text, "cluster_slots_pfail", tally.suspectedSlots());
        field(text, "cluster_slots_fail", tally.failedSlots());
        if (state.config(Directives.ANSWER_AS).isValkey()) {
            countNodes(text);
        }
        field(text, "cluster_known_nodes", state.nodes().size());
        field(text, "cluster_size", state.size);
        field(text, "cluster_current_epoch", Long.toUnsignedString(state.currentEpoch));
        field(text, "cluster_my_epoch", Long.toUnsignedString(state.myself.effectiveEpoch()));
        state.counters.appendTo(text);
        field(text, "total_cluster_links_buffer_limit_exceeded", 0);
        call.reply().verbatim(text.toString());
    }

    private void countNodes(StringBuilder text) {
        field(text, "cluster_nodes_pfail", count(node -> node.isSuspected() && !node.isFailed()));
        field(text, "cluster_nodes_fail", count(KnownNode::isFailed));
        field(text, "cluster_voting_nodes_pfail", count(node -> votes(node) && node.isSuspected() && !node.isFailed()));
        field(text, "cluster_voting_nodes_fail", count(node -> votes(node) && node.isFailed()));
    }

    private static boolean votes(KnownNode node) {
        return node.isMaster() && node.slotCount() > 0;
    }

    private long count(Predicate<KnownNode> which) {
        return state.nodes().stream().filter(which).count();
    }

    void links(CommandCall call) {
        ReplyWriter reply = call.reply();
        List<ClusterLink> links = new ArrayList<>();
        for (KnownNode node : state.nodes()) {
            if (node.link != null) {
                links.add(node.link);
            }
            if (node.inboundLink != null) {
                links.add(node.inboundLink);
            }
        }
        reply.array(links, link -> link(reply, link));
    }

    private static void link(ReplyWriter reply, ClusterLink link) {
        KnownNode node = link.node;
        reply.map(6);
        reply.field("direction", link.inbound ? "from" : "to");
        reply.field("node", node == null ? "" : node.id.value());
        reply.field("create-time", link.createdMillis);
        reply.field("events", "r");
        reply.field("send-buffer-allocated", 0);
        reply.field("send-buffer-used", 0);
    }

    void keySlot(CommandCall call) {
        call.reply().integer(HashSlot.of(call.args()[2]));
    }

    void countKeys(CommandCall call) {
        long slot = Arguments.integer(call.args()[2]);
        if (slot < 0 || slot >= HashSlot.COUNT) {
            throw new CommandError("ERR Invalid slot");
        }
        call.reply().integer(state.env.keyspace().countKeysInSlot((int) slot));
    }

    void getKeys(CommandCall call) {
        long slot = Arguments.integer(call.args()[2]);
        long maxKeys = Arguments.integer(call.args()[3]);
        if (slot < 0 || slot >= HashSlot.COUNT || maxKeys < 0) {
            throw new CommandError("ERR Invalid slot or number of keys");
        }
        List<byte[]> keys = state.env.keyspace().keysInSlot((int) slot, (int) Math.min(maxKeys, Integer.MAX_VALUE));
        call.reply().array(keys, call.reply()::bulk);
    }

    void replicas(CommandCall call) {
        KnownNode master = ClusterArguments.node(state, call.args()[2]);
        if (master.isReplica()) {
            throw new CommandError("ERR The specified node is not a master");
        }
        call.reply()
                .array(
                        master.replicas,
                        replica -> call.reply().bulk(core.description().of(replica, call.client())));
    }

    void failureReports(CommandCall call) {
        KnownNode node = ClusterArguments.node(state, call.args()[2]);
        call.reply().integer(core.failures().reports(node));
    }
}
