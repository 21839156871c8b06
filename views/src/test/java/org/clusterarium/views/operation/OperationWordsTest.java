package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class OperationWordsTest {
    @Test
    void theLastConfirmationNamesTheMovesAndNotThePreparations() {
        NodeId old = new NodeId("a".repeat(40));
        NodeId added = new NodeId("b".repeat(40));
        Plan plan = new Plan(
                Plan.PlanKind.ADD_NODE,
                new DeploymentIdentity(List.of(old), 0, 0),
                List.of(
                        new Plan.PlannedNode(old, NodeAddress.of("h1", 7000), "h1"),
                        new Plan.PlannedNode(added, NodeAddress.of("h2", 7000), "h2")),
                List.of(
                        new PlanStep.Meet(added, old),
                        new PlanStep.AwaitAgreement(2),
                        new PlanStep.MoveSlots(new Plan.SlotMove(old, added, SlotSet.of(new SlotRange(0, 4_095))))));
        OperationWords words = new OperationWords(
                Messages.of(OperationStrip.class, "Operation", Locale.ENGLISH), id -> id.equals(old) ? "A" : "D");

        assertThat(words.gist(plan))
                .containsExactly("Move 4,096 slots with all keys from A to D", "New in the deployment: D");
    }
}
