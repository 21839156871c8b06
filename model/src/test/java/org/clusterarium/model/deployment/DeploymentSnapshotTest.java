package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class DeploymentSnapshotTest {
    @Test
    void slotsAreNotOrphanedBecauseTheSuccessorWasAskedJustBeforeItsPromotion() {
        String other = line(3, "master -", 3, "100-16383");
        ClusterTopology before = ClusterNodesParser.parse(
                line(1, "master,fail -", 1, "0-99") + line(2, "slave " + id(1), 1, "") + other);
        ClusterTopology after =
                ClusterNodesParser.parse(line(1, "master,fail -", 1, "") + line(2, "master -", 4, "0-99") + other);
        DeploymentSnapshot poll = new DeploymentSnapshot(
                0,
                after,
                List.of(),
                Map.of(),
                ClusterHealth.UNKNOWN,
                ProbeReport.NONE,
                Map.of(id(2), before, id(3), after));

        assertThat(poll.orphanedSlots(after.node(id(1)).orElseThrow()).size()).isZero();
    }

    private static NodeId id(int number) {
        return new NodeId(Integer.toString(number).repeat(NodeId.LENGTH));
    }

    private static String line(int node, String role, int epoch, String slots) {
        return id(node) + " 127.0.0.1:700" + node + "@1700" + node + " " + role + " 0 0 " + epoch + " connected "
                + slots + "\n";
    }
}
