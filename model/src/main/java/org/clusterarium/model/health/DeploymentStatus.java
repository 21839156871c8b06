package org.clusterarium.model.health;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.incident.Incident;

/**
 * One of the deployments that are watched, as it was a moment ago.
 *
 * @param sinceMicros since when it is in this state, as far as it was seen; by its own clock
 * @param snapshot that was judged
 * @param day the last 24 hours
 * @param incidents that this program has seen lately, the oldest first
 * @param lastIncident also one that was recorded before this program started; empty if none is known
 */
public record DeploymentStatus(
        String name,
        Standing standing,
        long sinceMicros,
        DeploymentSnapshot snapshot,
        Figures figures,
        List<DayLog.Slice> day,
        List<Incident> incidents,
        Optional<Incident> lastIncident) {
    public HealthState state() {
        return standing.health().state();
    }
}
