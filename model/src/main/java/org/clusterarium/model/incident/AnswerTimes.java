package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.Map;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.NodeId;

/**
 * Tells from when on all answers of a poll were given. An answer can be seconds old when it arrives. But a server is asked again only after it has answered, so its
 * latest answer is younger than the arrival of the one before.
 */
final class AnswerTimes {
    private record Arrivals(long previousMicros, long latestMicros) {}

    private final Map<NodeId, Arrivals> arrivals = new HashMap<>();

    void note(PollResult now) {
        arrivals.keySet().removeIf(node -> !now.snapshot().answers(node));
        for (NodeStatus status : now.snapshot().nodes().values()) {
            Arrivals known = arrivals.getOrDefault(status.id(), new Arrivals(Long.MIN_VALUE, Long.MIN_VALUE));
            if (status.reachable() && status.asOfMicros() != known.latestMicros()) {
                arrivals.put(status.id(), new Arrivals(known.latestMicros(), status.asOfMicros()));
            }
        }
    }

    /** No answering server has given its latest answer before this moment. */
    long earliestMicros() {
        return arrivals.values().stream()
                .mapToLong(Arrivals::previousMicros)
                .min()
                .orElse(Long.MIN_VALUE);
    }
}
