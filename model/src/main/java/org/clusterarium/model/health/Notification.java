package org.clusterarium.model.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.incident.Incident;

/**
 * A notification about a deployment's health, important enough to interrupt the user.
 *
 * @param deployment its name
 * @param state the state to announce: OUTAGE if the incident was one, otherwise the current state
 * @param risk the worst finding that remains after a recovery
 */
public record Notification(Kind kind, String deployment, HealthState state, Incident incident, Optional<Finding> risk) {
    public Notification(Kind kind, String deployment, HealthState state, Incident incident) {
        this(kind, deployment, state, incident, Optional.empty());
    }

    static Notification recovered(DeploymentStatus now, Incident incident) {
        return new Notification(
                Kind.RECOVERED,
                now.name(),
                now.state(),
                incident,
                now.verdict().health().findings().stream()
                        .filter(finding -> finding.state() == now.state())
                        .findFirst());
    }

    /** Why it is sent. */
    public enum Kind {
        WORSE,
        RECOVERED,
        /** The user wants to see whether notifications arrive. */
        TEST
    }

    /** @param nowMicros in Unix time */
    public static Notification test(long nowMicros) {
        Incident none = new Incident(nowMicros, OptionalLong.of(nowMicros), HealthState.HEALTHY, List.of(), Map.of());
        return new Notification(Kind.TEST, "", HealthState.HEALTHY, none);
    }
}
