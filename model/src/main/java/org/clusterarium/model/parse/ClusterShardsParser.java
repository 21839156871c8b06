package org.clusterarium.model.parse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress.AnnouncedHost;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** Reads CLUSTER SHARDS, in RESP2 or RESP3, with fields in any order; unknown fields are ignored. */
public final class ClusterShardsParser {
    private static final ReplyReader READER = new ReplyReader("CLUSTER SHARDS");
    private static final FieldReader FIELD = READER.field();

    private ClusterShardsParser() {}

    /** @throws MalformedReplyException naming the reason */
    public static List<ShardReply> parse(NodeReply reply) {
        return READER.items("reply", reply).stream()
                .map(ClusterShardsParser::shard)
                .toList();
    }

    private static ShardReply shard(NodeReply reply) {
        Map<String, NodeReply> fields = READER.fields("shard", reply);
        List<NodeReply> bounds = READER.items("slots", fields.get("slots"));
        if (bounds.size() % 2 != 0) {
            throw FIELD.malformed("slots must come in pairs, found " + bounds.size());
        }
        List<SlotRange> ranges = new ArrayList<>();
        for (int i = 0; i < bounds.size(); i += 2) {
            int first = FIELD.slot(READER.number("slots", bounds.get(i)));
            int last = FIELD.slot(READER.number("slots", bounds.get(i + 1)));
            if (first > last) {
                throw FIELD.malformed("slot range runs backwards: " + first + "-" + last);
            }
            ranges.add(new SlotRange(first, last));
        }
        List<ShardReply.Member> members = READER.items("nodes", fields.get("nodes")).stream()
                .map(ClusterShardsParser::member)
                .toList();
        return new ShardReply(SlotSet.ofRanges(ranges), members);
    }

    private static ShardReply.Member member(NodeReply reply) {
        Map<String, NodeReply> fields = READER.fields("node", reply);
        return new ShardReply.Member(
                FIELD.nodeId(ReplyReader.text(fields, "id")),
                AnnouncedHost.of(ReplyReader.text(fields, "ip")),
                AnnouncedHost.of(ReplyReader.text(fields, "endpoint")),
                AnnouncedHost.of(ReplyReader.text(fields, "hostname")),
                port(fields, "port"),
                port(fields, "tls-port"),
                ReplyReader.text(fields, "role").equals("master"),
                fields.containsKey("replication-offset")
                        ? READER.number("replication-offset", fields.get("replication-offset"))
                        : 0,
                health(ReplyReader.text(fields, "health")));
    }

    private static ShardReply.Health health(String word) {
        return switch (word) {
            case "online" -> ShardReply.Health.ONLINE;
            case "failed", "fail" -> ShardReply.Health.FAILED;
            case "loading" -> ShardReply.Health.LOADING;
            default -> ShardReply.Health.OTHER;
        };
    }

    private static int port(Map<String, NodeReply> fields, String name) {
        NodeReply reply = fields.get(name);
        return reply == null ? 0 : FIELD.port(name, Long.toString(READER.number(name, reply)));
    }
}
