package org.clusterarium.model.history;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.NodeId;

/**
 * Read access to the recorded history of deployments: a year of metrics per server, incidents and topology changes. Deployments are identified by the name of their
 * connection. All times are microseconds of Unix time, and periods are {@code from <= time < to}. Reads a file: do not call it on the UI thread.
 */
public interface History {
    /** Names of all deployments that have a history, in alphabetical order. */
    List<String> deployments() throws IOException;

    /**
     * Returns one metric of each server in chronological order. Periods of up to two days have a point per minute while minutes are kept (a week); others have one
     * per hour.
     *
     * @return points by server; servers without points are missing
     */
    Map<NodeId, List<Point>> points(String deployment, Metric metric, long fromMicros, long toMicros)
            throws IOException;

    /** Returns one metric of one server in chronological order. */
    List<Point> points(String deployment, NodeId node, Metric metric, long fromMicros, long toMicros)
            throws IOException;

    /** Incidents that had begun before the end of the period and were not over at its beginning, the newest first. */
    List<Incident> incidents(String deployment, long fromMicros, long toMicros) throws IOException;

    /** How the deployment looked at a moment, without the views of single nodes. Empty if nothing had been recorded by then. */
    Optional<DeploymentSnapshot> snapshotAt(String deployment, long timeMicros) throws IOException;

    /** Returns hourly key counts per slot range in chronological order. Empty outside a cluster, or if the source does not store them. */
    default List<SlotSample> slots(String deployment, long fromMicros, long toMicros) throws IOException {
        return List.of();
    }

    /** The moments at which the topology changed, in order of time. */
    List<Long> changes(String deployment, long fromMicros, long toMicros) throws IOException;

    /** The operations that this program has carried out on the deployment from this computer, and that overlap the period. Empty if the source knows none. */
    default List<Change.Operated> operations(String deployment, long fromMicros, long toMicros) throws IOException {
        return List.of();
    }
}
