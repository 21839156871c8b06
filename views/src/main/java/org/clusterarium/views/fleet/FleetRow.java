package org.clusterarium.views.fleet;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.health.DayLog;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.RecordedDay;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.doctor.HealthMark;

/**
 * One deployment in the list of all, or one of several masters of the same Sentinels.
 *
 * @param settings of the connection that leads to it; empty for a lab, a simulation or a recording
 * @param deployment empty while the program is not connected
 * @param status empty before its first snapshot
 * @param recorded what the history had at the start, which is known before the status; empty until it is read
 * @param historyReadMicros when the history was read before connecting; 0 if it was not
 */
public record FleetRow(
        String name,
        Optional<ConnectionSettings> settings,
        Optional<Deployment> deployment,
        Optional<DeploymentStatus> status,
        Optional<RecordedDay> recorded,
        long historyReadMicros) {
    /** The worst first; those that are not connected last. Of equal ones those labelled PROD come first. */
    static final Comparator<FleetRow> WORST_FIRST = Comparator.comparingInt(FleetRow::rank)
            .thenComparing(FleetRow::hasLostKeys)
            .thenComparing(FleetRow::label, Comparator.reverseOrder())
            .thenComparing(FleetRow::name);

    /** Returns the rows with one for each master where Sentinels watch several; the worst first. */
    static List<FleetRow> byMaster(List<FleetRow> rows) {
        return rows.stream()
                .flatMap(FleetRow::rowsPerMaster)
                .sorted(WORST_FIRST)
                .toList();
    }

    private Stream<FleetRow> rowsPerMaster() {
        List<DeploymentStatus> masters = status.map(DeploymentStatus::masters).orElse(List.of());
        return masters.isEmpty()
                ? Stream.of(this)
                : masters.stream()
                        .map(master -> new FleetRow(
                                name + " / " + master.name(),
                                settings,
                                deployment,
                                Optional.of(master),
                                Optional.empty(),
                                historyReadMicros));
    }

    /** Whether it is one of several masters of its deployment. */
    boolean isPart() {
        return status.filter(known -> !known.name().equals(name)).isPresent();
    }

    /** All known incidents, the oldest first. */
    List<Incident> incidents() {
        return status.map(DeploymentStatus::knownIncidents)
                .filter(known -> !known.isEmpty())
                .or(() -> recorded.map(RecordedDay::incidents))
                .orElse(List.of());
    }

    /** How much of the last 24 hours the window or a collector has watched it, in steps of ten minutes. */
    long watchedMicros() {
        long from = nowMicros() - Period.DAY;
        return DayLog.SLICE_MICROS
                * Stream.concat(recorded.map(RecordedDay::slices).stream(), status.map(DeploymentStatus::day).stream())
                        .flatMap(List::stream)
                        .mapToLong(DayLog.Slice::startMicros)
                        .filter(start -> start >= from && start + DayLog.SLICE_MICROS <= from + Period.DAY)
                        .distinct()
                        .count();
    }

    /** The latest incident; empty if none is known. */
    Optional<Incident> lastIncident() {
        return incidents().reversed().stream().findFirst();
    }

    /** The current time by the deployment's clock; if it is not connected, the time when its history was read. */
    long nowMicros() {
        return deployment.map(Deployment::nowMicros).orElse(historyReadMicros);
    }

    /** Whether the program is connected to it, or is about to connect. */
    boolean isWatched() {
        return deployment.isPresent() || recorded.isPresent();
    }

    /** Whether it is a recording or a set of log files. Those have no present state. */
    boolean isRecording() {
        return deployment
                .filter(open -> open.kind() == DeploymentKind.RECORDING)
                .isPresent();
    }

    /** Whether it runs in virtual time. Its faults are no news about anything real. */
    boolean isSimulation() {
        return deployment
                .filter(open -> open.kind() == DeploymentKind.SIMULATED_LAB)
                .isPresent();
    }

    /** The rows that the summary is about: all but the simulations, unless nothing else is watched. */
    static List<FleetRow> summarized(List<FleetRow> rows) {
        List<FleetRow> real = rows.stream().filter(row -> !row.isSimulation()).toList();
        return real.stream().anyMatch(FleetRow::isWatched) ? real : rows;
    }

    /** The sort key: the health states in their order with lost keys as an outage, then rows that have no state yet, then rows that are not connected. */
    private int rank() {
        return mark().map(Enum::ordinal)
                .orElse(isWatched() ? HealthState.values().length : HealthState.values().length + 1);
    }

    /** A comparison key that ignores the row's metrics and the reason for its state. */
    List<Object> outline() {
        return List.of(
                name,
                settings,
                deployment,
                state(),
                lastIncident(),
                recorded.isPresent(),
                status.map(known -> known.day().size() > 1));
    }

    /** The health state; empty while it is not known. */
    public Optional<HealthState> state() {
        return status.map(DeploymentStatus::state);
    }

    boolean hasLostKeys() {
        return status.filter(known -> known.verdict().health().hasLostKeys()).isPresent();
    }

    /** Shape and colour of its state; empty while that is not known. */
    Optional<HealthMark> mark() {
        return hasLostKeys() ? Optional.of(HealthMark.OUTAGE) : state().map(HealthMark::of);
    }

    /** Whether a server replies but refuses the login. */
    boolean needsPassword() {
        return deployment
                .flatMap(Deployment::remote)
                .flatMap(RemoteConnection::loginTrouble)
                .isPresent();
    }

    /** The connection's label, such as PROD; NONE for a lab. */
    public ConnectionLabel label() {
        return settings.map(ConnectionSettings::label).orElse(ConnectionLabel.NONE);
    }

    /** The name of the deployment's group; empty if it has none. */
    public String group() {
        return settings.map(known -> known.listing().group()).orElse("");
    }
}
