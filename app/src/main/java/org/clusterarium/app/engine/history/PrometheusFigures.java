package org.clusterarium.app.engine.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Reads metrics from the HTTP API of Prometheus, which may have scraped {@code clusterarium watch} or {@code redis_exporter}. A target counts as a server of the
 * deployment if it has the same host and port.
 */
final class PrometheusFigures {
    private static final long MICROS = 1_000_000;
    private static final long MINUTE = 60;
    private static final long HOUR = 3_600;
    private static final long MAX_SECONDS_BY_MINUTE = 48 * HOUR;
    /** Maximum number of points per query. Prometheus refuses more than 11,000. */
    private static final long MAX_POINTS = 10_000;

    private final String base;
    private final ObjectMapper json = new ObjectMapper();

    /** The labels that tell servers apart: an exporter has one server, or names it in {@code addr}. */
    private record Target(String instance, String address) {
        static Target of(JsonNode labels) {
            return new Target(
                    labels.path("instance").asString(""), labels.path("addr").asString(""));
        }

        /** Returns the host, without scheme, port and brackets. */
        String host() {
            return (address.isEmpty() ? instance : address).replaceAll("^\\w+://|:\\d+$|[\\[\\]]", "");
        }
    }

    /** @param base address of Prometheus without a slash at its end */
    PrometheusFigures(String base) {
        this.base = base;
    }

    /** Reads the values of a metric for each node from Prometheus, in the form of {@link History#points}. */
    Map<NodeId, List<Point>> points(List<ClusterNode> nodes, Metric metric, long fromMicros, long toMicros)
            throws IOException {
        long to = toMicros / MICROS;
        long step = to - fromMicros / MICROS <= MAX_SECONDS_BY_MINUTE ? MINUTE : HOUR;
        long from = Math.ceilDiv(Math.max(fromMicros / MICROS, to - MAX_POINTS * step), step) * step;
        Map<Target, NodeId> targets = from < to ? targets(nodes, from, to) : Map.of();
        if (targets.isEmpty()) {
            return Map.of();
        }
        String figure = expression(metric, targets.keySet());
        if (step == MINUTE) {
            Map<NodeId, NavigableMap<Long, Long>> values = range(figure, targets, from, to - 1, step);
            return join(values, values, 0);
        }
        // Prometheus aggregates the hour before a timestamp, but our points are stamped with the start of their hour
        String hour = "_over_time((" + figure + ")[1h:2m])";
        return join(
                range("avg" + hour, targets, from + step, to - 1 + step, step),
                range("max" + hour, targets, from + step, to - 1 + step, step),
                step);
    }

    private Map<Target, NodeId> targets(List<ClusterNode> nodes, long from, long to) throws IOException {
        Map<Target, NodeId> targets = new HashMap<>();
        for (JsonNode labels : ask("series", Map.of("match[]", PrometheusNames.INSTANCE, "start", from, "end", to))) {
            Target target = Target.of(labels);
            nodes.stream()
                    .filter(node ->
                            labels.path("tcp_port").asInt(0) == node.address().port()
                                    && (target.host().equals(node.address().host())
                                            || target.host().equals(node.hostname())))
                    .findFirst()
                    .ifPresent(node -> targets.put(target, node.id()));
        }
        return targets;
    }

    private String expression(Metric metric, Set<Target> targets) {
        String instances = targets.stream()
                .map(target -> target.instance().replaceAll("[^\\w:/-]", "."))
                .distinct()
                .collect(Collectors.joining("|"));
        UnaryOperator<String> series = name -> {
            String selector = name + "{instance=~\"" + instances + "\"}";
            return "sum by (instance, addr) (" + (metric.isCounter() ? "rate(" + selector + "[3m])" : selector) + ")";
        };
        String own = series.apply(PrometheusNames.of(metric));
        return metric != Metric.PROCESSOR
                ? own
                : "1e6 * (" + own + " or " + series.apply("redis_cpu_user_seconds_total") + " + "
                        + series.apply("redis_cpu_sys_seconds_total") + ")";
    }

    /** Runs a range query. Returns the values of each node by Unix time in seconds. */
    private Map<NodeId, NavigableMap<Long, Long>> range(
            String query, Map<Target, NodeId> targets, long from, long to, long step) throws IOException {
        Map<NodeId, NavigableMap<Long, Long>> all = new TreeMap<>();
        for (JsonNode series : ask("query_range", Map.of("query", query, "start", from, "end", to, "step", step))
                .path("result")) {
            NodeId node = targets.get(Target.of(series.path("metric")));
            if (node != null) {
                NavigableMap<Long, Long> values = all.computeIfAbsent(node, first -> new TreeMap<>());
                for (JsonNode sample : series.path("values")) {
                    double value = sample.path(1).asDouble(Double.NaN);
                    if (Double.isFinite(value)) {
                        values.put(sample.path(0).asLong(0), Math.round(value));
                    }
                }
            }
        }
        return all;
    }

    private static Map<NodeId, List<Point>> join(
            Map<NodeId, NavigableMap<Long, Long>> averages, Map<NodeId, NavigableMap<Long, Long>> maxima, long shift) {
        Map<NodeId, List<Point>> points = new TreeMap<>();
        averages.forEach((node, values) ->
                values.forEach((time, average) -> points.computeIfAbsent(node, first -> new ArrayList<>())
                        .add(new Point(
                                (time - shift) * MICROS,
                                average,
                                maxima.getOrDefault(node, values).getOrDefault(time, average)))));
        return points;
    }

    private JsonNode ask(String endpoint, Map<String, ?> form) throws IOException {
        try {
            return json.readTree(Http.post(base + "/api/v1/" + endpoint, form)).path("data");
        } catch (JacksonException e) {
            throw new IOException(base + " is neither a collector nor Prometheus", e);
        }
    }
}
