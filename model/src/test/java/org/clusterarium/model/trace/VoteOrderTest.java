package org.clusterarium.model.trace;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent.SentinelPublished;
import org.junit.jupiter.api.Test;

class VoteOrderTest {
    private static final NodeId CANDIDATE = new NodeId("a".repeat(40));
    private static final NodeId VOTER = new NodeId("b".repeat(40));

    private final VoteOrder order = new VoteOrder();

    private static SentinelPublished vote(long micros, NodeId by) {
        return new SentinelPublished(micros, by, "+vote-for-leader", CANDIDATE.value() + " 1");
    }

    @Test
    void aVoteThatOvertakesTheCandidacyComesAfterIt() {
        SentinelPublished odown = new SentinelPublished(2, CANDIDATE, "+odown", "master m 127.0.0.1 6379");

        assertThat(order.next(vote(1, VOTER))).isEmpty();
        assertThat(order.next(odown)).containsExactly(odown);
        assertThat(order.next(vote(3, CANDIDATE))).containsExactly(vote(3, CANDIDATE), vote(3, VOTER));
        assertThat(order.next(vote(4, VOTER))).containsExactly(vote(4, VOTER));
    }

    @Test
    void aVoteForAnUnheardCandidateIsNotLost() {
        assertThat(order.next(vote(1, VOTER))).isEmpty();
        assertThat(order.release(9)).containsExactly(vote(9, VOTER));
        assertThat(order.release(10)).isEmpty();
    }
}
