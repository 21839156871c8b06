package org.clusterarium.embeddednode.protocol.sentinel;

import java.time.Instant;
import org.clusterarium.embeddednode.core.LogLevel;

/** Starts failovers and advances them through their phases. */
final class FailoverControl {
    private final SentinelContext sentinel;
    private final MasterDownQueries questions;
    private final FailoverPhase first;

    FailoverControl(SentinelContext sentinel, MasterDownQueries questions, FailoverPhase first) {
        this.sentinel = sentinel;
        this.questions = questions;
        this.first = first;
    }

    /**
     * Starts a failover if the master is objectively down and none was tried or voted for recently.
     * A leader has twice the {@code failover-timeout} to finish before another Sentinel tries.
     */
    void startIfNeeded(MonitoredMaster master) {
        if (!master.objectivelyDown || master.failover != null) {
            return;
        }
        long next = master.lastAttemptAt + 2 * master.settings.failoverTimeoutMillis;
        if (sentinel.now() >= next) {
            start(master, Failover.Reason.MASTER_DOWN);
        } else if (!master.delayLogged) {
            master.delayLogged = true;
            sentinel.server.log(
                    LogLevel.WARNING,
                    "Next failover delay: I will not start a failover before " + Instant.ofEpochMilli(next));
        }
    }

    void start(MonitoredMaster master, Failover.Reason reason) {
        long now = sentinel.now();
        if (reason != Failover.Reason.MASTER_DOWN) {
            sentinel.server.log(LogLevel.WARNING, "Executing user requested FAILOVER of '" + master.name + "'");
        }
        sentinel.sawEpoch(sentinel.state.currentEpoch + 1);
        master.failover = new Failover(master, sentinel.state.currentEpoch, reason, first, now);
        master.lastAttemptAt = now + sentinel.server.random().nextInt(LeaderVoter.SPREAD_MILLIS);
        master.delayLogged = false;
        sentinel.events.warning("+try-failover", master);
        if (reason != Failover.Reason.ORDERED) {
            questions.ask(master, true);
        }
    }

    void advance(MonitoredMaster master) {
        Failover failover = master.failover;
        while (failover != null) {
            FailoverPhase step = failover.step();
            FailoverPhase next = step.advance(failover);
            if (next == step) {
                return;
            }
            if (next == null) {
                end(master);
                return;
            }
            failover.enter(next, sentinel.now());
        }
    }

    private static void end(MonitoredMaster master) {
        master.failover = null;
        master.replicas.values().forEach(replica -> replica.reconfState = KnownReplica.ReconfState.AS_BEFORE);
    }
}
