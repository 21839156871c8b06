package org.clusterarium.model.check;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.Timeline;

/**
 * The current state of a cluster as one headline case, such as a silent master or a running election.
 * It is derived from the {@link FailoverStory} and the {@link LossForecast}, so it never contradicts them.
 */
public sealed interface Situation {
    /**
     * Two masters claim the same slots.
     *
     * @param older the master that will lose them, because its epoch is lower
     */
    record Split(NodeId older, NodeId newer, SlotSet slots, Writes writes) implements Situation {
        /** What is known about the writes that the older master gets. */
        public enum Writes {
            /** The older master accepts writes. */
            ACCEPTED,
            /** The older master has noticed that it reaches no majority, and refuses writes. */
            REFUSED,
            /** One of the two, or another node, refuses writes for another reason. */
            UNKNOWN
        }
    }

    /** Too few masters are alive to form a majority. */
    record NoMajority(Voters voters) implements Situation {}

    /** Masters have stopped, and no other node has noticed it yet. */
    record Silent(List<NodeId> masters, Voters voters) implements Situation {}

    /** Masters are flagged PFAIL by at least one node. */
    record Suspected(List<NodeId> masters, Optional<NodeId> by, Voters voters) implements Situation {}

    /**
     * Masters are flagged FAIL.
     *
     * @param agreed how many masters reported the failure; 0 if they were not counted
     */
    record Agreed(List<NodeId> masters, int agreed, Voters voters) implements Situation {}

    /** Masters were flagged FAIL a while ago, but no replica has been seen to start an election. */
    record Overdue(List<NodeId> masters) implements Situation {}

    /** A replica has set the time at which it will request votes. */
    record Scheduled(List<NodeId> masters, int agreed, Voters voters, NodeId candidate, long inMicros)
            implements Situation {}

    /**
     * A replica is collecting votes.
     *
     * @param awaited masters that have not voted for any candidate in this epoch
     */
    record Voting(NodeId candidate, int votes, int needed, List<NodeId> awaited) implements Situation {}

    /** Masters reply again, but other nodes still flag them FAIL. */
    record Returned(List<NodeId> masters) implements Situation {}

    /** Masters have failed, and no replica can take over. */
    record Abandoned(List<NodeId> masters, SlotSet slots) implements Situation {}

    /** A replica has replaced this master, but without the slots that it had just got. */
    record Orphaned(NodeId master, SlotSet slots) implements Situation {}

    /** No node has ever owned these slots, or the owner gave them up. */
    record Unassigned(SlotSet slots) implements Situation {}

    /** The servers have met each other, but none owns a slot yet. */
    record Met(int servers) implements Situation {}

    /** These masters do not answer this program, but no other node suspects them. Their slots may be served. */
    record Unread(List<NodeId> masters) implements Situation {}

    /** Every slot has a living master, but some still refuse commands. */
    record Refused(int slots) implements Situation {}

    /** A master sends the clients of some slots to the lost target of an unfinished move. */
    record Misdirected(SlotFinding.MigrationTargetLost move) implements Situation {}

    /** Masters answer, but refuse writes. */
    record ReadOnly(List<NodeId> masters) implements Situation {}

    /** A replica has taken over, and the old master is still down. */
    record Replaced(NodeId former, NodeId by) implements Situation {}

    /** Some nodes are down, but no slot depends on them. */
    record Away(List<NodeId> nodes) implements Situation {}

    /** Hosts do not reach the others, and no node has noticed it yet. */
    record CutOff(List<String> hosts) implements Situation {}

    /** A replica has no working link to its master. It may be in a sync, or unable to connect. */
    record Copying(NodeId replica, NodeId master) implements Situation {}

    record Served() implements Situation {}

    /** The situation at a moment, from what was known then; empty outside a cluster, or if no node is known. */
    static Optional<Situation> at(Timeline timeline, long nowMicros) {
        DeploymentSnapshot shown = timeline.snapshotAt(nowMicros);
        return shown.topology().has(Capability.SLOTS)
                ? Optional.of(new SituationReader(timeline, shown, nowMicros).read())
                : Optional.empty();
    }
}
