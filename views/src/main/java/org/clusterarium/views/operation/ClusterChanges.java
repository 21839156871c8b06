package org.clusterarium.views.operation;

import java.util.Optional;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.moment.MomentViewModel;

/** Tells whether a cluster has changed in a way that matters to a survey or a staged plan. Pure. */
final class ClusterChanges {
    /** A survey stays valid while no node's key count differs from it by more than this share. */
    private static final double TYPICAL_GROWTH = 0.1;

    /** An older survey is repeated before planning, in microseconds. */
    static final long FRESH_MICROS = 60_000_000;

    private ClusterChanges() {}

    /** Whether a survey is recent and still matches the cluster as the window sees it. */
    static boolean isFresh(ClusterSurvey seen, MomentViewModel moment) {
        return moment.deployment()
                        .get()
                        .filter(shown -> shown.nowMicros() - seen.timeMicros() < FRESH_MICROS)
                        .isPresent()
                && matches(seen.picture(), moment.snapshot().get());
    }

    /** Whether a survey still has the members, the failures and the slot map of a snapshot, and key counts that are close enough for a preview. */
    static boolean matches(ClusterPicture surveyed, DeploymentSnapshot now) {
        DeploymentIdentity before = DeploymentIdentity.of(surveyed.topology());
        DeploymentIdentity after = DeploymentIdentity.of(ClusterObservation.mergedTopology(now));
        return before.nodes().equals(after.nodes())
                && before.slotMapHash() == after.slotMapHash()
                && surveyed.topology().nodes().stream().allMatch(node -> hasSameState(node, surveyed, now))
                && surveyed.facts().entrySet().stream()
                        .allMatch(node -> hasSimilarKeyCount(
                                now, node.getKey(), node.getValue().keys()));
    }

    private static boolean hasSameState(ClusterNode node, ClusterPicture surveyed, DeploymentSnapshot now) {
        boolean wasUp = node.isUsable() && surveyed.facts().containsKey(node.id());
        return wasUp == (now.topology().isUsable(node.id()) && now.answers(node.id()));
    }

    private static boolean hasSimilarKeyCount(DeploymentSnapshot snapshot, NodeId node, long keysThen) {
        NodeStatus now = snapshot.nodes().get(node);
        return now == null || !now.reachable() || Math.abs(now.keys() - keysThen) <= keysThen * TYPICAL_GROWTH;
    }

    /** Whether nothing differs that could matter to a plan; links and times differ in every snapshot. */
    static boolean isSame(DeploymentSnapshot now, DeploymentSnapshot before) {
        ClusterTopology one = now.topology();
        ClusterTopology other = before.topology();
        boolean same =
                one.nodes().size() == other.nodes().size() && now.refusals().equals(before.refusals());
        for (int i = 0; same && i < one.nodes().size(); i++) {
            ClusterNode a = one.nodes().get(i);
            ClusterNode b = other.nodes().get(i);
            same = a.id().equals(b.id())
                    && process(now, a.id()).equals(process(before, a.id()))
                    && now.hasKeys(a.id()) == before.hasKeys(a.id())
                    && a.flags().equals(b.flags())
                    && a.masterId().equals(b.masterId())
                    && a.configEpoch() == b.configEpoch()
                    && a.slots().equals(b.slots())
                    && a.openSlots().equals(b.openSlots());
        }
        return same;
    }

    /** The run ID of a node; empty if it does not answer. */
    private static Optional<String> process(DeploymentSnapshot snapshot, NodeId node) {
        return Optional.ofNullable(snapshot.nodes().get(node))
                .filter(NodeStatus::reachable)
                .map(NodeStatus::runId);
    }
}
