package org.clusterarium.views.topology;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.BusContent;

/**
 * A message on its way at one moment.
 *
 * @param sentMicros when it was sent
 * @param progress 0 at the sender … 1 at the receiver
 * @param death 0 while it lives; for a lost message after it stopped, how far its end has gone, up to 1
 * @param inferred concluded from polling, not measured: drawn hollow
 * @param content empty if the message was not read
 */
public record Particle(
        MessageKind kind,
        NodeId from,
        NodeId to,
        long sentMicros,
        double progress,
        double death,
        boolean inferred,
        Optional<BusContent> content) {
    /** The same farther on its way. */
    Particle at(double other) {
        return new Particle(kind, from, to, sentMicros, other, death, inferred, content);
    }

    /** Whether this is the vote that the other message asked for. */
    boolean answers(Particle other) {
        return kind == MessageKind.AUTH_ACK
                && other.kind() == MessageKind.AUTH_REQUEST
                && from.equals(other.to())
                && to.equals(other.from());
    }

    /** What stays the same while it is on its way. */
    Object message() {
        return List.of(kind, from, to, sentMicros);
    }
}
