package org.clusterarium.model.health;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.history.Chronicle;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.NodeId;

/**
 * The last day of a deployment, read from the history. It covers time before this program monitored it, or while the computer slept.
 *
 * @param slices of the last 24 hours, in order of time
 * @param incidents of these hours, or else the last one of the year; the oldest first
 * @param operations up to the time of reading; a state through which one has passed is no incident
 * @param masters the recorded day of each master by its name, if Sentinels monitor several
 */
public record RecordedDay(
        List<DayLog.Slice> slices,
        List<Incident> incidents,
        List<Change.Operated> operations,
        Map<String, RecordedDay> masters) {
    public static final RecordedDay NONE = new RecordedDay(List.of(), List.of(), List.of(), Map.of());

    /** Reads the last day from the history. Do not call it on the UI thread. */
    public static RecordedDay read(History history, String name, DeploymentSnapshot now) throws IOException {
        long to = windowEnd(now.timeMicros());
        List<Incident> stored = history.incidents(name, 0, now.timeMicros());
        List<Change.Operated> operations = operations(history, name, stored, now.timeMicros());
        List<Incident> incidents = Chronicle.unplanned(stored, operations);
        Map<NodeId, List<Point>> commands = history.points(name, Metric.COMMANDS, windowStart(to), to);
        Map<String, RecordedDay> masters = new HashMap<>();
        for (MasterScope scope : MasterScope.of(now)) {
            masters.put(
                    scope.name(),
                    of(to, ofMasters(scope.narrow(now), commands), scope.narrow(incidents), operations, Map.of()));
        }
        return of(to, ofMasters(now, commands), incidents, operations, masters);
    }

    /** Reads the last day before any server has answered, so the slices include the commands of replicas. Do not call it on the UI thread. */
    public static RecordedDay read(History history, String name, long nowMicros) throws IOException {
        long to = windowEnd(nowMicros);
        List<Incident> stored = history.incidents(name, 0, nowMicros);
        List<Change.Operated> operations = operations(history, name, stored, nowMicros);
        return of(
                to,
                List.copyOf(history.points(name, Metric.COMMANDS, windowStart(to), to)
                        .values()),
                Chronicle.unplanned(stored, operations),
                operations,
                Map.of());
    }

    /** Leaves out operations from before the incidents and the last day, because each takes the reading of a journal. */
    private static List<Change.Operated> operations(
            History history, String name, List<Incident> incidents, long nowMicros) throws IOException {
        long from = incidents.stream().mapToLong(Incident::startMicros).reduce(windowStart(nowMicros), Math::min);
        return history.operations(name, from, nowMicros);
    }

    private static List<List<Point>> ofMasters(DeploymentSnapshot now, Map<NodeId, List<Point>> commands) {
        return now.topology().masters().stream()
                .map(master -> commands.getOrDefault(master.id(), List.of()))
                .toList();
    }

    private static RecordedDay of(
            long to,
            List<List<Point>> commandsByServer,
            List<Incident> incidents,
            List<Change.Operated> operations,
            Map<String, RecordedDay> masters) {
        return new RecordedDay(
                DayLog.recorded(
                        windowStart(to), Point.sum(commandsByServer, windowStart(to), to, DayLog.SLICES), incidents),
                recent(incidents, to),
                operations,
                masters);
    }

    /**
     * Returns the incidents of the last day, the oldest first. The newest incident is always included.
     *
     * @param incidents the newest first
     */
    private static List<Incident> recent(List<Incident> incidents, long toMicros) {
        return incidents.reversed().stream()
                .filter(one ->
                        one.endMicros().orElse(toMicros) >= windowStart(toMicros) || one.equals(incidents.getFirst()))
                // end an open incident at its last fact, because this program detects ongoing incidents itself
                .map(one -> one.endMicros().isEmpty() ? one.interrupted(0) : one)
                .toList();
    }

    private static long windowEnd(long nowMicros) {
        return nowMicros - nowMicros % DayLog.SLICE_MICROS;
    }

    private static long windowStart(long endMicros) {
        return endMicros - DayLog.SLICES * DayLog.SLICE_MICROS;
    }
}
