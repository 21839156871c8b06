package org.clusterarium.model.news;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;

/**
 * One step of a join, a removal or a move of slots. Times are microseconds of the deployment's clock.
 *
 * @param shownMicros from when on the picture can show it: a new node is drawn only when most nodes know it
 * @param others empty unless the kind names them
 * @param poll one that has the nodes of the step, and so their names
 */
public record ChangeStep(
        Kind kind,
        long timeMicros,
        long shownMicros,
        NodeId node,
        List<NodeId> others,
        SlotSet slots,
        Optional<News> news,
        Optional<BeliefChanged> arrow,
        DeploymentSnapshot poll) {

    /** What has happened. */
    public enum Kind {
        /** The first other node knows the node. */
        JOINS,
        /** The node has never had slots, and is now a replica of the other. */
        FOLLOWS,
        /** The node has marked slots as coming from the other. */
        IMPORTING,
        /** The other has marked slots as going to the node. */
        MIGRATING,
        /** Keys have gone from the other to the node. */
        KEYS,
        /** The node owns the first slots of a move. */
        OWNS,
        /** The node owns slots that had no owner. */
        ASSIGNED,
        /** The others are the first that have forgotten the node. */
        FORGETS,
        /** The message of the arrow has told the node the news. */
        TOLD,
        /** All nodes know the news. */
        KNOWN,
        /** The move from the other to the node is over. It may have moved no slot. */
        MOVED,
        /** No other node knows the node any more. */
        REMOVED;

        /** Whether a story can begin with it. */
        boolean begins() {
            return this != KEYS && this != TOLD && this != KNOWN && this != MOVED && this != REMOVED;
        }

        boolean isOfOpenMove() {
            return this == IMPORTING || this == MIGRATING || this == KEYS;
        }
    }

    /** A step that a poll has shown. */
    static ChangeStep polled(Kind kind, DeploymentSnapshot poll, NodeId node, List<NodeId> others, SlotSet slots) {
        return polled(kind, poll.timeMicros(), node, others, slots, poll);
    }

    static ChangeStep polled(
            Kind kind, long micros, NodeId node, List<NodeId> others, SlotSet slots, DeploymentSnapshot poll) {
        return new ChangeStep(kind, micros, micros, node, others, slots, Optional.empty(), Optional.empty(), poll);
    }

    /** All nodes that its sentence names. */
    public Stream<NodeId> named() {
        return Stream.concat(Stream.concat(Stream.of(node), others.stream()), news.map(News::subject).stream());
    }
}
