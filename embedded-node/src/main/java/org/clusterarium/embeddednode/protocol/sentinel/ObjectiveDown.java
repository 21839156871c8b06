package org.clusterarium.embeddednode.protocol.sentinel;

/**
 * Detects ODOWN: at least {@code quorum} Sentinels consider a master down. This only allows a failover attempt.
 * To lead one, a Sentinel also needs the votes of a majority of all Sentinels ({@link LeaderElection}).
 *
 * <p>Example: of five Sentinels with quorum 2, two are cut off together with the master's replicas. They reach ODOWN, and one asks for votes.
 * Two of five are no majority, so the master, which the other three and all clients still reach, is not replaced.
 */
final class ObjectiveDown {
    private final SentinelContext sentinel;

    ObjectiveDown(SentinelContext sentinel) {
        this.sentinel = sentinel;
    }

    void check(MonitoredMaster master) {
        int quorum = master.settings.quorum;
        int agreeing = master.subjectivelyDown
                ? 1
                        + (int) master.sentinels.values().stream()
                                .filter(other -> other.saysMasterDown)
                                .count()
                : 0;
        boolean down = agreeing >= quorum;
        if (down && !master.objectivelyDown) {
            master.objectivelyDown = true;
            master.objectivelyDownSince = sentinel.now();
            sentinel.events.warning("+odown", master, "#quorum " + agreeing + "/" + quorum);
        } else if (!down && master.objectivelyDown) {
            master.objectivelyDown = false;
            sentinel.events.warning("-odown", master);
        }
    }
}
