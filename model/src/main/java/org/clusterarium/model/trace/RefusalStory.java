package org.clusterarium.model.trace;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.NodeId;

/** The part of a story about masters that answer, but refuse writes. */
final class RefusalStory {
    private final Timeline timeline;
    private final Map<NodeId, WriteObstacle> refusing = new HashMap<>();

    RefusalStory(Timeline timeline) {
        this.timeline = timeline;
    }

    /** The story step for the event; empty if it changes nothing. */
    Optional<StoryStepBuilder> of(TraceEvent.Refusing event) {
        NodeId master = event.master();
        if (event.reason().isEmpty()) {
            return Optional.ofNullable(refusing.remove(master)).map(ended -> end(event));
        }
        return event.reason()
                .filter(reason -> refusing.put(master, reason) != reason)
                .map(reason -> new StoryStepBuilder(StoryKind.REFUSES, event)
                        .subject(master)
                        .obstacle(reason));
    }

    private StoryStepBuilder end(TraceEvent.Refusing event) {
        DeploymentSnapshot then = timeline.snapshotAt(event.timeMicros());
        StoryStepBuilder step = new StoryStepBuilder(StoryKind.ACCEPTS, event).count(refusing.size(), 0);
        return then.topology()
                .node(event.master())
                .filter(master -> then.answers(master.id()) && then.topology().isServing(master))
                // a refusal also ends when its master falls silent, and both are dated back before the poll
                .filter(master -> !timeline.events(event.timeMicros(), event.timeMicros() + 1)
                        .contains(new TraceEvent.Answering(event.timeMicros(), master.id(), false)))
                // a master that the Sentinels have replaced gets no writes, whether it would accept them or not
                .filter(master -> !then.sentinels().haveReplaced(master))
                // the whole cluster may be down by now
                .filter(master ->
                        master.slots().minus(then.health().coveredSlots()).isEmpty())
                .map(master -> step.subject(master.id()))
                .orElse(step);
    }

    /** Whether a master refuses writes after the events so far. */
    boolean isAnyRefusing() {
        return !refusing.isEmpty();
    }
}
