package org.clusterarium.views.history;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.history.Chronicle;
import org.clusterarium.model.incident.Incident;

/** One row of the history: an incident or a change. */
public sealed interface ChronicleEntry {
    /** Where it stands in the list and in charts, in microseconds of Unix time. */
    long timeMicros();

    /** An incident in the list. */
    record OfIncident(Incident incident) implements ChronicleEntry {
        @Override
        public long timeMicros() {
            return incident.headlineMicros();
        }
    }

    /** A change in the list. */
    record OfChange(Change change) implements ChronicleEntry {
        @Override
        public long timeMicros() {
            return change.timeMicros();
        }
    }

    /** Incidents and changes together, the newest first. */
    static List<ChronicleEntry> of(Chronicle chronicle) {
        return Stream.<ChronicleEntry>concat(
                        chronicle.incidents().stream().map(OfIncident::new),
                        chronicle.changes().stream().map(OfChange::new))
                .sorted(Comparator.comparingLong(ChronicleEntry::timeMicros).reversed())
                .toList();
    }
}
