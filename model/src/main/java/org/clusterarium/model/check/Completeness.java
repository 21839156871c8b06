package org.clusterarium.model.check;

import java.util.List;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SentinelReports;

/** Whether nothing is missing in a deployment: every node answers, everything is served, every replica follows its master. */
public final class Completeness {
    private Completeness() {}

    public static boolean isWhole(DeploymentSnapshot snapshot) {
        return snapshot.health().ok() && isServed(snapshot) && areAllNodesUp(snapshot);
    }

    /** Whether every node answers and every replica follows its master. Slots may still be unserved. */
    public static boolean areAllNodesUp(DeploymentSnapshot snapshot) {
        return snapshot.topology().nodes().stream().allMatch(node -> isHealthy(node, snapshot));
    }

    /** Whether the deployment is complete except for killed nodes that no longer serve any slot. */
    public static boolean isSettled(DeploymentSnapshot snapshot) {
        return snapshot.health().ok()
                && isServed(snapshot)
                && snapshot.topology().nodes().stream()
                        .allMatch(node -> isHealthy(node, snapshot) || isKilled(node, snapshot));
    }

    private static boolean isKilled(ClusterNode node, DeploymentSnapshot snapshot) {
        return snapshot.process(node.id()) == ProcessState.KILLED
                && !snapshot.topology().isServing(node);
    }

    /** Whether every slot is served, or every group of servers has one master that all Sentinels name. */
    static boolean isServed(DeploymentSnapshot snapshot) {
        if (snapshot.topology().has(Capability.SLOTS)) {
            return snapshot.health().coveredSlots().size() == HashSlot.COUNT;
        }
        List<String> names = snapshot.sentinels().masterNames();
        // a returning old master reports the master role until the Sentinels reconfigure it
        return snapshot.topology().masters().size() == Math.max(1, names.size()) && isAgreed(snapshot);
    }

    /** Whether all Sentinels name the same master for each group. */
    public static boolean isAgreed(DeploymentSnapshot snapshot) {
        return snapshot.sentinels().masterNames().stream().allMatch(name -> isAgreed(snapshot, name));
    }

    private static boolean isAgreed(DeploymentSnapshot snapshot, String name) {
        List<SentinelReports.Opinion> opinions = snapshot.sentinels().opinions(name);
        return opinions.stream()
                        .map(one -> one.master().instance().address().hostAndPort())
                        .distinct()
                        .count()
                == 1;
    }

    private static boolean isHealthy(ClusterNode node, DeploymentSnapshot snapshot) {
        NodeStatus status = snapshot.nodes().get(node.id());
        return status != null
                && status.reachable()
                && status.process() != ProcessState.PAUSED
                && (node.isMaster() || status.masterLinkUp());
    }
}
