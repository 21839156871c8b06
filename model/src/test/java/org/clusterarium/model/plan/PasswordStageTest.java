package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.ClusterTopology;
import org.junit.jupiter.api.Test;

class PasswordStageTest {
    private static List<PlanStep> steps(PasswordStage... stages) {
        return Stream.of(stages)
                .<PlanStep>map(stage -> new PlanStep.ChangePassword("app", stage, List.of(), List.of()))
                .toList();
    }

    private static List<PlanStep> wayBack(PasswordStage... done) {
        Plan plan =
                new Plan(Plan.PlanKind.PASSWORD, DeploymentIdentity.of(ClusterTopology.EMPTY), List.of(), steps(done));
        return UndoPlanner.undo(plan, ClusterTopology.EMPTY).plan().steps();
    }

    @Test
    void theNewPasswordGoesOnlyAfterAllHaveTheOldOneAgain() {
        assertThat(wayBack(PasswordStage.ADD, PasswordStage.USE))
                .isEqualTo(steps(PasswordStage.USE_OLD, PasswordStage.AWAIT_OLD, PasswordStage.REMOVE_NEW));
    }

    @Test
    void nothingIsUndoneOnceTheOldPasswordIsGone() {
        assertThat(wayBack(PasswordStage.ADD, PasswordStage.USE, PasswordStage.AWAIT, PasswordStage.REMOVE_OLD))
                .isEmpty();
    }
}
