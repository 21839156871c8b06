package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.AwaitReturn} outside a cluster, where only the servers themselves can tell: they answer and have loaded their data. */
final class AwaitServersStep extends NodeStep {
    private final List<NodeId> nodes;

    AwaitServersStep(StepContext context, PlanStep.AwaitReturn step) {
        super(context);
        nodes = step.nodes();
    }

    @Override
    public void begin() {
        askPatiently(
                nodes.stream().map(node -> new Question(addressOf(node), INFO)).toList(), replies -> {
                    Optional<Reason> missing = Optional.empty();
                    for (int i = 0; i < nodes.size() && missing.isEmpty(); i++) {
                        missing = missing(nodes.get(i), replies.get(i));
                    }
                    missing.ifPresentOrElse(why -> laterWithin(LOADING_SECONDS, this::begin, why), this::complete);
                });
    }

    /** Empty if the server answers and has loaded its data. */
    static Optional<Reason> missing(NodeId node, NodeReply info) {
        boolean isLoading = info.text()
                .flatMap(text -> InfoReply.parse(text).text("loading"))
                .filter("1"::equals)
                .isPresent();
        return info.text().isPresent() && !isLoading
                ? Optional.empty()
                : Optional.of(why(PlanObstacle.GIVES_NO_ANSWER, node, isLoading ? "LOADING" : said(info)));
    }
}
