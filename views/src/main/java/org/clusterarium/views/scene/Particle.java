package org.clusterarium.views.scene;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.BusContent;

/**
 * A message in flight at one moment.
 *
 * @param sentMicros when it was sent
 * @param progress 0 at the sender … 1 at the receiver
 * @param fadeOut the progress of a lost message's fade-out, up to 1; 0 while the message is moving
 * @param inferred whether it was estimated from polling instead of measured; such messages are drawn hollow
 * @param about the node that the message is about, if known
 * @param content empty if the message was not read
 */
public record Particle(
        MessageKind kind,
        NodeId from,
        NodeId to,
        long sentMicros,
        double progress,
        double fadeOut,
        boolean inferred,
        Optional<NodeId> about,
        Optional<BusContent> content) {
    /** Returns a copy with another progress. */
    public Particle at(double other) {
        return new Particle(kind, from, to, sentMicros, other, fadeOut, inferred, about, content);
    }

    /** Returns a copy with the node that the message is about. */
    public Particle about(Optional<NodeId> node) {
        return new Particle(kind, from, to, sentMicros, progress, fadeOut, inferred, node, content);
    }

    Particle as(MessageKind other) {
        return new Particle(other, from, to, sentMicros, progress, fadeOut, inferred, about, content);
    }

    /** Returns a copy that is drawn solid. */
    Particle certain() {
        return new Particle(kind, from, to, sentMicros, progress, fadeOut, false, about, content);
    }

    /** Whether this is the vote that the other message asked for. */
    public boolean answers(Particle other) {
        return kind == MessageKind.AUTH_ACK
                && other.kind() == MessageKind.AUTH_REQUEST
                && from.equals(other.to())
                && to.equals(other.from());
    }

    /** Leaves out the content: every frame hashes hundreds of messages, and each gossips about a tenth of all nodes. */
    @Override
    public int hashCode() {
        return identity().hashCode();
    }

    /** The message's identity, which stays the same during its flight. */
    Object identity() {
        return List.of(kind, from, to, sentMicros);
    }
}
