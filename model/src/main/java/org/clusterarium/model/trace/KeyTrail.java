package org.clusterarium.model.trace;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent.KeyCommand;

/**
 * Where the key that a user follows is at a moment, and how it got there. It is a pure function of the events of a timeline.
 *
 * @param hops of the latest command: one for each node to which the client sent it. Never empty
 * @param copies the value that each node last reported
 * @param write the latest write that a node has acknowledged
 * @param loss present if that write was lost
 * @param lastFaultMicros when a fault began or ended last; {@link Long#MIN_VALUE} if none did since the key is followed
 * @param lastEventMicros the same for any event that is not about the key
 */
public record KeyTrail(
        List<Hop> hops,
        Map<NodeId, Copy> copies,
        Optional<Write> write,
        Optional<Loss> loss,
        long lastFaultMicros,
        long lastEventMicros) {
    /**
     * One sending of the command to a node.
     *
     * @param latest its reply, or the command itself while it has none
     */
    public record Hop(long sentMicros, KeyCommand latest) {}

    /**
     * What a node has of the key.
     *
     * @param value empty if it does not have the key
     * @param before what it had until {@code sinceMicros}
     * @param source the node from which it got the followed write; empty if it got it from the client, or has another value
     */
    public record Copy(Optional<String> value, Optional<String> before, long sinceMicros, Optional<NodeId> source) {}

    /**
     * A write that a node has acknowledged.
     *
     * @param value empty for DEL
     */
    public record Write(NodeId acknowledgedBy, Optional<String> value) {}

    /**
     * The master that should have a write does not have it.
     *
     * @param timeMicros when that was seen, or when another node dropped the write afterwards
     * @param master the first one without it: the successor of the one that acknowledged the write, or that one after a restart
     */
    public record Loss(long timeMicros, NodeId master) {}

    /** The trail at a moment; empty if no key was followed until then. */
    public static Optional<KeyTrail> at(Timeline timeline, long nowMicros) {
        KeyTrailBuilder builder = new KeyTrailBuilder();
        timeline.events(Long.MIN_VALUE, nowMicros + 1).forEach(builder::add);
        return builder.trail();
    }

    public String key() {
        return latest().key();
    }

    public int slot() {
        return HashSlot.of(key().getBytes(StandardCharsets.UTF_8));
    }

    /** The latest command, with what has become of it. */
    public KeyCommand latest() {
        return hops.getLast().latest();
    }

    /** The nodes that last reported the value of the followed write; without a write, all nodes that had the key. */
    public List<NodeId> holders() {
        return copies.entrySet().stream()
                .filter(copy -> copy.getValue().value().isPresent()
                        && !isStale(copy.getValue().value()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether the value differs from the one that the followed write has set. */
    public boolean isStale(Optional<String> value) {
        return write.filter(known -> !known.value().equals(value)).isPresent();
    }
}
