package org.clusterarium.model.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class BrokenMovesTest {
    @Test
    void keysAreStrandedOnlyUntilTheirMasterOwnsAllTheirSlots() {
        ClusterTopology now = Clusters.fresh(3, 0, 1);
        ClusterNode holder = now.masters().getFirst();
        ClusterNode other = now.masters().getLast();
        Finding settled = new SlotFinding.KeysStranded(holder.id(), other.id(), holder.slots(), 9);
        Finding partly = new SlotFinding.KeysStranded(
                holder.id(), other.id(), holder.slots().plus(other.slots()), 9);
        List<Finding> findings = new ArrayList<>(List.of(settled, partly));

        new BrokenMoves().addTo(findings, now);

        assertThat(findings).containsExactly(partly);
    }

    @Test
    void keysAreNotStrandedOnceBothEndsHaveMarkedTheirSlotAgain() {
        ClusterTopology before = Clusters.fresh(3, 0, 1);
        ClusterNode owner = before.masters().getFirst();
        ClusterNode holder = before.masters().getLast();
        ClusterNode importing =
                holder.withOpenSlots(List.of(new OpenSlot(0, OpenSlot.Direction.IMPORTING, owner.id())));
        ClusterNode migrating =
                owner.withOpenSlots(List.of(new OpenSlot(0, OpenSlot.Direction.MIGRATING, holder.id())));
        List<Finding> findings = new ArrayList<>(
                List.of(new SlotFinding.KeysStranded(holder.id(), owner.id(), SlotSet.ofSlots(List.of(0)), 9)));

        new BrokenMoves().addTo(findings, before.with(List.of(owner, importing)));
        new BrokenMoves().addTo(findings, before.with(List.of(migrating, holder)));
        assertThat(findings).hasSize(1);

        new BrokenMoves().addTo(findings, before.with(List.of(migrating, importing)));
        assertThat(findings).isEmpty();
    }

    @Test
    void aLostTargetIsNoOutageOnceItsSlotsHaveLeftTheSource() {
        ClusterTopology now = Clusters.fresh(3, 0, 1);
        ClusterNode source = now.masters().getFirst();
        Finding moved = new SlotFinding.MigrationTargetLost(
                source.id(), Clusters.id(5), now.masters().getLast().slots());
        Finding kept = new SlotFinding.MigrationTargetLost(source.id(), Clusters.id(5), source.slots());
        List<Finding> findings = new ArrayList<>(List.of(moved, kept));

        new BrokenMoves().addTo(findings, now);

        assertThat(findings).containsExactly(kept);
    }

    @Test
    void keysAreCountedAfterAMoveHasMetSomeAtItsTarget() {
        ClusterTopology cluster = Clusters.fresh(3, 0, 0);
        Plan plan = ReshardPlanner.plan(
                ClusterPicture.of(cluster), new ReshardRequest.Chosen(Clusters.id(1), cluster.slotsOf(Clusters.id(0))));
        OperationState begun =
                OperationState.of(Operation.prepare("id", plan, cluster, 6_000)).after(new OperationEvent.Begun(0));
        BrokenMoves moves = new BrokenMoves();

        moves.noteEnd(begun.after(new OperationEvent.Stopped(0)), cluster);
        assertThat(moves.isCountDue(DeploymentSnapshot.EMPTY)).isFalse();

        moves.noteEnd(begun.after(new OperationEvent.Failed(0, Reason.of(StepObstacle.SAID, "BUSYKEY"))), cluster);
        assertThat(moves.isCountDue(DeploymentSnapshot.EMPTY)).isTrue();
    }
}
