package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.protocol.cluster.ElectionOrder.Place;
import org.clusterarium.model.trace.TraceEvent;

/** The first phase of an election: schedules when to request votes. */
final class ElectionSchedule {
    private final ClusterState state;
    private final BusSender sender;
    private final ElectionOrder order;

    ElectionSchedule(ClusterState state, BusSender sender) {
        this.state = state;
        this.sender = sender;
        this.order = new ElectionOrder(state);
    }

    /** Sets the start of a new attempt and tells the siblings our offset. */
    void schedule() {
        ElectionState election = state.election;
        Place place = state.manualFailover.active() ? Place.FIRST : order.place();
        long delay = order.delay(place);
        if (place.isImmediate()) {
            state.todo.failover = true;
            if (!state.manualFailover.active()) {
                state.log(
                        LogLevel.NOTICE, "This is the best ranked replica and can initiate the election immediately.");
            }
        }
        election.place = place;
        election.startMillis = state.now() + delay;
        election.requested = false;
        election.voters.clear();
        String shard = state.isValkey() ? ", primary rank #" + place.shardRank() : "";
        state.log(
                LogLevel.WARNING,
                "Start of election delayed for " + delay + " milliseconds (rank #" + place.rank() + shard + ", offset "
                        + state.env.replication().offset() + ").");
        trace(delay);
        sender.broadcastPongToSiblings();
    }

    /** Reschedules the election after a change of rank: later if the rank got worse, and for Valkey also earlier if it improved. */
    void adjust() {
        ElectionState election = state.election;
        if (election.requested || state.manualFailover.active()) {
            return;
        }
        Place now = order.place();
        long added = order.rankDelay(now) - order.rankDelay(election.place);
        if (now.isImmediate() && !election.place.isImmediate()) {
            state.log(LogLevel.NOTICE, "Myself become the best ranked replica, initiate the election immediately.");
            election.startMillis = Math.min(election.startMillis, state.now());
        } else if (added > 0 || state.isValkey() && added < 0) {
            election.startMillis += added;
            state.log(
                    LogLevel.WARNING,
                    "Replica rank updated to #" + now.rank() + ", added " + added + " milliseconds of delay.");
        } else {
            return;
        }
        election.place = now;
        trace(Math.max(0, election.startMillis - state.now()));
    }

    private void trace(long delayMillis) {
        state.trace(new TraceEvent.ElectionScheduled(
                state.env.nowMicros(), state.myself.id, state.election.place.rank(), delayMillis));
    }
}
