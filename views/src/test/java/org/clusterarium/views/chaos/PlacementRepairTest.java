package org.clusterarium.views.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.Test;

class PlacementRepairTest {
    private final SampleOperations port = new SampleOperations();
    private final SampleDeployment lab = new SampleDeployment(SampleDeployment.END).offering(port);
    private final MomentViewModel moment = new MomentViewModel();

    @Test
    void noOtherPlanBeginsWhileAResumedMoveIsPrepared() {
        moment.deployment().set(Optional.of(lab));
        ClusterPicture picture = ClusterPicture.of(moment.snapshot().get().topology());
        port.start(
                ReshardPlanner.plan(
                        picture, new ReshardPlanner.ReshardRequest.Number(SampleDeployment.HOST01_6381, 10, List.of())),
                OperationPace.FULL);
        port.happens(new OperationEvent.Begun(0), new OperationEvent.Failed(0, Reason.of(MoveObstacle.MOVE_TOO_SLOW)));
        new PlacementRepair(moment, Runnable::run, failure -> {}).begin();

        pollAt(1);
        pollAt(20);
        assertThat(port.asked()).endsWith("resume");

        port.refuses(Reason.of(StepObstacle.HEIR_NOT_READY));
        pollAt(21);
        assertThat(port.asked()).endsWith("resume", "survey []");
    }

    private void pollAt(int second) {
        long micros = SampleDeployment.END + second * 1_000_000L;
        DeploymentSnapshot poll = Records.withFirst(moment.snapshot().get(), micros);
        ((RecordedTimeline) lab.timeline()).append(poll);
        lab.setNow(micros);
        moment.pulse(1_000_000);
    }
}
