package org.clusterarium.model.trace;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent.ElectionScheduled;
import org.clusterarium.model.trace.TraceEvent.ElectionStarted;
import org.clusterarium.model.trace.TraceEvent.Promoted;
import org.clusterarium.model.trace.TraceEvent.VoteCounted;
import org.clusterarium.model.trace.TraceEvent.VoteGranted;

/** Derives the story steps of the elections in a cluster: their delay, their start and each vote. */
final class ElectionStory {
    private static final int MILLI_MICROS = 1_000;

    private final Set<VoteGranted> countedVotes = new HashSet<>();
    private final Map<NodeId, VoteCounted> lastVoteByCandidate = new HashMap<>();
    private final Map<NodeId, Integer> grantedVotesByCandidate = new HashMap<>();

    /** Looks ahead for counted votes, which appear in the story when they were counted, not when they were granted. */
    void prepare(List<TraceEvent> events) {
        for (TraceEvent event : events) {
            if (event instanceof VoteCounted vote) {
                countedVotes.add(new VoteGranted(0, vote.voter(), vote.candidate(), vote.epoch()));
            }
        }
    }

    /**
     * Reports the step for an event, if it is one of an election.
     *
     * @param addOnce gets a key that identifies the step, and the step
     */
    void accept(TraceEvent event, BiConsumer<Object, StoryStepBuilder> addOnce) {
        if (event instanceof ElectionScheduled scheduled) {
            addOnce.accept(
                    scheduled,
                    new StoryStepBuilder(StoryKind.ELECTION_SCHEDULED, event)
                            .actor(scheduled.candidate())
                            .count(scheduled.rank(), 0)
                            .duration(scheduled.delayMillis() * MILLI_MICROS));
        } else if (event instanceof ElectionStarted started) {
            addOnce.accept(
                    List.of(StoryKind.ELECTION_STARTED, started.candidate(), started.epoch()),
                    new StoryStepBuilder(StoryKind.ELECTION_STARTED, event)
                            .actor(started.candidate())
                            .epoch(started.epoch()));
        } else if (event instanceof VoteCounted vote) {
            lastVoteByCandidate.put(vote.candidate(), vote);
            addVote(vote, addOnce);
        } else if (event instanceof VoteGranted vote
                && !countedVotes.contains(new VoteGranted(0, vote.voter(), vote.candidate(), vote.epoch()))) {
            int count = grantedVotesByCandidate.merge(vote.candidate(), 1, Integer::sum);
            addVote(
                    new VoteCounted(vote.timeMicros(), vote.candidate(), vote.voter(), count, 0, vote.epoch()),
                    addOnce);
        }
    }

    private static void addVote(VoteCounted vote, BiConsumer<Object, StoryStepBuilder> addOnce) {
        addOnce.accept(
                List.of(StoryKind.VOTE, vote.candidate(), vote.voter(), vote.epoch()),
                new StoryStepBuilder(StoryKind.VOTE, vote)
                        .subject(vote.voter())
                        .actor(vote.candidate())
                        .count(vote.votes(), vote.needed())
                        .epoch(vote.epoch()));
    }

    /** The step for a promotion. It has the number of votes only if they were counted and sufficed: those of a lost election do not belong to it. */
    StoryStepBuilder promotion(Promoted event) {
        Optional<VoteCounted> won = Optional.ofNullable(lastVoteByCandidate.get(event.node()))
                .filter(vote -> vote.votes() >= vote.needed());
        return new StoryStepBuilder(StoryKind.PROMOTED, event)
                .subject(event.formerMaster())
                .actor(event.node())
                .count(
                        won.map(VoteCounted::votes).orElse(0),
                        won.map(VoteCounted::needed).orElse(0))
                .epoch(event.epoch());
    }
}
