package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the votes for the leader of a failover. A candidate wins with more than half of all Sentinels that are known, including those that are down, and with at
 * least as many votes as the quorum.
 *
 * <p>Example: five Sentinels, two of them permanently down. Three votes are needed, and three can vote: one more lost Sentinel, and no failover is possible until
 * the dead ones are forgotten (SENTINEL RESET). With a quorum of 4, no failover is possible even now.
 */
final class LeaderElection {
    private final SentinelContext sentinel;
    private final LeaderVoter voter;

    LeaderElection(SentinelContext sentinel, LeaderVoter voter) {
        this.sentinel = sentinel;
        this.voter = voter;
    }

    /** Whether this Sentinel is elected. Its own vote goes to the Sentinel with most votes, and to itself if there are none yet. */
    boolean isWon(MonitoredMaster master, long epoch) {
        Map<String, Integer> votes = new TreeMap<>();
        for (KnownSentinel other : master.sentinels.values()) {
            if (!other.votedLeader.isEmpty() && other.votedEpoch == epoch) {
                votes.merge(other.votedLeader, 1, Integer::sum);
            }
        }
        String favourite = sentinel.state.myId;
        int maxVotes = 0;
        for (Map.Entry<String, Integer> entry : votes.entrySet()) {
            if (entry.getValue() > maxVotes) {
                maxVotes = entry.getValue();
                favourite = entry.getKey();
            }
        }
        voter.vote(master, epoch, favourite);
        if (master.leaderEpoch == epoch) {
            votes.merge(master.leader, 1, Integer::sum);
        }
        int own = votes.getOrDefault(sentinel.state.myId, 0);
        int majority = (master.sentinels.size() + 1) / 2 + 1;
        return own >= majority && own >= master.settings.quorum;
    }
}
