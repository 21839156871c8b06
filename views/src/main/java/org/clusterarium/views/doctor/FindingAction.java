package org.clusterarium.views.doctor;

import java.util.Optional;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServerFinding;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.Evidence;

/**
 * The part of the window that repairs a finding.
 *
 * @param wizard empty if a page opens
 * @param node with which the wizard begins
 * @param page the id of the page; empty if a wizard opens
 */
public record FindingAction(Optional<WizardKind> wizard, Optional<NodeId> node, String page) {
    /** Empty where the window has no way, and where the plan of the fix repairs it. */
    static Optional<FindingAction> of(Finding finding, ClusterTopology cluster) {
        return switch (finding) {
            case Finding.SlotsOfFailedOwner f -> failOver(f.owner(), cluster);
            case ServerFinding.MasterSilent f -> failOver(f.master(), cluster);
            case SentinelFinding.MasterDown f -> failOver(f.server(), cluster);
            case SentinelFinding.NoFitReplica f -> open(WizardKind.ADD_NODE, Optional.empty());
            // that table shows which Sentinel differs, and lets them forget dead servers
            case SentinelFinding f -> show("sentinels");
            case Finding.MemoryFull f -> show("configuration");
            case Finding.SlowNode f -> show("slowlog");
            case Finding.SlotsUneven f -> open(WizardKind.REBALANCE, Optional.empty());
            case Finding.OneHost f -> open(WizardKind.ADD_NODE, Optional.empty());
            case ServerFinding.FewMasters f -> open(WizardKind.ADD_NODE, Optional.empty());
            case Finding.ReplicasOnHostOfMaster f ->
                moveReplica(
                        cluster.replicasOf(f.master()).stream()
                                .map(ClusterNode::id)
                                .findFirst(),
                        cluster);
            default -> byRemedy(finding, cluster);
        };
    }

    private static Optional<FindingAction> byRemedy(Finding finding, ClusterTopology cluster) {
        Optional<NodeId> node = Evidence.nodes(finding).stream().findFirst();
        return switch (finding.remedy()) {
            case ADD_REPLICA -> open(WizardKind.ADD_NODE, node);
            case FAIL_OVER -> open(WizardKind.FAILOVER, node);
            case REPLICATE -> moveReplica(node, cluster);
            case CONFIGURE -> show("configuration");
            case FIX, DECIDE, REPAIR, WAIT -> Optional.empty();
        };
    }

    private static Optional<FindingAction> failOver(NodeId master, ClusterTopology cluster) {
        return cluster.replicasOf(master).stream().anyMatch(ClusterNode::isUsable)
                ? open(WizardKind.FAILOVER, Optional.of(master))
                : Optional.empty();
    }

    /** With one master, a replica has no other place: only a further replica helps. */
    private static Optional<FindingAction> moveReplica(Optional<NodeId> replica, ClusterTopology cluster) {
        return open(cluster.masters().size() > 1 ? WizardKind.REPLICATE : WizardKind.ADD_NODE, replica);
    }

    private static Optional<FindingAction> open(WizardKind wizard, Optional<NodeId> node) {
        return Optional.of(new FindingAction(Optional.of(wizard), node, ""));
    }

    private static Optional<FindingAction> show(String page) {
        return Optional.of(new FindingAction(Optional.empty(), Optional.empty(), page));
    }

    /** The key of the text of its button. */
    String key() {
        return "action." + wizard.map(WizardKind::name).orElse(page);
    }
}
