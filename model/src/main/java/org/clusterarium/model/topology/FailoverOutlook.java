package org.clusterarium.model.topology;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.topology.InstanceReport.DownState;

/**
 * Whether Sentinels would replace a master if it died now, and the replicas that could take over.
 *
 * <p>Quorum and majority are two numbers. Example: five Sentinels with quorum 2, of which two are left. They agree that the master is down, for the quorum is
 * reached; but no Sentinel gets the three votes that a leader needs, so that nothing happens.
 *
 * @param hindrance why not; {@link Obstacle#NONE} if they would
 * @param usable Sentinels that reach each other, according to the Sentinel that sees the most
 * @param voters Sentinels that count, the dead ones included
 * @param needed how many Sentinels a failover needs
 * @param quorum how many Sentinels must agree that the master is down
 * @param spare how many more Sentinels, any of them, can be lost with a failover still possible; also 0 if none is possible now
 * @param successors the replica that would take over; several, sorted by address, if their offsets will decide. If successors block the failover, only those are
 *     listed
 * @param unfit why each of the other replicas could not, by address; those that could are left out
 * @param areRightsHidden whether a successor does not tell if the Sentinels may promote it
 */
public record FailoverOutlook(
        Obstacle hindrance,
        int usable,
        int voters,
        int needed,
        int quorum,
        int spare,
        List<NodeAddress> successors,
        Map<NodeAddress, ReplicaFitness> unfit,
        boolean areRightsHidden) {

    /** Why there would be no failover. */
    public enum Obstacle {
        NONE,
        /** A failover is already in progress. */
        UNDER_WAY,
        /** No Sentinel answers. */
        UNKNOWN,
        /** Fewer Sentinels reach each other than the quorum asks for. */
        NO_QUORUM,
        /** Fewer Sentinels reach each other than are needed to elect a leader. */
        NO_MAJORITY,
        /** Every Sentinel that could lead is in TILT mode and decides nothing, or so many are that the others miss the quorum. */
        TILT,
        NO_REPLICA,
        /** No replica may take over. */
        NO_FIT_REPLICA,
        /** The replica would refuse the promotion, because the Sentinels' user lacks ACL permissions on it. */
        NO_RIGHTS,
        /** The replica has renamed commands. The Sentinels may know the new names, but do not report them. */
        RENAMED_COMMANDS,
        /** The replica holds none of its master's data. The old master would become its replica, and delete everything. */
        NO_DATA
    }

    public FailoverOutlook {
        successors = List.copyOf(successors);
        unfit = Map.copyOf(unfit);
    }

    public static FailoverOutlook of(SentinelReports reports, String name) {
        List<SentinelReports.Opinion> opinions =
                reports.opinions(name).stream().map(reports::withoutNonVoters).toList();
        // Sentinels that name another master take no part in the failover of this one
        Optional<NodeAddress> named =
                reports.leading(name).map(one -> one.master().instance().address());
        Optional<SentinelReports.Opinion> best = opinions.stream()
                .filter(one -> named.equals(Optional.of(one.master().instance().address())))
                .max(Comparator.comparing(
                                (SentinelReports.Opinion one) -> !one.sentinel().inTilt())
                        .thenComparingInt(one ->
                                one.master().usableSentinels() - one.master().neededSentinels())
                        // after SENTINEL RESET, one knows no replica while the others do
                        .thenComparing(one -> !one.master().replicas().isEmpty())
                        .thenComparing(one -> !rejectsAllReplicas(one.master())));
        if (best.isEmpty()) {
            return new FailoverOutlook(Obstacle.UNKNOWN, 0, 0, 0, 0, 0, List.of(), Map.of(), false);
        }
        MasterReport master = best.get().master();
        // an attempt without a promotable replica does not count as under way: it will end at the selection step
        boolean isUnderWay = opinions.stream()
                .map(SentinelReports.Opinion::master)
                .anyMatch(one -> !one.failoverState().isEmpty()
                        && (one.hasChosenReplica()
                                || !master.promotableReplicas().isEmpty())
                        // nor does an election that too few Sentinels can join
                        && !(one.failoverState().equals("wait_start")
                                && master.usableSentinels() < master.neededSentinels()));
        Map<NodeAddress, ReplicaFitness> unfit = new LinkedHashMap<>();
        for (ReplicaReport replica : master.replicas()) {
            ReplicaFitness fitness = ReplicaFitness.of(replica, master);
            if (fitness != ReplicaFitness.FIT) {
                unfit.put(replica.instance().address(), fitness);
            }
        }
        Obstacle obstacle = isUnderWay || areReplicasBeingReconfigured(master)
                ? Obstacle.UNDER_WAY
                : obstacle(best.get(), opinions, reports);
        return new FailoverOutlook(
                obstacle,
                master.usableSentinels(),
                master.voters(),
                master.neededSentinels(),
                master.settings().quorum(),
                spare(opinions),
                successors(master, reports, obstacle),
                unfit,
                ReplicaFitness.firstChoices(master).stream()
                        .anyMatch(choice ->
                                reports.promotionCheck(choice.instance()).hidesRights()));
    }

    /** The leader's REPLICAOF closes the links of all Sentinels to a replica. For a moment, the others then find no replica that they could promote. */
    private static boolean areReplicasBeingReconfigured(MasterReport master) {
        return master.instance().state() != DownState.UP
                && master.promotableReplicas().isEmpty()
                && master.replicas().stream()
                        .anyMatch(replica -> ReplicaFitness.of(replica, master) == ReplicaFitness.DISCONNECTED
                                && replica.priority() > 0
                                && !replica.instance().isLost());
    }

    /**
     * How many Sentinels, any of them, can be lost so that a remaining one still gets enough votes. Each counts all Sentinels it knows, dead or alive: with seven it
     * needs four votes.
     */
    private static int spare(List<SentinelReports.Opinion> opinions) {
        List<Integer> spares = opinions.stream()
                .filter(one -> !one.sentinel().inTilt() && !rejectsAllReplicas(one.master()))
                .map(one -> one.master().usableSentinels() - one.master().neededSentinels())
                .sorted(Comparator.reverseOrder())
                .toList();
        int losses = 0;
        while (losses + 1 < spares.size() && spares.get(losses + 1) > losses) {
            losses++;
        }
        return losses;
    }

    /** Such a Sentinel still votes, but aborts each failover that it leads. A wrong auth-pass does that. */
    private static boolean rejectsAllReplicas(MasterReport master) {
        return !master.replicas().isEmpty() && master.promotableReplicas().isEmpty();
    }

    private static Obstacle obstacle(
            SentinelReports.Opinion best, List<SentinelReports.Opinion> all, SentinelReports reports) {
        MasterReport master = best.master();
        // a Sentinel in TILT mode tells the others that no master is down (sentinel.c, is-master-down-by-addr)
        long inTilt = all.stream().filter(one -> one.sentinel().inTilt()).count();
        if (master.usableSentinels() < master.settings().quorum()) {
            return Obstacle.NO_QUORUM;
        } else if (master.usableSentinels() < master.majority()) {
            return Obstacle.NO_MAJORITY;
        } else if (best.sentinel().inTilt()
                || master.usableSentinels() - inTilt < master.settings().quorum()) {
            return Obstacle.TILT;
        } else if (master.replicas().isEmpty()) {
            return Obstacle.NO_REPLICA;
        }
        return master.promotableReplicas().isEmpty()
                ? Obstacle.NO_FIT_REPLICA
                : worstPromotionObstacle(master, reports);
    }

    /** The worst obstacle to promoting any of the likely successors. */
    private static Obstacle worstPromotionObstacle(MasterReport master, SentinelReports reports) {
        return ReplicaFitness.firstChoices(master).stream()
                .map(choice -> promotionObstacle(choice, reports))
                .max(Comparator.naturalOrder())
                .orElse(Obstacle.NONE);
    }

    private static Obstacle promotionObstacle(ReplicaReport choice, SentinelReports reports) {
        PromotionCheck trial = reports.promotionCheck(choice.instance());
        if (reports.isWithoutData(choice)) {
            return Obstacle.NO_DATA;
        } else if (trial.deniesPromotion()) {
            return Obstacle.NO_RIGHTS;
        }
        return trial.missing().isEmpty() ? Obstacle.NONE : Obstacle.RENAMED_COMMANDS;
    }

    /** The likely successors. If the promotion itself would be the obstacle, only the replicas that have this obstacle. */
    private static List<NodeAddress> successors(MasterReport master, SentinelReports reports, Obstacle obstacle) {
        boolean isPromotionObstacle = obstacle.compareTo(Obstacle.NO_FIT_REPLICA) > 0;
        return ReplicaFitness.firstChoices(master).stream()
                .filter(choice -> !isPromotionObstacle || promotionObstacle(choice, reports) == obstacle)
                .map(choice -> choice.instance().address())
                .sorted(Comparator.comparing(NodeAddress::hostAndPort))
                .toList();
    }
}
