package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent.SentinelPublished;

/**
 * Puts the events of several Sentinels in the order of cause and effect. Each Sentinel publishes on its own connection, so a vote can arrive before the
 * candidacy that it answers. Such a vote is held until the candidate has voted for itself. Pure; not thread-safe.
 */
public final class VoteOrder {
    private static final String VOTE = "+vote-for-leader";

    private final List<SentinelPublished> held = new ArrayList<>();

    /** The text of each candidate's latest vote for itself: its id and the epoch. */
    private final Map<NodeId, String> ownVotes = new HashMap<>();

    /** Takes an event that has just arrived, and returns the events that are due now. */
    public List<SentinelPublished> next(SentinelPublished event) {
        if (!event.event().equals(VOTE)) {
            return List.of(event);
        } else if (event.text().startsWith(event.sentinel().value())) {
            ownVotes.put(event.sentinel(), event.text());
            return Stream.concat(Stream.of(event), release(event.timeMicros()).stream())
                    .toList();
        } else if (ownVotes.containsValue(event.text())) {
            return List.of(event);
        }
        held.add(event);
        return List.of();
    }

    /**
     * Returns the votes that are still held. Call it a moment after an event, because the candidate may be out of reach.
     *
     * @param timeMicros the time that the votes get
     */
    public List<SentinelPublished> release(long timeMicros) {
        List<SentinelPublished> due = held.stream()
                .map(vote -> new SentinelPublished(timeMicros, vote.sentinel(), VOTE, vote.text()))
                .toList();
        held.clear();
        return due;
    }
}
