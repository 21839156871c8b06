package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.junit.jupiter.api.Test;

/** The check box for atomic migration in the staged plan. */
class MethodChoiceTest {
    private static final SlotSet SOME = SlotSet.of(new SlotRange(100, 199));
    private static final Risk DEFECT =
            new Risk.AtomicDefect("Valkey 9.1.2", Reason.of(AtomicObstacle.DEFECT_PENDING), "");

    private final SampleOperations port = new SampleOperations();
    private final MomentViewModel moment = new MomentViewModel();
    private final OperationsViewModel operations =
            new OperationsViewModel(moment, new SelectionViewModel(), Runnable::run);
    private final StagedPlanViewModel staged = operations.staged();

    MethodChoiceTest() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START).offering(port)));
    }

    private List<Risk> risks() {
        return staged.staged().get().orElseThrow().preview().risks();
    }

    @Test
    void serversWithoutAtomicMigrationDoNotOfferIt() {
        staged.stageSlots(SOME, SampleDeployment.HOST02_6381);

        assertThat(staged.method().offered().getValue()).isFalse();
    }

    @Test
    void theChoiceShowsTheDefectsAndHoldsForOneOperation() {
        port.offerAtomic(DEFECT);
        staged.stageSlots(SOME, SampleDeployment.HOST02_6381);
        assertThat(staged.method().offered().getValue()).isTrue();
        assertThat(risks()).doesNotContain(DEFECT);

        staged.method().atomic().set(true);
        assertThat(risks()).contains(DEFECT);
        operations.apply();

        assertThat(port.asked()).contains("start RESHARD 0 atomic");
        assertThat(staged.method().atomic().get()).isFalse();
    }

    @Test
    void takingTheChoiceBackDropsItsRefusal() {
        port.offerAtomic(DEFECT);
        staged.stageSlots(SOME, SampleDeployment.HOST02_6381);
        staged.method().atomic().set(true);
        staged.showProblem(StagingProblem.of(
                StagingProblem.Kind.CANNOT_BEGIN, new RefusedException(AtomicObstacle.ATOMIC_REFUSED, "MSETEX")));

        staged.method().atomic().set(false);

        assertThat(staged.problem().get()).isEmpty();
        assertThat(risks()).doesNotContain(DEFECT);
    }
}
