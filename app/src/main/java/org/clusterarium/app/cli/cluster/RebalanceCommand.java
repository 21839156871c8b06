package org.clusterarium.app.cli.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.cli.operation.SlotMoveCommand;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.RebalancePlanner;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cluster rebalance}. */
@Command(name = "rebalance", description = "Gives every master its share of the slots, with as few moves as possible.")
public final class RebalanceCommand extends SlotMoveCommand {
    @Mixin
    private final Seeds seeds = new Seeds();

    @Option(
            names = {"--weight", "--cluster-weight"},
            paramLabel = "NODE=WEIGHT",
            description = "Weight of a master (default 1). 0 removes all its slots. Can be repeated.")
    private Map<String, Double> weights = new LinkedHashMap<>();

    @Option(
            names = {"--threshold", "--cluster-threshold"},
            paramLabel = "PERCENT",
            defaultValue = "2",
            description = "Do nothing if every master is this close to its share (default ${DEFAULT-VALUE}).")
    private double threshold;

    @Option(
            names = {"--use-empty-masters", "--cluster-use-empty-masters"},
            description = "Also use masters without slots.")
    private boolean useEmptyMasters;

    @Option(
            names = "--by",
            paramLabel = "MEASURE",
            defaultValue = "SLOTS",
            description = {
                "What to balance: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).",
                "Traffic is measured for three seconds."
            })
    private Measure measure = Measure.SLOTS;

    @Override
    protected ConnectionRequest servers() {
        weights.forEach((node, weight) -> {
            if (!(weight >= 0)) {
                throw usageError("A weight must be 0 or more, not " + weight + " for " + node);
            }
        });
        if (!(threshold >= 0)) {
            throw usageError("A threshold must be 0 or more percent, not " + threshold);
        }
        return request(seeds.all);
    }

    @Override
    protected Set<Measure> measures() {
        return Set.of(measure);
    }

    @Override
    protected boolean movesSlots() {
        return true;
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        Map<NodeId, Double> byId = new LinkedHashMap<>();
        weights.forEach((node, weight) -> byId.put(cluster.node(node), weight));
        Plan plan = RebalancePlanner.plan(
                cluster.picture(), new RebalanceRequest(measure, byId, threshold, useEmptyMasters));
        return cluster.with(plan, emptyMasterNotes(cluster.topology(), plan));
    }

    /** Returns a note that points out masters which stay without slots. The user may have expected them to get some. */
    private List<String> emptyMasterNotes(ClusterTopology now, Plan plan) {
        List<String> empty = now.masters().stream()
                .filter(master -> master.isUsable() && master.slots().isEmpty())
                .filter(master ->
                        plan.moves().stream().noneMatch(move -> move.target().equals(master.id())))
                .map(ClusterNode::name)
                .toList();
        return empty.isEmpty() || useEmptyMasters
                ? List.of()
                : List.of((plan.isEmpty()
                                ? "The masters with slots are balanced. "
                                : "Only masters with slots take part. ")
                        + String.join(", ", empty)
                        + (empty.size() == 1
                                ? " has none; --use-empty-masters gives it its share"
                                : " have none; --use-empty-masters gives them their share"));
    }
}
