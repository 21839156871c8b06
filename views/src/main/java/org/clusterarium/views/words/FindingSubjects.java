package org.clusterarium.views.words;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.NodeId;

/** The nodes and slots that a finding is about. */
public final class FindingSubjects {
    private FindingSubjects() {}

    /** The distinct nodes that a group of findings is about. */
    public static List<NodeId> nodes(List<Finding> alike) {
        return alike.stream()
                .flatMap(finding -> nodes(finding).stream())
                .distinct()
                .toList();
    }

    /** The nodes that a finding is about, not the nodes that reported it. */
    public static List<NodeId> nodes(Finding finding) {
        return switch (finding) {
            case SentinelFinding f -> servers(f);
            case SlotFinding.OfOpenSlot f -> List.of(f.node(), f.slot().peer());
            case MembershipFinding.MasterSilent f -> List.of(f.master());
            case MembershipFinding.NodeFailed f -> List.of(f.node());
            case MembershipFinding.StillFlagged f -> List.of(f.node());
            case MembershipFinding.NodeSuspected f -> List.of(f.node());
            case MembershipFinding.NotKnownToAll f -> List.of(f.node());
            case MembershipFinding.AddressLost f -> List.of(f.node());
            case MembershipFinding.Ghost f -> List.of(f.node());
            case MembershipFinding.InHandshake f -> List.of();
            case MembershipFinding.NoRedirects f -> List.of(f.node());
            case MembershipFinding.LinkDown f -> List.of(f.from());
            case ReplicationFinding.ReplicaLoginRefused f -> List.of(f.node());
            case ReplicationFinding.ReplicaEmptied f -> List.of(f.replica());
            case PlacementFinding.ReplicaBesideMaster f -> List.of(f.replica(), f.master());
            case PlacementFinding.ReplicasShareHost f -> f.replicas();
            default ->
                Records.parts(finding).stream()
                        .flatMap(field -> field instanceof List<?> list ? list.stream() : Stream.of(field))
                        .filter(NodeId.class::isInstance)
                        .map(NodeId.class::cast)
                        .toList();
        };
    }

    /** The servers that a Sentinel finding is about. Sentinels are left out, because they have no page to link to. */
    private static List<NodeId> servers(SentinelFinding finding) {
        return switch (finding) {
            case SentinelFinding.MasterDown f -> List.of(f.server());
            case SentinelFinding.MasterIsReplica f -> List.of(f.server());
            case SentinelFinding.ReplicaDown f -> List.of(f.replica());
            case SentinelFinding.WithoutData f -> List.of(f.replica());
            case SentinelFinding.RightsMissing f -> List.of(f.server());
            case SentinelFinding.RightsHidden f -> f.servers();
            case SentinelFinding.CommandsRenamed f -> f.servers();
            case SentinelFinding.NoFitReplica f -> f.replicas();
            case SentinelFinding.Disagree f -> f.servers();
            case SentinelFinding.FollowsOutsider f -> List.of(f.replica());
            case SentinelFinding.Refuses f -> List.of(f.server());
            case SentinelFinding.HidesInfo f -> List.of(f.server());
            case SentinelFinding.AtTlsPort f -> List.of(f.replica());
            case SentinelFinding.OutOfReach f -> List.of(f.server());
            case SentinelFinding.WatchedTwice f -> List.of(f.server());
            case SentinelFinding.MasterUnwatched f -> List.of(f.server());
            case SentinelFinding.RestartsEmpty f -> List.of(f.server());
            default -> List.of();
        };
    }

    /** The first slot that a finding is about. */
    public static Optional<Integer> slot(Finding finding) {
        return finding.slots().stream().boxed().findFirst();
    }

    /** Whether the findings say that a failed node answers again. */
    static boolean isBack(NodeId node, List<Finding> findings) {
        return findings.stream()
                .anyMatch(finding -> finding instanceof MembershipFinding.StillFlagged back
                        && back.node().equals(node));
    }

    /** The ending of the text key for a failed master that has brought the cluster down. A master that names other owners may still serve its slots. */
    static String outageVariant(List<Finding> all) {
        boolean isOnlyCutOff = all.stream().anyMatch(MembershipFinding.NetworkCut.class::isInstance)
                && all.stream().noneMatch(MembershipFinding.NodeFailed.class::isInstance);
        if (all.stream()
                .anyMatch(finding -> finding instanceof SlotFinding.ViewsDisagree
                        || finding instanceof SlotFinding.SlotsClaimedTwice)) {
            return isOnlyCutOff ? ".cut.some" : ".some";
        }
        return isOnlyCutOff ? ".cut" : ".all";
    }
}
