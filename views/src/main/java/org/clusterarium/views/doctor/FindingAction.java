package org.clusterarium.views.doctor;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.FindingSubjects;

/**
 * The part of the window that repairs a finding.
 *
 * @param wizard empty if a page opens
 * @param node with which the wizard begins
 * @param page the id of the page; empty if a wizard opens
 * @param key of the text of its button
 */
public record FindingAction(Optional<WizardKind> wizard, Optional<NodeId> node, String page, String key) {
    /**
     * The action that repairs a finding; empty if the window has none, or if the repair plan covers it.
     *
     * @param keys gives each node's number of keys
     */
    static Optional<FindingAction> of(Finding finding, ClusterTopology cluster, ToLongFunction<NodeId> keys) {
        return switch (finding) {
            case SlotFinding.SlotsOfFailedOwner f -> failOver(f.owner(), cluster);
            case MembershipFinding.MasterSilent f -> failOver(f.master(), cluster);
            case SentinelFinding.MasterDown f -> failOver(f.server(), cluster);
            case ServiceFinding.NoMaster f -> replaceMaster(f.servers(), cluster);
            case ReplicationFinding.SplitMasters f -> demoteOneMaster(f.masters(), cluster, keys);
            case ReplicationFinding.SeveralMasters f -> demoteOneMaster(f.masters(), cluster, keys);
            case SentinelFinding.NoFitReplica f -> openWizard(WizardKind.ADD_NODE, Optional.empty());
            case SentinelFinding.RestartsEmpty f -> showPage("configuration");
            // open the Sentinel page: it shows which Sentinel differs, and can make them forget dead servers
            case SentinelFinding f -> showPage("sentinels");
            case ServiceFinding.MemoryFull f -> showPage("configuration");
            case ServiceFinding.ClientsPaused f -> showPage("console");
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
            default -> byRemedy(finding, cluster);
        };
    }

    private static Optional<FindingAction> byRemedy(Finding finding, ClusterTopology cluster) {
        Optional<NodeId> node = FindingSubjects.nodes(finding).stream().findFirst();
        return switch (finding.remedy()) {
            case ADD_REPLICA -> openWizard(WizardKind.ADD_NODE, node);
            case FAIL_OVER -> openWizard(WizardKind.FAILOVER, node);
            case REPLICATE -> moveReplica(node, cluster);
            case CONFIGURE -> showPage("configuration");
            case FIX, DECIDE, REPAIR, WAIT -> Optional.empty();
        };
    }

    private static Optional<FindingAction> failOver(NodeId master, ClusterTopology cluster) {
        return cluster.replicasOf(master).stream().anyMatch(ClusterNode::isUsable)
                ? openWizard(WizardKind.FAILOVER, Optional.of(master))
                : Optional.empty();
    }

    /** Fails over the master of these replicas. Empty if they only follow each other, so that there is no master to replace. */
    private static Optional<FindingAction> replaceMaster(List<NodeId> replicas, ClusterTopology cluster) {
        return cluster.masters().stream()
                .map(ClusterNode::id)
                .filter(master -> replicas.stream().anyMatch(replica -> cluster.follows(replica, master)))
                .findFirst()
                .flatMap(master -> failOver(master, cluster));
    }

    /** Proposes to make the master with the fewest keys a replica, because the old master may have restarted empty. The user can choose another. */
    private static Optional<FindingAction> demoteOneMaster(
            List<NodeId> masters, ClusterTopology cluster, ToLongFunction<NodeId> keys) {
        return masters.stream()
                .filter(master ->
                        cluster.node(master).filter(cluster::canFollow).isPresent())
                .min(Comparator.comparingLong(keys))
                .map(master ->
                        new FindingAction(Optional.of(WizardKind.REPLICATE), Optional.of(master), "", "action.follow"));
    }

    /** Returns the action that moves a replica. With only one master it has no other place, and only a further replica helps. */
    private static Optional<FindingAction> moveReplica(Optional<NodeId> replica, ClusterTopology cluster) {
        return openWizard(cluster.masters().size() > 1 ? WizardKind.REPLICATE : WizardKind.ADD_NODE, replica);
    }

    private static Optional<FindingAction> openWizard(WizardKind wizard, Optional<NodeId> node) {
        return Optional.of(new FindingAction(Optional.of(wizard), node, "", "action." + wizard));
    }

    private static Optional<FindingAction> showPage(String page) {
        return Optional.of(new FindingAction(Optional.empty(), Optional.empty(), page, "action." + page));
    }
}
