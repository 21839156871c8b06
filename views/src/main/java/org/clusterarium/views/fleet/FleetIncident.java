package org.clusterarium.views.fleet;

import java.util.Comparator;
import java.util.List;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;

/**
 * An incident of one of the deployments.
 *
 * @param deployment its name
 */
record FleetIncident(String deployment, Incident incident) {
    /** Those of the last 24 hours, the newest first. */
    static List<FleetIncident> ofLastDay(List<FleetRow> rows) {
        return rows.stream()
                .flatMap(row -> row.incidents().stream()
                        .filter(one -> one.endMicros().orElse(Long.MAX_VALUE) >= row.nowMicros() - Period.DAY)
                        .map(one -> new FleetIncident(row.name(), one)))
                .sorted(Comparator.comparingLong(one -> -one.incident().startMicros()))
                .toList();
    }
}
