package org.clusterarium.views.moment;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.WeakHashMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.trace.Timeline;

/** The counts of lost writes that the window has shown. A snapshot has no count during an outage. */
final class LostWriteCounts {
    /** A lab keeps its counts while another deployment is shown. */
    private final Map<Timeline, NavigableMap<Long, Long>> byTimeline = new WeakHashMap<>();

    void note(Timeline timeline, DeploymentSnapshot shown) {
        shown.probe().lost().stream()
                .filter(lost -> lost != at(timeline, shown.timeMicros()))
                .forEach(lost -> byTimeline
                        .computeIfAbsent(timeline, first -> new TreeMap<>())
                        .put(shown.timeMicros(), lost));
    }

    /** The last count up to a moment of the deployment's clock; 0 without one. */
    long at(Timeline timeline, long micros) {
        return Optional.ofNullable(byTimeline.get(timeline))
                .map(byTime -> byTime.floorEntry(micros))
                .map(Map.Entry::getValue)
                .orElse(0L);
    }
}
