package org.clusterarium.embeddednode.protocol.sentinel;

import org.clusterarium.embeddednode.core.LogLevel;

/**
 * Casts this Sentinel's vote for the leader of a failover: one vote per epoch, for the first candidate that asks. Since a leader needs more than half of all votes,
 * there is at most one in each epoch.
 *
 * <p>Example: Sentinels B and C find the master down at the same moment, and both ask A for its vote in epoch 7. B's request arrives first and gets the vote; C is
 * told that A voted for B. B has two of three votes, its own and A's, and leads; C gives up and tries again later, in epoch 8.
 */
final class LeaderVoter {
    /** The maximum random delay added before the next failover attempt, so that Sentinels do not all retry at once. */
    static final int SPREAD_MILLIS = 1000;

    private final SentinelContext sentinel;

    LeaderVoter(SentinelContext sentinel) {
        this.sentinel = sentinel;
    }

    /**
     * Votes for a candidate if this Sentinel has not voted in that epoch or a later one. Its last vote is in the master's {@code leader} and
     * {@code leaderEpoch} afterwards, whether it voted now or before.
     */
    void vote(MonitoredMaster master, long epoch, String candidate) {
        sentinel.sawEpoch(epoch);
        if (master.leaderEpoch >= epoch || sentinel.state.currentEpoch > epoch) {
            return;
        }
        master.leader = candidate;
        master.leaderEpoch = epoch;
        // on disk before the answer leaves: after a crash, the vote must not be given again
        sentinel.configuration.changed();
        sentinel.events.general(LogLevel.WARNING, "+vote-for-leader", candidate + " " + epoch);
        if (!candidate.equals(sentinel.state.myId)) {
            master.lastAttemptAt = sentinel.now() + sentinel.server.random().nextInt(SPREAD_MILLIS);
        }
    }
}
