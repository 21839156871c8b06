package org.clusterarium.views.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.health.Latencies;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TrafficCount;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.metrics.ChartData.Point;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.NodeNames;

/** Figures of the last minute around the moment shown; recomputed at most four times per second. */
public final class MetricsViewModel {
    static final long SPAN_MICROS = 60_000_000;

    /** The shortest time span of the charts. A timeline under a minute long is stretched to their width, down to this span. */
    static final long SHORTEST_MICROS = 10_000_000;

    private static final long GATHER_EVERY_MICROS = 250_000;
    private static final long SECOND_MICROS = 1_000_000;

    private static final long AHEAD_MICROS = 20_000_000;

    private final MomentViewModel moment;
    private final ReadOnlyObjectWrapper<ChartData> data = new ReadOnlyObjectWrapper<>(ChartData.EMPTY);
    private final ObjectProperty<Optional<NodeId>> node = new SimpleObjectProperty<>(Optional.empty());
    private long sinceGatheredMicros = GATHER_EVERY_MICROS;
    private long seenMoment = -1;
    private long seenRevision = -1;

    public MetricsViewModel(MomentViewModel moment) {
        this.moment = moment;
        node.subscribe((before, now) -> {
            seenMoment = -1;
            pulse(GATHER_EVERY_MICROS);
        });
    }

    /** The node whose figures are shown; empty for all nodes together. */
    public ObjectProperty<Optional<NodeId>> node() {
        return node;
    }

    /** The nodes that can be chosen, by name. */
    List<NodeId> nodes() {
        return moment.snapshot().get().nodes().keySet().stream()
                .sorted(Comparator.comparing(this::nameOf))
                .toList();
    }

    String nameOf(NodeId id) {
        return NodeNames.of(moment.snapshot().get()).of(id);
    }

    public ReadOnlyObjectProperty<ChartData> data() {
        return data.getReadOnlyProperty();
    }

    /** Called once per frame while the charts are visible, with the wall time since the last frame. */
    public void pulse(long elapsedWallMicros) {
        sinceGatheredMicros += elapsedWallMicros;
        if (sinceGatheredMicros < GATHER_EVERY_MICROS) {
            return;
        }
        Optional<Timeline> timeline = moment.timeline();
        long now = moment.timeMicros().get();
        long revision = timeline.map(Timeline::revision).orElse(-1L);
        if (now != seenMoment || revision != seenRevision) {
            if (node.get()
                    .filter(id -> !moment.snapshot().get().nodes().containsKey(id))
                    .isPresent()) {
                node.set(Optional.empty());
            }
            seenMoment = now;
            seenRevision = revision;
            sinceGatheredMicros = 0;
            data.set(timeline.map(past -> gather(past, now)).orElse(ChartData.EMPTY));
        }
    }

    private ChartData gather(Timeline timeline, long now) {
        long to = Math.max(now, Math.min(timeline.endMicros(), now + AHEAD_MICROS));
        long from = Math.min(to - SHORTEST_MICROS, Math.max(to - SPAN_MICROS, timeline.startMicros()));
        List<Point> ops = new ArrayList<>();
        List<Point> lag = new ArrayList<>();
        List<Point> memory = new ArrayList<>();
        List<Point> connections = new ArrayList<>();
        List<Point> evictions = new ArrayList<>();
        EvictionRates rates = new EvictionRates();
        for (DeploymentSnapshot snapshot : timeline.snapshots(from, to)) {
            if (isIncomplete(snapshot, timeline)) {
                continue;
            }
            ops.add(new Point(snapshot.timeMicros(), sum(snapshot, NodeStatus::opsPerSecond)));
            memory.add(new Point(snapshot.timeMicros(), sum(snapshot, NodeStatus::usedMemoryBytes)));
            lag.add(new Point(snapshot.timeMicros(), largestLag(snapshot)));
            connections.add(new Point(snapshot.timeMicros(), sum(snapshot, MetricsViewModel::clients)));
            evictions.add(new Point(snapshot.timeMicros(), sum(snapshot, rates::next)));
        }
        return new ChartData(
                from,
                to,
                now,
                faults(timeline, from, to),
                ops,
                node.get().isPresent() ? Map.of() : messages(timeline, from, to, isInferred()),
                lag,
                memory,
                connections,
                evictions,
                latencies(from, to));
    }

    private static double clients(NodeStatus status) {
        return status.usage().map(usage -> (double) usage.clients()).orElse(Point.UNKNOWN);
    }

    private List<Point> latencies(long from, long to) {
        CommandLog log = moment.deployment().get().map(Deployment::commandLog).orElse(CommandLog.NONE);
        Map<Long, Long> slowest = new TreeMap<>();
        Latencies.bySecond(log, moment.reachableTopology(), from).forEach((id, own) -> {
            if (isChosen(id)) {
                own.forEach((second, micros) -> slowest.merge(second * SECOND_MICROS, micros, Math::max));
            }
        });
        return slowest.entrySet().stream()
                .filter(second -> second.getKey() <= to)
                .map(second -> new Point(second.getKey(), second.getValue()))
                .toList();
    }

    private boolean isChosen(NodeId id) {
        return node.get().map(id::equals).orElse(true);
    }

    private Stream<NodeStatus> answers(DeploymentSnapshot snapshot) {
        return snapshot.nodes().values().stream().filter(status -> status.reachable() && isChosen(status.id()));
    }

    /** Whether one of the first polls lacks answers, because the connections were still being opened. Its sums would show a rise that never happened. */
    private static boolean isIncomplete(DeploymentSnapshot poll, Timeline timeline) {
        return poll.nodes().isEmpty()
                || poll.timeMicros() - timeline.startMicros() < Timeline.FIRST_POLLS_MICROS
                        && poll.nodes().values().stream().anyMatch(node -> !node.reachable() && !node.hasFigures());
    }

    private double sum(DeploymentSnapshot snapshot, ToDoubleFunction<NodeStatus> figure) {
        if (node.get().isEmpty() && hasUnreadMaster(snapshot)) {
            return Point.UNKNOWN;
        }
        return answers(snapshot).mapToDouble(figure).reduce(Double::sum).orElse(Point.UNKNOWN);
    }

    /** Whether a master may serve clients although it does not answer. A sum without it would show a drop that never happened. */
    private static boolean hasUnreadMaster(DeploymentSnapshot poll) {
        ClusterTopology topology = poll.topology();
        boolean isReplaced = !topology.has(Capability.SLOTS)
                && topology.masters().stream().anyMatch(master -> poll.answers(master.id()));
        return !isReplaced
                && topology.masters().stream()
                        .filter(master -> topology.isServing(master) && !master.has(NodeFlag.FAIL))
                        .anyMatch(master ->
                                !poll.answers(master.id()) && poll.process(master.id()) == ProcessState.UNKNOWN);
    }

    private double largestLag(DeploymentSnapshot snapshot) {
        return answers(snapshot)
                .flatMapToLong(status -> status.lagBytes().stream())
                .asDoubleStream()
                .max()
                .orElse(Point.UNKNOWN);
    }

    /** Whether no server has answered the last poll before this time. */
    private static boolean isSilent(Timeline timeline, long micros) {
        return timeline.snapshotAt(micros).nodes().values().stream().noneMatch(NodeStatus::reachable);
    }

    private static List<Long> faults(Timeline timeline, long from, long to) {
        return timeline.events(from, to).stream()
                .filter(TraceEvent.FaultInjected.class::isInstance)
                .map(TraceEvent::timeMicros)
                .toList();
    }

    private boolean isInferred() {
        return moment.deployment()
                .get()
                .filter(shown -> shown.kind() == DeploymentKind.REMOTE)
                .isPresent();
    }

    /**
     * Every full second of the window for every type seen in it: a second without a message is a zero, unless no poll was near it.
     *
     * @param isInferred whether the messages are inferred from polls. A poll shows only the last ping to each node, so seconds with rare polls are left out
     */
    private static Map<BusMessageType, List<Point>> messages(
            Timeline timeline, long from, long to, boolean isInferred) {
        long firstSecond = Math.max(from, timeline.startMicros()) / SECOND_MICROS + 1;
        // the polls of the next second still add messages to the newest one
        long endSecond = (isInferred ? Math.min(to, timeline.endMicros() - SECOND_MICROS) : to) / SECOND_MICROS;
        Map<Long, TrafficCount> bySecond = new TreeMap<>();
        Map<BusMessageType, List<Point>> answer = new EnumMap<>(BusMessageType.class);
        for (TrafficCount count : timeline.trafficCounts(firstSecond * SECOND_MICROS, endSecond * SECOND_MICROS)) {
            bySecond.put(count.secondMicros(), count);
            count.messages().keySet().forEach(type -> answer.put(type, new ArrayList<>()));
        }
        for (long second = firstSecond; second < endSecond; second++) {
            long micros = second * SECOND_MICROS;
            TrafficCount count = bySecond.get(micros);
            if (isInferred
                    && timeline.snapshots(micros - 3 * SECOND_MICROS, micros + 2 * SECOND_MICROS)
                                    .size()
                            < 2) {
                continue;
            }
            if (count != null
                    || !timeline.snapshots(micros - SECOND_MICROS / 2, micros + 3 * SECOND_MICROS / 2)
                            .isEmpty()) {
                double uncounted = isInferred && isSilent(timeline, micros + SECOND_MICROS) ? Point.UNKNOWN : 0;
                answer.forEach(
                        (type, points) -> points.add(new Point(micros, count == null ? uncounted : count.of(type))));
            }
        }
        return answer;
    }
}
