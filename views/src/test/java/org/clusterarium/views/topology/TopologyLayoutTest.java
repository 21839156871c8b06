package org.clusterarium.views.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;

class TopologyLayoutTest {
    @Test
    void shardsAreColumnsWithNamesWhileTheyFitAndDotsOtherwise() {
        for (int shards : new int[] {3, 8, 30, 150}) {
            DeploymentSnapshot cluster = cluster(shards, 2);
            List<NodeId> order =
                    cluster.topology().nodes().stream().map(node -> node.id()).toList();

            TopologyLayout layout = new ShardLayout(cluster, order, id -> order.indexOf(id) / 2, 1).in(900, 280);

            assertThat(layout.detail())
                    .isEqualTo(shards == 3 ? Detail.FULL : shards == 8 ? Detail.COMPACT : Detail.DOTS);
            assertThat(layout.shards()).hasSize(shards).allSatisfy(shard -> {
                NodeShape upper = layout.nodes().get(shard.nodes().getFirst());
                NodeShape lower = layout.nodes().get(shard.nodes().getLast());
                assertThat(lower.x()).isEqualTo(upper.x()).isBetween(shard.x(), shard.x() + shard.width());
                assertThat(lower.y() - upper.y()).isGreaterThan(2 * upper.radius());
                assertThat(shard.y() + shard.height()).isLessThan(280.01);
            });
        }
    }

    @Test
    void nodesNeverOverlapAndStayInsideTheirRackAtAnySize() {
        for (int hosts : new int[] {1, 2, 3, 7, 30}) {
            for (int perHost : new int[] {1, 2, 3, 10}) {
                for (double[] size : new double[][] {{850, 370}, {460, 230}, {1_600, 900}}) {
                    TopologyLayout layout = TopologyLayout.of(cluster(hosts, perHost), id -> 0, size[0], size[1], 1);

                    assertThat(layout.nodes()).hasSize(hosts * perHost);
                    assertApart(layout, size[0], size[1]);
                }
            }
        }
    }

    private static void assertApart(TopologyLayout layout, double width, double height) {
        List<NodeShape> shapes = List.copyOf(layout.nodes().values());
        for (NodeShape shape : shapes) {
            RackShape rack = layout.rackAt(shape.x(), shape.y()).orElseThrow();
            assertThat(rack.host().nodes()).contains(shape.node().id());
            assertThat(shape.x()).isBetween(0.0, width);
            assertThat(shape.y()).isBetween(0.0, height);
        }
        for (int i = 0; i < shapes.size(); i++) {
            for (int j = i + 1; j < shapes.size(); j++) {
                double distance = Math.hypot(
                        shapes.get(i).x() - shapes.get(j).x(),
                        shapes.get(i).y() - shapes.get(j).y());
                assertThat(distance).isGreaterThanOrEqualTo(2 * shapes.get(i).radius());
            }
        }
    }

    @Test
    void onASingleHostTheNodesOfAShardStandBelowEachOther() {
        DeploymentSnapshot cluster = cluster(1, 6);
        List<NodeId> ids =
                cluster.topology().nodes().stream().map(ClusterNode::id).toList();
        int[] shards = {0, 1, 2, 2, 0, 1};
        TopologyLayout layout = TopologyLayout.of(cluster, id -> shards[ids.indexOf(id)], 780, 330, 1);
        for (int i = 0; i < 3; i++) {
            NodeShape master = layout.nodes().get(ids.get(i));
            NodeShape replica = layout.nodes().get(ids.get((i + 1) % 3 + 3));
            assertThat(replica.x()).isEqualTo(master.x());
            assertThat(replica.y()).isGreaterThan(master.y());
        }
    }

    @Test
    void aSecondReplicaStandsBelowItsMasterTooAndOtherShardsStayWhereTheyAre() {
        DeploymentSnapshot cluster = cluster(1, 7);
        List<NodeId> ids =
                cluster.topology().nodes().stream().map(ClusterNode::id).toList();
        int[] shards = {0, 1, 2, 1, 2, 0, 1};
        TopologyLayout layout = TopologyLayout.of(cluster, id -> shards[ids.indexOf(id)], 780, 330, 1);
        List<NodeShape> shapes = ids.stream().map(id -> layout.nodes().get(id)).toList();
        assertThat(shapes.subList(0, 3))
                .extracting(NodeShape::y)
                .containsOnly(shapes.getFirst().y());
        assertThat(shapes.subList(3, 7))
                .allMatch(replica -> replica.y() > shapes.getFirst().y());
        assertThat(shapes.get(5).x()).isEqualTo(shapes.get(0).x());
        assertThat(shapes.get(4).x()).isEqualTo(shapes.get(2).x());
        assertThat(shapes.get(3).x())
                .isLessThan(shapes.get(6).x())
                .isLessThan(shapes.get(2).x());
        assertThat(layout.detail()).isEqualTo(Detail.FULL);
    }

    @Test
    void sixNodesAreDrawnInFullAndThreeHundredAsDots() {
        assertThat(TopologyLayout.of(cluster(3, 2), id -> 0, 850, 370, 1).detail())
                .isEqualTo(Detail.FULL);
        assertThat(TopologyLayout.of(cluster(30, 10), id -> 0, 850, 370, 1).detail())
                .isEqualTo(Detail.DOTS);
    }

    @Test
    void inASingleRowArrowsAndLinksLeaveTheWordsOfOtherNodesFree() {
        TopologyLayout layout = TopologyLayout.of(cluster(3, 2), id -> 0, 850, 250, 1);
        List<NodeShape> row = List.copyOf(layout.nodes().values());
        assertThat(row).extracting(NodeShape::y).containsOnly(row.get(0).y());
        TopologyLinks links = new TopologyLinks(layout);
        for (NodeShape from : row) {
            for (NodeShape to : row) {
                if (from != to) {
                    assertLeavesWordsFree(links.replication(from, to), row, from, to);
                    assertLeavesWordsFree(links.link(from, to), row, from, to);
                }
            }
        }
    }

    private static void assertLeavesWordsFree(Curve curve, List<NodeShape> nodes, NodeShape from, NodeShape to) {
        for (NodeShape other : nodes) {
            for (double t = 0; other != from && other != to && t <= 1; t += 0.01) {
                boolean beside = Math.abs(curve.xAt(t) - other.x()) > other.reach();
                assertThat(beside || curve.yAt(t) < other.captionY(1) - 7)
                        .as(
                                "from %s to %s at %s",
                                from.node().address(),
                                to.node().address(),
                                other.node().address())
                        .isTrue();
            }
        }
    }

    /** What is equal is not painted again. */
    @Test
    void withoutFiguresTwoMomentsAreEqualUntilSomethingHappens() {
        TopologyLayout healthy = sample(SampleDeployment.START + 5_000_000);
        TopologyLayout later = sample(SampleDeployment.START + 7_000_000);

        assertThat(later).isNotEqualTo(healthy);
        assertThat(later.withoutFigures()).isEqualTo(healthy.withoutFigures());
        assertThat(sample(SampleDeployment.KILL + 1_000_000).withoutFigures()).isNotEqualTo(healthy.withoutFigures());
    }

    private static TopologyLayout sample(long at) {
        return TopologyLayout.of(new SampleDeployment(at).timeline().snapshotAt(at), id -> 0, 850, 370, 1);
    }

    private static DeploymentSnapshot cluster(int hosts, int perHost) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int host = 0; host < hosts; host++) {
            for (int i = 0; i < perHost; i++) {
                nodes.add(new ClusterNode(
                        new NodeId(String.format("%040x", host * 1_000 + i)),
                        NodeAddress.of("10.0.0." + host, 7_000 + i),
                        "",
                        EnumSet.of(NodeFlag.MASTER),
                        Optional.empty(),
                        0,
                        0,
                        1,
                        true,
                        SlotSet.EMPTY,
                        List.of()));
            }
        }
        return new DeploymentSnapshot(
                0,
                new ClusterTopology(Shape.CLUSTER, nodes),
                List.of(),
                Map.of(),
                ClusterHealth.UNKNOWN,
                ProbeReport.NONE);
    }
}
