package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.clusterarium.model.topology.BusLink;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.GossipInference;
import org.clusterarium.model.trace.RecordedTimeline;

/** Infers cluster bus messages from the replies of each poll and appends them to the timeline. Used where the bus cannot be observed. */
public final class GossipRecorder {
    private final GossipInference inference = new GossipInference();
    private final RecordedTimeline timeline;
    private final Function<NodeId, List<BusLink>> links;

    /** @param links the bus connections that a node last reported */
    public GossipRecorder(RecordedTimeline timeline, Function<NodeId, List<BusLink>> links) {
        this.timeline = timeline;
        this.links = links;
    }

    /** Records the messages inferred from one poll and returns the answers unchanged. Not thread-safe. */
    public List<NodeObservation> note(List<NodeObservation> answers) {
        List<GossipInference.NodePoll> poll = new ArrayList<>();
        for (NodeObservation answer : answers) {
            // nodes that a controller manages invent the times of their pings
            if (answer.shape().has(Capability.ELECTION)) {
                answer.id()
                        .ifPresent(id -> poll.add(new GossipInference.NodePoll(
                                id,
                                answer.viewMicros(),
                                answer.view(),
                                answer.cluster().messagesSent(),
                                links.apply(id))));
            }
        }
        inference.infer(poll).forEach(timeline::append);
        return answers;
    }
}
