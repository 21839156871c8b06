package org.clusterarium.views.doctor;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.FindingSubjects;

/** Chooses the button of each finding on any servers. {@link LabRepairs} has those of labs. */
final class FindingActions {
    private FindingActions() {}

    /**
     * The action that repairs a finding; empty if the window has none, or if the repair plan covers it.
     *
     * @param keys gives each node's number of keys
     */
    static Optional<FindingAction> of(Finding finding, ClusterTopology cluster, ToLongFunction<NodeId> keys) {
        return switch (finding) {
            case SlotFinding.SlotsOfFailedOwner f -> failOverOrGiveUp(f.owner(), cluster);
            case SlotFinding.SlotsOfLostOwner f -> failOverOrGiveUp(f.owner(), cluster);
            case MembershipFinding.MasterSilent f -> failOver(f.master(), cluster);
            case SentinelFinding.MasterDown f -> failOver(f.server(), cluster);
            case ServiceFinding.NoMaster f ->
                replaceMaster(f.servers(), cluster)
                        .or(() -> cluster.masters().isEmpty()
                                ? endLoop(cluster.replicationLoop(), keys)
                                : Optional.empty());
            case ReplicationFinding.ReplicationLoop f ->
                openWizard(WizardKind.REPLICATE, f.replicas().stream().findFirst());
            case ReplicationFinding.SplitMasters f -> demoteOneMaster(f.masters(), cluster, keys);
            case ReplicationFinding.SeveralMasters f -> demoteOneMaster(f.masters(), cluster, keys);
            case SentinelFinding f -> ofSentinels(f);
            case SlotFinding.ImportRepeats f -> send(f.node(), "CLUSTER MIGRATION CANCEL", "ID " + f.task());
            case ServiceFinding.MemoryAlmostFull _,
                    ServiceFinding.MemoryFull _,
                    ConfigurationFinding.NoMemoryLimit _,
                    ReplicationFinding.ReplicaTooSmall _ -> configure("maxmemory");
            case PlacementFinding.MasterWithoutReplica f
            when cluster.replicasOf(f.master()).stream()
                    .anyMatch(replica -> replica.isUsable() && replica.has(NodeFlag.NOFAILOVER)) ->
                configure("cluster-replica-no-failover");
            case ReplicationFinding.ReplicaNeedsReplicas _ -> configure("min-replicas-to-write");
            case ReplicationFinding.ReplicaDropsWrites _ -> configure("proto-max-bulk-len");
            case ReplicationFinding.BufferBelowBacklog f -> configure(f.option());
            case ConfigurationFinding.NodeTimeoutShort _ -> configure("cluster-node-timeout");
            case ConfigurationFinding.NothingSaved _ -> configure("appendonly");
            case MembershipFinding.NodeFailed f
            when hasStrandedReplica(f.node(), cluster) ->
                moveReplica(
                        cluster.replicasOf(f.node()).stream()
                                .map(ClusterNode::id)
                                .findFirst(),
                        cluster);
            // a plan must not hold a password
            case ReplicationFinding.ReplicaLoginRefused _ -> showPage("console");
            case MembershipFinding.NodeFailed f
            when cluster.slotsOf(f.node()).isEmpty() -> openWizard(WizardKind.REMOVE_NODE, Optional.of(f.node()));
            case MembershipFinding.NotAsked _, ServiceFinding.FiguresHidden _ -> showPage("connection");
            case MembershipFinding.SlowNode f -> showPage("slowlog");
            case PlacementFinding.SlotsUneven f -> openWizard(WizardKind.REBALANCE, Optional.empty());
            case PlacementFinding.OneHost f -> openWizard(WizardKind.ADD_NODE, Optional.empty());
            case PlacementFinding.FewMasters f -> openWizard(WizardKind.ADD_NODE, Optional.empty());
            case PlacementFinding.ReplicasOnHostOfMaster f ->
                moveReplica(
                        cluster.replicasOf(f.master()).stream()
                                .map(ClusterNode::id)
                                .findFirst(),
                        cluster);
            case ServiceFinding f -> ofService(f, cluster);
            default -> byRemedy(finding, cluster);
        };
    }

    private static Optional<FindingAction> ofService(ServiceFinding finding, ClusterTopology cluster) {
        return switch (finding) {
            case ServiceFinding.ClientsPaused f -> send(f.master(), "CLIENT UNPAUSE", "");
            // only the user can decide who gets which rights
            case ServiceFinding.AclRefusesWrites f -> send(f.master(), "ACL LIST", "");
            case ServiceFinding.DiskRefused f -> send(f.node(), "BGSAVE", "");
            case ServiceFinding.AofRewriteFailed f -> send(f.node(), "BGREWRITEAOF", "");
            case ServiceFinding.ClientsAlmostFull _, ServiceFinding.ClientsRefused _ -> configure("maxclients");
            case ServiceFinding.RefusesCommands f
            when f.error().startsWith("BUSY") ->
                send(f.node(), f.error().contains("FUNCTION KILL") ? "FUNCTION KILL" : "SCRIPT KILL", "");
            case ServiceFinding.LabClientRefused _ -> showPage("console");
            default -> byRemedy(finding, cluster);
        };
    }

    /** Whether a replica follows this dead master, while there is another master for the same data. */
    private static boolean hasStrandedReplica(NodeId master, ClusterTopology cluster) {
        return !cluster.has(Capability.SHARDS)
                && cluster.masters().size() > 1
                && !cluster.replicasOf(master).isEmpty();
    }

    private static Optional<FindingAction> ofSentinels(SentinelFinding finding) {
        return switch (finding) {
            case SentinelFinding.NoFitReplica f
            when f.replicas().isEmpty() -> openWizard(WizardKind.ADD_NODE, Optional.empty());
            case SentinelFinding.MasterIsReplica f
            when f.actual().equals(f.server()) -> send(f.server(), "REPLICAOF NO ONE", "");
            case SentinelFinding.RestartsEmpty _ -> configure("appendonly");
            case SentinelFinding.DownAfterShort _ -> showPage("slowlog");
            case SentinelFinding.Dead f -> forgetDead(f.master());
            case SentinelFinding.ReplicaDown f -> forgetDead(f.master());
            case SentinelFinding.QuorumTooHigh f -> set(f.master(), "quorum", Integer.toString(f.sentinels() / 2 + 1));
            case SentinelFinding.SettingsDiffer f ->
                mostCommon(f.sentinelsByValue())
                        .flatMap(value -> set(f.master(), f.option(), value))
                        .or(() -> showPage("sentinels"));
            case SentinelFinding.WithoutData f -> send(f.replica(), "CONFIG SET", "replica-priority 0");
            case SentinelFinding.RightsMissing f -> send(f.server(), "ACL SETUSER", f.user() + " " + f.rights());
            // the rest needs a decision, or a change on a host: the table shows which Sentinel differs
            default -> showPage("sentinels");
        };
    }

    /** The value that more Sentinels have than any other; empty if there is a tie. */
    private static Optional<String> mostCommon(Map<String, List<NodeId>> sentinelsByValue) {
        int most = sentinelsByValue.values().stream().mapToInt(List::size).max().orElse(0);
        List<String> values = sentinelsByValue.entrySet().stream()
                .filter(entry -> entry.getValue().size() == most)
                .map(Map.Entry::getKey)
                .toList();
        return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
    }

    private static Optional<FindingAction> forgetDead(String master) {
        return Optional.of(
                new FindingAction.Staged(picture -> SentinelPlanner.forgetDead(picture, master), "action.forget", ""));
    }

    private static Optional<FindingAction> set(String master, String option, String value) {
        return Optional.of(new FindingAction.Staged(
                picture -> SentinelPlanner.set(picture, master, option, value), "action.set", option + " " + value));
    }

    private static Optional<FindingAction> send(NodeId server, String command, String arguments) {
        return Optional.of(new FindingAction.Command(server, command, arguments));
    }

    private static Optional<FindingAction> configure(String parameter) {
        return Optional.of(new FindingAction.Page("configuration", parameter));
    }

    private static Optional<FindingAction> byRemedy(Finding finding, ClusterTopology cluster) {
        Optional<NodeId> node = FindingSubjects.nodes(finding).stream().findFirst();
        return switch (finding.remedy()) {
            // a dead master cannot fill a new replica
            case ADD_REPLICA ->
                node.flatMap(cluster::node).filter(master -> !master.isUsable()).isPresent()
                        ? Optional.empty()
                        : openWizard(WizardKind.ADD_NODE, node);
            case FAIL_OVER -> openWizard(WizardKind.FAILOVER, node);
            case REPLICATE -> moveReplica(node, cluster);
            case CONFIGURE ->
                configure(finding instanceof ConfigurationFinding.ConfigurationDiffers f ? f.parameter() : "");
            case FIX, DECIDE, REPAIR, WAIT -> Optional.empty();
        };
    }

    private static Optional<FindingAction> failOver(NodeId master, ClusterTopology cluster) {
        return cluster.replicasOf(master).stream().anyMatch(ClusterNode::isUsable)
                ? openWizard(WizardKind.FAILOVER, Optional.of(master))
                : Optional.empty();
    }

    private static Optional<FindingAction> failOverOrGiveUp(NodeId master, ClusterTopology cluster) {
        return failOver(master, cluster).or(() -> Optional.of(new FindingAction.GiveUpSlots()));
    }

    /** Fails over the master of these replicas. Empty if they only follow each other, so that there is no master to replace. */
    private static Optional<FindingAction> replaceMaster(List<NodeId> replicas, ClusterTopology cluster) {
        return cluster.masters().stream()
                .map(ClusterNode::id)
                .filter(master -> replicas.stream().anyMatch(replica -> cluster.follows(replica, master)))
                .findFirst()
                .flatMap(master -> failOver(master, cluster));
    }

    /** Proposes to make the server with the most keys the master, because the servers only follow each other. */
    private static Optional<FindingAction> endLoop(List<NodeId> servers, ToLongFunction<NodeId> keys) {
        return servers.stream()
                .max(Comparator.comparingLong(keys))
                .flatMap(server -> send(server, "REPLICAOF NO ONE", ""));
    }

    /** Proposes to make the master with the fewest keys a replica, because the old master may have restarted empty. The user can choose another. */
    private static Optional<FindingAction> demoteOneMaster(
            List<NodeId> masters, ClusterTopology cluster, ToLongFunction<NodeId> keys) {
        return masters.stream()
                .filter(master ->
                        cluster.node(master).filter(cluster::canFollow).isPresent())
                .min(Comparator.comparingLong(keys))
                .map(master -> new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(master), "action.follow"));
    }

    /** Returns the action that moves a replica. With only one master it has no other place, and only a further replica helps. */
    private static Optional<FindingAction> moveReplica(Optional<NodeId> replica, ClusterTopology cluster) {
        return openWizard(cluster.masters().size() > 1 ? WizardKind.REPLICATE : WizardKind.ADD_NODE, replica);
    }

    private static Optional<FindingAction> openWizard(WizardKind wizard, Optional<NodeId> node) {
        return Optional.of(new FindingAction.Wizard(wizard, node, "action." + wizard));
    }

    private static Optional<FindingAction> showPage(String page) {
        return Optional.of(new FindingAction.Page(page, ""));
    }
}
