package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.List;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.model.deployment.NodeReply;

/**
 * Asks the other Sentinels about a master that this one considers down, with {@code SENTINEL IS-MASTER-DOWN-BY-ADDR}.
 * The command also requests a vote: it carries our id while we try to lead a failover, and {@code *} otherwise.
 */
final class MasterDownQueries {
    private static final String NO_CANDIDATE = "*";
    /** A reply stays valid for this many ask periods. */
    private static final int VALID_PERIODS = 5;

    private final SentinelContext sentinel;

    MasterDownQueries(SentinelContext sentinel) {
        this.sentinel = sentinel;
    }

    /** @param now ask all Sentinels at once, without waiting for the ask period, because votes are needed */
    void ask(MonitoredMaster master, boolean now) {
        long period = sentinel.millis(Timing.ASK_PERIOD);
        for (KnownSentinel other : master.sentinels.values()) {
            long age = sentinel.now() - other.answeredAt;
            if (age > VALID_PERIODS * period) {
                other.saysMasterDown = false;
                other.votedLeader = "";
            }
            boolean underWay = other.askedOn != null && other.askedOn == other.link.commands;
            boolean isWanted = master.subjectivelyDown || master.failover != null && master.failover.isCoordinated();
            if (isWanted && other.link.isConnected() && (now || (!underWay && age >= period))) {
                ask(master, other);
            }
        }
    }

    private void ask(MonitoredMaster master, KnownSentinel other) {
        ServerConnection connection = other.link.commands;
        if (connection != null) {
            other.askedOn = connection;
            connection.send(
                    reply -> answered(other, reply),
                    "SENTINEL",
                    "is-master-down-by-addr",
                    sentinel.state.settings.announcedHost(master.address),
                    Integer.toString(master.address.port()),
                    Long.toString(sentinel.state.currentEpoch),
                    master.failover == null ? NO_CANDIDATE : sentinel.state.myId);
        }
    }

    private void answered(KnownSentinel other, NodeReply reply) {
        other.askedOn = null;
        List<NodeReply> answer = reply.items();
        if (answer.size() < 3
                || !(answer.get(0) instanceof NodeReply.Int down)
                || !(answer.get(2) instanceof NodeReply.Int epoch)) {
            return;
        }
        other.answeredAt = sentinel.now();
        other.saysMasterDown = down.value() == 1;
        String leader = answer.get(1).exact();
        if (!leader.equals(NO_CANDIDATE)) {
            if (other.votedEpoch != epoch.value()) {
                sentinel.server.log(LogLevel.WARNING, other.runId + " voted for " + leader + " " + epoch.value());
            }
            other.votedLeader = leader;
            other.votedEpoch = epoch.value();
        }
        sentinel.decideSoon(other.master());
    }
}
