package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.AwaitReturn}. Outside a cluster only the servers themselves can tell: they answer and have loaded their data. */
final class AwaitReturnStep extends NodeStep {
    private final List<NodeId> nodes;
    private final List<NodeAddress> members;

    AwaitReturnStep(StepContext context, PlanStep.AwaitReturn step) {
        super(context);
        nodes = step.nodes();
        members = context.isCluster() ? context.members() : List.of();
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.atEach(nodes, "info");
        if (context().isCluster()) {
            rights.viewOfAll();
        }
    }

    @Override
    public void begin() {
        List<Question> questions = Stream.concat(
                        nodes.stream().map(node -> new Question(addressOf(node), INFO)),
                        members.stream().map(address -> new Question(address, VIEW)))
                .toList();
        askPatiently(questions, replies -> {
            List<ClusterTopology> views = replies.subList(nodes.size(), replies.size()).stream()
                    .flatMap(reply -> reply.text().stream())
                    .map(ClusterNodesParser::parse)
                    .toList();
            Optional<NodeId> stranger = stranger(nodes, this::addressOf, views);
            if (stranger.isPresent()) {
                fail(why(PlanObstacle.NEW_ID, addressOf(stranger.get()).hostAndPort()));
                return;
            }
            for (int i = 0; i < nodes.size(); i++) {
                Optional<Reason> missing = context().isCluster()
                        ? missing(nodes.get(i), replies.get(i), views)
                        : notLoaded(nodes.get(i), replies.get(i));
                if (missing.isPresent()) {
                    laterWithin(LOADING_SECONDS, this::begin, missing.get());
                    return;
                }
            }
            complete();
        });
    }

    /** A node whose server lost its {@code nodes.conf}: it came back with another id, and knows no other node. */
    static Optional<NodeId> stranger(
            List<NodeId> nodes, Function<NodeId, NodeAddress> addresses, List<ClusterTopology> views) {
        return nodes.stream()
                .filter(node -> views.stream()
                        .filter(view -> view.nodes().size() == 1)
                        .flatMap(view -> view.myself().stream())
                        .anyMatch(alone -> !alone.id().equals(node)
                                && alone.address().port()
                                        == addresses.apply(node).port()
                                && (alone.address().host().isEmpty()
                                        || alone.address()
                                                .host()
                                                .equals(addresses.apply(node).host()))))
                .findFirst();
    }

    private static Optional<Reason> missing(NodeId node, NodeReply info, List<ClusterTopology> views) {
        if (info.text().isEmpty()) {
            return Optional.of(why(PlanObstacle.GIVES_NO_ANSWER, node, said(info)));
        }
        NodeInfo told = NodeInfo.parse(info.text().get());
        if (!told.master() && !told.masterLinkUp()) {
            return Optional.of(why(PlanObstacle.NOT_BACK_IN_SYNC, node));
        }
        boolean isBack = views.stream().allMatch(view -> view.isUsable(node));
        return isBack ? Optional.empty() : Optional.of(why(PlanObstacle.NOT_BACK, node));
    }

    /** Empty if the server answers and has loaded its data. */
    static Optional<Reason> notLoaded(NodeId node, NodeReply info) {
        boolean isLoading = info.text()
                .flatMap(text -> InfoReply.parse(text).text("loading"))
                .filter("1"::equals)
                .isPresent();
        return info.text().isPresent() && !isLoading
                ? Optional.empty()
                : Optional.of(why(PlanObstacle.GIVES_NO_ANSWER, node, isLoading ? "LOADING" : said(info)));
    }
}
