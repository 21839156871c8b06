package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.jspecify.annotations.Nullable;

/** Ten times a second: pings the nodes that are due and flags those that timed out as PFAIL ({@code clusterCron}, main loop). */
final class NodeCheckTimer {
    private final ClusterState state;
    private final BusLinks links;
    private final BusSender sender;
    private final FailureDetection failures;

    NodeCheckTimer(ClusterState state, BusLinks links, BusSender sender, FailureDetection failures) {
        this.state = state;
        this.links = links;
        this.sender = sender;
        this.failures = failures;
    }

    void run() {
        long now = state.now();
        long timeout = state.nodeTimeoutMillis();
        KnownNode failoverReplica = manualFailoverReplica();
        if (failoverReplica != null) {
            failoverReplica.evictFromQuietCache();
        }
        long latest = state.quiet().latestSecond();
        long recent = Math.floorDiv(now - timeout / 2 + 999, 1000);
        int numbers = state.numbers();
        for (int number = 0; number < numbers; number++) {
            if (state.quiet().hasAnsweredSince(number, recent, latest)) {
                continue;
            }
            KnownNode node = state.member(number);
            if (node != null && !node.has(BusFlags.MYSELF | BusFlags.NOADDR)) {
                check(node, now, timeout, node.equals(failoverReplica));
            }
        }
    }

    private void check(KnownNode node, long now, long timeout, boolean isFailoverReplica) {
        boolean answerPending = node.pingSentMillis() != 0;
        if (answerPending && isLinkStale(node, now, timeout)) {
            links.close(node.link);
        }
        boolean silentTooLong = !answerPending && now - node.pongReceivedMillis() > timeout / 2;
        if (node.link != null && (silentTooLong || isFailoverReplica)) {
            sender.ping(node);
            return;
        }
        if (!answerPending || node.has(BusFlags.PFAIL | BusFlags.FAIL)) {
            return;
        }
        long silentMillis = Math.min(now - node.pingSentMillis(), now - node.dataReceivedMillis);
        if (silentMillis > timeout) {
            failures.suspect(node);
        } else {
            state.beliefs.waiting(node, silentMillis);
        }
    }

    /** Whether the link has delivered no data for half the node timeout, so that perhaps only this connection is broken. */
    private static boolean isLinkStale(KnownNode node, long now, long timeout) {
        return node.link != null
                && now - node.link.createdMillis > timeout
                && now - node.pingSentMillis() > timeout / 2
                && now - node.dataReceivedMillis > timeout / 2;
    }

    /** The replica that requested a manual failover and waits for our final offset; null if there is none. */
    private @Nullable KnownNode manualFailoverReplica() {
        return state.myself.isMaster() && state.manualFailover.active() ? state.manualFailover.replica : null;
    }
}
