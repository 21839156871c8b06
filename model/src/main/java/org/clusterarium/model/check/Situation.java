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
 * What happens in a cluster at a moment, and what it waits for. It follows from the {@link FailoverStory} and the {@link LossForecast}, so that it never says
 * anything else than they do.
 */
public sealed interface Situation {
    /**
     * Two masters claim the same slots.
     *
     * @param older will lose them, because its epoch is lower
     */
    record Split(NodeId older, NodeId newer, SlotSet slots, Writes writes) implements Situation {
        /** What is known about the writes that the older master gets. */
        public enum Writes {
            /** It accepts them. */
            ACCEPTED,
            /** It has noticed that it reaches no majority, and refuses them. */
            REFUSED,
            /** Some node refuses commands, as a master does for two seconds after its start. */
            UNKNOWN
        }
    }

    /** Too few masters live to agree on anything. */
    record NoMajority(Voters voters) implements Situation {}

    /** Masters have stopped, and no other node has noticed it yet. */
    record Silent(List<NodeId> masters, Voters voters) implements Situation {}

    /** The first other node suspects them. */
    record Suspected(List<NodeId> masters, Optional<NodeId> by, Voters voters) implements Situation {}

    /**
     * The others agree that they have failed.
     *
     * @param agreed so many masters; 0 if they were not counted
     */
    record Agreed(List<NodeId> masters, int agreed, Voters voters) implements Situation {}

    /** The others agreed a while ago that they have failed, and no replica was seen to act. */
    record Overdue(List<NodeId> masters) implements Situation {}

    /** A replica has set the time at which it will request votes. */
    record Scheduled(List<NodeId> masters, int agreed, Voters voters, NodeId candidate, long inMicros)
            implements Situation {}

    /** @param awaited masters that have not voted yet */
    record Voting(NodeId candidate, int votes, int needed, List<NodeId> awaited) implements Situation {}

    /** They answer again, but the others still call them failed. */
    record Returned(List<NodeId> masters) implements Situation {}

    /** No replica can take over. */
    record Abandoned(List<NodeId> masters, SlotSet slots) implements Situation {}

    /** No node has ever owned these slots, or the owner gave them up. */
    record Unassigned(SlotSet slots) implements Situation {}

    /** So many servers know each other, and none of them owns a slot yet. */
    record Met(int servers) implements Situation {}

    /** Every slot has a living master, but some still refuse commands. */
    record Refused(int slots) implements Situation {}

    /** Masters answer, but refuse writes. */
    record ReadOnly(List<NodeId> masters) implements Situation {}

    /** A replica has taken over, and the old master is still away. */
    record Replaced(NodeId former, NodeId by) implements Situation {}

    /** Nodes are away on which no slot depends. */
    record Away(List<NodeId> nodes) implements Situation {}

    /** Hosts do not reach the others, and no node has noticed it yet. */
    record CutOff(List<String> hosts) implements Situation {}

    /** A replica does not have all data of its master yet. */
    record Copying(NodeId replica, NodeId master) implements Situation {}

    record Served() implements Situation {}

    /** As far as it is known at the moment; empty outside a cluster, and where no node is known. */
    static Optional<Situation> at(Timeline timeline, long nowMicros) {
        DeploymentSnapshot shown = timeline.snapshotAt(nowMicros);
        return shown.topology().has(Capability.SLOTS)
                ? Optional.of(new SituationReader(timeline, shown, nowMicros).read())
                : Optional.empty();
    }
}
