package org.clusterarium.model.health;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeId;

/**
 * Decides when to notify: once when an incident begins, and once when it ends. If a risk outlasts its outage, the end of the outage is announced too. An incident is announced again when it becomes an outage,
 * or has a further one. Nothing new is announced during maintenance. Pure; not thread-safe.
 */
public final class NotificationPolicy {
    /** A risk that passes sooner is recorded, but not announced. */
    private static final long RISK_DELAY_MICROS = 10_000_000;
    /** An unknown state is announced after this time. With the usual timeouts, a cluster or its Sentinels have decided by then whether a master has failed. */
    private static final long UNKNOWN_DELAY_MICROS = 35_000_000;

    /** If no server answers, none will decide anything. A network that returns after a sleep takes less than this. */
    private static final long SILENCE_DELAY_MICROS = 15_000_000;

    /** After a sleep, the all-clear waits this long. The first verdicts lack the settings of servers that have returned, and can miss a risk. */
    private static final long CALM_DELAY_MICROS = Monitor.MIN_PAUSE_MICROS + 1_000_000;

    /** The end of an outage is announced after this time, unless the whole incident has ended by then. */
    private static final long SERVED_DELAY_MICROS = 15_000_000;

    private record Key(String deployment, long startMicros) {}

    private final Map<Key, HealthState> announced = new HashMap<>();

    /** The incidents in which clients were served at some time after the last announcement. */
    private final Set<Key> served = new HashSet<>();

    /** Since when clients are served again, for each incident whose outage was announced, but not yet its end. */
    private final Map<Key, Long> servedSinceMicros = new HashMap<>();
    /** The open incidents whose last announcement was the end of an outage. */
    private final Set<Key> cleared = new HashSet<>();

    /** Since when each deployment has had no outage, and no open incident that is more than a risk. */
    private final Map<String, Long> calmSinceMicros = new HashMap<>();

    /** Returns the notifications that are due now. The statuses of each deployment must come in chronological order. */
    public List<Notification> next(DeploymentStatus now) {
        List<Notification> due = new ArrayList<>();
        boolean hasSettled = hasSettled(now);
        for (Incident incident : now.incidents()) {
            Key key = new Key(now.name(), incident.startMicros());
            if (incident.endMicros().isEmpty()) {
                ofOpenIncident(key, incident, now).ifPresent(due::add);
            } else if ((incident.isResolved() || hasSettled && !mayGoOn(key, now)) && announced.containsKey(key)) {
                // the present state decides if the end was not seen, for example because the computer slept
                forget(key);
                due.add(Notification.recovered(now, incident));
            }
        }
        return due;
    }

    /** Whether a risk from before a gap may be the one that an open incident shows. That incident is announced instead. */
    private boolean mayGoOn(Key key, DeploymentStatus now) {
        return announced.get(key) == HealthState.AT_RISK
                && now.incidents().stream().anyMatch(one -> one.endMicros().isEmpty());
    }

    private Optional<Notification> ofOpenIncident(Key key, Incident incident, DeploymentStatus now) {
        adoptAlarm(key, incident, now);
        HealthState state = stateToAnnounce(incident, now);
        boolean isNews = state == HealthState.OUTAGE ? announced.get(key) != state : !announced.containsKey(key);
        Optional<HealthState> worse = relapse(key, incident, now)
                .or(() -> Optional.of(state).filter(any -> isNews && isDue(incident, state, now)));
        if (worse.isPresent()) {
            // forget incidents whose end was missed: this incident's recovery notification will cover them too
            now.incidents().stream()
                    .filter(old -> old.endMicros().isPresent() && !old.isResolved())
                    .forEach(old -> forget(new Key(now.name(), old.startMicros())));
            forget(key);
            announced.put(key, state);
            return Optional.of(new Notification(Notification.Kind.WORSE, now.name(), worse.get(), incident));
        }
        return hasOutageEnded(key, incident, now) && cleared.add(key)
                ? Optional.of(Notification.recovered(now, incident))
                : Optional.empty();
    }

    /** If an announced outage has ended during a sleep, the incident that shows its failover takes over the alarm. Only the all-clear is then due. */
    private void adoptAlarm(Key key, Incident incident, DeploymentStatus now) {
        if (announced.containsKey(key)
                || !incident.hadUnseenOutage()
                || incident.hasLostKeys()
                || incident.lostWrites() > 0) {
            return;
        }
        now.incidents().stream()
                .filter(old -> old.endMicros().isPresent() && !old.isResolved() && old.hasOngoingOutage())
                .filter(old -> failedMasters(old).containsAll(failedMasters(incident)))
                .map(old -> new Key(now.name(), old.startMicros()))
                .filter(old -> announced.get(old) == HealthState.OUTAGE)
                .findFirst()
                .ifPresent(old -> {
                    forget(old);
                    announced.put(key, HealthState.OUTAGE);
                    servedSinceMicros.put(key, now.snapshot().timeMicros() - SERVED_DELAY_MICROS + CALM_DELAY_MICROS);
                });
    }

    private static Set<NodeId> failedMasters(Incident incident) {
        return incident.facts().stream()
                .flatMap(fact ->
                        fact instanceof IncidentFact.MasterFailed failed ? Stream.of(failed.master()) : Stream.empty())
                .collect(Collectors.toSet());
    }

    /** Whether an announced outage has been over for a while, although a risk keeps its incident open. */
    private boolean hasOutageEnded(Key key, Incident incident, DeploymentStatus now) {
        // a dead master that was replaced by hand leaves the state unknown
        boolean hasServingState = now.state() == HealthState.AT_RISK
                || now.state() == HealthState.UNKNOWN
                        && incident.refusalMicros().isPresent();
        boolean isServed = hasServingState
                && !incident.hasOngoingOutage()
                && incident.silence().isEmpty();
        if (!isServed
                || !incident.hasOngoingFact()
                || announced.getOrDefault(key, HealthState.AT_RISK) == HealthState.AT_RISK) {
            servedSinceMicros.remove(key);
            return false;
        }
        long time = now.snapshot().timeMicros();
        return time - servedSinceMicros.computeIfAbsent(key, first -> time) >= SERVED_DELAY_MICROS;
    }

    private void forget(Key key) {
        announced.remove(key);
        served.remove(key);
        servedSinceMicros.remove(key);
        cleared.remove(key);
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
                || incident.isHandover(time)
                // an old master that returns belongs to the alarm of its failure, while that has had no all-clear
                || !cleared.contains(key) && announced.get(key) == HealthState.OUTAGE && incident.hasOnlySplitBrain()) {
            return Optional.empty();
        } else if (incident.hasOngoingOutage() || now.state() == HealthState.OUTAGE) {
            return Optional.of(HealthState.OUTAGE);
        }
        return incident.silence()
                .filter(silence -> time - silence.timeMicros() >= SILENCE_DELAY_MICROS)
                .map(any -> HealthState.UNKNOWN);
    }

    /** Returns the state to announce for an ongoing incident. The short gap in a planned failover does not count as an outage. */
    private static HealthState stateToAnnounce(Incident incident, DeploymentStatus now) {
        // only the incident knows whether an outage of this moment has outlasted a planned failover
        // a replica that hangs leaves the state unknown, but its incident is no more than a risk
        boolean isRisk = now.state() == HealthState.OUTAGE
                || now.state() == HealthState.UNKNOWN && incident.worst() == HealthState.AT_RISK;
        HealthState belowOutage = isRisk ? HealthState.AT_RISK : now.state();
        if (!incident.isHandover(now.snapshot().timeMicros())) {
            return incident.worst() == HealthState.OUTAGE ? HealthState.OUTAGE : belowOutage;
        }
        return incident.hasOngoingFact() ? belowOutage : HealthState.HEALTHY;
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
                        .allMatch(incident ->
                                incident.endMicros().isPresent() || incident.worst() == HealthState.AT_RISK);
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
            case UNKNOWN ->
                age >= UNKNOWN_DELAY_MICROS
                        || incident.silence()
                                .filter(silence -> time - silence.timeMicros() >= SILENCE_DELAY_MICROS)
                                .isPresent();
            case AT_RISK -> age >= RISK_DELAY_MICROS && !isOnlySettling(incident);
            case MAINTENANCE, HEALTHY -> false;
        };
    }

    /** Whether all that the incident shows is over. It stays open for some more seconds. */
    private static boolean isOnlySettling(Incident incident) {
        return !incident.facts().isEmpty() && !incident.hasOngoingFact();
    }
}
