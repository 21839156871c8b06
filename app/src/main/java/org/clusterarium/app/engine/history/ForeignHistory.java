package org.clusterarium.app.engine.history;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HistorySource;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/**
 * The history of a connection whose source is a collector or Prometheus; the first response shows which. Prometheus only has metrics, so incidents and topologies
 * then come from the local file.
 */
public final class ForeignHistory implements History {
    private static final int SOME_MEMBERS = 8;

    private final HistorySource source;
    private final History local;
    private final Supplier<List<ClusterNode>> nodes;
    private final CollectorHistory collector;
    private final PrometheusFigures prometheus;
    /** Empty until the source has answered. A source behind SSH always counts as a collector. */
    private volatile Optional<Boolean> isPrometheus = Optional.empty();

    /**
     * @param tunnel to the SSH server of the source, if it has one; stays open
     * @param nodes of the deployment, as far as they are known at the moment
     */
    public ForeignHistory(HistorySource source, Tunnel tunnel, History local, Supplier<List<ClusterNode>> nodes) {
        this.source = source;
        this.local = local;
        this.nodes = nodes;
        collector = new CollectorHistory(
                source,
                tunnel,
                () -> nodes.get().stream()
                        .map(ClusterNode::id)
                        .limit(SOME_MEMBERS)
                        .toList());
        prometheus = new PrometheusFigures(source.base());
    }

    /** Finds out the kind of source with a request for a collector. A server that rejects its path or method counts as Prometheus. */
    private boolean isPrometheus() throws IOException {
        if (isPrometheus.isEmpty() && !source.ssh().enabled()) {
            try {
                collector.deployments();
                isPrometheus = Optional.of(false);
            } catch (Http.StatusException e) {
                if (e.status() != HttpURLConnection.HTTP_NOT_FOUND && e.status() != HttpURLConnection.HTTP_BAD_METHOD) {
                    throw e;
                }
                isPrometheus = Optional.of(true);
            }
        }
        return isPrometheus.orElse(false);
    }

    private History eventHistory() throws IOException {
        return isPrometheus() ? local : collector;
    }

    @Override
    public List<String> deployments() throws IOException {
        return eventHistory().deployments();
    }

    @Override
    public Map<NodeId, List<Point>> points(String deployment, Metric metric, long fromMicros, long toMicros)
            throws IOException {
        return isPrometheus()
                ? prometheus.points(nodes.get(), metric, fromMicros, toMicros)
                : collector.points(deployment, metric, fromMicros, toMicros);
    }

    @Override
    public List<Point> points(String deployment, NodeId node, Metric metric, long fromMicros, long toMicros)
            throws IOException {
        if (!isPrometheus()) {
            return collector.points(deployment, node, metric, fromMicros, toMicros);
        }
        List<ClusterNode> one =
                nodes.get().stream().filter(known -> known.id().equals(node)).toList();
        return prometheus.points(one, metric, fromMicros, toMicros).getOrDefault(node, List.of());
    }

    @Override
    public List<Incident> incidents(String deployment, long fromMicros, long toMicros) throws IOException {
        return eventHistory().incidents(deployment, fromMicros, toMicros);
    }

    @Override
    public Optional<DeploymentSnapshot> snapshotAt(String deployment, long timeMicros) throws IOException {
        return eventHistory().snapshotAt(deployment, timeMicros);
    }

    @Override
    public List<SlotSample> slots(String deployment, long fromMicros, long toMicros) throws IOException {
        return eventHistory().slots(deployment, fromMicros, toMicros);
    }

    @Override
    public List<Long> changes(String deployment, long fromMicros, long toMicros) throws IOException {
        return eventHistory().changes(deployment, fromMicros, toMicros);
    }

    /** The journals are on this computer, also if a collector has the rest. */
    @Override
    public List<Change.Operated> operations(String deployment, long fromMicros, long toMicros) throws IOException {
        return local.operations(deployment, fromMicros, toMicros);
    }
}
