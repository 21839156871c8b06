package org.clusterarium.model.health;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.incident.Incident;

/** Port to how all deployments are that are watched. Safe to ask from any thread; never blocks. */
@FunctionalInterface
public interface Fleet {
    Fleet NONE = List::of;

    /** In the order in which they were opened; those of which nothing was seen yet are missing. */
    List<DeploymentStatus> now();

    /** Incidents from the history, by the name of the deployment, the oldest first. They are known before any server has answered. */
    default Map<String, List<Incident>> recorded() {
        return Map.of();
    }
}
