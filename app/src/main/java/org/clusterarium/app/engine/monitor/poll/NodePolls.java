package org.clusterarium.app.engine.monitor.poll;

import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.parse.ClusterLinksParser;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.BusLink;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.NodeVitals;

/**
 * Polls the answering nodes for data that a snapshot lacks: bus links, vitals and the metrics of the history. No method blocks. A command that a node refuses is not
 * sent to it again, because each refusal goes into its ACL log.
 */
final class NodePolls {
    private static final long LINKS_MICROS = 5_000_000;
    private static final long VITALS_MICROS = 3_000_000;
    private static final NodeCommand LINKS = NodeCommand.of("CLUSTER", "LINKS");
    private static final NodeCommand INFO = NodeCommand.of("INFO");
    private static final NodeCommand SLOW_COMMANDS = NodeCommand.of("SLOWLOG", "LEN");
    /** Maximum number of node pairs that the CLUSTER LINKS replies of one round cover. */
    private static final int PAIRS = PollRhythm.NODES_AT_FULL_PACE * PollRhythm.NODES_AT_FULL_PACE;

    private final ClusterGateway gateway;
    private final PollPlan plan;
    private final Map<NodeId, List<BusLink>> links = new ConcurrentHashMap<>();
    private final Map<NodeId, NodeVitals> vitals = new ConcurrentHashMap<>();
    private final Set<NodeId> withoutLinks = ConcurrentHashMap.newKeySet();
    private final Set<NodeId> withoutSlowLog = ConcurrentHashMap.newKeySet();
    private final Deque<NodeId> linkTurns = new ConcurrentLinkedDeque<>();
    private long linksAskedMicros;
    private long vitalsAskedMicros;

    NodePolls(ClusterGateway gateway, PollPlan plan) {
        this.gateway = gateway;
        this.plan = plan;
    }

    private CompletionStage<List<NodeReply>> ask(ClusterNode node, List<NodeCommand> questions) {
        return gateway.sendAll(plan.reachable().apply(node.id(), node.address()).withoutBus(), questions);
    }

    private static Stream<ClusterNode> answering(DeploymentSnapshot snapshot) {
        return snapshot.topology().nodes().stream().filter(node -> snapshot.answers(node.id()));
    }

    /** Returns the bus links that each node reported last. */
    Map<NodeId, List<BusLink>> links() {
        return links;
    }

    /** Asks for CLUSTER LINKS every few seconds. Of many nodes only a few are asked each time, because each answer lists all other nodes. One thread at a time. */
    void pollLinks(DeploymentSnapshot snapshot) {
        if (snapshot.timeMicros() - linksAskedMicros < LINKS_MICROS) {
            return;
        }
        linksAskedMicros = snapshot.timeMicros();
        Map<NodeId, ClusterNode> nodes = snapshot.topology().byId();
        links.keySet().removeIf(id -> !snapshot.answers(id));
        linkTurns.removeIf(id -> !nodes.containsKey(id));
        nodes.keySet().stream().filter(id -> !linkTurns.contains(id)).forEach(linkTurns::addLast);
        int maxNodes = nodes.size() < 2 ? 0 : Math.max(1, PAIRS / nodes.size());
        for (int turn = 0, asked = 0; turn < nodes.size() && asked < maxNodes; turn++) {
            NodeId id = linkTurns.removeFirst();
            linkTurns.addLast(id);
            ClusterNode node = nodes.get(id);
            if (node != null && snapshot.answers(id) && !withoutLinks.contains(id)) {
                asked++;
                ask(node, List.of(LINKS)).thenAccept(replies -> noteLinks(id, replies.getFirst()));
            }
        }
    }

    private void noteLinks(NodeId id, NodeReply reply) {
        try {
            if (reply.answered()) {
                links.put(id, ClusterLinksParser.parse(reply));
            }
        } catch (MalformedReplyException refusal) {
            withoutLinks.add(id);
        }
    }

    /** Returns the vitals that each node reported last. Refreshes them every few seconds, as long as a view calls this. */
    Map<NodeId, NodeVitals> vitals(DeploymentSnapshot snapshot) {
        if (snapshot.timeMicros() - vitalsAskedMicros >= VITALS_MICROS) {
            vitalsAskedMicros = snapshot.timeMicros();
            vitals.keySet().removeIf(id -> !snapshot.answers(id));
            answering(snapshot)
                    .forEach(node -> ask(
                                    node,
                                    withoutSlowLog.contains(node.id()) ? List.of(INFO) : List.of(INFO, SLOW_COMMANDS))
                            .thenAccept(replies -> noteVitals(node.id(), replies.getFirst(), replies.getLast())));
        }
        return Map.copyOf(vitals);
    }

    private void noteVitals(NodeId id, NodeReply info, NodeReply slowLog) {
        if (slowLog instanceof NodeReply.Error refusal && refusal.forbidsCommand()) {
            withoutSlowLog.add(id);
        }
        OptionalLong slow =
                slowLog instanceof NodeReply.Int(long count) ? OptionalLong.of(count) : OptionalLong.empty();
        try {
            info.text().ifPresent(text -> vitals.put(id, NodeVitals.of(InfoReply.parse(text), slow)));
        } catch (MalformedReplyException garbled) {
            // it is asked again soon
            vitals.remove(id);
        }
    }

    /** Reads the metrics with one INFO per server. Never fails: servers that do not report them are missing. */
    CompletableFuture<Map<NodeId, Map<Metric, Double>>> metrics(DeploymentSnapshot snapshot) {
        Map<NodeId, Map<Metric, Double>> readings = new ConcurrentHashMap<>();
        Stream<CompletionStage<Void>> answers = answering(snapshot)
                .map(node -> ask(node, List.of(INFO))
                        .thenAccept(replies -> replies.getFirst()
                                .text()
                                .ifPresent(info -> readings.put(node.id(), Metric.read(InfoReply.parse(info))))));
        return CompletableFuture.allOf(
                        answers.map(CompletionStage::toCompletableFuture).toArray(CompletableFuture[]::new))
                .handle((done, garbled) -> Map.copyOf(readings));
    }
}
