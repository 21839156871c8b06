package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.clusterarium.model.Seeds;
import org.clusterarium.model.check.PlacementCheck;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.ServerStates;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** Plans about members; {@link Clusters#fresh} puts master i on host i and its first replica on host i + 1. */
class MembershipPlannersTest {
    private static final SortedMap<Integer, Integer> FIRST = new TreeMap<>(Map.of(0, 0));

    private static final EmptyNode NEWCOMER = new EmptyNode(id(50), NodeAddress.of("10.0.0.50", 7_050), "10.0.0.50");

    @Test
    void aNewMasterIsMetAndGetsItsShare() {
        ClusterPicture picture = ClusterPicture.of(Clusters.fresh(3, 0, 1));
        Plan plan = AddNodePlanner.asMaster(picture, NEWCOMER, Optional.of(RebalanceRequest.bySlots()));
        assertThat(plan.steps().subList(0, 3))
                .containsExactly(
                        new PlanStep.Meet(id(50), id(0)),
                        new PlanStep.AwaitAgreement(7),
                        new PlanStep.CopyFunctions(id(0), id(50)));
        ClusterTopology after = Projection.after(picture.topology(), plan);
        assertThat(after.node(id(50)).orElseThrow().slots().size()).isEqualTo(4_096);
        assertThat(after.assignedSlots()).isEqualTo(SlotSet.ALL);
        assertThat(AddNodePlanner.asMaster(picture, NEWCOMER, Optional.empty()).moves())
                .isEmpty();
        EmptyNode member = new EmptyNode(id(1), NEWCOMER.address(), NEWCOMER.host());
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> AddNodePlanner.asMaster(picture, member, Optional.empty()));
    }

    @Test
    void oneFreshNodeIsNoCluster() {
        ClusterPicture fresh = ClusterPicture.of(new ClusterTopology(
                Shape.CLUSTER, List.of(Clusters.fresh(3, 0, 0).nodes().get(0).withSlots(SlotSet.EMPTY))));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> AddNodePlanner.asMaster(fresh, NEWCOMER, Optional.empty()))
                .withMessageContaining("does not belong to a cluster yet");
    }

    @Test
    void aNewReplicaGoesToTheMasterThatHasNone() {
        ClusterTopology topology = new ClusterTopology(
                Shape.CLUSTER,
                Clusters.fresh(3, 0, 1).nodes().stream()
                        .filter(node -> !node.id().equals(id(4)))
                        .toList());
        Plan plan = AddNodePlanner.asReplica(ClusterPicture.of(topology), NEWCOMER, Optional.empty());
        assertThat(plan.steps())
                .endsWith(new PlanStep.Replicate(id(50), id(1)), new PlanStep.AwaitReplica(id(50), id(1)));
        EmptyNode onItsHost = new EmptyNode(id(50), NodeAddress.of("10.0.0.1", 7_050), "10.0.0.1");
        assertThat(AddNodePlanner.asReplica(ClusterPicture.of(topology), onItsHost, Optional.empty())
                        .steps())
                .describedAs("not beside its master, even if that one needs it most")
                .doesNotContain(new PlanStep.Replicate(id(50), id(1)));
    }

    @Test
    void removingAnyNodeLeavesACoveredClusterWithoutOrphans() {
        Seeds.each(60, random -> {
            int masters = random.nextInt(3, 10);
            int replicas = random.nextInt(0, 3);
            int which = random.nextInt(0, 9);
            ClusterTopology topology = Clusters.fresh(masters, 0, replicas);
            NodeId leaving =
                    topology.nodes().get(which % topology.nodes().size()).id();
            Plan plan = RemoveNodePlanner.plan(
                    ClusterPicture.of(topology), new RemoveNodeRequest(leaving, Measure.SLOTS, true, true));
            ClusterTopology after = Projection.after(topology, plan);
            assertThat(after.node(leaving)).isEmpty();
            assertThat(after.nodes()).hasSize(topology.nodes().size() - 1);
            assertThat(after.assignedSlots()).isEqualTo(SlotSet.ALL);
            assertThat(PlacementCheck.check(after, FailureDomains.NONE))
                    .noneMatch(finding ->
                            finding instanceof org.clusterarium.model.check.PlacementFinding.ReplicaOfNoMaster);
            int forget = indexOf(plan, PlanStep.Forget.class);
            assertThat(indexOf(plan, PlanStep.Reset.class)).isEqualTo(forget + 1);
            assertThat(indexOf(plan, PlanStep.Shutdown.class)).isEqualTo(forget + 2);
            assertThat(plan.steps().subList(forget, plan.steps().size()))
                    .describedAs("nothing is done for the cluster after the node is gone")
                    .hasSize(4);
            assertThat(((PlanStep.Forget) plan.steps().get(forget)).by())
                    .hasSize(topology.nodes().size() - 1)
                    .doesNotContain(leaving);
        });
    }

    @Test
    void aDeadOwnerCannotBeRemovedButADeadReplicaCan() {
        ClusterTopology topology = Clusters.failed(Clusters.fresh(3, 0, 1), id(1));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> RemoveNodePlanner.plan(
                        ClusterPicture.of(topology), new RemoveNodeRequest(id(1), Measure.SLOTS, false, false)))
                .withMessageContaining("Fail over");
        Plan plan = RemoveNodePlanner.plan(
                ClusterPicture.of(Clusters.failed(Clusters.fresh(3, 0, 1), id(4))),
                new RemoveNodeRequest(id(4), Measure.SLOTS, false, true));
        assertThat(plan.steps())
                .containsExactly(
                        new PlanStep.Forget(id(4), List.of(id(0), id(5), id(1), id(3), id(2))),
                        new PlanStep.AwaitAgreement(5));
    }

    @Test
    void theMostCurrentReplicaTakesOverInTheModeThatItsMasterPermits() {
        ClusterTopology topology = Clusters.fresh(3, 0, 2);
        Map<NodeId, ServerState> facts = new TreeMap<>();
        facts.put(id(3), ServerStates.state(0, 0, 0, 500, true));
        facts.put(id(6), ServerStates.state(0, 0, 0, 900, true));
        assertThat(failover(topology, facts, false))
                .isEqualTo(new PlanStep.Failover(id(6), id(0), FailoverMode.ORDERLY));
        facts.put(id(6), ServerStates.state(0, 0, 0, 900, false));
        assertThat(failover(topology, facts, false))
                .isEqualTo(new PlanStep.Failover(id(3), id(0), FailoverMode.ORDERLY));
        ClusterTopology dead = Clusters.failed(topology, id(0));
        assertThat(failover(dead, facts, false))
                .describedAs("a dead master's links are all down; what counts is who has most")
                .isEqualTo(new PlanStep.Failover(id(6), id(0), FailoverMode.FORCE));
        ClusterTopology noMajority = Clusters.failed(dead, id(1));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> failover(noMajority, facts, false))
                .withMessageContaining("1 of 3 masters can vote");
        assertThat(failover(noMajority, facts, true))
                .isEqualTo(new PlanStep.Failover(id(6), id(0), FailoverMode.TAKEOVER));
        assertThat(failover(Clusters.failed(topology, id(6)), facts, false))
                .isEqualTo(new PlanStep.Failover(id(3), id(0), FailoverMode.ORDERLY));
    }

    @Test
    void duringMaintenanceNoHostIsHandedOverWithAMasterOnIt() {
        Seeds.each(40, random -> {
            int masters = random.nextInt(3, 10);
            int replicas = random.nextInt(1, 3);
            boolean failBack = random.nextBoolean();
            ClusterTopology topology = Clusters.fresh(masters, 0, replicas);
            ClusterPicture picture = ClusterPicture.of(topology);
            Plan plan = MaintenancePlanner.plan(picture, List.of(), failBack);
            int handed = 0;
            for (int i = 0; i < plan.steps().size(); i++) {
                if (plan.steps().get(i) instanceof PlanStep.HandOver handOver) {
                    handed++;
                    ClusterTopology then =
                            Projection.after(topology, plan, plan.steps().subList(0, i));
                    assertThat(handOver.nodes())
                            .allMatch(node -> then.node(node).orElseThrow().isReplica());
                    assertThat(then.assignedSlots()).isEqualTo(SlotSet.ALL);
                    assertThat(plan.steps().get(i + 2)).isEqualTo(new PlanStep.AwaitReturn(handOver.nodes()));
                }
            }
            assertThat(handed).isEqualTo(masters);
            if (failBack) {
                assertThat(Projection.after(topology, plan).masters())
                        .extracting(ClusterNode::id)
                        .containsExactlyElementsOf(
                                topology.masters().stream().map(ClusterNode::id).toList());
            }
        });
    }

    @Test
    void nodeByNodeAMasterIsHandedOverOnlyAfterAllReplicas() {
        ClusterTopology topology = Clusters.fresh(3, 0, 2);
        Plan plan = MaintenancePlanner.nodeByNode(ClusterPicture.of(topology), List.of(), true);
        List<NodeId> handed = new ArrayList<>();
        for (int i = 0; i < plan.steps().size(); i++) {
            if (plan.steps().get(i) instanceof PlanStep.HandOver handOver) {
                NodeId node = handOver.nodes().getFirst();
                ClusterTopology then =
                        Projection.after(topology, plan, plan.steps().subList(0, i));
                assertThat(handOver.nodes()).hasSize(1);
                assertThat(then.node(node).orElseThrow().isReplica()).isTrue();
                assertThat(plan.steps().get(i + 2)).isEqualTo(new PlanStep.AwaitReturn(handOver.nodes()));
                handed.add(node);
            }
        }
        assertThat(handed)
                .containsExactlyInAnyOrderElementsOf(
                        topology.nodes().stream().map(ClusterNode::id).toList());
        assertThat(handed.subList(6, 9))
                .containsExactlyInAnyOrderElementsOf(
                        topology.masters().stream().map(ClusterNode::id).toList());
        assertThat(Projection.after(topology, plan).masters())
                .extracting(ClusterNode::id)
                .containsExactlyElementsOf(
                        topology.masters().stream().map(ClusterNode::id).toList());
    }

    @Test
    void maintenanceNeedsAReplicaElsewhereAndAllMastersAlive() {
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() ->
                        MaintenancePlanner.plan(ClusterPicture.of(Clusters.fresh(3, 0, 0)), List.of("10.0.0.1"), false))
                .withMessageContaining("no replica on another host");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> MaintenancePlanner.plan(
                        ClusterPicture.of(Clusters.failed(Clusters.fresh(3, 0, 1), id(1))), List.of(), false))
                .withMessageContaining("already down");
        assertThat(MaintenancePlanner.plan(
                                ClusterPicture.of(Clusters.failed(Clusters.fresh(3, 0, 1), id(5))),
                                List.of("10.0.0.0"),
                                false)
                        .steps())
                .as("a dead replica stops nobody")
                .isNotEmpty();
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() ->
                        MaintenancePlanner.plan(ClusterPicture.of(Clusters.fresh(3, 0, 1)), List.of("nowhere"), false))
                .withMessageContaining("nowhere");
    }

    @Test
    void aReplicaFollowsTheChosenMasterUnlessThatLosesData() {
        ClusterTopology topology = Clusters.fresh(3, 1, 1);
        ClusterPicture picture = ClusterPicture.of(topology);
        assertThat(ReplicatePlanner.plan(picture, id(4), Optional.of(id(2))).steps())
                .containsExactly(new PlanStep.Replicate(id(4), id(2)), new PlanStep.AwaitReplica(id(4), id(2)));
        assertThat(ReplicatePlanner.plan(picture, id(3), Optional.empty()).steps())
                .describedAs("an empty master may become a replica")
                .hasSize(2);
        assertRefused(picture, id(0), id(1), "owns slots");
        assertRefused(picture, id(4), id(0), "already follows");
        assertRefused(picture, id(4), id(5), "Not a master");
        ClusterPicture withKeys = new ClusterPicture(
                topology, Map.of(), Map.of(id(3), ServerStates.state(7, 0, 0, 0, true)), SlotFigures.UNKNOWN);
        assertRefused(withKeys, id(3), id(0), "keys");
    }

    @Test
    void importAndBackupNeedEverySlotCovered() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        ClusterPicture picture = ClusterPicture.of(topology);
        NodeAddress standalone = NodeAddress.of("10.9.9.9", 6_379);
        assertThat(ImportPlanner.plan(picture, standalone, FIRST, true, false).steps())
                .containsExactly(new PlanStep.ImportKeys(standalone, true, false, 0, 0));
        assertThat(BackupPlanner.plan(picture, true).steps())
                .containsExactly(
                        new PlanStep.SaveData(id(3), id(0)),
                        new PlanStep.SaveData(id(4), id(1)),
                        new PlanStep.SaveData(id(5), id(2)),
                        new PlanStep.SaveTopology());
        ClusterPicture broken = ClusterPicture.of(Clusters.failed(topology, id(0)));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> ImportPlanner.plan(broken, standalone, FIRST, true, false))
                .withMessageContaining("[0-5460]");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> BackupPlanner.plan(broken, false))
                .withMessageContaining("would be incomplete");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() ->
                        ImportPlanner.plan(picture, topology.nodes().get(0).address(), FIRST, true, false))
                .withMessageContaining("node of this cluster");
    }

    @Test
    void aClusterTakesTheDatabasesThatItHasAndOthersOneByOne() {
        Set<Integer> filled = Set.of(0, 3);
        assertThat(ImportPlanner.databases(filled, OptionalInt.empty(), 1)).isEqualTo(FIRST);
        assertThat(ImportPlanner.databases(filled, OptionalInt.of(3), 1)).isEqualTo(Map.of(3, 0));
        assertThat(ImportPlanner.databases(filled, OptionalInt.empty(), 16)).isEqualTo(Map.of(0, 0, 3, 3));
        assertThat(ImportPlanner.databases(filled, OptionalInt.of(3), 16)).isEqualTo(Map.of(3, 3));
        assertThat(ImportPlanner.databases(Set.of(), OptionalInt.empty(), 1)).isEqualTo(FIRST);
    }

    private static void assertRefused(ClusterPicture picture, NodeId node, NodeId master, String reason) {
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> ReplicatePlanner.plan(picture, node, Optional.of(master)))
                .withMessageContaining(reason);
    }

    private static PlanStep failover(ClusterTopology topology, Map<NodeId, ServerState> facts, boolean takeover) {
        ClusterPicture picture = new ClusterPicture(topology, Map.of(), facts, SlotFigures.UNKNOWN);
        return FailoverPlanner.plan(picture, new FailoverRequest(id(0), Optional.empty(), takeover))
                .steps()
                .get(0);
    }

    private static int indexOf(Plan plan, Class<? extends PlanStep> type) {
        return plan.steps().stream().map(PlanStep::getClass).toList().indexOf(type);
    }
}
