package org.clusterarium.model.health;

import java.util.List;
import java.util.Map;

/** Port to how all deployments are that are watched. Safe to ask from any thread; never blocks. */
@FunctionalInterface
public interface Fleet {
    Fleet NONE = List::of;

    /** In the order in which they were opened; those of which nothing was seen yet are missing. */
    List<DeploymentStatus> now();

    /** What the history had when watching began, by the name of the deployment; those that are still being read are missing. It needs no answer of a server. */
    default Map<String, RecordedDay> recorded() {
        return Map.of();
    }
}
