package org.clusterarium.model.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.observe.ChangeDetector;
import org.clusterarium.model.observe.Hindsight;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;

/**
 * Makes a recording of some minutes of the history, which the window replays like any other. It has each change of the topology, and memory, keys and commands as
 * they were recorded. Reads the history: do not call it on the UI thread.
 */
public final class PastReader {
    /** Maximum topology changes in a recording; those nearest to the requested moment are kept. Resharding causes very many. */
    private static final int MAX_CHANGES = 300;

    private static final List<Metric> SHOWN = List.of(Metric.MEMORY, Metric.KEYS, Metric.COMMANDS);

    private final History history;
    private final String deployment;
    private final Map<Metric, Map<NodeId, Series>> figures = new EnumMap<>(Metric.class);

    private PastReader(History history, String deployment) {
        this.history = history;
        this.deployment = deployment;
    }

    /**
     * @param wanted the recording covers less if nothing was known at its beginning, or if there were very many changes
     * @param momentMicros within that period; the recording has it
     * @return empty if the deployment was not watched at that moment: its last known state may have changed unseen
     */
    public static Optional<Recording> read(History history, String deployment, Period wanted, long momentMicros)
            throws IOException {
        return new PastReader(history, deployment).read(wanted, momentMicros);
    }

    private Optional<Recording> read(Period wanted, long moment) throws IOException {
        NavigableSet<Long> changes = new TreeSet<>(history.changes(deployment, wanted.fromMicros(), wanted.toMicros()));
        long from = wanted.fromMicros();
        long to = wanted.toMicros();
        while (changes.size() > MAX_CHANGES) {
            if (moment - changes.first() > changes.last() - moment) {
                from = changes.removeFirst();
            } else {
                to = changes.removeLast() - 1;
            }
        }
        readFigures(from, to);
        if (!wasWatched(changes, moment)) {
            return Optional.empty();
        }
        changes.add(from);
        NavigableMap<Long, DeploymentSnapshot> states = new TreeMap<>();
        Hindsight hindsight = new Hindsight();
        for (long time : changes) {
            history.snapshotAt(deployment, time).ifPresent(state -> states.put(time, hindsight.judgeState(state)));
        }
        return states.isEmpty() ? Optional.empty() : Optional.of(recording(states, to));
    }

    private void readFigures(long from, long to) throws IOException {
        for (Metric metric : SHOWN) {
            Map<NodeId, Series> servers = new HashMap<>();
            // Read beyond both ends. After a week only hourly points remain, and a series needs their neighbours to
            // recognize them.
            history.points(deployment, metric, from - 2 * Period.HOUR, to + Period.HOUR)
                    .forEach((node, points) -> servers.put(node, Series.of(points, 1)));
            figures.put(metric, servers);
        }
    }

    /** Whether the deployment was monitored at that moment. While no server answers there are no metrics, but there is an incident. */
    private boolean wasWatched(NavigableSet<Long> changes, long moment) throws IOException {
        return !changes.isEmpty()
                || Series.recordedMicros(
                                figures.getOrDefault(Metric.MEMORY, Map.of()).values(),
                                Period.before(moment + 1, 2 * Period.MINUTE))
                        > 0
                || !history.incidents(deployment, moment, moment + 1).isEmpty();
    }

    private Recording recording(NavigableMap<Long, DeploymentSnapshot> states, long to) {
        long from = states.firstKey();
        List<TraceEvent> events = new ArrayList<>();
        DeploymentSnapshot before = DeploymentSnapshot.EMPTY;
        for (DeploymentSnapshot state : states.values()) {
            events.addAll(ChangeDetector.between(before, state));
            before = state;
        }
        NavigableSet<Long> times = new TreeSet<>(states.keySet());
        for (long minute = Math.ceilDiv(from, Period.MINUTE) * Period.MINUTE; minute < to; minute += Period.MINUTE) {
            times.add(minute);
        }
        times.add(to);
        List<DeploymentSnapshot> snapshots = times.stream()
                .map(time -> snapshotAt(time, states.floorEntry(time).getValue()))
                .toList();
        return new Recording(deployment, from, to, snapshots, events, List.of());
    }

    /** Returns the stored state with the metrics of the given time. Its own metrics date from when it was stored, perhaps months ago. */
    private DeploymentSnapshot snapshotAt(long time, DeploymentSnapshot state) {
        if (time == state.timeMicros()) {
            return state;
        }
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>();
        state.nodes()
                .forEach((id, status) ->
                        nodes.put(id, status.reachable() ? statusAt(time, status, state.timeMicros()) : status));
        return new DeploymentSnapshot(
                time,
                state.topology(),
                state.hosts(),
                nodes,
                state.health(),
                state.probe(),
                state.views(),
                state.links(),
                state.sentinels(),
                state.stretches());
    }

    /** Returns the status with the metrics of the given time. Returns it unchanged if these are missing, or at least a minute older than the status. */
    private NodeStatus statusAt(long time, NodeStatus status, long storedMicros) {
        Optional<Point> memory = figure(Metric.MEMORY, status.id(), time)
                .filter(point -> point.timeMicros() + Period.MINUTE > storedMicros);
        if (memory.isEmpty()) {
            return status;
        }
        return new NodeStatus(
                status.id(),
                status.process(),
                true,
                time,
                figure(Metric.KEYS, status.id(), time).map(Point::average).orElse(status.keys()),
                memory.get().average(),
                figure(Metric.COMMANDS, status.id(), time)
                        .map(point -> (double) point.average())
                        .orElse(Double.NaN),
                status.replicationOffset(),
                OptionalLong.empty(),
                status.masterLinkUp(),
                status.version(),
                status.copying(),
                status.obstacles(),
                status.runId());
    }

    private Optional<Point> figure(Metric metric, NodeId node, long time) {
        return Optional.ofNullable(figures.getOrDefault(metric, Map.of()).get(node))
                .flatMap(series -> series.at(time));
    }
}
