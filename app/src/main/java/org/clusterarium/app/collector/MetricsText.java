package org.clusterarium.app.collector;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.history.PrometheusNames;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** The answer to {@code /metrics}, in the text format 0.0.4 of Prometheus. */
public final class MetricsText {
    private final Map<String, StringBuilder> families = new LinkedHashMap<>();

    /**
     * Adds the metrics of a deployment.
     *
     * @param readings the current metrics of each server; servers that do not answer are missing
     */
    public void add(
            DeploymentStatus status, Map<NodeId, Map<Metric, Double>> readings, Predicate<ClusterNode> isUntried) {
        String deployment = label("deployment", status.name());
        for (HealthState state : HealthState.values()) {
            String name = label("state", state.name().toLowerCase(Locale.ROOT));
            gauge("clusterarium_state", deployment + "," + name, status.state() == state ? 1 : 0);
        }
        gauge(
                "clusterarium_incidents_open",
                deployment,
                status.incidents().stream()
                        .filter(one -> one.endMicros().isEmpty())
                        .count());
        DeploymentSnapshot now = status.snapshot();
        // keep one node per address, preferring one that answers: a node that came back with a new id is listed twice
        // for a while
        Map<String, ClusterNode> nodes = new LinkedHashMap<>();
        now.topology()
                .nodes()
                .forEach(node -> nodes.merge(node.name(), node, (one, other) -> now.answers(one.id()) ? one : other));
        nodes.forEach((address, node) -> {
            String labels = deployment + "," + label("addr", address);
            // a broken tunnel says nothing about the server, and 0 would raise the alarm for a dead one
            if (now.answers(node.id()) || !isUntried.test(node)) {
                gauge("redis_up", labels, now.answers(node.id()) ? 1 : 0);
            }
            gauge(
                    PrometheusNames.INSTANCE,
                    String.join(
                            ",",
                            labels,
                            label("role", node.isMaster() ? "master" : "slave"),
                            label("tcp_port", Integer.toString(node.address().port()))),
                    1);
            readings.getOrDefault(node.id(), Map.of())
                    .forEach((metric, value) ->
                            add(PrometheusNames.of(metric), metric.isCounter() ? "counter" : "gauge", labels, value));
        });
    }

    /** The nodes that could not be tried. */
    public static Predicate<ClusterNode> behindBrokenTunnel(List<Trouble> troubles, AddressMap routes) {
        Set<String> untried = troubles.stream()
                .filter(trouble -> trouble.kind().isOfTunnel())
                .map(trouble -> trouble.node().hostAndPort())
                .collect(Collectors.toSet());
        return node ->
                untried.contains(routes.reachable(node.id(), node.address()).hostAndPort());
    }

    private void gauge(String name, String labels, long value) {
        add(name, "gauge", labels, (double) value);
    }

    private void add(String name, String type, String labels, double value) {
        families.computeIfAbsent(name, first -> new StringBuilder("# TYPE " + name + " " + type + "\n"))
                .append(name + "{" + labels + "} ")
                .append(
                        Double.isFinite(value)
                                ? BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()
                                : "NaN")
                .append('\n');
    }

    private static String label(String name, String value) {
        return name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }

    /** Each line ends with a line feed. */
    @Override
    public String toString() {
        return String.join("", families.values());
    }
}
