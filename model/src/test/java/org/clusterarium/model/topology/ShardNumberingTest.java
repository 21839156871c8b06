package org.clusterarium.model.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.Sample.M1;
import static org.clusterarium.model.Sample.M2;
import static org.clusterarium.model.Sample.M3;
import static org.clusterarium.model.Sample.R1;
import static org.clusterarium.model.Sample.R2;
import static org.clusterarium.model.Sample.R3;
import static org.clusterarium.model.Sample.SLOTS1;
import static org.clusterarium.model.Sample.SLOTS2;
import static org.clusterarium.model.Sample.SLOTS3;
import static org.clusterarium.model.Sample.id;
import static org.clusterarium.model.Sample.master;
import static org.clusterarium.model.Sample.replica;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.Sample;
import org.junit.jupiter.api.Test;

class ShardNumberingTest {
    @Test
    void shardsAreNumberedByLowestSlotAndReplicasFollow() {
        assertThat(numbers(ShardNumbering.EMPTY.next(Sample.healthy()))).containsExactly(0, 1, 2, 0, 1, 2);
    }

    @Test
    void aShardKeepsItsNumberThroughFailoverAndReturn() {
        ShardNumbering before = ShardNumbering.EMPTY.next(Sample.healthy());
        ShardNumbering during = before.next(Sample.failedOver());
        ShardNumbering after = during.next(Sample.returned());
        assertThat(numbers(during)).as("the dead master keeps its colour").containsExactly(0, 1, 2, 0, 1, 2);
        assertThat(numbers(after)).containsExactly(0, 1, 2, 0, 1, 2);
    }

    @Test
    void aFewMovedSlotsDoNotChangeTheOrderAtTheNextStart() {
        SlotSet given = SlotSet.of(new SlotRange(0, 130));
        ClusterTopology resharded = new ClusterTopology(
                Shape.CLUSTER,
                List.of(master(M1, SLOTS1.minus(given)), master(M2, SLOTS2), master(M3, SLOTS3.plus(given))));

        assertThat(numbers(ShardNumbering.EMPTY.next(resharded))).startsWith(0, 1, 2);
    }

    @Test
    void mastersThatHaveExchangedTheirSlotsKeepTheirNumbersAtTheNextStart() {
        ClusterTopology exchanged =
                new ClusterTopology(Shape.CLUSTER, List.of(master(M1, SLOTS3), master(M2, SLOTS1), master(M3, SLOTS2)));

        assertThat(numbers(ShardNumbering.EMPTY.next(exchanged))).startsWith(0, 1, 2);
    }

    @Test
    void nothingNewIsTheSameNumbering() {
        ShardNumbering numbering = ShardNumbering.EMPTY.next(Sample.healthy());
        assertThat(numbering.next(Sample.healthy())).isSameAs(numbering);
    }

    @Test
    void aNumberOutlivesItsLowestSlot() {
        SlotSet given = SlotSet.of(new SlotRange(0, 100));
        ClusterTopology resharded = new ClusterTopology(
                Shape.CLUSTER,
                List.of(
                        master(M1, SLOTS1.minus(given)),
                        master(M2, SLOTS2),
                        master(M3, SLOTS3.plus(given)),
                        replica(R1, M1)));
        assertThat(numbers(ShardNumbering.EMPTY.next(Sample.healthy()).next(resharded)))
                .containsExactly(0, 1, 2, 0, -1, -1);
    }

    @Test
    void anEmptyMasterHasNoNumberUntilItOwnsSlots() {
        NodeId fresh = id("c1");
        SlotSet given = SlotSet.of(new SlotRange(0, 100));
        ClusterTopology joined = new ClusterTopology(
                Shape.CLUSTER,
                Stream.concat(Sample.healthy().nodes().stream(), Stream.of(master(fresh, SlotSet.EMPTY)))
                        .toList());
        ClusterTopology filled = new ClusterTopology(
                Shape.CLUSTER,
                List.of(master(M1, SLOTS1.minus(given)), master(M2, SLOTS2), master(M3, SLOTS3), master(fresh, given)));
        ShardNumbering numbering = ShardNumbering.EMPTY.next(Sample.healthy()).next(joined);
        assertThat(numbering.of(fresh)).isEqualTo(ShardNumbering.NONE);
        numbering = numbering.next(filled);
        assertThat(numbering.of(fresh)).isEqualTo(3);
        assertThat(numbering.of(M1)).isZero();
        assertThat(numbering.slots(3)).isEqualTo(given);
    }

    @Test
    void twoMastersThatClaimOneShardGetTwoNumbers() {
        SlotSet few = SlotSet.of(new SlotRange(5_461, 5_470));
        ClusterTopology split = new ClusterTopology(
                Shape.CLUSTER,
                List.of(
                        master(M1, SLOTS1),
                        master(M2, few),
                        master(M3, SLOTS3),
                        master(R2, SLOTS2.minus(few)),
                        replica(R3, M3)));
        ShardNumbering numbering = ShardNumbering.EMPTY.next(Sample.healthy()).next(split);
        assertThat(numbering.of(R2)).isEqualTo(1);
        assertThat(numbering.of(M2)).isEqualTo(3);
    }

    @Test
    void outsideAClusterTheOldMasterAndItsSuccessorHaveOneNumber() {
        ClusterTopology before =
                new ClusterTopology(Shape.REPLICATION, List.of(master(M1, SlotSet.EMPTY), replica(R1, M1)));
        ClusterTopology both = before.with(List.of(master(M1, SlotSet.EMPTY), master(R1, SlotSet.EMPTY)));
        ShardNumbering numbering = ShardNumbering.EMPTY.next(before).next(both);
        assertThat(List.of(numbering.of(M1), numbering.of(R1))).containsOnly(0);
    }

    private static List<Integer> numbers(ShardNumbering numbering) {
        return Stream.of(M1, M2, M3, R1, R2, R3).map(numbering::of).toList();
    }

    @Test
    void aShardKeepsItsNumberInAPollThatShowsNeitherOfItsOwners() {
        ClusterTopology healthy = Sample.healthy();
        ShardNumbering before = ShardNumbering.EMPTY.next(healthy);

        ShardNumbering during = before.next(healthy.with(healthy.nodes().stream()
                .map(node ->
                        node.id().equals(Sample.M2) ? Sample.master(Sample.M2, SlotSet.EMPTY, NodeFlag.FAIL) : node)
                .toList()));

        assertThat(during.of(Sample.M2)).isEqualTo(before.of(Sample.M2)).isEqualTo(during.of(Sample.R2));
    }
}
