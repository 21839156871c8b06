package org.clusterarium.app.cli.base;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.plan.FixObstacle;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** Hints that name the command or {@code cluster fix} option for a problem whose repair needs the user's decision, for example because it loses data. */
public final class FixHints {
    /** Advice that comes first, because following it loses no data. */
    private static final String ELSEWHERE =
            "If it runs at another address now, name that address too: cluster fix HOST:PORT OTHER-HOST:PORT. ";

    private static final String TAKE_OVER =
            ELSEWHERE + "If it is dead, cluster fix --takeover promotes a replica in its place";
    private static final String GIVE_UP = ELSEWHERE
            + "Only if its data is gone for good, cluster fix --with-unreachable-masters gives the slots to others,"
            + " without their keys";
    private static final String EMPTY =
            "If you have the data files of the master, start it with them. Otherwise cluster fix --takeover promotes the empty replica";
    private static final String FORGET = "cluster fix --forget-failed removes failed nodes that own no slots";

    private static final String KEYS =
            "cluster fix deletes those that the owner has with the same value; with --bring-back-keys it brings those there"
                    + " that the owner lacks; with --delete-differing-copies it deletes those that have another value there";

    private static final String HIDDEN =
            "A key stays after cluster fix if its owner has another value. That can be the older one;"
                    + " if you do not need these keys, add --delete-differing-copies";

    private static final String FOLLOW =
            "cluster replicate NEW OLD OLD --master-id NEW lets the old master follow, with the address of each";

    private static final String SPREAD =
            "cluster spread exchanges replicas and moves masters, as far as the hosts allow";

    private FixHints() {}

    /**
     * Returns the hint for a finding, if there is one.
     *
     * @param servers the deployment that was checked
     */
    public static Optional<String> of(Finding finding, ClusterTopology servers) {
        return switch (finding) {
            case PlacementFinding f when LayoutPlanner.repairs(f, servers) -> Optional.of(SPREAD);
            case MembershipFinding.NoMajority f -> Optional.of(TAKE_OVER);
            case SlotFinding.SlotsOfFailedOwner f ->
                Optional.of(canBeReplaced(f.owner(), servers) ? TAKE_OVER : GIVE_UP);
            case SlotFinding.SlotsOfLostOwner f -> Optional.of(GIVE_UP);
            case MembershipFinding.NodeFailed f -> Optional.of(FORGET);
            case SlotFinding.StrayKeys f -> Optional.of(KEYS);
            case SlotFinding.KeysHidden f -> Optional.of(HIDDEN);
            case ReplicationFinding.SplitMasters f -> Optional.of(FOLLOW);
            default -> Optional.empty();
        };
    }

    /** Returns the hint for masters that have a living replica which a setting keeps out of elections. */
    static Optional<String> ofBlockedReplicas(List<Finding> alike, ClusterTopology servers) {
        return alike.stream()
                .flatMap(finding -> finding instanceof PlacementFinding.MasterWithoutReplica alone
                        ? servers.replicasOf(alone.master()).stream()
                        : Stream.<ClusterNode>empty())
                .filter(replica -> replica.isUsable() && replica.has(NodeFlag.NOFAILOVER))
                .findFirst()
                .map(replica -> replica.address().hostAndPort()
                        + " has cluster-replica-no-failover yes. If it has the keys of its master, set that to no");
    }

    /** A takeover also promotes a replica that may start no election. */
    private static boolean canBeReplaced(NodeId master, ClusterTopology servers) {
        return servers.replicasOf(master).stream().anyMatch(ClusterNode::isUsable);
    }

    public static Optional<String> of(ReasonCode obstacle) {
        return switch (obstacle) {
            case FixObstacle.OWNER_REPLACEABLE -> Optional.of(TAKE_OVER);
            case FixObstacle.OWNER_SILENT, FixObstacle.TARGET_SILENT -> Optional.of(GIVE_UP);
            case FixObstacle.HEIR_EMPTIED -> Optional.of(EMPTY);
            case FixObstacle.MEMBER_FAILED, FixObstacle.MEMBER_DOWN -> Optional.of(FORGET);
            default -> Optional.empty();
        };
    }
}
