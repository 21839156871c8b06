package org.clusterarium.views.fleet;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.HealthState;
import org.clusterarium.model.deployment.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.watch.Deployment;

/**
 * One deployment in the list of all.
 *
 * @param settings of the connection that leads to it; empty for a lab, a simulation or a recording
 * @param deployment empty while the program is not connected
 * @param status empty while nothing was seen of it
 */
public record FleetRow(
        String name,
        Optional<ConnectionSettings> settings,
        Optional<Deployment> deployment,
        Optional<DeploymentStatus> status) {
    /** The worst first; those that are not connected last. Of equal ones those labelled PROD come first. */
    static final Comparator<FleetRow> WORST_FIRST = Comparator.comparingInt(FleetRow::rank)
            .thenComparing(FleetRow::label, Comparator.reverseOrder())
            .thenComparing(FleetRow::name);

    private int rank() {
        return state().map(Enum::ordinal)
                .orElse(deployment.isPresent() ? HealthState.values().length : HealthState.values().length + 1);
    }

    /** Equal for two rows if only their figures and the reason of their state differ. */
    List<Object> outline() {
        return List.of(name, settings, deployment, state(), status.flatMap(DeploymentStatus::lastIncident));
    }

    /** Empty while it is not known. */
    public Optional<HealthState> state() {
        return status.map(DeploymentStatus::state);
    }

    /** NONE for a lab. */
    public ConnectionLabel label() {
        return settings.map(ConnectionSettings::label).orElse(ConnectionLabel.NONE);
    }

    /** Empty for none. */
    public String group() {
        return settings.map(known -> known.listing().group()).orElse("");
    }
}
