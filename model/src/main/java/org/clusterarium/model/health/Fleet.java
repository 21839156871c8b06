package org.clusterarium.model.health;

import java.util.List;
import java.util.Map;

/** Port that provides the status of all monitored deployments. Safe to call from any thread; never blocks. */
@FunctionalInterface
public interface Fleet {
    Fleet NONE = List::of;

    /** Returns the status of each deployment, in the order in which they were opened. Deployments without any data yet are missing. */
    List<DeploymentStatus> now();

    /** Returns the history from before monitoring began, by deployment name. Histories that are still loading are missing. No server needs to answer. */
    default Map<String, RecordedDay> recorded() {
        return Map.of();
    }
}
