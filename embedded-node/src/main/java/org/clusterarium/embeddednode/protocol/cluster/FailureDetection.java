package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.model.trace.TraceEvent;

/** Sets and clears the PFAIL and FAIL flags of nodes ({@code markNodeAsFailingIfNeeded}, {@code clearNodeFailureIfNeeded}). */
final class FailureDetection {
    /** Reports older than so many node timeouts do not count. */
    private static final int REPORT_VALIDITY_TIMEOUTS = 2;
    /** A reachable master that was not replaced loses its FAIL flag after this many node timeouts. */
    private static final int UNDO_TIMEOUTS = 2;

    private final ClusterState state;
    private final BusSender sender;

    FailureDetection(ClusterState state, BusSender sender) {
        this.state = state;
        this.sender = sender;
    }

    /** No answer for longer than the node timeout: PFAIL, our own opinion only. */
    void suspect(KnownNode node) {
        state.mark(node, BusFlags.PFAIL, true);
        state.todo.updateState = true;
        state.log(LogLevel.DEBUG, "*** NODE " + node.id + " possibly failing");
        state.trace(new TraceEvent.Suspected(state.env.nowMicros(), node.id, state.myself.id, true));
        state.beliefs.suspicion(node, false);
        if (state.isValkey() && state.myself.isMaster() && state.myself.slotCount() > 0) {
            // redis-server checks the quorum only when the next report arrives
            failByMajority(node);
        }
    }

    /** Records a master's report that the node is PFAIL or FAIL, and checks the quorum. */
    void reported(KnownNode node, KnownNode reporter) {
        if (node.addFailReport(state.reporter(reporter), state.now(), validMillis(state))) {
            state.logVerbose(() -> "Node " + reporter.id + " reported node " + node.id + " as not reachable.");
            reportsChanged(node, true);
        }
        failByMajority(node);
    }

    /** Removes a master's failure report, because that master reaches the node again. */
    void reportWithdrawn(KnownNode node, KnownNode reporter) {
        if (node.removeFailReport(state.reporter(reporter))) {
            state.logVerbose(() -> "Node " + reporter.id + " reported node " + node.id + " is back online.");
            reportsChanged(node, false);
        }
    }

    /** Valid reports of masters about a node, our own opinion not included. */
    int reports(KnownNode node) {
        if (!node.hasFailReports()) {
            return 0;
        }
        int valid = node.failReports(state.now() - validMillis(state));
        if (valid == 0) {
            reportsChanged(node, false);
        }
        return valid;
    }

    /** Reports about a node that has failed already are no news. */
    private void reportsChanged(KnownNode node, boolean hasMore) {
        if (!node.isFailed()) {
            state.beliefs.suspicion(node, hasMore);
        }
    }

    static long validMillis(ClusterState state) {
        return REPORT_VALIDITY_TIMEOUTS * state.nodeTimeoutMillis();
    }

    private void failByMajority(KnownNode node) {
        if (!node.isSuspected() || node.isFailed()) {
            return;
        }
        int failures = reports(node) + (state.myself.isMaster() ? 1 : 0);
        int needed = state.neededQuorum();
        if (failures < needed) {
            return;
        }
        state.log(LogLevel.NOTICE, "Marking node " + node.id + " as failing (quorum reached).");
        markFailed(node, failures, needed);
        sender.broadcastFail(node);
    }

    /** Marks a node as failed because of a FAIL message. */
    void failByMessage(KnownNode node, KnownNode failSender) {
        if (!node.has(BusFlags.FAIL | BusFlags.MYSELF)) {
            state.log(LogLevel.NOTICE, "FAIL message received from " + failSender.id + " about " + node.id);
            markFailed(node, 0, state.neededQuorum());
            if (state.isValkey() && node.equals(state.myself.master)) {
                // repeat the FAIL: we may request votes before the original message has reached every node
                sender.broadcastFail(node);
            }
        }
    }

    private void markFailed(KnownNode node, int reports, int needed) {
        boolean wasSuspected = node.isSuspected();
        boolean isNews = !wasSuspected && !node.hasFailReports();
        state.mark(node, BusFlags.PFAIL, false);
        state.mark(node, BusFlags.FAIL, true);
        node.failMillis = state.now();
        state.todo.saveAndUpdateState();
        state.todo.failover = true;
        state.trace(new TraceEvent.Failed(state.env.nowMicros(), node.id, state.myself.id, true, reports, needed));
        if (!wasSuspected) {
            state.beliefs.suspicion(node, isNews);
        }
        state.beliefs.failure(node, reports > 0);
    }

    /** The node answered us: PFAIL ends at once, FAIL only if no replica took over or will take over. */
    void answered(KnownNode node) {
        state.beliefs.waiting(node, 0);
        if (node.isSuspected()) {
            state.mark(node, BusFlags.PFAIL, false);
            state.todo.saveAndUpdateState();
            state.trace(new TraceEvent.Suspected(state.env.nowMicros(), node.id, state.myself.id, false));
            state.beliefs.suspicion(node, false);
        } else if (node.isFailed()) {
            undoFailure(node);
        }
    }

    private void undoFailure(KnownNode node) {
        boolean harmless = node.isReplica() || node.slotCount() == 0;
        boolean notReplaced = state.now() - node.failMillis > UNDO_TIMEOUTS * state.nodeTimeoutMillis();
        if (harmless || notReplaced) {
            String why = node.isReplica()
                    ? "replica is reachable again."
                    : harmless
                            ? "master without slots is reachable again."
                            : "is reachable again and nobody is serving its slots after some time.";
            state.log(LogLevel.NOTICE, "Clear FAIL state for node " + node.id + ": " + why);
            state.mark(node, BusFlags.FAIL, false);
            state.todo.saveAndUpdateState();
            state.trace(new TraceEvent.Failed(
                    state.env.nowMicros(), node.id, state.myself.id, false, 0, state.neededQuorum()));
            state.beliefs.failure(node, false);
            state.beliefs.suspicion(node, false);
        }
    }
}
