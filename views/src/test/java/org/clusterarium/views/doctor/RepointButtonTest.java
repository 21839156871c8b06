package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** The buttons for Sentinels that name the wrong server. */
class RepointButtonTest {
    private static final ClusterNode LONE = server(1, Optional.empty());
    private static final ClusterNode MASTER = server(2, Optional.empty());
    private static final ClusterNode REPLICA = server(3, Optional.of(MASTER.id()));

    @Test
    void aNamedReplicaLeadsToItsMaster() {
        assertThat(offered(new SentinelFinding.MasterIsReplica("shop", REPLICA.id(), MASTER.id()), MASTER, REPLICA))
                .containsExactly("10.0.0.2:6379");
        assertThat(offered(new SentinelFinding.Disagree("shop", List.of(REPLICA.id(), MASTER.id())), MASTER, REPLICA))
                .containsExactly("10.0.0.2:6379");
    }

    @Test
    void eachRunningMasterHasAButtonAndTheOneWithReplicasComesFirst() {
        Finding disagree = new SentinelFinding.Disagree("shop", List.of(LONE.id(), MASTER.id()));

        assertThat(offered(disagree, LONE, MASTER, REPLICA)).containsExactly("10.0.0.2:6379", "10.0.0.1:6379");
        assertThat(offered(disagree, LONE.with(NodeFlag.FAIL, true), MASTER, REPLICA))
                .containsExactly("10.0.0.2:6379");
    }

    @Test
    void aMasterThatWasPromotedByHandIsOfferedOnlyIfTheSentinelsAreStuck() {
        assertThat(offered(down(FailoverOutlook.Obstacle.NO_REPLICA), LONE, MASTER))
                .containsExactly("10.0.0.2:6379");
        assertThat(offered(down(FailoverOutlook.Obstacle.UNDER_WAY), LONE, MASTER))
                .isEmpty();
    }

    private static Finding down(FailoverOutlook.Obstacle obstacle) {
        return new SentinelFinding.MasterDown("shop", LONE.id(), obstacle, List.of(), 5_000);
    }

    private static List<String> offered(Finding finding, ClusterNode... servers) {
        return new FindingActions(new ClusterTopology(Shape.REPLICATION, List.of(servers)), Optional.empty())
                .of(finding).stream()
                        .flatMap(first -> Stream.concat(Stream.of(first), first.alternative().stream()))
                        .map(FindingAction::subject)
                        .toList();
    }

    private static ClusterNode server(int host, Optional<NodeId> master) {
        NodeAddress address = new NodeAddress("10.0.0." + host, 6_379, 0);
        return ClusterNode.of(
                AddressId.of(address),
                address,
                master.isEmpty() ? NodeFlag.MASTER : NodeFlag.REPLICA,
                master,
                SlotSet.EMPTY);
    }
}
