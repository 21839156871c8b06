package org.clusterarium.model.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.clusterarium.model.Sample;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** While slots move from M1 to M2, the answer of M2 is delayed: it is from before the move, and that of M1 from after it. */
class SlotHolesTest {
    private static final long SECOND = 1_000_000;

    private final ClusterTopology before = Sample.healthy();
    private final SlotSet moved = SlotSet.of(new SlotRange(0, 5));
    private final ClusterTopology after = changed(node -> node.id().equals(Sample.M2)
            ? node.slots().plus(moved)
            : node.slots().minus(moved));

    @Test
    void answersFromDifferentMomentsAreNoHole() {
        assertThat(confirmed(poll(1, before, before), poll(9, after, before))).isEqualTo(SlotSet.EMPTY);
    }

    @Test
    void nodesThatKeepSendingClientsToEachOtherLeaveAHole() {
        assertThat(confirmed(poll(1, after, before), poll(9, after, before))).isEqualTo(moved);
    }

    @Test
    void slotsThatMoveBackAndForthAreNoHoleEvenIfBothRoundsMissThem() {
        ClusterTopology movedAgain = after.with(after.nodes().stream()
                .map(node -> node.id().equals(Sample.M1) ? withLaterEpoch(node) : node)
                .toList());

        assertThat(confirmed(poll(1, after, before), poll(9, movedAgain, before)))
                .isEqualTo(SlotSet.EMPTY);
    }

    @Test
    void slotsThatTheirMasterHasDeletedAreAHoleAtOnce() {
        assertThat(confirmed(
                        poll(1, before, before),
                        poll(9, changed(node -> node.slots().minus(moved)), before)))
                .isEqualTo(moved);
    }

    private static ClusterNode withLaterEpoch(ClusterNode node) {
        return new ClusterNode(
                node.id(),
                node.address(),
                "",
                node.flags(),
                node.masterId(),
                0,
                0,
                node.configEpoch() + 10,
                true,
                node.slots(),
                List.of());
    }

    private ClusterTopology changed(Function<ClusterNode, SlotSet> slots) {
        return before.with(before.nodes().stream()
                .map(node -> node.withSlots(slots.apply(node)))
                .toList());
    }

    private DeploymentSnapshot poll(int second, ClusterTopology ofSource, ClusterTopology ofTarget) {
        DeploymentSnapshot plain = Sample.snapshot(second * SECOND, before);
        return new DeploymentSnapshot(
                plain.timeMicros(),
                before,
                plain.hosts(),
                plain.nodes(),
                plain.health(),
                ProbeReport.NONE,
                Map.of(Sample.M1, ofSource, Sample.M2, ofTarget));
    }

    private SlotSet confirmed(DeploymentSnapshot first, DeploymentSnapshot now) {
        return SlotHoles.confirmed(
                moved,
                List.of(),
                now,
                new Recording("polls", 0, now.timeMicros(), List.of(first, now), List.of(), List.of()).timeline());
    }
}
