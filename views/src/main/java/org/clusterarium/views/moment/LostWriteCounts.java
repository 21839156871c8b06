package org.clusterarium.views.moment;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;

/** The counts of lost writes that the window has shown. A snapshot has no count during an outage. */
final class LostWriteCounts {
    private final NavigableMap<Long, Long> byTime = new TreeMap<>();

    void note(DeploymentSnapshot shown) {
        shown.probe().lost().stream()
                .filter(lost -> lost != at(shown.timeMicros()))
                .forEach(lost -> byTime.put(shown.timeMicros(), lost));
    }

    /** The last count up to a moment of the deployment's clock; 0 without one. */
    long at(long micros) {
        return Optional.ofNullable(byTime.floorEntry(micros))
                .map(Map.Entry::getValue)
                .orElse(0L);
    }

    void clear() {
        byTime.clear();
    }
}
