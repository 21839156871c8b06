package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.CreatePlanner;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.RebalancePlanner;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/**
 * From every journal there is a way out: each kind of operation is interrupted at each of its steps, before and after the step was carried out, and
 * meanwhile each node meets each fate. What advice calls possible must be possible, on to the end and back.
 */
class WaysOutTest {
    private final List<String> faults = new ArrayList<>();
    private int cases;

    private static final int NEWCOMER = 50;
    /** Three masters with a replica each, and a master without slots. */
    private static final ClusterTopology CLUSTER = Clusters.fresh(3, 1, 1);

    private static final Map<String, BiConsumer<StagedCluster, NodeId>> FATES = new TreeMap<>(Map.of(
            "stays",
            (cluster, node) -> {},
            "dies",
            StagedCluster::die,
            "hangs",
            StagedCluster::hang,
            "is replaced and comes back",
            (cluster, node) -> {
                cluster.die(node);
                cluster.comeBack(node);
            },
            "is sent away",
            StagedCluster::disappear,
            "goes to another master",
            (cluster, node) -> cluster.wander(node, other(cluster, node)),
            "loses its slots",
            (cluster, node) -> cluster.empty(node, other(cluster, node))));

    private static NodeId other(StagedCluster cluster, NodeId node) {
        return cluster.members().stream()
                .filter(one -> !one.equals(node)
                        && cluster.isMaster(one)
                        && !cluster.slotsOf(one).isEmpty())
                .reduce((first, last) -> last)
                .orElse(node);
    }

    private static Map<String, Plan> plans() {
        ClusterPicture picture = ClusterPicture.of(CLUSTER);
        EmptyNode newcomer = empty(NEWCOMER);
        SlotSet ofFirst = CLUSTER.node(id(0)).orElseThrow().slots();
        Map<String, Plan> plans = new TreeMap<>();
        plans.put("reshard of all slots", ReshardPlanner.plan(picture, new ReshardRequest.Chosen(id(1), ofFirst)));
        plans.put("reshard of some", ReshardPlanner.plan(picture, new ReshardRequest.Number(id(1), 100, List.of())));
        plans.put("rebalance", RebalancePlanner.plan(picture, RebalanceRequest.bySlots()));
        plans.put("add a master", AddNodePlanner.asMaster(picture, newcomer, Optional.of(RebalanceRequest.bySlots())));
        plans.put("add a replica", AddNodePlanner.asReplica(picture, newcomer, Optional.of(id(0))));
        plans.put("remove a master", remove(picture, 0));
        plans.put("remove a replica", remove(picture, 4));
        plans.put("replicate", ReplicatePlanner.plan(picture, id(4), Optional.of(id(2))));
        plans.put("failover", FailoverPlanner.plan(picture, new FailoverRequest(id(0), Optional.empty(), false)));
        plans.put("maintenance", MaintenancePlanner.plan(picture, List.of("10.0.0.0"), true));
        plans.put("backup", BackupPlanner.plan(picture, true));
        return plans;
    }

    /** A target ignores the successor's claim to the slots that it imports, so its view keeps the dead master as their owner. */
    @Test
    void aRemovalGoesOnAlthoughTheTargetStillListsSlotsOfTheDeadSource() {
        Plan plan = remove(ClusterPicture.of(CLUSTER), 1);
        SlotMove first = plan.moves().getFirst();
        OperationState state = OperationState.of(
                        Operation.prepare("removal", plan, CLUSTER, Operation.DEFAULT_SLOTS_PER_STEP))
                .after(new OperationEvent.Begun(0))
                .after(new OperationEvent.Interrupted());
        StagedCluster cluster = staged(plan);
        cluster.die(id(1));
        List<NodeView> views = cluster.views().stream()
                .map(view -> view.observer().equals(first.target())
                        ? new NodeView(
                                view.observer(),
                                Clusters.change(view.topology(), id(1), dead -> dead.withSlots(first.slots())))
                        : view)
                .toList();
        assertThat(MergedView.of(views).slotsOf(id(1))).isEqualTo(first.slots());

        assertThat(RecoveryAdvisor.advise(state, views).steps())
                .allMatch(step -> step.reason().isEmpty());
    }

    private static Plan remove(ClusterPicture picture, int node) {
        return RemoveNodePlanner.plan(picture, new RemoveNodeRequest(id(node), Measure.SLOTS, false, false));
    }

    private static EmptyNode empty(int number) {
        ClusterNode node = Clusters.node(number, number, Optional.empty(), SlotSet.EMPTY);
        return new EmptyNode(node.id(), node.address(), node.address().host());
    }

    @Test
    void everyOfferedRecoveryIsPossible() {
        plans().forEach((name, plan) ->
                interrupt(name, Operation.prepare("id", plan, CLUSTER, 6_000), staged(plan), true));
        assertThat(cases).isGreaterThan(4_500);
        assertThat(faults).as(faults.size() + " of " + cases).isEmpty();
    }

    /** The way back is an operation of its own, which is interrupted as well. */
    @Test
    void aRollbackOffersRecoveriesItself() {
        plans().forEach((name, plan) -> {
            Operation operation = Operation.prepare("id", plan, CLUSTER, 6_000);
            StagedCluster cluster = staged(plan);
            OperationState state = OperationState.of(operation);
            for (OperationStep step : operation.steps()) {
                state = state.after(new OperationEvent.Begun(step.number()));
                assertThat(cluster.carryOut(step.step())).isEmpty();
                List<NodeView> views = cluster.views();
                Plan back = RecoveryAdvisor.advise(state.after(new OperationEvent.Interrupted()), views)
                        .rollBack();
                if (!back.isEmpty()) {
                    String where = "back from step " + step.number() + " of " + name;
                    interrupt(where, Operation.prepare("id", back, MergedView.of(views), 6_000), cluster.copy(), false);
                }
                state = state.after(new OperationEvent.Done(step.number()));
            }
        });
        assertThat(cases).isGreaterThan(100);
        assertThat(faults).as(faults.size() + " of " + cases).isEmpty();
    }

    private static StagedCluster staged(Plan plan) {
        return new StagedCluster(
                CLUSTER,
                plan.nodes().stream()
                        .filter(node -> CLUSTER.node(node.id()).isEmpty())
                        .map(node -> Clusters.node(NEWCOMER, NEWCOMER, Optional.empty(), SlotSet.EMPTY))
                        .toList());
    }

    @Test
    void aClusterThatIsBeingMadeGoesOnOrAway() {
        List<EmptyNode> nodes =
                IntStream.range(0, 6).mapToObj(WaysOutTest::empty).toList();
        Plan plan = CreatePlanner.plan(nodes, 1, 1);
        List<ClusterNode> alone = nodes.stream()
                .map(node -> Clusters.node(number(node), number(node), Optional.empty(), SlotSet.EMPTY))
                .toList();
        ClusterTopology first = new ClusterTopology(Shape.CLUSTER, alone.subList(0, 1));
        interrupt(
                "create",
                Operation.prepare("id", plan, first, 6_000),
                new StagedCluster(ClusterTopology.EMPTY, alone),
                false);
        assertThat(faults).as(faults.size() + " of " + cases).isEmpty();
    }

    private static int number(EmptyNode node) {
        return node.address().port() - 7_000;
    }

    /** Each step is interrupted before its first command and after its last. */
    private void interrupt(String name, Operation operation, StagedCluster cluster, boolean withFates) {
        OperationState state = OperationState.of(operation);
        for (OperationStep step : operation.steps()) {
            OperationState interrupted =
                    state.after(new OperationEvent.Begun(step.number())).after(new OperationEvent.Interrupted());
            String where = name + ", step " + step.number() + " "
                    + step.step().getClass().getSimpleName();
            tryAll(where + " begun", interrupted, cluster, withFates);
            Optional<String> refusal = cluster.carryOut(step.step());
            assertThat(refusal).as(where).isEmpty();
            tryAll(where + " carried out", interrupted, cluster, withFates);
            state = state.after(new OperationEvent.Begun(step.number())).after(new OperationEvent.Done(step.number()));
        }
    }

    private void tryAll(String where, OperationState state, StagedCluster cluster, boolean withFates) {
        if (!withFates) {
            cases++;
            tryWays(state, cluster, true)
                    .ifPresent(fault -> faults.add((where + ": " + fault).replaceAll("0{35}", "")));
            return;
        }
        for (NodeId node : cluster.members()) {
            FATES.forEach((fate, happens) -> {
                StagedCluster changed = cluster.copy();
                happens.accept(changed, node);
                cases++;
                String what = where + ", " + node + " " + fate;
                tryWays(state, changed, fate.equals("stays"))
                        .ifPresent(fault -> faults.add((what + ": " + fault).replaceAll("0{35}", "")));
            });
        }
    }

    /** @param mustArrive whether nothing happened that could keep the slots from getting where they shall be */
    private static Optional<String> tryWays(OperationState state, StagedCluster cluster, boolean mustArrive) {
        Operation operation = state.operation();
        Recovery recovery = RecoveryAdvisor.advise(state, cluster.views());
        if (recovery.canResume()) {
            StagedCluster onward = cluster.copy();
            for (StepAdvice advice : recovery.steps()) {
                if (advice.isOpen()) {
                    Optional<String> refusal = onward.carryOut(advice.resumeAs());
                    boolean isStranger = advice.resumeAs() instanceof PlanStep.Meet meet
                            && !cluster.members().contains(meet.node());
                    if (refusal.isPresent() && isStranger) {
                        // nobody could tell before it was asked
                        return Optional.empty();
                    }
                    if (refusal.isPresent()) {
                        return Optional.of("resume: " + advice.resumeAs() + ": " + refusal.get());
                    }
                }
            }
            if (mustArrive && !onward.owners().equals(owners(Projection.after(operation.before(), operation.plan())))) {
                return Optional.of("resume: the slots are elsewhere: " + onward.owners());
            }
            boolean isGhostLeft = operation.steps().stream()
                    .anyMatch(step -> step.step() instanceof PlanStep.Reset reset
                            && onward.ghosts().contains(reset.node()));
            if (mustArrive && isGhostLeft) {
                return Optional.of("resume: sent away, but not reset: " + onward.ghosts());
            }
        } else if (mustArrive) {
            return Optional.of("it cannot go on: " + recovery.steps());
        }
        StagedCluster back = cluster.copy();
        for (PlanStep step : recovery.rollBack().steps()) {
            Optional<String> refusal = back.carryOut(step);
            if (refusal.isPresent()) {
                return Optional.of("back: " + step + ": " + refusal.get());
            }
        }
        if (mustArrive && !back.ghosts().isEmpty()) {
            return Optional.of("back: sent away, but not reset: " + back.ghosts());
        }
        boolean isRefused = recovery.left().stream().anyMatch(why -> why.what() == Leftover.MAY_BE_HALF_MOVED);
        if (!isRefused
                && recovery.irreversible().isEmpty()
                && !awayFromTheirShard(state, back).isEmpty()) {
            return Optional.of("back: nothing tells of the slots " + awayFromTheirShard(state, back));
        }
        boolean mustReturn = mustArrive && recovery.irreversible().isEmpty();
        return mustReturn && !back.owners().equals(owners(operation.before()))
                ? Optional.of("back: the slots are elsewhere: " + back.owners())
                : Optional.empty();
    }

    /** The slots of begun moves that neither their former owner nor one of its former replicas has. */
    private static SlotSet awayFromTheirShard(OperationState state, StagedCluster cluster) {
        ClusterTopology before = state.operation().before();
        SlotSet away = SlotSet.union(state.operation().steps().stream()
                .filter(step -> state.status(step.number()) != OperationState.StepStatus.PENDING)
                .flatMap(step -> step.move().stream())
                .map(SlotMove::slots));
        for (ClusterNode node : before.nodes()) {
            SlotSet ofShard = before.slotsOf(node.masterId().orElse(node.id()));
            away = away.minus(ofShard.and(cluster.owners().getOrDefault(node.id(), SlotSet.EMPTY)));
        }
        return away;
    }

    private static Map<NodeId, SlotSet> owners(ClusterTopology topology) {
        Map<NodeId, SlotSet> owners = new TreeMap<>();
        topology.nodes().stream()
                .filter(node -> !node.slots().isEmpty())
                .forEach(node -> owners.put(node.id(), node.slots()));
        return owners;
    }
}
