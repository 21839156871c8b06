package org.clusterarium.model.topology;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.clusterarium.model.topology.InstanceReport.DownState;

/**
 * Whether a Sentinel could promote a replica, and which one it would choose ({@code sentinel.c}, sentinelSelectSlave): of those that can be, the one with the
 * lowest {@code replica-priority}, then with the most data, then with the smallest run id.
 */
public enum ReplicaFitness {
    FIT,
    DOWN,
    DISCONNECTED,
    /** The replica has given no good answer for five seconds. */
    SILENT,
    /** The replica's {@code replica-priority} is 0, so it never takes over. */
    NEVER,
    /** The Sentinel's last INFO from it is too old. */
    UNREAD,
    /** The replica lost its master long ago, so too much data would be missing. */
    OLD_DATA;

    private static final long PING_MILLIS = 1_000;
    private static final long INFO_MILLIS = 10_000;
    private static final int VALID_PINGS = 5;
    private static final int VALID_INFOS = 3;

    /** A replica is too old if it lost its link this many times {@code down-after-milliseconds} before its master was down. */
    public static final int LINK_DOWN_FACTOR = 10;

    private static final Comparator<ReplicaReport> ORDER = Comparator.comparingInt(ReplicaReport::priority)
            .thenComparing(Comparator.comparingLong(ReplicaReport::offset).reversed())
            .thenComparing(replica -> replica.instance().id().isEmpty())
            .thenComparing(replica -> replica.instance().id().toLowerCase(Locale.ROOT));

    /** The fitness of a replica, according to one Sentinel's report on its master. */
    public static ReplicaFitness of(ReplicaReport replica, MasterReport master) {
        InstanceReport instance = replica.instance();
        boolean isDown = master.instance().state() != DownState.UP;
        // a Sentinel reads replicas each second only from ODOWN on, and chooses one after that
        boolean isReadOften = master.instance().state() == DownState.ODOWN
                && master.instance().okMillis() > master.settings().downAfterMillis() + VALID_PINGS * PING_MILLIS;
        long validInfo = isReadOften ? VALID_PINGS * PING_MILLIS : VALID_INFOS * INFO_MILLIS;
        long masterDown = isDown ? master.instance().okMillis() : 0;
        if (instance.state() != DownState.UP) {
            return DOWN;
        } else if (instance.flags().contains("disconnected")) {
            return DISCONNECTED;
        } else if (instance.okMillis() > VALID_PINGS * PING_MILLIS) {
            return SILENT;
        } else if (replica.priority() == 0) {
            return NEVER;
        } else if (replica.infoMillis() > validInfo) {
            return UNREAD;
        }
        boolean isOld = replica.linkDownMillis()
                > masterDown + LINK_DOWN_FACTOR * master.settings().downAfterMillis();
        return isOld ? OLD_DATA : FIT;
    }

    /** Returns the replicas that could take over, the first choice first. */
    static List<ReplicaReport> promotableReplicas(MasterReport master) {
        return master.replicas().stream()
                .filter(replica -> of(replica, master) == FIT)
                .sorted(ORDER)
                .toList();
    }

    /** The first choice, and the replicas that may be ahead of it when the master dies. Offsets of linked replicas are read at different times, so they do not decide. */
    static List<ReplicaReport> firstChoices(MasterReport master) {
        List<ReplicaReport> successors = promotableReplicas(master);
        return successors.stream()
                .filter(successor -> successor == successors.get(0)
                        || successor.priority() == successors.get(0).priority()
                                && successor.linkDownMillis() == 0
                                && successors.get(0).linkDownMillis() == 0)
                .toList();
    }

    /** Why a Sentinel chose one replica and not another that could have taken over as well. */
    public enum ReplicaComparison {
        /** The replica's {@code replica-priority} is a larger number. */
        PRIORITY,
        /** The replica has less of its master's data. */
        DATA,
        /** The replica is as good, and its run id comes later in the alphabet. */
        RUN_ID,
        /** The last report does not explain the choice. The Sentinel knew more by then. */
        UNKNOWN;

        /**
         * Compares two replicas that are both fit.
         *
         * @param offsets gives the replication offset of each. That in a Sentinel's report can be ten seconds old
         */
        public static ReplicaComparison of(
                ReplicaReport chosen, ReplicaReport other, ToLongFunction<ReplicaReport> offsets) {
            if (other.priority() > chosen.priority()) {
                return PRIORITY;
            }
            long lead = offsets.applyAsLong(chosen) - offsets.applyAsLong(other);
            if (other.priority() < chosen.priority() || lead < 0) {
                return UNKNOWN;
            } else if (lead > 0) {
                return DATA;
            }
            return other.instance().id().compareTo(chosen.instance().id()) > 0 ? RUN_ID : UNKNOWN;
        }
    }
}
