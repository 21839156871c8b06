package org.clusterarium.views.nodes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.forecast.Spread;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NodeGauge;
import org.clusterarium.model.watch.NodeVitals;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.ReplyLatencies;
import org.clusterarium.views.words.NodeNames;

/** All nodes of the deployment in figures, so that the odd one out is seen. Needs no toolkit. */
public final class NodesViewModel {
    private static final long REFRESH_MICROS = 500_000;

    private final MomentViewModel moment;
    private final ReplyLatencies answers;
    private final ReadOnlyObjectWrapper<List<NodeRow>> rows = new ReadOnlyObjectWrapper<>(List.of());
    private long untilRefreshMicros;

    public NodesViewModel(MomentViewModel moment, ReplyLatencies answers) {
        this.moment = moment;
        this.answers = answers;
    }

    /** The rows, ordered by shard, the master first. */
    public ReadOnlyObjectProperty<List<NodeRow>> rows() {
        return rows.getReadOnlyProperty();
    }

    /** Called once per frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        untilRefreshMicros -= elapsedWallMicros;
        if (untilRefreshMicros <= 0) {
            untilRefreshMicros = REFRESH_MICROS;
            refresh();
        }
    }

    private void refresh() {
        DeploymentSnapshot snapshot = moment.snapshot().get();
        NodeNames names = NodeNames.of(snapshot);
        Map<NodeId, NodeVitals> vitals = moment.live().get()
                ? moment.deployment()
                        .get()
                        .flatMap(Deployment::nodeGauge)
                        .map(NodeGauge::poll)
                        .orElse(Map.of())
                : Map.of();
        List<NodeRow> made = new ArrayList<>();
        for (ClusterNode node : snapshot.topology().nodes()) {
            NodeStatus status = snapshot.nodes().get(node.id());
            if (status != null) {
                made.add(row(node, status, names.of(node.id()), Optional.ofNullable(vitals.get(node.id()))));
            }
        }
        made.sort(Comparator.comparingInt(NodeRow::shard)
                .thenComparing(row -> !row.isMaster())
                .thenComparing(NodeRow::name));
        rows.set(made);
    }

    private NodeRow row(ClusterNode node, NodeStatus status, String name, Optional<NodeVitals> vitals) {
        Spread answer = answers.latest().get().get(node.id());
        return new NodeRow(
                node.id(),
                moment.shards().of(node.id()),
                name,
                node.isMaster(),
                status.reachable(),
                node.slots().size(),
                status.hasFigures() ? status.keys() : NodeRow.UNKNOWN,
                status.hasFigures() ? status.usedMemoryBytes() : NodeRow.UNKNOWN,
                status.opsPerSecond(),
                node.isMaster() ? OptionalLong.empty() : status.lagBytes(),
                answer == null ? OptionalLong.empty() : OptionalLong.of(answer.p95()),
                answer == null ? OptionalLong.empty() : OptionalLong.of(answer.worst()),
                answers.slow().get().contains(node.id()),
                status.version(),
                vitals);
    }
}
