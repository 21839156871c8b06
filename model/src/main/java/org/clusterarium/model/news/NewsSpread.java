package org.clusterarium.model.news;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;

/**
 * How far a piece of news has come at a moment.
 *
 * @param reports what the nodes of a lab have reported on learning it, in order; empty for real servers
 * @param audience the nodes that could know it, and whose beliefs are known
 * @param knowing those of them that believe it now
 * @param tally of a suspicion or a failure: the node that has come nearest to a majority
 * @param latestMicros when the last node learned it
 */
public record NewsSpread(
        News news,
        List<BeliefChanged> reports,
        List<NodeId> audience,
        List<NodeId> knowing,
        Optional<Tally> tally,
        long latestMicros) {
    /**
     * The failure reports that one node has about another.
     *
     * @param masters how many masters have slots
     * @param reporters masters; the judge is among them if it is one, and suspects the node itself
     * @param hasSlotless whether a reporter is a master without slots
     */
    public record Tally(NodeId judge, List<NodeId> reporters, int masters, boolean hasSlotless) {}

    /** The changes that a message has caused, in order. */
    public List<BeliefChanged> arrows() {
        return reports.stream().filter(change -> change.carrier().isPresent()).toList();
    }

    /** The nodes that have needed no message: their own timeout has passed, they have won an election, or a command has told them. */
    public List<NodeId> firstHand() {
        return reports.stream()
                .filter(change -> change.carrier().isEmpty())
                .filter(change -> change.kind() != NewsKind.SUSPICION
                        || change.reporters().contains(change.node()))
                .map(BeliefChanged::node)
                .distinct()
                .toList();
    }

    /** The nodes that have learned the news, and no longer believe it. */
    public List<NodeId> doubting() {
        return unaware().stream()
                .filter(node ->
                        reports.stream().anyMatch(report -> report.node().equals(node)))
                .toList();
    }

    public List<NodeId> unaware() {
        return audience.stream().filter(node -> !knowing.contains(node)).toList();
    }
}
