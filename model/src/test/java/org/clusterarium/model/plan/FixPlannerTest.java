package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.clusterarium.model.Seeds;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FixPlannerTest {
    private static final SlotSet SLOTS0 = SlotSet.of(new SlotRange(0, 5_460));
    private static final SlotSet SLOTS1 = SlotSet.of(new SlotRange(5_461, 10_922));
    private static final SlotSet SLOTS2 = SlotSet.of(new SlotRange(10_923, 16_383));

    /** Every combination of claims, marks and keys on four masters, twelve slots at a time. */
    @Test
    @Tag("slow")
    void afterwardsEverySlotHasOneOwnerWithAllItsKeysAndNoMarks() {
        Seeds.each(600, random -> {
            int damaged = random.nextInt(1, 13);
            SlotTables cluster = healthy();
            // each once: damaged again, a slot may keep keys in the wrong place without any mark, which nobody looks
            // for
            int[] slots = random.ints(0, 16_384).distinct().limit(damaged).toArray();
            for (int slot : slots) {
                damage(cluster, random, slot);
            }
            Set<String> before = cluster.allKeys();

            FixPlan fix = fix(cluster);
            assertThat(PlanStaleness.of(fix.plan(), MergedView.of(cluster.views()), any -> true)
                            .differences())
                    .noneMatch(difference -> difference.reason().what() == Drift.OPENED_SINCE);
            fix.plan().steps().forEach(cluster::apply);

            assertThat(fix.left()).isEmpty();
            assertThat(cluster.allKeys()).describedAs("keys of all nodes").isEqualTo(before);
            assertThat(cluster.hasMarks()).describedAs("open slots").isFalse();
            int held = 0;
            for (int slot = 0; slot < 16_384; slot++) {
                assertThat(cluster.owners(slot))
                        .describedAs("owners of %s", slot)
                        .hasSize(1);
                held += cluster.keys(cluster.owners(slot).get(0), slot).size();
            }
            assertThat(held).describedAs("keys where they belong").isEqualTo(before.size());
            assertThat(fix(cluster).plan().steps())
                    .describedAs("a second repair")
                    .isEmpty();
        });
    }

    /** Its keys would be lost to a new owner, or to a meeting of two owners. */
    @Test
    void nothingIsRepairedWhileAMasterDoesNotReportItsKeys() {
        SlotTables cluster = healthy();
        cluster.own(id(2), SlotSet.ofSlots(List.of(7)));
        ClusterObservation observation = ClusterObservation.of(cluster.views());
        FixPlan fix = FixPlanner.plan(new FixRequest(observation, new SlotHoldings(Map.of(), Set.of(id(1))), Set.of()));
        assertThat(fix.plan().steps()).isEmpty();
        assertThat(fix.left())
                .singleElement()
                .satisfies(left -> assertThat(left.text()).contains("[7]", id(1).value(), "countkeysinslot"));
    }

    @Test
    void aHealthyClusterNeedsNothing() {
        assertThat(fix(healthy()).plan().steps()).isEmpty();
    }

    @Test
    void aMoveThatHasBegunIsCarriedOnAndOneThatHasNotIsTakenBack() {
        SlotTables cluster = healthy();
        cluster.migrate(id(0), 5, id(1));
        cluster.importing(id(1), 5, id(0));
        cluster.migrate(id(0), 6, id(1));
        assertThat(fix(cluster).plan().steps())
                .containsExactly(
                        new PlanStep.MoveSlots(new SlotMove(id(0), id(1), SlotSet.of(new SlotRange(5, 5)))),
                        new PlanStep.CloseSlots(id(0), SlotSet.of(new SlotRange(6, 6))),
                        new PlanStep.AwaitAgreement(4));
    }

    @Test
    void unownedSlotsAreDealtOutInRangesToTheMastersWithFewest() {
        SlotTables cluster = new SlotTables(4);
        cluster.own(id(0), SLOTS0);
        cluster.own(id(1), SLOTS1);
        List<PlanStep> steps = fix(cluster).plan().steps();
        assertThat(steps).hasSize(3).last().isEqualTo(new PlanStep.AwaitAgreement(4));
        assertThat(steps.subList(0, 2))
                .allSatisfy(
                        step -> assertThat(((PlanStep.ClaimSlots) step).slots().ranges())
                                .hasSize(1));
        steps.forEach(cluster::apply);
        assertThat(cluster.views()
                        .get(2)
                        .topology()
                        .node(id(2))
                        .orElseThrow()
                        .slots()
                        .size())
                .isBetween(2_730, 2_731);
    }

    @Test
    void slotsOfAMasterThatCannotBeAskedWaitForItOrForItsReplica() {
        ClusterTopology withReplica = Clusters.failed(Clusters.fresh(3, 0, 1), id(1));
        ClusterTopology bare = Clusters.failed(Clusters.fresh(3, 0, 0), id(1));
        assertThat(fix(withReplica, true).left())
                .hasSize(1)
                .allMatch(left -> left.text().contains("One of its replicas can take over"));
        assertThat(fix(bare, false).left())
                .hasSize(1)
                .allMatch(left -> left.text().contains("may come back with the keys"));
        assertThat(fix(bare, false).plan().steps()).isEmpty();
        FixPlan given = fix(bare, true);
        assertThat(given.left()).extracting(Reason::what).containsExactly(FixObstacle.MEMBER_FAILED);
        SlotSet taken = SlotSet.EMPTY;
        for (PlanStep step : given.plan().steps()) {
            taken = step instanceof PlanStep.ClaimSlots claim ? taken.plus(claim.slots()) : taken;
        }
        assertThat(taken).isEqualTo(SLOTS1);
    }

    @Test
    void aPlanThatGivesUpSlotsIsStaleOnceTheirOwnerAnswersAlthoughItIsStillFlagged() {
        ClusterTopology bare = Clusters.failed(Clusters.fresh(3, 0, 0), id(1));
        List<NodeId> others = List.of(id(0), id(2));
        ClusterObservation surveyed = new ClusterObservation(
                others.stream().map(node -> new NodeView(node, bare)).toList(),
                Map.of(),
                Map.of(id(0), ServerState.UNKNOWN, id(2), ServerState.UNKNOWN),
                Map.of(),
                Map.of());
        Plan plan = FixPlanner.plan(new FixRequest(surveyed, SlotHoldings.NONE, Set.of(FixOption.GIVE_UP_SLOTS)))
                .plan();

        assertThat(PlanStaleness.of(plan, bare, node -> !node.equals(id(1))).differences())
                .isEmpty();
        assertThat(PlanStaleness.of(plan, bare, any -> true).differences())
                .containsExactly(new PlanStaleness.Difference(true, Reason.of(Drift.LOST_NODE_ANSWERS, id(1))));
    }

    @Test
    void aRepairThatOnlyFinishesMovesIsNoDraft() {
        SlotTables cluster = healthy();
        cluster.migrate(id(0), 5, id(1));
        cluster.importing(id(1), 5, id(0));

        assertThat(PlanDraft.of(fix(cluster).plan())).isEmpty();
    }

    @Test
    void ghostsAreForgottenByTheNodesThatKnowThemAndUnknownNodesAreIntroduced() {
        ClusterTopology healthy = Clusters.fresh(3, 0, 1);
        List<ClusterNode> haunted = new ArrayList<>(healthy.nodes());
        haunted.add(Clusters.flagged(Clusters.node(40, 4, Optional.of(id(1)), SlotSet.EMPTY), NodeFlag.NOADDR));
        List<NodeView> views = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            views.add(new NodeView(id(i), i < 2 ? new ClusterTopology(Shape.CLUSTER, haunted) : healthy));
        }
        assertThat(fix(views).plan().steps()).contains(new PlanStep.Forget(id(40), List.of(id(0), id(1))));

        ClusterTopology without5 = healthy.with(healthy.nodes().stream()
                .filter(node -> !node.id().equals(id(5)))
                .toList());
        views.clear();
        for (int i = 0; i < 6; i++) {
            views.add(new NodeView(id(i), i == 2 ? without5 : healthy));
        }
        assertThat(fix(views).plan().steps()).contains(new PlanStep.Meet(id(2), id(5)));
    }

    @Test
    void aNodeThatLeftButWasNotForgottenByAllIsNotBroughtBack() {
        ClusterTopology healthy = Clusters.fresh(3, 1, 0);
        ClusterTopology alone = healthy.with(
                healthy.nodes().stream().filter(node -> node.id().equals(id(3))).toList());
        ClusterTopology without3 = healthy.with(healthy.nodes().stream()
                .filter(node -> !node.id().equals(id(3)))
                .toList());
        List<NodeView> views = List.of(
                new NodeView(id(0), healthy),
                new NodeView(id(1), without3),
                new NodeView(id(2), without3),
                new NodeView(id(3), alone));
        assertThat(fix(views).plan().steps()).contains(new PlanStep.Forget(id(3), List.of(id(0))));
    }

    @Test
    void aReplicaWithAnOpenSlotStartsAfresh() {
        ClusterTopology healthy = Clusters.fresh(3, 0, 1);
        ClusterTopology stuck = healthy.with(healthy.nodes().stream()
                .map(node -> node.id().equals(id(3))
                        ? node.withOpenSlots(List.of(new OpenSlot(9, OpenSlot.Direction.IMPORTING, id(1))))
                        : node)
                .toList());
        List<NodeView> views = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            views.add(new NodeView(id(i), i == 3 ? stuck : healthy));
        }
        assertThat(fix(views).plan().steps())
                .containsExactly(
                        new PlanStep.Reset(id(3), false),
                        new PlanStep.Meet(id(3), id(0)),
                        new PlanStep.AwaitAgreement(6),
                        new PlanStep.Replicate(id(3), id(0)),
                        new PlanStep.AwaitReplica(id(3), id(0)),
                        new PlanStep.AwaitAgreement(6));
    }

    @Test
    void aReplicaOfAReplicaFollowsTheMasterOfItsShard() {
        ClusterTopology chained = Clusters.change(Clusters.fresh(3, 0, 1), id(4), node -> node.asReplicaOf(id(3)));
        List<NodeView> views = chained.nodes().stream()
                .map(node -> new NodeView(node.id(), chained))
                .toList();
        assertThat(fix(views).plan().steps())
                .containsExactly(
                        new PlanStep.Replicate(id(4), id(0)),
                        new PlanStep.AwaitReplica(id(4), id(0)),
                        new PlanStep.AwaitAgreement(6));
    }

    private static void damage(SlotTables cluster, SplittableRandom random, int slot) {
        if (random.nextInt(3) == 0) {
            cluster.owners(slot)
                    .forEach(owner -> cluster.apply(
                            new PlanStep.YieldSlots(owner, id(0), SlotSet.of(new SlotRange(slot, slot)))));
            for (int i = 0; i < 4; i++) {
                cluster.apply(new PlanStep.CloseSlots(id(i), SlotSet.of(new SlotRange(slot, slot))));
            }
        }
        if (random.nextInt(3) == 0) {
            cluster.own(id(random.nextInt(4)), SlotSet.of(new SlotRange(slot, slot)));
        }
        for (int i = 0; i < 4; i++) {
            NodeId node = id(i);
            NodeId peer = id((i + 1 + random.nextInt(3)) % 4);
            boolean owns = cluster.owners(slot).contains(node);
            boolean marked = random.nextInt(2) == 0;
            if (marked && (owns || random.nextInt(4) == 0)) {
                cluster.migrate(node, slot, peer);
            } else if (marked) {
                cluster.importing(node, slot, peer);
            }
            boolean inQuestion = marked || owns;
            for (int k = 0; inQuestion && k < random.nextInt(3); k++) {
                cluster.key(node, slot, "key-" + slot + "-" + i + "-" + k);
            }
        }
    }

    private static SlotTables healthy() {
        SlotTables cluster = new SlotTables(4);
        cluster.own(id(0), SLOTS0);
        cluster.own(id(1), SLOTS1);
        cluster.own(id(2), SLOTS2);
        return cluster;
    }

    private static FixPlan fix(SlotTables cluster) {
        ClusterObservation observation = ClusterObservation.of(cluster.views());
        SlotSet slots = SlotHoldings.slotsInQuestion(observation.views());
        return FixPlanner.plan(new FixRequest(observation, cluster.holdings(slots), Set.of()));
    }

    private static FixPlan fix(List<NodeView> views) {
        return FixPlanner.plan(new FixRequest(ClusterObservation.of(views), SlotHoldings.NONE, Set.of()));
    }

    private static FixPlan fix(ClusterTopology topology, boolean withUnreachableMasters) {
        List<NodeView> views = topology.nodes().stream()
                .map(ClusterNode::id)
                .filter(node -> !node.equals(id(1)))
                .map(node -> new NodeView(node, topology))
                .toList();
        return FixPlanner.plan(new FixRequest(
                ClusterObservation.of(views),
                new SlotHoldings(Map.of()),
                withUnreachableMasters ? Set.of(FixOption.GIVE_UP_SLOTS) : Set.of()));
    }

    @Test
    void aMasterThatIsCutOffFromItsSuccessorGetsNoPlan() {
        String view = "%s 10.0.0.1:1@2 %s - 0 0 1 connected %s\n%s 10.0.0.2:1@2 %s 0 0 2 connected %s\n";
        List<NodeView> views = List.of(
                new NodeView(
                        id(0),
                        ClusterNodesParser.parse(
                                view.formatted(id(0), "myself,master", "0-16383", id(1), "slave,fail? " + id(0), ""))),
                new NodeView(
                        id(1),
                        ClusterNodesParser.parse(
                                view.formatted(id(0), "master,fail", "", id(1), "myself,master -", "0-16383"))));

        FixPlan fix = FixPlanner.plan(new FixRequest(ClusterObservation.of(views), SlotHoldings.NONE, Set.of()));

        assertThat(fix.plan().steps()).isEmpty();
        assertThat(fix.left()).containsExactly(Reason.of(MoveObstacle.BUS_IS_DEAF, id(0), id(1)));
    }
}
