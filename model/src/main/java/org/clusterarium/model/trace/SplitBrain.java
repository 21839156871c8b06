package org.clusterarium.model.trace;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** A master beside its former replica, where no cluster and no Sentinel will make one follow the other. */
public final class SplitBrain {
    /** An event can be earlier than the poll that shows it. */
    private static final long POLL_MICROS = 3_000_000;

    private SplitBrain() {}

    /** Whether one of these masters was seen to take the place of another of them, and both answer in the snapshot. */
    public static boolean isAmong(List<NodeId> masters, DeploymentSnapshot shown, Timeline timeline) {
        return timeline.events(Long.MIN_VALUE, shown.timeMicros() + 1).stream()
                .anyMatch(event -> event instanceof TraceEvent.Promoted promoted
                        && masters.containsAll(List.of(promoted.node(), promoted.formerMaster()))
                        && bothWrite(promoted.formerMaster(), promoted.node(), shown));
    }

    /** The step of a story, if both accept writes after the event. */
    static Optional<StoryStepBuilder> between(NodeId former, NodeId successor, TraceEvent event, Timeline timeline) {
        return timeline.snapshots(event.timeMicros(), event.timeMicros() + POLL_MICROS).stream()
                .findFirst()
                .filter(then -> bothWrite(former, successor, then))
                .map(then -> new StoryStepBuilder(StoryKind.SPLIT_BRAIN, event)
                        .subject(former)
                        .actor(successor));
    }

    private static boolean bothWrite(NodeId one, NodeId other, DeploymentSnapshot snapshot) {
        return !snapshot.topology().has(Capability.SHARDS)
                && snapshot.sentinels().isEmpty()
                && snapshot.topology().masters().stream()
                        .map(ClusterNode::id)
                        .filter(snapshot::answers)
                        .toList()
                        .containsAll(List.of(one, other));
    }
}
