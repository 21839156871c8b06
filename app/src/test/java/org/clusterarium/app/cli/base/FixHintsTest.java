package org.clusterarium.app.cli.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class FixHintsTest {
    @Test
    void onlyAMasterWithAReplicaCanBeReplaced() {
        NodeId master = new NodeId("a".repeat(40));
        Finding failed = new SlotFinding.SlotsOfFailedOwner(master, SlotSet.ALL);
        ClusterTopology blocked =
                new ClusterTopology(Shape.CLUSTER, List.of(replicaOf(master).with(NodeFlag.NOFAILOVER, true)));

        assertThat(FixHints.ofBlockedReplicas(List.of(failed), blocked)).isEmpty();
        assertThat(FixHints.of(failed, blocked)).get().asString().contains("--takeover");
        assertThat(FixHints.of(failed, blocked.with(List.of(replicaOf(master).with(NodeFlag.FAIL, true)))))
                .get()
                .asString()
                .contains("--with-unreachable-masters")
                .doesNotContain("--takeover");
    }

    @Test
    void aReplicaThatMayNotFailOverIsNamed() {
        NodeId master = new NodeId("a".repeat(40));
        ClusterNode replica = replicaOf(master);
        List<Finding> alone = List.of(new PlacementFinding.MasterWithoutReplica(master));
        ClusterTopology usual = new ClusterTopology(Shape.CLUSTER, List.of(replica));

        assertThat(FixHints.ofBlockedReplicas(alone, usual)).isEmpty();
        assertThat(FixHints.ofBlockedReplicas(alone, usual.with(List.of(replica.with(NodeFlag.NOFAILOVER, true)))))
                .get()
                .asString()
                .startsWith("db2:7000 has cluster-replica-no-failover yes");
    }

    private static ClusterNode replicaOf(NodeId master) {
        return ClusterNode.of(
                        new NodeId("b".repeat(40)),
                        new NodeAddress("db2", 7000, 17000),
                        NodeFlag.MASTER,
                        Optional.empty(),
                        SlotSet.EMPTY)
                .asReplicaOf(master);
    }
}
