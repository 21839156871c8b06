package org.clusterarium.views.words;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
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
            case SlotFinding f -> ofSlot(f);
            case MembershipFinding f -> ofMembership(f);
            case ReplicationFinding f -> ofReplication(f);
            case PlacementFinding f -> ofPlacement(f);
            case ServiceFinding f -> ofService(f);
            case ConfigurationFinding f -> ofConfiguration(f);
            case SentinelFinding f -> servers(f);
        };
    }

    private static List<NodeId> ofSlot(SlotFinding finding) {
        return switch (finding) {
            case SlotFinding.ImportRepeats f -> List.of(f.node());
            case SlotFinding.KeysHidden f -> List.of(f.node());
            case SlotFinding.ReplicaEpochOld f -> List.of(f.replica(), f.master());
            case SlotFinding.SlotsWithoutOwner f -> List.of();
            case SlotFinding.SlotsOfFailedOwner f -> List.of(f.owner());
            case SlotFinding.SlotsOfLostOwner f -> List.of(f.owner());
            case SlotFinding.StrayKeys f -> List.of(f.node());
            case SlotFinding.ClusterDown f -> f.nodes();
            case SlotFinding.SlotsClaimedTwice f -> f.owners();
            case SlotFinding.SlotsDisputed f -> f.owners();
            case SlotFinding.OfOpenSlot f -> List.of(f.node(), f.slot().peer());
            case SlotFinding.ViewsDisagree f -> List.of();
            case SlotFinding.EpochCollision f -> f.masters();
            case SlotFinding.EpochsDiffer f -> f.behind();
        };
    }

    private static List<NodeId> ofMembership(MembershipFinding finding) {
        return switch (finding) {
            case MembershipFinding.MasterSilent f -> List.of(f.master());
            case MembershipFinding.NetworkCut f -> List.of();
            case MembershipFinding.BusPortClosed f -> List.of(f.node());
            case MembershipFinding.HostnamesMissing f -> f.nodes();
            case MembershipFinding.NoMajority f -> f.lost();
            case MembershipFinding.NodeFailed f -> List.of(f.node());
            case MembershipFinding.NodeSuspected f -> List.of(f.node());
            case MembershipFinding.NotAsked f -> List.of(f.node());
            case MembershipFinding.NotKnownToAll f -> List.of(f.node());
            case MembershipFinding.AddressLost f -> List.of(f.node());
            case MembershipFinding.Ghost f -> List.of(f.node());
            case MembershipFinding.InHandshake f -> List.of();
            case MembershipFinding.NoRedirects f -> List.of(f.node());
            case MembershipFinding.LinkDown f -> List.of(f.from());
            case MembershipFinding.AddressShared f -> f.nodes();
            case MembershipFinding.SlowNode f -> List.of(f.node());
        };
    }

    private static List<NodeId> ofReplication(ReplicationFinding finding) {
        return switch (finding) {
            case ReplicationFinding.CopyRepeats f -> List.of(f.replica(), f.master());
            case ReplicationFinding.NoAutomaticFailover f -> List.of(f.master());
            case ReplicationFinding.ProviderFailsOver _, ReplicationFinding.NoElection _ -> List.of();
            case ReplicationFinding.ReplicaNeedsReplicas f -> List.of(f.replica());
            case ReplicationFinding.ReplicaLacksUsers f -> List.of(f.replica(), f.master());
            case ReplicationFinding.ReplicaLoginRefused f -> List.of(f.node());
            case ReplicationFinding.ReplicaDropsWrites f -> List.of(f.replica(), f.master());
            case ReplicationFinding.BufferBelowBacklog f -> List.of(f.node());
            case ReplicationFinding.ReplicaEmptied f -> List.of(f.replica());
            case ReplicationFinding.BacklogFillsMemory f -> List.of(f.node());
            case ReplicationFinding.ReplicaMissing f -> List.of();
            case ReplicationFinding.ReplicaLacksKeys f -> List.of(f.replica(), f.master());
            case ReplicationFinding.ReplicaTooSmall f -> List.of(f.replica(), f.master());
            case ReplicationFinding.ReplicaTooOld f -> List.of(f.replica(), f.master());
            case ReplicationFinding.SeveralMasters f -> f.masters();
            case ReplicationFinding.SplitMasters f -> f.masters();
            case ReplicationFinding.ReplicaLinkDown f -> List.of(f.replica(), f.master());
            case ReplicationFinding.ReplicaCopies f -> List.of(f.replica(), f.master());
            case ReplicationFinding.ReplicaRefusesWrites f -> List.of(f.replica(), f.master());
            case ReplicationFinding.ReplicaLags f -> List.of(f.replica(), f.master());
            case ReplicationFinding.OutsiderCopies f -> List.of(f.master());
        };
    }

    private static List<NodeId> ofPlacement(PlacementFinding finding) {
        return switch (finding) {
            case PlacementFinding.FewMasters f -> List.of();
            case PlacementFinding.ReplicaOfNoMaster f -> List.of(f.replica(), f.master());
            case PlacementFinding.MasterWithoutReplica f -> List.of(f.master());
            case PlacementFinding.ReplicasOnHostOfMaster f -> List.of(f.master());
            case PlacementFinding.ReplicaBesideMaster f -> List.of(f.replica(), f.master());
            case PlacementFinding.ReplicasShareHost f -> f.replicas();
            case PlacementFinding.MajorityOnOneHost f -> List.of();
            case PlacementFinding.OneHost f -> List.of();
            case PlacementFinding.SlotsUneven f -> List.of(f.master());
        };
    }

    private static List<NodeId> ofService(ServiceFinding finding) {
        return switch (finding) {
            case ServiceFinding.RefusesCommands f -> List.of(f.node());
            case ServiceFinding.FiguresHidden f -> f.nodes();
            case ServiceFinding.NoSpareReplica f -> List.of(f.master());
            case ServiceFinding.ReadOnly f -> f.masters();
            case ServiceFinding.WritesDenied f -> f.masters();
            case ServiceFinding.AofRewriteFailed f -> List.of(f.node());
            case ServiceFinding.AofMissing f -> List.of(f.node());
            case ServiceFinding.ClientsAlmostFull f -> List.of(f.node());
            case ServiceFinding.OperationUnfinished f -> List.of();
            case ServiceFinding.DiskRefused f -> List.of(f.node());
            case ServiceFinding.TooFewReplicas f -> List.of(f.master());
            case ServiceFinding.MemoryFull f -> List.of(f.master());
            case ServiceFinding.MemoryAlmostFull f -> List.of(f.master());
            case ServiceFinding.ClientsPaused f -> List.of(f.master());
            case ServiceFinding.NoMaster f -> f.servers();
        };
    }

    private static List<NodeId> ofConfiguration(ConfigurationFinding finding) {
        return switch (finding) {
            case ConfigurationFinding.NodeTimeoutShort f -> f.nodes();
            case ConfigurationFinding.ConfigurationDiffers f -> List.of();
            case ConfigurationFinding.NothingSaved f -> f.nodes();
            case ConfigurationFinding.NoMemoryLimit f -> f.nodes();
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
            case SentinelFinding.CommandsRenamed f -> f.servers();
            case SentinelFinding.NoFitReplica f -> f.replicas();
            case SentinelFinding.Disagree f -> f.servers();
            case SentinelFinding.FollowsOutsider f -> List.of(f.replica());
            case SentinelFinding.Refuses f -> List.of(f.server());
            case SentinelFinding.HidesInfo f -> List.of(f.server());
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
}
