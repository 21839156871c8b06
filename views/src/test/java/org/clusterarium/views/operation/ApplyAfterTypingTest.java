package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApplyAfterTypingTest {
    private final SampleOperations port = new SampleOperations();
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.START).offering(port);
    private final MomentViewModel moment = new MomentViewModel();
    private final OperationsViewModel operations =
            new OperationsViewModel(moment, new SelectionViewModel(), Runnable::run);
    private final StagedPlanViewModel staged = operations.staged();

    @BeforeEach
    void applyWhileTheNumberWaitsForASurvey() {
        moment.deployment().set(Optional.of(sample));
        staged.stageSlots(SlotSet.of(new SlotRange(100, 199)), SampleDeployment.HOST02_6381);
        sample.setNow(SampleDeployment.START + 2 * ClusterChanges.FRESH_MICROS);
        port.hold();
        staged.resize(staged.staged().get().orElseThrow().plan().moves().getFirst(), 30);
        operations.apply();
        assertThat(port.current()).isEmpty();
    }

    @Test
    void theTypedNumberIsApplied() {
        port.release();

        assertThat(port.current()
                        .orElseThrow()
                        .state()
                        .operation()
                        .plan()
                        .movedSlots()
                        .size())
                .isEqualTo(30);
    }

    @Test
    void aNewRiskNeedsAnotherClick() {
        port.setRisks(List.of(new Risk.BigKey(SampleDeployment.HOST01_6381, 120, "cart", 200_000_000, 4_000, false)));
        port.release();

        assertThat(port.current()).isEmpty();
    }

    @Test
    void anotherChangeNeedsAnotherClick() {
        staged.stageSlots(SlotSet.of(new SlotRange(300, 399)), SampleDeployment.HOST02_6381);
        port.release();

        assertThat(port.current()).isEmpty();
    }
}
