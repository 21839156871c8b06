package org.clusterarium.model.parse;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.AnnouncedHost;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** One shard of a CLUSTER SHARDS reply (redis 7 and newer, Valkey). */
public record ShardReply(SlotSet slots, List<Member> members) {
    private static final FieldReader FIELD = new FieldReader("CLUSTER SHARDS", 0);

    public ShardReply {
        members = List.copyOf(members);
    }

    /** Converts the shards to a topology like that of CLUSTER NODES, without epochs and open slots. */
    public static ClusterTopology topology(List<ShardReply> shards) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (ShardReply shard : shards) {
            Optional<NodeId> master = shard.members.stream()
                    .filter(Member::master)
                    .map(Member::id)
                    .findFirst();
            shard.members.forEach(member -> nodes.add(shard.node(member, master)));
        }
        return new ClusterTopology(Shape.CLUSTER, nodes);
    }

    private ClusterNode node(Member member, Optional<NodeId> master) {
        Set<NodeFlag> flags = EnumSet.of(member.master() ? NodeFlag.MASTER : NodeFlag.REPLICA);
        if (member.health() == Health.FAILED) {
            flags.add(NodeFlag.FAIL);
        }
        return new ClusterNode(
                member.id(),
                new NodeAddress(member.ip(), member.port() == 0 ? member.tlsPort() : member.port(), 0),
                member.hostname(),
                flags,
                member.master() ? Optional.empty() : master,
                0,
                0,
                0,
                member.health() != Health.FAILED,
                member.master() ? slots : SlotSet.EMPTY,
                List.of());
    }

    /** Health as the answering node sees it. */
    public enum Health {
        ONLINE,
        FAILED,
        LOADING,
        /** A word that this version does not know. */
        OTHER
    }

    /**
     * @param hostname empty if none is announced
     * @param port 0 if the node has only a TLS port
     * @param tlsPort 0 if the node has none
     * @param replicationOffset bytes
     */
    public record Member(
            NodeId id,
            String ip,

            String hostname,
            int port,
            int tlsPort,
            boolean master,
            long replicationOffset,
            Health health) {}

    /**
     * Reads the reply, with fields in any order; unknown fields are ignored.
     *
     * @throws MalformedReplyException naming the reason
     */
    public static List<ShardReply> parse(NodeReply reply) {
        return FIELD.items("reply", reply).stream().map(ShardReply::shard).toList();
    }

    private static ShardReply shard(NodeReply reply) {
        Map<String, NodeReply> fields = FIELD.fields("shard", reply);
        List<NodeReply> bounds = FIELD.items("slots", fields.get("slots"));
        if (bounds.size() % 2 != 0) {
            throw FIELD.malformed("slots must come in pairs, found " + bounds.size());
        }
        List<SlotRange> ranges = new ArrayList<>();
        for (int i = 0; i < bounds.size(); i += 2) {
            ranges.add(FIELD.range(FIELD.number("slots", bounds.get(i)), FIELD.number("slots", bounds.get(i + 1))));
        }
        List<Member> members = FIELD.items("nodes", fields.get("nodes")).stream()
                .map(ShardReply::member)
                .toList();
        return new ShardReply(SlotSet.ofRanges(ranges), members);
    }

    private static Member member(NodeReply reply) {
        Map<String, NodeReply> fields = FIELD.fields("node", reply);
        return new Member(
                FIELD.nodeId(FieldReader.text(fields, "id")),
                AnnouncedHost.of(FieldReader.text(fields, "ip")),
                AnnouncedHost.of(FieldReader.text(fields, "hostname")),
                port(fields, "port"),
                port(fields, "tls-port"),
                FieldReader.text(fields, "role").equals("master"),
                fields.containsKey("replication-offset")
                        ? FIELD.number("replication-offset", fields.get("replication-offset"))
                        : 0,
                health(FieldReader.text(fields, "health")));
    }

    private static Health health(String word) {
        return switch (word) {
            case "online" -> Health.ONLINE;
            case "failed", "fail" -> Health.FAILED;
            case "loading" -> Health.LOADING;
            default -> Health.OTHER;
        };
    }

    private static int port(Map<String, NodeReply> fields, String name) {
        NodeReply reply = fields.get(name);
        return reply == null ? 0 : FIELD.port(name, FIELD.number(name, reply));
    }
}
