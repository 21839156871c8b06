package org.clusterarium.embeddednode.protocol.sentinel;

/**
 * Sends the periodic commands to every instance: PING every second, hello every two seconds, and INFO every ten seconds.
 * A replica gets INFO every second while its master is down or failing over, or while its master link is down.
 */
final class PeriodicCommands {
    private static final int MAX_PENDING = 100;
    /** The INFO period for the replicas of a master that may have to be replaced. */
    static final long FAST_INFO_PERIOD_MILLIS = 1000;

    private final SentinelContext sentinel;
    private final Pings pings;
    private final InfoReading info;
    private final HelloExchange hello;

    PeriodicCommands(SentinelContext sentinel, Pings pings, InfoReading info, HelloExchange hello) {
        this.sentinel = sentinel;
        this.pings = pings;
        this.info = info;
        this.hello = hello;
    }

    void ask(Instance instance) {
        InstanceLink link = instance.link;
        if (!link.isConnected() || link.pending() >= MAX_PENDING * link.refCount) {
            return;
        }
        long now = sentinel.now();
        if (instance instanceof WatchedServer server
                && !server.isInfoUnderWay()
                && (server.infoAt == 0 || now - server.infoAt > infoPeriod(server))) {
            info.ask(server);
        }
        long pingPeriod = pingPeriod(instance.master());
        if (now - link.answeredAt > pingPeriod && now - link.pingSentAt > pingPeriod / 2) {
            pings.send(instance);
        }
        if (now - instance.helloSentAt > sentinel.millis(Timing.PUBLISH_PERIOD)) {
            hello.send(instance);
        }
    }

    private long pingPeriod(MonitoredMaster master) {
        return Math.min(master.settings.downAfterMillis, sentinel.millis(Timing.PING_PERIOD));
    }

    private long infoPeriod(WatchedServer server) {
        MonitoredMaster master = server.master();
        boolean hurry = server instanceof KnownReplica replica
                && (master.subjectivelyDown || master.failover != null || replica.masterLinkDownMillis != 0);
        long usual = sentinel.millis(Timing.INFO_PERIOD);
        return hurry ? Math.min(FAST_INFO_PERIOD_MILLIS, usual) : usual;
    }
}
