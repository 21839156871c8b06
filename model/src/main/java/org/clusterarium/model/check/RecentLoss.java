package org.clusterarium.model.check;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.KeyLoss;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.Timeline;

/** Finds keys that a shard has lost a short while ago. The servers are well again then, so only the timeline can tell. */
public final class RecentLoss {
    private static final long RECENT_MICROS = 300_000_000;

    private RecentLoss() {}

    /** The largest loss of each master in the five minutes before this time of the deployment's clock, the largest first. */
    public static List<ReplicationFinding.MasterLostKeys> at(Timeline timeline, long nowMicros) {
        Set<NodeId> named = new HashSet<>();
        return timeline.events(nowMicros - RECENT_MICROS, nowMicros + 1).stream()
                .filter(event -> KeyLoss.after(event, timeline).isPresent())
                // the story is expensive, but only it knows whether the master had been replaced before it came back
                .flatMap(event -> FailoverStory.latest(timeline, event.timeMicros()).stream())
                .flatMap(story -> story.steps().stream())
                .filter(step -> step.kind() == StoryKind.RETURNED_EMPTY || step.kind() == StoryKind.PROMOTED_EMPTY)
                .filter(step -> nowMicros - step.timeMicros() <= RECENT_MICROS)
                // a node that was removed since has no name and no files any more
                .filter(step -> step.subject()
                        .flatMap(timeline.snapshotAt(nowMicros).topology()::node)
                        .isPresent())
                .sorted(Comparator.comparingLong(step -> step.count() - step.needed()))
                .filter(step -> named.add(step.subject().orElseThrow()))
                .map(step -> new ReplicationFinding.MasterLostKeys(
                        step.subject().orElseThrow(),
                        step.count(),
                        step.needed(),
                        step.kind() == StoryKind.PROMOTED_EMPTY))
                .toList();
    }
}
