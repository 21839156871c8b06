package org.clusterarium.model.migration;

import java.util.List;
import org.clusterarium.model.topology.Sighting;

/** The servers that the addresses of a migration have led to, as they are saved beside its {@link MigrationRecord}. */
public record SightedServers(List<Entry> entries) {
    /** @param place as in {@link MigrationRecord.Side#servers} */
    public record Entry(String place, Sighting server) {}
}
