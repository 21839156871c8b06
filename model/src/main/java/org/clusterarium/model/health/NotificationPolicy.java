package org.clusterarium.model.health;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;

/**
 * Decides when to notify: once when an incident begins, and once when it ends. An incident is announced again when it becomes an outage,
 * or has a further one. Nothing new is announced during maintenance. Pure; not thread-safe.
 */
public final class NotificationPolicy {
    /** A risk that passes sooner is recorded, but not announced. */
    private static final long RISK_DELAY_MICROS = 10_000_000;
    /** An unknown state is announced after this time. With the usual timeouts, a cluster or its Sentinels have decided by then whether a master has failed. */
    private static final long UNKNOWN_DELAY_MICROS = 35_000_000;

    /** After a sleep, the all-clear waits this long. The first verdicts lack the settings of servers that have returned, and can miss a risk. */
    private static final long CALM_DELAY_MICROS = Monitor.MIN_PAUSE_MICROS + 1_000_000;

    private record Key(String deployment, long startMicros) {}

    private final Map<Key, HealthState> announced = new HashMap<>();

    /** The incidents in which clients were served at some time after the last announcement. */
    private final Set<Key> served = new HashSet<>();

    /** Since when each deployment has had no outage and no open incident. */
    private final Map<String, Long> calmSinceMicros = new HashMap<>();

    /** Returns the notifications that are due now. The statuses of each deployment must come in chronological order. */
    public List<Notification> next(DeploymentStatus now) {
        List<Notification> due = new ArrayList<>();
        boolean hasSettled = hasSettled(now);
        for (Incident incident : now.incidents()) {
            Key key = new Key(now.name(), incident.startMicros());
            if (incident.endMicros().isPresent()) {
                // use the present state if the end was not seen, for example because the computer slept
                boolean isOver = incident.isResolved() || hasSettled;
                if (isOver && announced.containsKey(key)) {
                    announced.remove(key);
                    served.remove(key);
                    due.add(new Notification(Notification.Kind.RECOVERED, now.name(), now.state(), incident));
                }
                continue;
            }
            HealthState state = stateToAnnounce(incident, now);
            boolean isNews = state == HealthState.OUTAGE ? announced.get(key) != state : !announced.containsKey(key);
            Optional<HealthState> relapse = relapse(key, incident, now);
            if (relapse.isPresent()) {
                served.remove(key);
                announced.put(key, state);
                due.add(new Notification(Notification.Kind.WORSE, now.name(), relapse.get(), incident));
            } else if (isNews && isDue(incident, state, now)) {
                served.remove(key);
                // forget incidents whose end was missed: this incident's recovery notification will cover them too
                now.incidents().stream()
                        .filter(old -> old.endMicros().isPresent() && !old.isResolved())
                        .forEach(old -> announced.remove(new Key(now.name(), old.startMicros())));
                announced.put(key, state);
                due.add(new Notification(Notification.Kind.WORSE, now.name(), state, incident));
            }
        }
        return due;
    }

    /** Returns the state to announce if an announced incident has stopped the clients again. It can stay open for days, while a dead server is not replaced. */
    private Optional<HealthState> relapse(Key key, Incident incident, DeploymentStatus now) {
        long time = now.snapshot().timeMicros();
        boolean isStopped = incident.hasOngoingOutage() || incident.silence().isPresent();
        if (announced.containsKey(key) && !isStopped && now.state() != HealthState.OUTAGE) {
            served.add(key);
        }
        if (!isStopped
                || !served.contains(key)
                || now.verdict().suppression().hasWorkAt(time)
                || incident.isHandover(time)) {
            return Optional.empty();
        } else if (incident.hasOngoingOutage() || now.state() == HealthState.OUTAGE) {
            return Optional.of(HealthState.OUTAGE);
        }
        return incident.silence()
                .filter(silence -> time - silence.timeMicros() >= UNKNOWN_DELAY_MICROS)
                .map(any -> HealthState.UNKNOWN);
    }

    /** Returns the state to announce for an ongoing incident. The short gap in a planned failover does not count as an outage. */
    private static HealthState stateToAnnounce(Incident incident, DeploymentStatus now) {
        // only the incident knows whether an outage of this moment has outlasted a planned failover
        HealthState belowOutage = now.state() == HealthState.OUTAGE ? HealthState.AT_RISK : now.state();
        if (!incident.isHandover(now.snapshot().timeMicros())) {
            return incident.worst() == HealthState.OUTAGE ? HealthState.OUTAGE : belowOutage;
        }
        boolean hasOngoingFact = incident.facts().stream()
                .anyMatch(fact -> fact instanceof IncidentFact.Lasting lasting
                        && lasting.untilMicros().isEmpty());
        return hasOngoingFact ? belowOutage : HealthState.HEALTHY;
    }

    private boolean hasSettled(DeploymentStatus now) {
        if (!isCalm(now)) {
            calmSinceMicros.remove(now.name());
            return false;
        }
        long time = now.snapshot().timeMicros();
        return time - calmSinceMicros.computeIfAbsent(now.name(), first -> time) >= CALM_DELAY_MICROS;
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
        boolean isPlanned = now.verdict().suppression().hasWorkAt(incident.startMicros());
        if (now.verdict().suppression().hasWorkAt(time) || (isPlanned && now.state() == HealthState.HEALTHY)) {
            return false;
        }
        return switch (state) {
            case OUTAGE -> true;
            case UNKNOWN -> age >= UNKNOWN_DELAY_MICROS;
            case AT_RISK -> age >= RISK_DELAY_MICROS && !isOnlySettling(incident);
            case MAINTENANCE, HEALTHY -> false;
        };
    }

    /** Whether all that the incident shows is over. It stays open for some more seconds. */
    private static boolean isOnlySettling(Incident incident) {
        return !incident.facts().isEmpty()
                && incident.facts().stream()
                        .allMatch(fact -> fact instanceof IncidentFact.Lasting lasting
                                && lasting.untilMicros().isPresent());
    }
}
