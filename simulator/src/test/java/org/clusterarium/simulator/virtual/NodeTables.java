package org.clusterarium.simulator.virtual;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.simulator.engine.SimulatedNode;

/** The tables of one node or Sentinel at this very microsecond, read from its core with the commands that a user would type. */
final class NodeTables {
    private static final long CLIENT = -1_000_000_000;

    private final NodeCore core;
    private final VirtualLab lab;
    private final NodeId id;
    private final Set<List<Object>> facts = new HashSet<>();
    private final Map<NodeId, Long> reports = new HashMap<>();
    private final Map<NodeId, SlotSet> slots = new HashMap<>();

    NodeTables(VirtualLab lab, SimulatedNode node, boolean isSentinel) {
        this.lab = lab;
        core = node.core().orElseThrow();
        step(new Input.ClientOpened(CLIENT, "127.0.0.1:1", "127.0.0.1:2"));
        id = new NodeId(ask(isSentinel ? "SENTINEL" : "CLUSTER", "MYID").exact());
        if (isSentinel) {
            readSentinel();
        } else {
            readNode();
        }
        step(new Input.ClientClosed(CLIENT));
    }

    private void readNode() {
        for (ClusterNode node :
                ClusterNodesParser.parse(ask("CLUSTER", "NODES").exact()).nodes()) {
            if (node.isMember()) {
                long count = ((NodeReply.Int) ask(
                                "CLUSTER", "COUNT-FAILURE-REPORTS", node.id().value()))
                        .value();
                reports.put(node.id(), count);
                slots.put(node.id(), node.slots());
                note(NewsKind.NODE, node.id(), true);
                note(NewsKind.SUSPICION, node.id(), node.isFlagged() || count > 0);
                note(NewsKind.FAILURE, node.id(), node.has(NodeFlag.FAIL));
            }
        }
    }

    private void readSentinel() {
        for (NodeReply master : ask("SENTINEL", "MASTERS").items()) {
            String name = master.fields().get("name").exact();
            List<NodeReply> address =
                    ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name).items();
            note(NewsKind.MASTER, id(address.get(0), address.get(1)), true);
            ask("SENTINEL", "REPLICAS", name).items().stream()
                    .map(NodeReply::fields)
                    .forEach(replica -> note(NewsKind.REPLICA, id(replica.get("ip"), replica.get("port")), true));
            ask("SENTINEL", "SENTINELS", name)
                    .items()
                    .forEach(other -> note(
                            NewsKind.SENTINEL,
                            new NodeId(other.fields().get("runid").exact()),
                            true));
        }
    }

    private static NodeId id(NodeReply host, NodeReply port) {
        return AddressId.of(new NodeAddress(host.exact(), Integer.parseInt(port.exact()), 0));
    }

    private void note(NewsKind kind, NodeId subject, boolean holds) {
        if (holds) {
            facts.add(List.of(kind, subject));
        }
    }

    boolean have(NewsKind kind, NodeId subject, SlotSet about) {
        return about.isEmpty()
                ? facts.contains(List.of(kind, subject))
                : slots.getOrDefault(subject, SlotSet.EMPTY).contains(about.lowest());
    }

    NodeId id() {
        return id;
    }

    long reportsAbout(NodeId subject) {
        return reports.getOrDefault(subject, 0L);
    }

    private NodeReply ask(String... words) {
        byte[][] command = Stream.of(words)
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        RespReader reader = new RespReader();
        reader.feed(step(new Input.ClientCommands(CLIENT, List.<byte[][]>of(command))));
        try {
            return reader.next(RespReader.ReplyBound.values()[0]);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private byte[] step(Input input) {
        ByteArrayOutputStream replies = new ByteArrayOutputStream();
        for (Effect effect : core.step(input, lab.simulation().nowMicros())) {
            if (effect instanceof Effect.Reply reply && reply.client() == CLIENT) {
                replies.write(reply.bytes(), reply.offset(), reply.length());
            } else if (effect instanceof Effect.Trace trace) {
                // counting failure reports drops the expired ones
                lab.timeline().append(trace.event());
            }
        }
        return replies.toByteArray();
    }
}
