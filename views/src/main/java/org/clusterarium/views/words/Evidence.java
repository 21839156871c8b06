package org.clusterarium.views.words;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServerFinding;
import org.clusterarium.model.topology.NodeId;

/** The nodes and slots that a finding is about. */
public final class Evidence {
    private Evidence() {}

    /** Nodes of findings that are told together. */
    public static List<NodeId> nodes(List<Finding> alike) {
        return alike.stream()
                .flatMap(finding -> nodes(finding).stream())
                .distinct()
                .toList();
    }

    /** The nodes that it is about, not those that say so. */
    public static List<NodeId> nodes(Finding finding) {
        return switch (finding) {
            case Finding.SlotsWithoutOwner f -> List.of();
            case Finding.SlotsOfFailedOwner f -> List.of(f.owner());
            case Finding.SlotsOfLostOwner f -> List.of(f.owner());
            case Finding.StrayKeys f -> List.of(f.node());
            case Finding.ClusterDown f -> f.nodes();
            case Finding.SlotsClaimedTwice f -> f.owners();
            case Finding.SlotsDisputed f -> f.owners();
            case Finding.OfOpenSlot f -> List.of(f.node(), f.slot().peer());
            case Finding.ViewsDisagree f -> List.of();
            case Finding.NoMajority f -> f.lost();
            case Finding.NodeFailed f -> List.of(f.node());
            case Finding.NodeSuspected f -> List.of(f.node());
            case Finding.NotAsked f -> List.of(f.node());
            case Finding.NotKnownToAll f -> List.of(f.node());
            case Finding.AddressLost f -> List.of(f.node());
            case Finding.Ghost f -> List.of(f.node());
            case Finding.InHandshake f -> List.of();
            case Finding.NoRedirects f -> List.of(f.node());
            case Finding.LinkDown f -> List.of(f.from());
            case Finding.EpochCollision f -> f.masters();
            case Finding.EpochsDiffer f -> f.behind();
            case Finding.ReplicaOfNoMaster f -> List.of(f.replica(), f.master());
            case Finding.MasterWithoutReplica f -> List.of(f.master());
            case Finding.ReplicasOnHostOfMaster f -> List.of(f.master());
            case Finding.SeveralMasters f -> f.masters();
            case Finding.SplitMasters f -> f.masters();
            case Finding.ReplicaBesideMaster f -> List.of(f.replica(), f.master());
            case Finding.ReplicasShareHost f -> f.replicas();
            case Finding.MajorityOnOneHost f -> List.of();
            case Finding.ReplicaLinkDown f -> List.of(f.replica(), f.master());
            case Finding.ReplicaCopies f -> List.of(f.replica(), f.master());
            case Finding.AddressShared f -> f.nodes();
            case Finding.OperationUnfinished f -> List.of();
            case ServerFinding f -> replicas(f);
            case Finding.ReplicaRefusesWrites f -> List.of(f.replica(), f.master());
            case Finding.DiskRefused f -> List.of(f.node());
            case Finding.TooFewReplicas f -> List.of(f.master());
            case Finding.MemoryFull f -> List.of(f.master());
            case Finding.MemoryAlmostFull f -> List.of(f.master());
            case Finding.ClientsPaused f -> List.of(f.master());
            case Finding.NoMaster f -> f.servers();
            case Finding.OneHost f -> List.of();
            case Finding.ReplicaLags f -> List.of(f.replica(), f.master());
            case Finding.OutsiderCopies f -> List.of(f.master());
            case Finding.ConfigurationDiffers f -> List.of();
            case Finding.SlotsUneven f -> List.of(f.master());
            case Finding.NothingSaved f -> f.nodes();
            case Finding.NoMemoryLimit f -> f.nodes();
            case Finding.SlowNode f -> List.of(f.node());
            case SentinelFinding f -> servers(f);
        };
    }

    private static List<NodeId> replicas(ServerFinding finding) {
        return switch (finding) {
            case ServerFinding.MasterSilent f -> List.of(f.master());
            case ServerFinding.CopyRepeats f -> List.of(f.replica(), f.master());
            case ServerFinding.ImportRepeats f -> List.of(f.node());
            case ServerFinding.KeysHidden f -> List.of(f.node());
            case ServerFinding.NoAutomaticFailover f -> List.of(f.master());
            case ServerFinding.RefusesCommands f -> List.of(f.node());
            case ServerFinding.FiguresHidden f -> f.nodes();
            case ServerFinding.FewMasters f -> List.of();
            case ServerFinding.NetworkCut f -> List.of();
            case ServerFinding.NoSpareReplica f -> List.of(f.master());
            case ServerFinding.ReplicaNeedsReplicas f -> List.of(f.replica());
            case ServerFinding.ReplicaLacksUsers f -> List.of(f.replica(), f.master());
            case ServerFinding.ReadOnly f -> f.masters();
            case ServerFinding.WritesDenied f -> f.masters();
            case ServerFinding.ReplicaLoginRefused f -> List.of(f.node());
            case ServerFinding.ReplicaDropsWrites f -> List.of(f.replica(), f.master());
            case ServerFinding.BufferBelowBacklog f -> List.of(f.node());
            case ServerFinding.ReplicaEmptied f -> List.of(f.replica());
            case ServerFinding.ReplicaEpochOld f -> List.of(f.replica(), f.master());
            case ServerFinding.BusPortClosed f -> List.of(f.node());
            case ServerFinding.AofRewriteFailed f -> List.of(f.node());
            case ServerFinding.AofMissing f -> List.of(f.node());
            case ServerFinding.BacklogFillsMemory f -> List.of(f.node());
            case ServerFinding.NodeTimeoutShort f -> f.nodes();
            case ServerFinding.HostnamesMissing f -> f.nodes();
            case ServerFinding.ClientsAlmostFull f -> List.of(f.node());
            case ServerFinding.ReplicaMissing f -> List.of();
            case ServerFinding.ReplicaLacksKeys f -> List.of(f.replica(), f.master());
            case ServerFinding.ReplicaTooSmall f -> List.of(f.replica(), f.master());
            case ServerFinding.ReplicaTooOld f -> List.of(f.replica(), f.master());
        };
    }

    /** Servers only: a Sentinel has no page to go to. */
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

    /** The first slot that it is about. */
    public static Optional<Integer> slot(Finding finding) {
        return finding.slots().stream().boxed().findFirst();
    }
}
