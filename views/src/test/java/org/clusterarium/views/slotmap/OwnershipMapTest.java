package org.clusterarium.views.slotmap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;

class OwnershipMapTest {
    private static final NodeId A = new NodeId("aa".repeat(20));
    private static final NodeId B = new NodeId("bb".repeat(20));

    @Test
    void holesOpenSlotsAndSlotsOfTwoOwnersAreDistinguished() {
        OwnershipMap map = OwnershipMap.of(
                snapshot(
                        node(A, 7_000, new SlotRange(0, 99), new OpenSlot(50, OpenSlot.Direction.MIGRATING, B)),
                        node(B, 7_001, new SlotRange(90, 199), new OpenSlot(50, OpenSlot.Direction.IMPORTING, A))),
                List.of(),
                id -> id.equals(A) ? 0 : 1);

        assertThat(map.state(0)).isEqualTo(SlotState.SERVED);
        assertThat(map.state(50)).isEqualTo(SlotState.OPEN);
        assertThat(map.owner(50)).contains(A);
        assertThat(map.peer(50)).contains(B);
        assertThat(map.state(95)).isEqualTo(SlotState.CONFLICT);
        assertThat(map.peer(95)).contains(B);
        assertThat(map.state(200)).isEqualTo(SlotState.HOLE);
        assertThat(map.owner(200)).isEmpty();
        assertThat(map.runs()).extracting(OwnershipMap.Run::first).containsExactly(0, 50, 51, 90, 100, 200);
    }

    @Test
    void slotsOfAServerThatDoesNotAnswerAreDown() {
        ClusterNode silent = node(A, 7_000, new SlotRange(0, 99), new OpenSlot(50, OpenSlot.Direction.MIGRATING, B));
        NodeStatus status =
                new NodeStatus(A, ProcessState.UNKNOWN, false, 0, 0, 0, 0, 0, OptionalLong.empty(), false, "", false);
        OwnershipMap map = OwnershipMap.of(snapshot(Map.of(A, status), silent), List.of(), id -> 0);

        assertThat(map.state(0)).isEqualTo(SlotState.DOWN);
    }

    @Test
    void slotsOfAServerThatOnlyThisProgramCannotReadAreUnknown() {
        DeploymentSnapshot start =
                new SampleDeployment(SampleDeployment.START).timeline().snapshotAt(SampleDeployment.START);
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>(start.nodes());
        nodes.computeIfPresent(SampleDeployment.HOST01_6381, (_, status) -> status.silent(ProcessState.UNKNOWN));

        OwnershipMap map = OwnershipMap.of(
                Testimony.judgeAlone(start.withNodes(nodes).withStretches(List.of())), List.of(), _ -> 0);

        assertThat(map.state(0)).isEqualTo(SlotState.UNKNOWN);
        assertThat(map.state(6_000)).isEqualTo(SlotState.SERVED);
        assertThat(map.hasUnservedSlots()).isFalse();
    }

    @Test
    void slotsOfALivingServerThatRefusesAllCommandsAreDown() {
        DeploymentSnapshot well =
                snapshot(node(A, 7_000, new SlotRange(0, 99), new OpenSlot(50, OpenSlot.Direction.MIGRATING, B)));
        DeploymentSnapshot refusing = new DeploymentSnapshot(
                0, well.topology(), List.of(), Map.of(), new ClusterHealth(false, SlotSet.EMPTY, 3), ProbeReport.NONE);
        assertThat(OwnershipMap.of(refusing, List.of(), id -> 0).state(0)).isEqualTo(SlotState.DOWN);
        assertThat(OwnershipMap.of(refusing, List.of(), id -> 0).served()).isZero();
    }

    @Test
    void everySlotHasOnePlaceOnTheMapAndIsFoundThere() {
        for (double[] size : new double[][] {{800, 140}, {300, 60}, {1_700, 500}}) {
            SlotGrid grid = SlotGrid.of(size[0], size[1]);
            assertThat(grid.columns() * grid.rows()).isEqualTo(16_384);
            for (int slot = 0; slot < 16_384; slot++) {
                double x = grid.x(slot) + grid.cellWidth() / 2;
                double y = grid.y(slot) + grid.cellHeight() / 2;
                assertThat(grid.slotAt(x, y)).isEqualTo(slot);
            }
            assertThat(grid.slotAt(-1, 0)).isEqualTo(-1);
            assertThat(grid.slotAt(0, size[1])).isEqualTo(-1);
        }
    }

    private static DeploymentSnapshot snapshot(ClusterNode... nodes) {
        return snapshot(Map.of(), nodes);
    }

    private static DeploymentSnapshot snapshot(Map<NodeId, NodeStatus> statuses, ClusterNode... nodes) {
        return new DeploymentSnapshot(
                0,
                new ClusterTopology(Shape.CLUSTER, List.of(nodes)),
                List.of(),
                statuses,
                ClusterHealth.UNKNOWN,
                ProbeReport.NONE);
    }

    private static ClusterNode node(NodeId id, int port, SlotRange slots, OpenSlot open) {
        return new ClusterNode(
                id,
                NodeAddress.of("127.0.0.1", port),
                "",
                EnumSet.of(NodeFlag.MASTER),
                Optional.empty(),
                0,
                0,
                1,
                true,
                SlotSet.of(slots),
                List.of(open));
    }
}
