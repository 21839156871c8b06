package org.clusterarium.model.observe;

import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * The last question to a server, with what a snapshot leaves out.
 *
 * @param at from the question to its answer or its failure
 * @param viewed when the server last listed the nodes of its cluster
 * @param view that list with the times of pings and pongs; empty if they are unknown
 * @param histories the replication ids of the server; empty if they are unknown
 * @param awaitsProbe whether there are signs of a pause or an ACL that no probe has looked into yet
 */
public record Question(
        Span at, Span viewed, Optional<ClusterTopology> view, Set<String> histories, boolean awaitsProbe) {

    /** A question of which only the time is known. */
    public static Question at(Span at) {
        return new Question(at, at, Optional.empty(), Set.of(), false);
    }

    /** @param askedMicros and {@code viewAskedMicros} are not later than the questions */
    public static Question of(NodeObservation answer, long askedMicros, long viewAskedMicros) {
        return new Question(
                Span.at(answer.timeMicros()).with(Span.at(askedMicros)),
                Span.at(answer.viewMicros()).with(Span.at(viewAskedMicros)),
                Optional.of(answer.view()),
                answer.shape().has(Capability.BUS) ? Set.of() : answer.info().histories(),
                false);
    }

    public Question awaitingProbe() {
        return new Question(at, viewed, view, histories, true);
    }
}
