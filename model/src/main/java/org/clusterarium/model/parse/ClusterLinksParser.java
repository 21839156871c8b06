package org.clusterarium.model.parse;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.BusLink;

/** Reads CLUSTER LINKS, in RESP2 or RESP3; unknown fields are ignored. */
public final class ClusterLinksParser {
    private static final FieldReader FIELD = new FieldReader("CLUSTER LINKS", 0);

    /** Newer servers count the head of the send queue too, which is all that an empty one has. */
    private static final long EMPTY_QUEUE_BYTES = 48;

    private ClusterLinksParser() {}

    /** @throws MalformedReplyException naming the reason */
    public static List<BusLink> parse(NodeReply reply) {
        return FIELD.items("reply", reply).stream()
                .map(ClusterLinksParser::link)
                .toList();
    }

    private static BusLink link(NodeReply reply) {
        Map<String, NodeReply> fields = FIELD.fields("link", reply);
        long used = FIELD.number("send-buffer-used", fields.get("send-buffer-used"));
        return new BusLink(
                FIELD.nodeId(FieldReader.text(fields, "node")),
                FieldReader.text(fields, "direction").equals("to"),
                FIELD.number("create-time", fields.get("create-time")),
                used == EMPTY_QUEUE_BYTES ? 0 : used);
    }
}
