package org.clusterarium.model.observe;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Listing;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;

/**
 * Which server a connection has reached, as the server says at the start of the connection. A fact that it does not tell is empty.
 *
 * @param runId changes with each start of the process
 * @param nodeId of a cluster node or a Sentinel; it outlasts a restart
 * @param lineage the replication ids of a server, or the run ids of the masters that a Sentinel monitors
 * @param port on which the server listens, which differs from the dialled port behind a port forward; 0 if unknown
 * @param uptimeSeconds as the server rounds it, up to a second too much
 * @param isComplete whether the server has told all that its peers can know it by. A replica has no history before its first sync
 */
public record ServerIdentity(
        String runId,
        String nodeId,
        Set<String> lineage,
        boolean isMaster,
        long port,
        long uptimeSeconds,
        boolean isComplete) {
    /** Of a proxy, or of a server that refuses the questions. */
    public static final ServerIdentity UNKNOWN = new ServerIdentity("", "", Set.of(), false, 0, Long.MAX_VALUE, false);

    /** Of a server that refuses nearly all commands for now, because it is busy or wants a login. The refusal is all that its connection can bring. */
    static final ServerIdentity UNAVAILABLE = new ServerIdentity("", "", Set.of(), false, -1, Long.MAX_VALUE, false);

    /** Servers before 7.0 take one section at a time. */
    public static final List<NodeCommand> QUESTIONS = List.of(
            NodeCommand.of("INFO", "server"), NodeCommand.of("CLUSTER", "MYID"), NodeCommand.of("INFO", "replication"));

    /** For an address that a Sentinel lists as another Sentinel. Before 6.2, a Sentinel does not tell its id. */
    public static final List<NodeCommand> SENTINEL_QUESTIONS = List.of(
            NodeCommand.of("INFO", "server"),
            NodeCommand.of("SENTINEL", "MYID"),
            NodeCommand.of("SENTINEL", "MASTERS"));

    /** @param replies to {@link #QUESTIONS} or {@link #SENTINEL_QUESTIONS} */
    public static ServerIdentity of(List<NodeReply> replies) {
        if (replies.get(0) instanceof NodeReply.Error refusal
                && Set.of("BUSY", "NOAUTH").contains(refusal.code())) {
            return UNAVAILABLE;
        }
        InfoReply server = info(replies.get(0));
        InfoReply replication = info(replies.get(2));
        String nodeId = replies.get(1).text().filter(NodeId::isValid).orElse("");
        Set<String> lineage = new HashSet<>();
        for (String field : List.of("master_replid", "master_replid2")) {
            replication.text(field).filter(id -> !id.matches("0*")).ifPresent(lineage::add);
        }
        for (NodeReply master : replies.get(2).items()) {
            Map<String, NodeReply> fields = master.fields();
            Optional.ofNullable(fields.get("runid")).flatMap(NodeReply::text).ifPresent(lineage::add);
        }
        lineage.remove("");
        String runId = server.text("run_id").orElse("");
        boolean isMaster = replication.text("role").orElse("").equals("master");
        boolean isInSync =
                isMaster || replication.text("master_link_status").orElse("").equals("up");
        boolean isStandalone = server.text("redis_mode")
                .or(() -> server.text("server_mode"))
                .orElse("")
                .equals("standalone");
        return new ServerIdentity(
                runId,
                nodeId,
                Set.copyOf(lineage),
                isMaster,
                server.number("tcp_port").orElse(0),
                server.number("uptime_in_seconds").orElse(Long.MAX_VALUE),
                !nodeId.isEmpty() || isStandalone && isInSync && !runId.isEmpty() && !lineage.isEmpty());
    }

    /** A malformed reply tells nothing. The first poll reports it. */
    private static InfoReply info(NodeReply reply) {
        try {
            return InfoReply.of(reply);
        } catch (MalformedReplyException unreadable) {
            return InfoReply.parse("");
        }
    }

    /** Whether the server has told anything by which to recognise it. */
    public boolean isKnown() {
        return !runId.isEmpty() || !nodeId.isEmpty();
    }

    /** Whether both are the same process, or the same node after a restart. */
    public boolean isSame(ServerIdentity other) {
        return !runId.isEmpty() && runId.equals(other.runId) || !nodeId.isEmpty() && nodeId.equals(other.nodeId);
    }

    /** Whether the process can have started within so many seconds. */
    boolean startedWithin(long seconds) {
        return uptimeSeconds - 1 <= seconds;
    }

    /** Whether the server is a member by the facts of this listing: by its node id in a cluster, otherwise by its run id or its place in the replication. */
    boolean isMemberBy(Listing listing) {
        if (listing.view().has(Capability.BUS)) {
            return !nodeId.isEmpty() && listing.view().node(new NodeId(nodeId)).isPresent();
        }
        Set<String> marks = Stream.concat(Stream.of(runId, nodeId), lineage.stream())
                .filter(mark -> !mark.isEmpty())
                .collect(Collectors.toSet());
        return !Collections.disjoint(marks, listing.histories()) || !Collections.disjoint(marks, listing.processes());
    }

    /** Names the server in a message. */
    String text() {
        return !nodeId.isEmpty() ? "node id " + nodeId : runId.isEmpty() ? "no id" : "run id " + runId;
    }
}
