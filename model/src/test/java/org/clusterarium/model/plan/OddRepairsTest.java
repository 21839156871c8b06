package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.ServerStates;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.check.UserLogins;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** Repairs of the states that people ask for help with. Masters 0, 1, 2; replicas 3, 4, 5 of them. */
class OddRepairsTest {
    private static final ClusterTopology HEALTHY = Clusters.fresh(3, 0, 1);
    private static final ClusterTopology WITHOUT_REPLICAS = Clusters.fresh(3, 0, 0);
    private static final SlotSet SOME = SlotSet.of(new SlotRange(7, 9));

    @Test
    void aLostOwnerIsForgottenWhenItsSlotsAreGivenUp() {
        List<NodeView> views = views(Clusters.change(WITHOUT_REPLICAS, id(2), OddRepairsTest::lost), Set.of(id(2)));
        FixPlan careful = fix(views, Set.of());
        assertThat(careful.plan().isEmpty()).isTrue();
        assertThat(careful.left()).extracting(Reason::what).contains(FixObstacle.OWNER_SILENT);
        FixPlan resolute = fix(views, Set.of(FixOption.GIVE_UP_SLOTS));
        assertThat(resolute.left()).isEmpty();
        assertThat(resolute.plan().steps())
                .contains(new PlanStep.Forget(id(2), List.of(id(0), id(1))))
                .endsWith(new PlanStep.AwaitAgreement(2));
        SlotSet claimed = SlotSet.EMPTY;
        for (PlanStep step : resolute.plan().steps()) {
            claimed = step instanceof PlanStep.ClaimSlots claim ? claimed.plus(claim.slots()) : claimed;
        }
        assertThat(claimed).isEqualTo(WITHOUT_REPLICAS.node(id(2)).orElseThrow().slots());
    }

    /** Such as one with another password, or two with one announced address: it lives, and would delete the keys of slots that go to others. */
    @Test
    void aMasterThatOnlyThisComputerCannotReachLosesNoSlots() {
        for (ClusterTopology cluster : List.of(WITHOUT_REPLICAS, HEALTHY)) {
            FixPlan fix = fix(views(cluster, Set.of(id(2))), Set.of(FixOption.GIVE_UP_SLOTS, FixOption.TAKE_OVER));
            assertThat(fix.plan().isEmpty()).as(fix.plan().toString()).isTrue();
            assertThat(fix.left()).extracting(Reason::what).contains(FixObstacle.SILENT_HERE_ONLY);
        }
    }

    /** Nobody calls it failed, so nobody elects its replica. */
    @Test
    void theReplicaOfALostOwnerTakesOverByAFailover() {
        FixPlan fix = fix(views(Clusters.change(HEALTHY, id(2), OddRepairsTest::lost), Set.of(id(2))), Set.of());
        assertThat(fix.left()).isEmpty();
        assertThat(fix.plan().steps())
                .startsWith(new PlanStep.Failover(id(5), id(2), FailoverMode.FORCE), new PlanStep.AwaitAgreement(6))
                .contains(new PlanStep.Forget(id(2), List.of(id(0), id(1), id(3), id(4), id(5))));
    }

    /** All slots would go to it, and it would no longer be empty when it is to join the cluster that was meant. */
    @Test
    void aFreshNodeByItselfIsNoDamagedCluster() {
        FixPlan fix = fix(
                views(
                        new ClusterTopology(
                                Shape.CLUSTER, List.of(Clusters.node(0, 0, Optional.empty(), SlotSet.EMPTY))),
                        Set.of()),
                Set.of());
        assertThat(fix.plan().isEmpty()).isTrue();
        assertThat(fix.left()).containsExactly(Reason.of(FixObstacle.EMPTY_AND_ALONE, id(0)));
    }

    @Test
    void nodesThatLostEachOthersAddressMeetAgain() {
        List<NodeView> views = List.of(
                new NodeView(id(0), WITHOUT_REPLICAS),
                new NodeView(id(1), Clusters.change(WITHOUT_REPLICAS, id(2), OddRepairsTest::lost)),
                new NodeView(id(2), Clusters.change(WITHOUT_REPLICAS, id(1), OddRepairsTest::lost)));
        FixPlan fix = fix(views, Set.of());
        assertThat(fix.left()).isEmpty();
        assertThat(fix.plan().steps())
                .containsExactly(
                        new PlanStep.Meet(id(2), id(1)),
                        new PlanStep.Meet(id(1), id(2)),
                        new PlanStep.AwaitAgreement(3));
    }

    /** It has keys that were deleted since, and a server that starts alone claims the slots of all its keys. */
    @Test
    void aNodeThatComesBackAloneWithOldKeysDoesNotGetTheirSlots() {
        ClusterTopology alone =
                new ClusterTopology(Shape.CLUSTER, List.of(Clusters.node(2, 2, Optional.empty(), SOME)));
        List<NodeView> views = List.of(
                new NodeView(id(0), WITHOUT_REPLICAS),
                new NodeView(id(1), WITHOUT_REPLICAS),
                new NodeView(id(2), alone));
        SlotHoldings old =
                new SlotHoldings(Map.of(7, Map.of(id(2), 3L), 8, Map.of(id(0), 1L, id(2), 2L), 9, Map.of(id(2), 1L)));
        FixPlan fix = FixPlanner.plan(new FixRequest(ClusterObservation.of(views), old, Set.of()));
        assertThat(fix.plan().steps())
                .startsWith(new PlanStep.YieldSlots(id(2), id(0), SOME), new PlanStep.ClaimSlots(id(0), SOME));
    }

    @Test
    void aDeadReplicaIsForgottenIfAPersonSaysSo() {
        List<NodeView> views = views(Clusters.failed(HEALTHY, id(5)), Set.of(id(5)));
        assertThat(fix(views, Set.of()).plan().isEmpty()).isTrue();
        assertThat(fix(views, Set.of()).left()).containsExactly(Reason.of(FixObstacle.MEMBER_FAILED, id(5)));
        FixPlan fix = fix(views, Set.of(FixOption.FORGET_FAILED));
        assertThat(fix.left()).isEmpty();
        assertThat(fix.plan().steps())
                .containsExactly(
                        new PlanStep.Forget(id(5), List.of(id(0), id(1), id(2), id(3), id(4))),
                        new PlanStep.AwaitAgreement(5));
    }

    @Test
    void onlyValkeyHasMarksToDeleteBeforeAStart() {
        assertThat(leftBy("redis_version:8.0.6")).containsExactly(Reason.of(FixObstacle.MEMBER_DOWN, id(5)));
        assertThat(leftBy("valkey_version:9.1.2")).containsExactly(Reason.of(FixObstacle.MEMBER_FAILED, id(5)));
    }

    private static List<Reason> leftBy(String version) {
        List<NodeView> views = views(Clusters.failed(HEALTHY, id(5)), Set.of(id(5)));
        ServerState state = ServerState.of(NodeInfo.parse(version + "\r\n"), false);
        Map<NodeId, ServerState> facts = views.stream().collect(Collectors.toMap(NodeView::observer, _ -> state));
        ClusterObservation seen = new ClusterObservation(views, Map.of(), facts, Map.of(), Map.of());
        return FixPlanner.plan(new FixRequest(seen, SlotHoldings.NONE, Set.of()))
                .left();
    }

    /** It is still listed as failed, and the next check says so. */
    @Test
    void aMasterWhoseSlotsWereGivenUpIsNotForgottenWithoutAWarning() {
        List<NodeView> views = views(Clusters.failed(WITHOUT_REPLICAS, id(2)), Set.of(id(2)));
        FixPlan fix = fix(views, Set.of(FixOption.GIVE_UP_SLOTS));
        assertThat(fix.plan().steps()).hasAtLeastOneElementOfType(PlanStep.ClaimSlots.class);
        assertThat(fix.left()).containsExactly(Reason.of(FixObstacle.MEMBER_FAILED, id(2)));
        FixPlan whole = fix(views, Set.of(FixOption.GIVE_UP_SLOTS, FixOption.FORGET_FAILED));
        assertThat(whole.left()).isEmpty();
        assertThat(whole.plan().steps()).contains(new PlanStep.Forget(id(2), List.of(id(0), id(1))));
    }

    @Test
    void withoutAMajorityReplicasTakeOverOneAfterTheOther() {
        ClusterTopology two = Clusters.change(
                Clusters.change(HEALTHY, id(0), node -> Clusters.flagged(node, NodeFlag.PFAIL)),
                id(1),
                node -> Clusters.flagged(node, NodeFlag.PFAIL));
        List<NodeView> views = views(two, Set.of(id(0), id(1)));
        assertThat(fix(views, Set.of()).plan().isEmpty()).isTrue();
        assertThat(fix(views, Set.of()).left()).extracting(Reason::what).containsOnly(FixObstacle.OWNER_REPLACEABLE);
        assertThat(fix(views, Set.of(FixOption.TAKE_OVER)).plan().steps())
                .containsExactly(
                        new PlanStep.Failover(id(3), id(0), FailoverMode.TAKEOVER),
                        new PlanStep.AwaitAgreement(6),
                        new PlanStep.Failover(id(4), id(1), FailoverMode.TAKEOVER),
                        new PlanStep.AwaitAgreement(6));
    }

    @Test
    void aReplicaThatTooFewMastersKnowTakesOverWithoutTheirVotes() {
        ClusterTopology dead = Clusters.failed(HEALTHY, id(0));
        ClusterTopology without = dead.with(
                dead.nodes().stream().filter(node -> !node.id().equals(id(3))).toList());
        List<NodeView> views = views(dead, Set.of(id(0))).stream()
                .map(view -> view.observer().equals(id(1)) ? new NodeView(id(1), without) : view)
                .toList();
        assertThat(fix(views, Set.of(FixOption.TAKE_OVER)).plan().steps())
                .startsWith(new PlanStep.Failover(id(3), id(0), FailoverMode.TAKEOVER), new PlanStep.AwaitAgreement(6));
    }

    /** It does so when a person says it: {@code cluster-replica-no-failover} of redis.conf. */
    @Test
    void aReplicaThatMayNotTakeOverByItselfComesLast() {
        ClusterTopology dead = Clusters.failed(HEALTHY, id(0));
        ClusterTopology never = Clusters.change(dead, id(3), node -> Clusters.flagged(node, NodeFlag.NOFAILOVER));
        PlanStep takeover = new PlanStep.Failover(id(3), id(0), FailoverMode.FORCE);
        assertThat(fix(views(never, Set.of(id(0))), Set.of(FixOption.TAKE_OVER))
                        .plan()
                        .steps())
                .startsWith(takeover);
        ClusterTopology two = Clusters.change(never, id(5), node -> node.asReplicaOf(id(0)));
        assertThat(fix(views(two, Set.of(id(0))), Set.of(FixOption.TAKE_OVER))
                        .plan()
                        .steps())
                .startsWith(new PlanStep.Failover(id(5), id(0), FailoverMode.FORCE));
    }

    /** Since Valkey 8 replicas hear of open slots, and of their end, from their master. */
    @Test
    void noReplicaCopiesEverythingForASlotThatItsMasterCanClose() {
        OpenSlot open = new OpenSlot(9, OpenSlot.Direction.MIGRATING, id(1));
        ClusterTopology both = Clusters.change(
                Clusters.change(HEALTHY, id(0), node -> node.withOpenSlots(List.of(open))),
                id(3),
                node -> node.withOpenSlots(List.of(open)));
        assertThat(fix(views(both, Set.of()), Set.of()).plan().steps())
                .containsExactly(
                        new PlanStep.CloseSlots(id(0), SlotSet.of(new SlotRange(9, 9))),
                        new PlanStep.AwaitAgreement(6));
        ClusterTopology replica = Clusters.change(HEALTHY, id(3), node -> node.withOpenSlots(List.of(open)));
        Map<NodeId, ServerState> facts = Map.of(
                id(0),
                ServerState.UNKNOWN.with(new ServerState.Probes(
                        0,
                        true,
                        Set.of(),
                        0,
                        0,
                        Optional.empty(),
                        ServerState.ConfigAccess.NOT_FORBIDDEN,
                        UserLogins.UNKNOWN,
                        ReplicaLogin.UNKNOWN,
                        Optional.empty(),
                        ClusterSettings.UNKNOWN,
                        Optional.empty())));
        ClusterObservation shared =
                new ClusterObservation(views(replica, Set.of()), Map.of(), new TreeMap<>(facts), Map.of(), Map.of());
        assertThat(FixPlanner.plan(new FixRequest(shared, SlotHoldings.NONE, Set.of()))
                        .plan()
                        .steps())
                .containsExactly(
                        new PlanStep.CloseSlots(id(0), SlotSet.of(new SlotRange(9, 9))),
                        new PlanStep.AwaitAgreement(6));
    }

    /** It could neither take the rest of the slot, nor new keys from clients. */
    @Test
    void aMoveToAFullServerIsTakenBack() {
        ClusterTopology open = Clusters.change(
                Clusters.change(
                        WITHOUT_REPLICAS,
                        id(0),
                        node -> node.withOpenSlots(List.of(new OpenSlot(9, OpenSlot.Direction.MIGRATING, id(1))))),
                id(1),
                node -> node.withOpenSlots(List.of(new OpenSlot(9, OpenSlot.Direction.IMPORTING, id(0)))));
        SlotSet slot = SlotSet.of(new SlotRange(9, 9));
        SlotHoldings half = new SlotHoldings(Map.of(9, Map.of(id(0), 5L, id(1), 2L)));
        assertThat(fixWithMemory(open, half, 100).plan().steps())
                .startsWith(new PlanStep.MoveSlots(new SlotMove(id(0), id(1), slot)));
        assertThat(fixWithMemory(open, half, 99).plan().steps())
                .startsWith(new PlanStep.CloseSlots(id(0), slot), new PlanStep.MoveKeys(id(1), id(0), slot));
        assertThat(fixWithMemory(open, SlotHoldings.NONE, 99).plan().steps())
                .startsWith(new PlanStep.CloseSlots(id(0), slot), new PlanStep.CloseSlots(id(1), slot));
    }

    /** @param most {@code maxmemory} of a target that uses 99 bytes */
    private static FixPlan fixWithMemory(ClusterTopology topology, SlotHoldings holdings, long most) {
        Map<NodeId, ServerState> facts = new TreeMap<>(Map.of(id(1), ServerStates.state(7, 99, most, 0, true)));
        return FixPlanner.plan(new FixRequest(
                new ClusterObservation(views(topology, Set.of()), Map.of(), facts, Map.of(), Map.of()),
                holdings,
                Set.of()));
    }

    private static ServerState ofVersion(String version) {
        return ServerState.of(NodeInfo.parse(version.replace(" ", "_version:") + "\r\n"), false);
    }

    /** In the middle of an upgrade a master was replaced, and its successor does not know that the slot was leaving. */
    @Test
    void keysThatTheOwnerCannotReadDrawTheSlotAfterThem() {
        ClusterTopology open = Clusters.change(
                WITHOUT_REPLICAS,
                id(1),
                node -> node.withOpenSlots(List.of(new OpenSlot(9, OpenSlot.Direction.IMPORTING, id(0)))));
        SlotSet slot = SlotSet.of(new SlotRange(9, 9));
        assertThat(fixVersions(open, "redis 7.0.15", "valkey 9.1.2"))
                .startsWith(new PlanStep.MoveSlots(new SlotMove(id(0), id(1), slot)));
        assertThat(fixVersions(open, "redis 7.0.15", "redis 7.0.15"))
                .startsWith(new PlanStep.MoveKeys(id(1), id(0), slot));
        assertThat(fixVersions(open, "valkey 9.1.2", "redis 7.0.15"))
                .startsWith(new PlanStep.MoveKeys(id(1), id(0), slot));
        ClusterTopology nobodys = Clusters.change(
                WITHOUT_REPLICAS, id(0), node -> node.withSlots(node.slots().minus(slot)));
        assertThat(fixVersions(nobodys, "redis 7.0.15", "valkey 9.1.2"))
                .startsWith(new PlanStep.ClaimSlots(id(1), slot), new PlanStep.MoveKeys(id(0), id(1), slot));
    }

    /** Someone has opened the slot by hand: the move could never end. */
    @Test
    void aMoveToANodeThatCannotReadTheKeysIsTakenBack() {
        SlotSet slot = SlotSet.of(new SlotRange(9, 9));
        ClusterTopology open = Clusters.change(
                Clusters.change(
                        WITHOUT_REPLICAS,
                        id(1),
                        node -> node.withOpenSlots(List.of(new OpenSlot(9, OpenSlot.Direction.IMPORTING, id(0))))),
                id(0),
                node -> node.withOpenSlots(List.of(new OpenSlot(9, OpenSlot.Direction.MIGRATING, id(1)))));
        assertThat(fixVersions(open, "redis 8.6.3", "redis 8.0.6"))
                .startsWith(new PlanStep.CloseSlots(id(0), slot), new PlanStep.MoveKeys(id(1), id(0), slot));
        assertThat(fixVersions(open, "redis 8.0.6", "redis 8.6.3"))
                .startsWith(new PlanStep.MoveSlots(new SlotMove(id(0), id(1), slot)));
    }

    /** The first has most of the keys. */
    private static List<PlanStep> fixVersions(ClusterTopology topology, String first, String second) {
        Map<NodeId, ServerState> facts = new TreeMap<>(Map.of(id(0), ofVersion(first), id(1), ofVersion(second)));
        return FixPlanner.plan(new FixRequest(
                        new ClusterObservation(views(topology, Set.of()), Map.of(), facts, Map.of(), Map.of()),
                        new SlotHoldings(Map.of(9, Map.of(id(0), 5L, id(1), 2L))),
                        Set.of()))
                .plan()
                .steps();
    }

    @Test
    void copiesOfKeysAreDeletedWhereTheyDoNotBelong() {
        ClusterObservation observation = ClusterObservation.of(views(HEALTHY, Set.of()));
        Map<Integer, Map<NodeId, Long>> held = new TreeMap<>();
        SOME.stream().forEach(slot -> held.put(slot, Map.of(id(0), 5L, id(1), 2L)));
        SlotHoldings holdings = new SlotHoldings(held);
        assertThat(MisplacedKeys.strayKeys(observation, holdings))
                .containsExactly(new SlotFinding.StrayKeys(id(1), SOME, 6));
        assertThat(FixPlanner.plan(new FixRequest(observation, holdings, Set.of()))
                        .plan()
                        .steps())
                .containsExactly(new PlanStep.DeleteCopies(id(1), id(0), SOME, false), new PlanStep.AwaitAgreement(6));
        assertThat(FixPlanner.plan(new FixRequest(observation, holdings, Set.of(FixOption.BRING_BACK_KEYS)))
                        .plan()
                        .steps())
                .startsWith(
                        new PlanStep.MoveKeys(id(1), id(0), SOME),
                        new PlanStep.DeleteCopies(id(1), id(0), SOME, false));
    }

    private static ClusterNode lost(ClusterNode node) {
        return Clusters.flagged(node, NodeFlag.NOADDR).at(new NodeAddress("", 0, 0));
    }

    private static FixPlan fix(List<NodeView> views, Set<FixOption> options) {
        return FixPlanner.plan(new FixRequest(ClusterObservation.of(views), SlotHoldings.NONE, options));
    }

    private static List<NodeView> views(ClusterTopology topology, Set<NodeId> silent) {
        List<NodeView> views = new ArrayList<>();
        topology.nodes().stream()
                .map(ClusterNode::id)
                .filter(node -> !silent.contains(node))
                .sorted()
                .forEach(node -> views.add(new NodeView(node, topology)));
        return views;
    }
}
