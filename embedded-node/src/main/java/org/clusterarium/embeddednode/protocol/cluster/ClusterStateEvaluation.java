package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.trace.TraceEvent;

/**
 * Decides whether the cluster state is ok, from slot coverage and a reachable majority ({@code clusterUpdateState}).
 *
 * <p>A returning master waits before it accepts writes, because the cluster may have replaced it.
 * A new node without data cannot have been replaced, so it does not wait. redis-server waits anyway, which costs a new cluster two seconds.
 */
final class ClusterStateEvaluation {
    /** How long a master waits after its start before it accepts writes, in case the cluster has replaced it. */
    private static final long WRITABLE_DELAY_MILLIS = 2000;

    private static final long MIN_REJOIN_MILLIS = 500;
    private static final long MAX_REJOIN_MILLIS = 5000;

    private final ClusterState state;
    private long firstMillis = -1;
    private long amongMinorityMillis = KnownNode.NEVER;

    ClusterStateEvaluation(ClusterState state) {
        this.state = state;
    }

    void update() {
        state.todo.updateState = false;
        long now = state.now();
        if (firstMillis < 0) {
            firstMillis = now;
        }
        boolean mayHaveBeenReplaced = state.myself.isMaster()
                && !(state.newborn && state.env.keyspace().size() == 0);
        if (mayHaveBeenReplaced && !state.ok && now - firstMillis < WRITABLE_DELAY_MILLIS) {
            state.todo.updateState = true;
            return;
        }
        boolean ok = !state.config(Directives.CLUSTER_REQUIRE_FULL_COVERAGE) || isCovered();
        if (!isMajorityReachable()) {
            ok = false;
            amongMinorityMillis = now;
        }
        if (ok == state.ok || (ok && mayHaveBeenReplaced && now - amongMinorityMillis < rejoinDelayMillis())) {
            return;
        }
        state.ok = ok;
        state.newborn = false;
        state.log(LogLevel.WARNING, "Cluster state changed: " + (ok ? "ok" : "fail"));
        state.trace(new TraceEvent.ClusterStateChanged(state.env.nowMicros(), state.myself.id, ok));
    }

    /** How long a master that was in a minority waits before it accepts writes, so that it can learn of changes from the majority. */
    private long rejoinDelayMillis() {
        return Math.min(Math.max(state.nodeTimeoutMillis(), MIN_REJOIN_MILLIS), MAX_REJOIN_MILLIS);
    }

    private boolean isCovered() {
        return state.tally().assignedSlots() - state.tally().failedSlots() == HashSlot.COUNT;
    }

    private boolean isMajorityReachable() {
        assert state.tally().matchesRecount(state.nodes());
        state.size = state.tally().voters();
        return state.tally().workingVoters() >= state.neededQuorum();
    }
}
