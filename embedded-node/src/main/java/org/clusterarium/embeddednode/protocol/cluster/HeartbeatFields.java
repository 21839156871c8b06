package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusAddress;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a known node that every heartbeat touches. All times are Unix milliseconds, 0 = never.
 * Java lays out superclass fields first, so these fill one CPU cache line. Simulations of large clusters are memory-bound.
 */
abstract class HeartbeatFields {
    static final int NO_NUMBER = -1;

    /** Random and temporary while in handshake. */
    NodeId id;

    private int flags;
    /** The number from {@link org.clusterarium.embeddednode.core.NodeNumbers}; {@link #NO_NUMBER} while in handshake. */
    int number = NO_NUMBER;

    private long pingSentMillis;
    private long pongReceivedMillis;

    /** When our handshake with the node ended, or when we last sent it MEET; 0 once the node has contacted us on its own link. */
    long unheardSinceMillis;

    BusAddress address = BusAddress.NONE;

    @Nullable
    ClusterLink link;

    private @Nullable FailReports failReports;
    private @Nullable QuietNodes quiet;

    HeartbeatFields(NodeId id, int flags) {
        this.id = id;
        this.flags = flags;
    }

    /** Sets the cache that holds this node's gossip data while the node is healthy. */
    final void setQuietCache(QuietNodes cache) {
        quiet = cache;
    }

    /** Call this method before anything changes that {@link QuietNodes} relies on. */
    final void evictFromQuietCache() {
        long seconds = quiet == null ? QuietNodes.NOT_QUIET : quiet.evict(number);
        pongReceivedMillis = Math.max(pongReceivedMillis, seconds * 1000);
    }

    /** Changes the address of the node. */
    final void moveTo(BusAddress where) {
        evictFromQuietCache();
        address = where;
    }

    /** Bits of {@link BusFlags}. */
    final int flags() {
        return flags;
    }

    final boolean has(int flag) {
        return (flags & flag) != 0;
    }

    final void set(int flag, boolean on) {
        int changed = on ? flags | flag : flags & ~flag;
        if (changed != flags) {
            evictFromQuietCache();
            flags = changed;
        }
    }

    /** When the node last sent a pong, to us or, according to gossip, to another node. */
    final long pongReceivedMillis() {
        return quiet == null || !quiet.isQuiet(number)
                ? pongReceivedMillis
                : Math.max(pongReceivedMillis, quiet.pongSeconds(number) * 1000);
    }

    /** When the ping that is not answered yet was sent; 0 if none is pending. */
    final long pingSentMillis() {
        return pingSentMillis;
    }

    final void pingSent(long millis) {
        heartbeat(millis, pongReceivedMillis());
    }

    final void pongReceived(long millis) {
        heartbeat(pingSentMillis, millis);
    }

    /** Records a pong and clears the pending ping. */
    final void answered(long millis) {
        heartbeat(0, millis);
    }

    private void heartbeat(long pingMillis, long pongMillis) {
        pingSentMillis = pingMillis;
        pongReceivedMillis = pongMillis;
        if (quiet != null) {
            quiet.heartbeat(number, pingMillis, pongMillis);
        }
    }

    /** See {@link FailReports#add}. */
    final boolean addFailReport(int reporter, long nowMillis, long validMillis) {
        evictFromQuietCache();
        FailReports reports = failReports == null ? new FailReports() : failReports;
        failReports = reports;
        return reports.add(reporter, nowMillis, validMillis);
    }

    /** Removes a reporter's failure report; returns true if there was one. */
    final boolean removeFailReport(int reporter) {
        return failReports != null && failReports.remove(reporter);
    }

    /** See {@link FailReports#has}. */
    final boolean hasFailReport(int reporter, long notBeforeMillis) {
        return failReports != null && failReports.has(reporter, notBeforeMillis);
    }

    /** Whether any master has said that the node is down, and did not take it back. */
    final boolean hasFailReports() {
        return failReports != null && !failReports.isEmpty();
    }

    /** Reports not older than the given time. Older ones are forgotten. */
    final int failReports(long notBeforeMillis) {
        return failReports == null ? 0 : failReports.count(notBeforeMillis);
    }
}
