package org.clusterarium.model.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Sentinels;
import org.clusterarium.model.topology.Shape;
import org.junit.jupiter.api.Test;

/** The role of a dead server that the Sentinels have replaced. Server 1 is that server, and server 2 its successor. */
class SentinelViewsTest {
    private static final NodeId OLD = AddressId.of(Sentinels.server(1));
    private static final NodeId NEW = AddressId.of(Sentinels.server(2));

    @Test
    void aReplacedMasterStaysAReplicaWhenAllSentinelsDie() {
        ClusterTopology known = roles(NEW, new Sentinels(3).switched(1, 2, 3), ClusterTopology.EMPTY);
        assertThat(known.masters()).extracting(ClusterNode::id).containsExactly(NEW);

        assertThat(roles(NEW, new Sentinels(3).dead(1, 2, 3), known).masters())
                .extracting(ClusterNode::id)
                .containsExactly(NEW);
    }

    @Test
    void aDeadServerIsAMasterAgainIfALivingOneFollowsIt() {
        ClusterTopology known = roles(NEW, new Sentinels(3).switched(1, 2, 3), ClusterTopology.EMPTY);

        assertThat(roles(OLD, new Sentinels(3).dead(1, 2, 3), known).masters())
                .extracting(ClusterNode::id)
                .contains(OLD);
    }

    /** The topology while only server 3 answers. */
    private static ClusterTopology roles(NodeId followed, Sentinels sentinels, ClusterTopology before) {
        ClusterNode third = server(3).asReplicaOf(followed);
        DeploymentSnapshot polled = new DeploymentSnapshot(
                1,
                new ClusterTopology(Shape.REPLICATION, List.of(server(1), server(2), third)),
                List.of(),
                Map.of(
                        third.id(),
                        new NodeStatus(
                                third.id(),
                                ProcessState.UNKNOWN,
                                true,
                                1,
                                0,
                                0,
                                0,
                                0,
                                OptionalLong.empty(),
                                true,
                                "",
                                false)),
                ClusterHealth.UNKNOWN,
                ProbeReport.NONE);
        return SentinelViews.withSentinels(polled, sentinels.reports(), before).topology();
    }

    private static ClusterNode server(int host) {
        return ReplicationView.node(Sentinels.server(host), Optional.empty());
    }
}
