package org.clusterarium.model.keyspace;

import java.util.List;

/** A report on all keys of some files or servers, with how much of each source could be read. */
public record KeyInventory(KeyReport report, List<KeySource> sources) {
    public KeyInventory {
        sources = List.copyOf(sources);
    }

    /** Whether nothing could be read at all. */
    public boolean isNothing() {
        return report.all().keys() == 0 && sources.stream().noneMatch(KeySource::isComplete);
    }
}
