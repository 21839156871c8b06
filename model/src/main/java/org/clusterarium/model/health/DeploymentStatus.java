package org.clusterarium.model.health;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.history.Chronicle;
import org.clusterarium.model.incident.Incident;

/**
 * The latest status of one monitored deployment.
 *
 * @param sinceMicros when it entered this state, as far as observed; by the deployment's clock
 * @param mayBeOlder whether its true start is unknown, because it was there when watching began or only a probe has found it
 * @param snapshot the snapshot that was judged
 * @param day the last 24 hours
 * @param incidents recent incidents seen by this program, the oldest first
 * @param recorded what the history has held at its last reading
 * @param masters the status of each master, under its own name, if Sentinels monitor several; otherwise empty
 */
public record DeploymentStatus(
        String name,
        HealthVerdict verdict,
        long sinceMicros,
        boolean mayBeOlder,
        DeploymentSnapshot snapshot,
        Figures figures,
        List<DayLog.Slice> day,
        List<Incident> incidents,
        RecordedDay recorded,
        List<DeploymentStatus> masters) {
    /** Incidents seen by two processes count as the same if their starts differ by at most this many microseconds. */
    public static final long SAME_START_MICROS = 3_000_000;

    /** Creates a status without per-master statuses. */
    public DeploymentStatus(
            String name,
            HealthVerdict verdict,
            long sinceMicros,
            DeploymentSnapshot snapshot,
            Figures figures,
            List<DayLog.Slice> day,
            List<Incident> incidents,
            RecordedDay recorded) {
        this(name, verdict, sinceMicros, false, snapshot, figures, day, incidents, recorded, List.of());
    }

    /** Returns observed and recorded incidents without duplicates and without the planned states of operations, the oldest first. */
    public List<Incident> knownIncidents() {
        Stream<Incident> others = recorded.incidents().stream()
                .filter(one -> incidents.stream()
                        .noneMatch(own -> Math.abs(own.startMicros() - one.startMicros()) <= SAME_START_MICROS));
        return Stream.concat(others, Chronicle.unplanned(incidents, recorded.operations()).stream())
                .sorted(Comparator.comparingLong(Incident::startMicros))
                .toList();
    }

    /** Returns the latest incident, even if it was recorded before this program started; empty if none is known. */
    public Optional<Incident> lastIncident() {
        return knownIncidents().reversed().stream().findFirst();
    }

    public HealthState state() {
        return verdict.health().state();
    }
}
