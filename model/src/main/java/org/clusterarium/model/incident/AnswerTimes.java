package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.Map;
import org.clusterarium.model.topology.NodeId;

/**
 * Tells from when on all answers of a poll were given. An answer can be seconds old when it arrives. But a server is asked again only after it has answered, so its
 * latest answer is younger than the arrival of the one before.
 */
final class AnswerTimes {
    private record Arrivals(long previousMicros, long latestMicros) {}

    private final Map<NodeId, Arrivals> arrivals = new HashMap<>();

    /** @param latestMicros when the latest answer of each server arrived; silent servers are left out */
    void note(Map<NodeId, Long> latestMicros) {
        arrivals.keySet().retainAll(latestMicros.keySet());
        latestMicros.forEach((node, micros) -> {
            Arrivals known = arrivals.getOrDefault(node, new Arrivals(Long.MIN_VALUE, Long.MIN_VALUE));
            if (micros != known.latestMicros()) {
                arrivals.put(node, new Arrivals(known.latestMicros(), micros));
            }
        });
    }

    /** No answering server has given its latest answer before this moment. */
    long earliestMicros() {
        return arrivals.values().stream()
                .mapToLong(Arrivals::previousMicros)
                .min()
                .orElse(Long.MIN_VALUE);
    }
}
