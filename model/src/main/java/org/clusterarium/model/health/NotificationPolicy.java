package org.clusterarium.model.health;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;

/**
 * Decides when to notify: once when an incident begins, and once when it ends. The only exception is an incident that becomes an outage after it was announced as
 * less severe. Nothing new is announced during maintenance. Pure; not thread-safe.
 */
public final class NotificationPolicy {
    /** A risk that passes sooner is recorded, but not announced. */
    private static final long RISK_MICROS = 10_000_000;
    /** With the usual timeouts, a cluster or its Sentinels have decided by then whether a silent master has failed. */
    private static final long UNKNOWN_MICROS = 35_000_000;

    private record Key(String deployment, long startMicros) {}

    private final Map<Key, HealthState> announced = new HashMap<>();

    /** Returns the notifications that are due now. The statuses of each deployment must come in chronological order. */
    public List<Notification> next(DeploymentStatus now) {
        List<Notification> due = new ArrayList<>();
        for (Incident incident : now.incidents()) {
            Key key = new Key(now.name(), incident.startMicros());
            if (incident.endMicros().isPresent()) {
                // after a sleep, only the present state tells whether an incident is over
                boolean isOver = incident.isResolved() || isCalm(now);
                if (isOver && announced.remove(key) != null) {
                    due.add(new Notification(Notification.Kind.RECOVERED, now.name(), now.state(), incident));
                }
                continue;
            }
            HealthState state = stateOf(incident, now);
            boolean isNews = state == HealthState.OUTAGE ? announced.get(key) != state : !announced.containsKey(key);
            if (isNews && isDue(incident, state, now)) {
                // the end of this incident is also the all-clear for one whose end was missed
                now.incidents().stream()
                        .filter(old -> old.endMicros().isPresent() && !old.isResolved())
                        .forEach(old -> announced.remove(new Key(now.name(), old.startMicros())));
                announced.put(key, state);
                due.add(new Notification(Notification.Kind.WORSE, now.name(), state, incident));
            }
        }
        return due;
    }

    /** The short gap in a planned failover is recorded, but raises no alarm. */
    private static HealthState stateOf(Incident incident, DeploymentStatus now) {
        if (!incident.isHandover(now.snapshot().timeMicros())) {
            return incident.worst() == HealthState.OUTAGE ? HealthState.OUTAGE : now.state();
        }
        boolean lasts = incident.facts().stream()
                .anyMatch(fact -> fact instanceof IncidentFact.Lasting lasting
                        && lasting.untilMicros().isEmpty());
        if (!lasts) {
            return HealthState.HEALTHY;
        }
        return now.state() == HealthState.OUTAGE ? HealthState.AT_RISK : now.state();
    }

    private static boolean isCalm(DeploymentStatus now) {
        return now.state() != HealthState.OUTAGE
                && now.state() != HealthState.UNKNOWN
                && now.incidents().stream()
                        .allMatch(incident -> incident.endMicros().isPresent());
    }

    private static boolean isDue(Incident incident, HealthState state, DeploymentStatus now) {
        long time = now.snapshot().timeMicros();
        long age = time - incident.startMicros();
        boolean isPlanned = now.verdict().allowance().hasWorkAt(incident.startMicros());
        if (now.verdict().allowance().hasWorkAt(time) || (isPlanned && now.state() == HealthState.HEALTHY)) {
            return false;
        }
        return switch (state) {
            case OUTAGE -> true;
            case UNKNOWN -> age >= UNKNOWN_MICROS;
            case AT_RISK -> age >= RISK_MICROS;
            case MAINTENANCE, HEALTHY -> false;
        };
    }
}
