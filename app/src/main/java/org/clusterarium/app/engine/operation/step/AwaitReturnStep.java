package org.clusterarium.app.engine.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.AwaitReturn}. Outside a cluster, a server counts as back when it answers and has loaded its data. */
record AwaitReturnStep(StepContext context, PlanStep.AwaitReturn step) implements Step {
    @Override
    public void needs(RequiredRights rights) {
        rights.atEach(step.nodes(), "info");
        if (context.isCluster()) {
            rights.viewOfAll();
        }
    }

    @Override
    public void run(StepIo io) {
        Deadline deadline = io.deadline(StepIo.LOADING_TIMEOUT);
        for (Optional<Reason> absence = absence(io); absence.isPresent(); absence = absence(io)) {
            deadline.retry(absence.get());
        }
    }

    /** Why the first missing node is not back yet; empty if all are back. */
    private Optional<Reason> absence(StepIo io) {
        List<NodeId> nodes = step.nodes();
        List<NodeAddress> members = context.isCluster() ? context.members() : List.of();
        List<NodeReply> replies = io.askWithTimeout(Stream.concat(
                        nodes.stream().map(node -> new Question(context.addressOf(node), StepIo.INFO)),
                        members.stream().map(address -> new Question(address, ServerQuery.VIEW)))
                .toList());
        List<ClusterTopology> views = replies.subList(nodes.size(), replies.size()).stream()
                .flatMap(reply -> reply.text().stream())
                .map(ClusterNodesParser::parse)
                .toList();
        requireSameIds(nodes, context, views);
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> context.isCluster()
                        ? missing(nodes.get(i), replies.get(i), views)
                        : notLoaded(nodes.get(i), replies.get(i)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Throws {@link RefusedException} if a server has lost its {@code nodes.conf}: it came back with another id, and knows no other node. */
    static void requireSameIds(List<NodeId> nodes, StepContext context, List<ClusterTopology> views) {
        List<ClusterNode> loners = views.stream()
                .filter(view -> view.nodes().size() == 1)
                .flatMap(view -> view.myself().stream())
                .toList();
        for (NodeId node : nodes) {
            NodeAddress address = context.addressOf(node);
            if (loners.stream().anyMatch(alone -> !alone.id().equals(node) && isAt(alone, address))) {
                throw new RefusedException(StepObstacle.NEW_ID, address.hostAndPort());
            }
        }
    }

    /** Whether an isolated node has this address. Such a node may not know its own host, and then only the port is compared. */
    private static boolean isAt(ClusterNode alone, NodeAddress address) {
        String host = alone.address().host();
        return alone.address().port() == address.port() && (host.isEmpty() || host.equals(address.host()));
    }

    private static Optional<Reason> missing(NodeId node, NodeReply info, List<ClusterTopology> views) {
        if (info.text().isEmpty()) {
            return Optional.of(Reason.of(StepObstacle.GIVES_NO_ANSWER, node, Reason.fromReply(info)));
        }
        NodeInfo parsed = NodeInfo.parse(info.text().get());
        if (!parsed.master() && !parsed.masterLinkUp()) {
            return Optional.of(Reason.of(StepObstacle.NOT_BACK_IN_SYNC, node));
        }
        boolean isBack = views.stream().allMatch(view -> view.isUsable(node));
        return isBack ? Optional.empty() : Optional.of(Reason.of(StepObstacle.NOT_BACK, node));
    }

    /** Returns why a server is not ready; empty if it answers and has loaded its data. */
    static Optional<Reason> notLoaded(NodeId node, NodeReply info) {
        boolean isLoading = info.text()
                .flatMap(text -> InfoReply.parse(text).text("loading"))
                .filter("1"::equals)
                .isPresent();
        return info.text().isPresent() && !isLoading
                ? Optional.empty()
                : Optional.of(
                        Reason.of(StepObstacle.GIVES_NO_ANSWER, node, isLoading ? "LOADING" : Reason.fromReply(info)));
    }
}
