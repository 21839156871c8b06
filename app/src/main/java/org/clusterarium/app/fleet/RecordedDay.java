package org.clusterarium.app.fleet;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.DayLog;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.slf4j.LoggerFactory;

/**
 * What the history knows of a deployment from before this program watched it, or from a time in which its computer slept.
 *
 * @param slices of the last 24 hours, in order of time
 * @param incidents of these hours, or else the last one of the year; the oldest first
 */
record RecordedDay(List<DayLog.Slice> slices, List<Incident> incidents) {
    static final RecordedDay NONE = new RecordedDay(List.of(), List.of());

    /** Blocks. A history that cannot be read counts as empty: the page that shows it says why. */
    static RecordedDay read(History history, String name, DeploymentSnapshot now) {
        long to = now.timeMicros() - now.timeMicros() % DayLog.SLICE_MICROS;
        long from = to - DayLog.SLICES * DayLog.SLICE_MICROS;
        try {
            List<Incident> incidents = history.incidents(name, 0, now.timeMicros());
            Map<NodeId, List<Point>> commands = new HashMap<>(history.points(name, Metric.COMMANDS, from, to));
            commands.keySet()
                    .retainAll(now.topology().masters().stream()
                            .map(ClusterNode::id)
                            .toList());
            return new RecordedDay(
                    DayLog.recorded(from, Point.sum(commands.values(), from, to, DayLog.SLICES), incidents),
                    // this program knows by itself what still lasts
                    incidents.reversed().stream()
                            .filter(one -> one.endMicros().orElse(to) >= from || one.equals(incidents.getFirst()))
                            .map(one -> one.endMicros().isEmpty() ? one.interrupted(0) : one)
                            .toList());
        } catch (IOException e) {
            LoggerFactory.getLogger(RecordedDay.class).debug("The history of {} was not read", name, e);
            return NONE;
        }
    }
}
