package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.clusterarium.model.Seeds;
import org.clusterarium.model.plan.Balance.MoveReason;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class RebalancePlannerTest {
    @Test
    void slotsAreConservedSharedByWeightAndMovedNoMoreThanNeeded() {
        Seeds.each(300, random -> {
            int masters = random.nextInt(1, 13);
            ClusterTopology topology = Clusters.random(random, masters, random.nextBoolean());
            Map<NodeId, Double> weights = weights(random, masters);
            Plan plan = RebalancePlanner.plan(
                    ClusterPicture.of(topology), new RebalanceRequest(Measure.SLOTS, weights, 0, true));

            Map<NodeId, SlotSet> after = Clusters.after(topology, plan.moves());
            assertThat(plan.movedSlots().size())
                    .describedAs("no slot moves twice")
                    .isEqualTo(plan.moves().stream()
                            .mapToInt(move -> move.slots().size())
                            .sum());
            SlotSet total = SlotSet.EMPTY;
            int sum = 0;
            for (SlotSet own : after.values()) {
                total = total.plus(own);
                sum += own.size();
            }
            assertThat(total).isEqualTo(topology.assignedSlots());
            assertThat(sum).isEqualTo(topology.assignedSlots().size());
            double weight =
                    weights.values().stream().mapToDouble(Double::doubleValue).sum();
            int all = sum;
            long surplus = 0;
            for (ClusterNode master : topology.masters()) {
                double share = all * weights.getOrDefault(master.id(), 1.0) / weight;
                int now = after.getOrDefault(master.id(), SlotSet.EMPTY).size();
                assertThat(Math.abs(now - share))
                        .describedAs("share of a master")
                        .isLessThan(1.000_001);
                surplus += Math.max(0, master.slots().size() - (long) Math.ceil(share - 1e-7));
            }
            assertThat(plan.movedSlots().size())
                    .describedAs("only what is above the rounded shares moves")
                    .isBetween((int) surplus, (int) surplus + masters);
        });
    }

    @Test
    void noOtherPlanMovesFewerSlots() {
        Seeds.each(150, random -> {
            int masters = random.nextInt(2, 6);
            ClusterTopology topology = Clusters.random(random, masters, true);
            Plan plan = RebalancePlanner.plan(
                    ClusterPicture.of(topology), new RebalanceRequest(Measure.SLOTS, Map.of(), 0, true));
            // with equal weights all shares are n or n + 1, and exactly (total mod masters) of them n + 1: the fullest
            // keep
            // the larger ones
            List<Integer> sizes = topology.masters().stream()
                    .map(node -> node.slots().size())
                    .sorted(java.util.Comparator.reverseOrder())
                    .toList();
            int total = topology.assignedSlots().size();
            int fewest = 0;
            for (int i = 0; i < masters; i++) {
                int share = total / masters + (i < total % masters ? 1 : 0);
                fewest += Math.max(0, sizes.get(i) - share);
            }
            boolean inBalance = sizes.get(0) - sizes.get(masters - 1) <= 1;
            int moved = plan.movedSlots().size();
            assertThat(moved == fewest || moved == 0 && (inBalance || fewest <= masters))
                    .isTrue();
        });
    }

    @Test
    void loadIsWithinTheThresholdOrNoSingleSlotCouldImproveIt() {
        Seeds.each(200, random -> {
            int masters = random.nextInt(2, 9);
            ClusterTopology topology = Clusters.random(random, masters, false);
            SlotLoad load = Clusters.load(random);
            ClusterPicture picture = new ClusterPicture(
                    topology,
                    Map.of(),
                    Map.of(),
                    new SlotFigures(Optional.empty(), Optional.of(load), Optional.empty()));
            Plan plan = RebalancePlanner.plan(picture, new RebalanceRequest(Measure.BYTES, Map.of(), 5, true));
            Map<NodeId, SlotSet> after = Clusters.after(topology, plan.moves());
            assertThat(after.values().stream().mapToInt(SlotSet::size).sum()).isEqualTo(16_384);
            double share = (double) load.total() / masters;
            for (SlotSet own : after.values()) {
                assertThat(Math.abs(load.sum(own) - share)).isLessThanOrEqualTo(share * 0.05 + 100_000);
            }
            long moved = load.sum(plan.movedSlots());
            long surplus = topology.masters().stream()
                    .mapToLong(node -> Math.max(0, load.sum(node.slots()) - (long) share))
                    .sum();
            assertThat(moved).isLessThanOrEqualTo(surplus + masters * 200_000L);
        });
    }

    @Test
    void aDrainedMasterKeepsNothingByAnyMeasure() {
        Seeds.each(100, random -> {
            Measure measure = Measure.values()[random.nextInt(Measure.values().length)];
            ClusterTopology topology = Clusters.random(random, 5, false);
            long[] sparse = new long[16_384];
            for (int i = 0; i < 40; i++) {
                sparse[random.nextInt(sparse.length)] = random.nextInt(1_000_000);
            }
            Optional<SlotLoad> load = Optional.of(SlotLoad.of(sparse));
            ClusterPicture picture =
                    new ClusterPicture(topology, Map.of(), Map.of(), new SlotFigures(load, load, load));
            Plan plan = RebalancePlanner.plan(
                    picture, new RebalanceRequest(measure, Map.of(id(1), 0.0, id(3), 0.0), 2, true));
            Map<NodeId, SlotSet> after = Clusters.after(topology, plan.moves());
            assertThat(after.get(id(1))).isEqualTo(SlotSet.EMPTY);
            assertThat(after.get(id(3))).isEqualTo(SlotSet.EMPTY);
            assertThat(after.values().stream().reduce(SlotSet.EMPTY, SlotSet::plus))
                    .isEqualTo(SlotSet.ALL);
            assertThat(plan.moves())
                    .noneMatch(
                            move -> move.target().equals(id(1)) || move.target().equals(id(3)));
        });
    }

    @Test
    void everyMoveHasItsReason() {
        Seeds.each(200, random -> {
            ClusterTopology topology = Clusters.random(random, random.nextInt(2, 9), false);
            Optional<SlotLoad> load = Optional.of(Clusters.load(random));
            ClusterPicture picture =
                    new ClusterPicture(topology, Map.of(), Map.of(), new SlotFigures(load, load, load));
            Measure measure = Measure.values()[random.nextInt(Measure.values().length)];
            Plan plan = RebalancePlanner.plan(picture, new RebalanceRequest(measure, Map.of(), 5, true));
            if (plan.isEmpty()) {
                assertThat(plan.balance()).isEmpty();
                return;
            }
            Balance balance = plan.balance().orElseThrow();
            SlotLoad weighed = picture.figures().load(measure).orElseThrow();
            Map<NodeId, SlotSet> after = Clusters.after(topology, plan.moves());
            assertThat(plan.moves()).allMatch(move -> balance.reason(move).isPresent());
            assertThat(balance.masters()).allSatisfy(master -> {
                assertThat(master.before())
                        .isEqualTo(weighed.sum(
                                topology.node(master.node()).orElseThrow().slots()));
                assertThat(master.after()).isEqualTo(weighed.sum(after.get(master.node())));
            });
        });
    }

    @Test
    void aHotSlotIsNamedWhetherItMovesOrNot() {
        ClusterTopology topology = Clusters.fresh(2, 0, 0);
        assertThat(reason(topology, 8_000, 31))
                .isEqualTo(new MoveReason(id(0), id(1), MoveReason.Cause.HOT_SLOT, 8_000, 31));
        assertThat(reason(topology, 866, 80))
                .isEqualTo(new MoveReason(id(0), id(1), MoveReason.Cause.HOT_SLOT_STAYS, 866, 80));
        assertThat(reason(topology, 866, 0).cause()).isEqualTo(MoveReason.Cause.ABOVE_SHARE);
        Plan drained = RebalancePlanner.plan(
                ClusterPicture.of(topology), new RebalanceRequest(Measure.SLOTS, Map.of(id(0), 0.0), 2, true));
        assertThat(drained.balance().orElseThrow().reasons())
                .containsExactly(new MoveReason(id(0), id(1), MoveReason.Cause.DRAINED, 0, 0));
    }

    @Test
    void thousandsOfSlotsDoNotMoveForNextToNothing() {
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> reason(Clusters.fresh(2, 0, 0), 866, 97))
                .withMessageContaining("866")
                .withMessageContaining("97 %");
    }

    /** @param percent of the traffic of the first of two masters that one of its slots takes; the second has nearly none */
    private static MoveReason reason(ClusterTopology topology, int slot, int percent) {
        long[] traffic = new long[16_384];
        java.util.Arrays.fill(traffic, 0, 8_192, 100 * (100 - percent));
        traffic[slot] = 8_191L * 100 * percent;
        traffic[16_383] = 1;
        ClusterPicture picture = new ClusterPicture(
                topology,
                Map.of(),
                Map.of(),
                new SlotFigures(Optional.empty(), Optional.empty(), Optional.of(SlotLoad.of(traffic))));
        Plan plan = RebalancePlanner.plan(picture, new RebalanceRequest(Measure.TRAFFIC, Map.of(), 2, true));
        return plan.balance().orElseThrow().reason(plan.moves().get(0)).orElseThrow();
    }

    @Test
    void aFourthMasterGetsItsShareInFewRanges() {
        ClusterTopology topology = Clusters.fresh(3, 1, 0);
        Plan plan = RebalancePlanner.plan(ClusterPicture.of(topology), RebalanceRequest.bySlots());
        Map<NodeId, SlotSet> after = Clusters.after(topology, plan.moves());
        assertThat(after.values()).allMatch(own -> own.size() == 4_096);
        assertThat(plan.moves()).hasSize(3);
        assertThat(Clusters.ranges(after)).describedAs("redis-cli makes 6").isEqualTo(5);
        assertThat(plan.steps()).last().isEqualTo(new PlanStep.AwaitAgreement(4));
    }

    @Test
    void nothingMovesWithinTheThresholdAndEmptyMastersWaitToBeAsked() {
        ClusterPicture picture = ClusterPicture.of(Clusters.fresh(3, 1, 0));
        assertThat(RebalancePlanner.plan(picture, new RebalanceRequest(Measure.SLOTS, Map.of(), 2, false)))
                .matches(Plan::isEmpty);
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(
                        () -> RebalancePlanner.plan(picture, new RebalanceRequest(Measure.KEYS, Map.of(), 2, false)))
                .withMessageContaining("not measured");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> RebalancePlanner.plan(
                        picture, new RebalanceRequest(Measure.SLOTS, Map.of(id(99), 2.0), 2, false)))
                .withMessageContaining("No such node");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> new RebalanceRequest(Measure.SLOTS, Map.of(id(0), Double.NaN), 2, false));
    }

    @Test
    void anUnfinishedMoveComesFirst() {
        ClusterTopology topology = Clusters.fresh(3, 0, 0);
        ClusterNode first =
                topology.nodes().get(0).withOpenSlots(List.of(new OpenSlot(7, OpenSlot.Direction.MIGRATING, id(1))));
        ClusterTopology open = new ClusterTopology(
                Shape.CLUSTER,
                List.of(first, topology.nodes().get(1), topology.nodes().get(2)));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> RebalancePlanner.plan(ClusterPicture.of(open), RebalanceRequest.bySlots()))
                .withMessageContaining("Slot 7 is still open");
    }

    private static Map<NodeId, Double> weights(SplittableRandom random, int masters) {
        Map<NodeId, Double> weights = new TreeMap<>();
        for (int i = 0; i < masters; i++) {
            weights.put(id(i), i > 0 && random.nextInt(5) == 0 ? 0.0 : 1.0 + random.nextInt(4));
        }
        return weights;
    }
}
