package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.junit.jupiter.api.Test;

class UnfinishedOperationsViewModelTest {
    private final SampleOperations port = new SampleOperations().leftBehind(SampleLeft.halfMoved());
    private final SampleRemote remote = new SampleRemote(ConnectionLabel.DEV).offering(port);
    private final MomentViewModel moment = new MomentViewModel();
    private final OperationsViewModel operations =
            new OperationsViewModel(moment, new SelectionViewModel(), Runnable::run);
    private final UnfinishedOperationsViewModel left = operations.unfinished();

    UnfinishedOperationsViewModelTest() {
        moment.deployment().set(Optional.of(remote));
    }

    @Test
    void anUnfinishedOperationIsFoundOnOpeningAndBlocksOtherWork() {
        assertThat(left.pending().get()).hasSize(1);
        remote.switchMode(ConnectionMode.OPERATE, "");
        operations
                .staged()
                .stage(left.pending().get().getFirst().state().operation().plan());

        assertThat(operations.obstacleToApply()).contains(Obstacle.LEFT_BEHIND);
    }

    @Test
    void whileOnlyObservingItIsNotResumed() {
        operations.resume(left.pending().get().getFirst());

        assertThat(port.asked()).containsExactly("left");
    }

    @Test
    void resumingItShowsItRunning() {
        remote.switchMode(ConnectionMode.OPERATE, "");

        operations.resume(left.pending().get().getFirst());

        assertThat(port.asked()).containsExactly("left", "resumeLeft earlier", "left");
        assertThat(left.pending().get()).isEmpty();
        assertThat(operations.running().isUnderWay()).isTrue();
    }

    @Test
    void rollingItBackAndLeavingItReachThePort() {
        remote.switchMode(ConnectionMode.OPERATE, "");
        operations.rollBack(left.pending().get().getFirst());
        assertThat(port.asked()).contains("rollBackLeft earlier");

        port.leftBehind(SampleLeft.halfMoved());
        left.reload();
        left.leave(left.pending().get().getFirst());
        assertThat(port.asked()).contains("leave earlier");
        assertThat(left.pending().get()).isEmpty();
    }

    @Test
    void aDecisionThatFailsIsReportedAndCanBeTakenAgain() {
        port.refusing("the journal is locked");
        left.leave(left.pending().get().getFirst());

        assertThat(left.problem().get().orElseThrow().reason())
                .contains(Reason.of(StepObstacle.SAID, "the journal is locked"));
        assertThat(left.pending().get()).hasSize(1);
        assertThat(left.busy().get()).isFalse();
    }

    @Test
    void anOperationThatAnotherProcessHasEndedGoes() {
        port.leftBehind();

        remote.setNow(SampleDeployment.END);
        moment.goLive();
        moment.pulse(0);

        assertThat(left.pending().get()).isEmpty();
    }
}
