package org.clusterarium.model.history;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.NodeId;

/**
 * What was recorded of deployments: figures of each server for a year, incidents and changes of the topology. Deployments are known by the name of their
 * connection. All times are microseconds of Unix time, and periods are {@code from <= time < to}. Reads a file: not for the thread that draws.
 */
public interface History {
    /** Names of all deployments that have a past, in alphabetical order. */
    List<String> deployments() throws IOException;

    /**
     * A figure of each server, in order of time. For a period of at most two days there is a point for each minute, as long as minutes are kept (a week),
     * otherwise one for each hour.
     *
     * @return by server; those without a point are missing
     */
    Map<NodeId, List<Point>> points(String deployment, Metric metric, long fromMicros, long toMicros)
            throws IOException;

    /** The points of one figure of one server, in order of time. */
    List<Point> points(String deployment, NodeId node, Metric metric, long fromMicros, long toMicros)
            throws IOException;

    /** Incidents that had begun before the end of the period and were not over at its beginning, the newest first. */
    List<Incident> incidents(String deployment, long fromMicros, long toMicros) throws IOException;

    /** How the deployment looked at a moment, without the views of single nodes. Empty if nothing had been recorded by then. */
    Optional<DeploymentSnapshot> snapshotAt(String deployment, long timeMicros) throws IOException;

    /** The keys in each range of slots, hour by hour, in order of time. None outside a cluster, and from a source that keeps none. */
    default List<SlotSample> slots(String deployment, long fromMicros, long toMicros) throws IOException {
        return List.of();
    }

    /** The moments at which the topology changed, in order of time. */
    List<Long> changes(String deployment, long fromMicros, long toMicros) throws IOException;
}
