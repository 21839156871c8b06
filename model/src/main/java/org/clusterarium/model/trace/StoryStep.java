package org.clusterarium.model.trace;

import java.util.Optional;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.ReplicaFitness.ReplicaComparison;

/**
 * One line of a {@link FailoverStory}; {@link StoryKind} says which of the arguments it uses and how. Unused ones are empty or 0.
 *
 * @param sinceMicros time since the beginning of the story, never negative
 */
public record StoryStep(
        StoryKind kind,
        long timeMicros,
        long sinceMicros,
        Optional<NodeId> subject,
        Optional<NodeId> actor,
        Optional<Fault> fault,
        Optional<ParsedSentinelEvent> news,
        Optional<RejectionReason> handicap,
        Optional<WriteObstacle> obstacle,
        int count,
        int needed,
        long epoch,
        long durationMicros) {

    /**
     * Why a Sentinel did not choose a replica.
     *
     * @param comparison with the chosen replica; matters only if this one is fit
     */
    public record RejectionReason(ReplicaFitness fitness, ReplicaComparison comparison) {}
}
