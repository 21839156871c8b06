package org.clusterarium.app.engine.operation.step;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;

/** Queries a Sentinel for its own INFO and its view of one master. */
record SentinelQuery(NodeAddress sentinel, String name) {
    private static final NodeReply EMPTY = new NodeReply.Array(List.of());

    List<Question> questions() {
        return List.of(
                question("INFO"),
                question("SENTINEL", "MASTERS"),
                question("SENTINEL", "SLAVES", name),
                question("SENTINEL", "SENTINELS", name));
    }

    private Question question(String command, String... words) {
        return new Question(sentinel, NodeCommand.of(command, words));
    }

    /** The Sentinel's report on the master; empty if it does not monitor it, or does not answer. */
    static Optional<MasterReport> master(List<NodeReply> replies, String name) {
        Map<String, String> fields = replies.get(1) instanceof NodeReply.Array
                ? SentinelReplyParser.masters(replies.get(1)).getOrDefault(name, Map.of())
                : Map.of();
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of(SentinelReplyParser.master(fields, listed(replies.get(2)), listed(replies.get(3))));
    }

    private static NodeReply listed(NodeReply reply) {
        return reply instanceof NodeReply.Array ? reply : EMPTY;
    }
}
