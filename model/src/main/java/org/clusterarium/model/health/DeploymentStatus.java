package org.clusterarium.model.health;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.incident.Incident;

/**
 * One of the deployments that are watched, as it was a moment ago.
 *
 * @param sinceMicros since when it is in this state, as far as it was seen; by its own clock
 * @param snapshot that was judged
 * @param day the last 24 hours
 * @param incidents that this program has seen lately, the oldest first
 * @param recorded incidents from the history, the oldest first: those of the last 24 hours, and at least the last one
 * @param masters the same for each master, under its own name, if Sentinels watch several; otherwise empty
 */
public record DeploymentStatus(
        String name,
        HealthVerdict standing,
        long sinceMicros,
        DeploymentSnapshot snapshot,
        Figures figures,
        List<DayLog.Slice> day,
        List<Incident> incidents,
        List<Incident> recorded,
        List<DeploymentStatus> masters) {
    /** Two processes that see the same incident differ by less in its start, in microseconds. */
    public static final long SAME_START_MICROS = 3_000_000;

    /** The status of a deployment that has no parts. */
    public DeploymentStatus(
            String name,
            HealthVerdict standing,
            long sinceMicros,
            DeploymentSnapshot snapshot,
            Figures figures,
            List<DayLog.Slice> day,
            List<Incident> incidents,
            List<Incident> recorded) {
        this(name, standing, sinceMicros, snapshot, figures, day, incidents, recorded, List.of());
    }

    /** What this program has seen or the history knows, each once; the oldest first. */
    public List<Incident> knownIncidents() {
        Stream<Incident> others = recorded.stream()
                .filter(one -> incidents.stream()
                        .noneMatch(own -> Math.abs(own.startMicros() - one.startMicros()) <= SAME_START_MICROS));
        return Stream.concat(others, incidents.stream())
                .sorted(Comparator.comparingLong(Incident::startMicros))
                .toList();
    }

    /** Also one that was recorded before this program started; empty if none is known. */
    public Optional<Incident> lastIncident() {
        return knownIncidents().reversed().stream().findFirst();
    }

    public HealthState state() {
        return standing.health().state();
    }
}
