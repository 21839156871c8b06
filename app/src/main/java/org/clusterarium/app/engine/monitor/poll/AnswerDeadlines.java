package org.clusterarium.app.engine.monitor.poll;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Detects hanging nodes long before their connection times out, without mistaking a slow link or a busy desktop for a hang. Times are passed in, in microseconds.
 * Thread-safe.
 */
final class AnswerDeadlines {
    /** A question may first have to open a connection and log in, because a Sentinel closes all connections of a server whose role it changes. */
    private static final int ROUND_TRIPS = 4;
    /** A reply is overdue this long after {@link #ROUND_TRIPS} times the node's usual response time. */
    private static final long GRACE_MICROS = 1_000_000;
    /** A request that was sent this much later than another did not wait in the same queue of this program. */
    private static final long LATER_MICROS = 500_000;

    private final Map<NodeAddress, Long> pendingSinceMicros = new HashMap<>();
    private final Map<NodeAddress, Long> usualResponseMicros = new HashMap<>();
    /** Send time of the newest request that got a reply. */
    private long newestAnsweredMicros = Long.MIN_VALUE;
    /** When the last reply of any node arrived; far in the past if none has. */
    private long lastReplyMicros = Long.MIN_VALUE / 2;

    synchronized void asked(NodeAddress node, long nowMicros) {
        pendingSinceMicros.put(node, nowMicros);
    }

    /** Records that the request to a node has ended, with or without a reply. */
    synchronized void ended(NodeAddress node, boolean isAnswered, long nowMicros) {
        Long asked = pendingSinceMicros.remove(node);
        if (asked != null && isAnswered) {
            newestAnsweredMicros = Math.max(newestAnsweredMicros, asked);
            lastReplyMicros = nowMicros;
            usualResponseMicros.merge(node, nowMicros - asked, (before, last) -> (before + last) / 2);
        } else {
            usualResponseMicros.remove(node);
        }
    }

    /** Whether one of these nodes takes much longer than usual. */
    synchronized boolean isAnyLate(Set<NodeAddress> answering, long nowMicros) {
        return pendingSinceMicros.keySet().stream()
                .anyMatch(node -> answering.contains(node) && microsLate(node, nowMicros) > 0);
    }

    /**
     * Returns the nodes whose reply is overdue, with the send time of each request. If there are other nodes, one of them must have replied meanwhile; otherwise the
     * whole network may be slow. If no node has replied for twice as long, all are returned together, so that none is blamed.
     *
     * @param answering the nodes that currently count as answering
     */
    synchronized Map<NodeAddress, Long> overdue(Set<NodeAddress> answering, long nowMicros) {
        boolean areAllOverdue = nowMicros - lastReplyMicros >= 2 * GRACE_MICROS
                && answering.stream().allMatch(node -> microsLate(node, nowMicros) >= 2 * GRACE_MICROS);
        return pendingSinceMicros.entrySet().stream()
                .filter(question -> answering.contains(question.getKey())
                        && microsLate(question.getKey(), nowMicros) >= GRACE_MICROS)
                .filter(question -> areAllOverdue
                        || answering.size() == 1
                        || newestAnsweredMicros >= question.getValue() + LATER_MICROS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private long microsLate(NodeAddress node, long nowMicros) {
        return nowMicros
                - pendingSinceMicros.getOrDefault(node, nowMicros)
                - ROUND_TRIPS * usualResponseMicros.getOrDefault(node, 0L);
    }
}
