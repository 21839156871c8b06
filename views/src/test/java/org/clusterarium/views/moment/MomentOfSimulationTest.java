package org.clusterarium.views.moment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleSimulation;
import org.clusterarium.views.scene.StepPace;
import org.junit.jupiter.api.Test;

/** The present of a simulation is the user's: its clock follows the window. */
class MomentOfSimulationTest {
    private final SampleSimulation simulation = SampleSimulation.at(SampleDeployment.FAIL);
    private final MomentViewModel moment = new MomentViewModel();

    MomentOfSimulationTest() {
        moment.deployment().set(Optional.of(simulation));
    }

    @Test
    void itsPresentGoesByAtTheSpeedThatIsChosen() {
        moment.play(0.01);
        assertThat(simulation.speed()).isEqualTo(0.01);
        moment.play(SimulationClock.AS_FAST_AS_POSSIBLE);
        assertThat(simulation.speed()).isInfinite();
        assertThat(moment.live().get()).isTrue();
    }

    @Test
    void theMomentMovesOnWhileALargeSimulationIsInALongStep() {
        long start = enlarge();
        long reached = start + 300_000;
        simulation.setNow(reached);

        for (int frame = 0; frame < 20; frame++) {
            long before = moment.timeMicros().get();
            moment.pulse(30_000);
            assertThat(moment.timeMicros().get()).isStrictlyBetween(before, reached);
        }

        moment.togglePlaying();
        moment.pulse(30_000);
        assertThat(moment.timeMicros().get()).as("a pause shows the present").isEqualTo(reached);
    }

    @Test
    void aSmallSimulationIsShownWithoutLag() {
        simulation.setNow(SampleDeployment.COVERED);
        moment.pulse(30_000);

        assertThat(moment.timeMicros().get()).isEqualTo(SampleDeployment.COVERED);
    }

    /** Shows a snapshot of 200 nodes, and returns its time. */
    private long enlarge() {
        DeploymentSnapshot small = moment.snapshot().get();
        NodeStatus status = small.nodes().get(SampleDeployment.HOST01_6381);
        Map<NodeId, NodeStatus> nodes = IntStream.range(0, 200)
                .boxed()
                .collect(Collectors.toMap(number -> new NodeId("%040x".formatted(number)), number -> status));
        long time = SampleDeployment.END + 1;
        simulation
                .journal()
                .append(new DeploymentSnapshot(
                        time, small.topology(), small.hosts(), nodes, small.health(), small.probe()));
        simulation.setNow(time);
        moment.pulse(0);
        return time;
    }

    @Test
    void aPauseStopsItsTimeAndNotOnlyThePicture() {
        moment.play(0.25);
        moment.togglePlaying();
        assertThat(simulation.speed()).isZero();
        assertThat(moment.playing().get()).isFalse();
        assertThat(moment.live().get()).isTrue();

        moment.togglePlaying();
        assertThat(simulation.speed()).isEqualTo(0.25);
    }

    @Test
    void aSimulationWaitsWhileItsPastIsShownAndGoesOnWhereThePastEnds() {
        moment.seek(SampleDeployment.KILL);
        assertThat(simulation.speed()).isZero();
        moment.advance(SimulationClock::step);
        assertThat(simulation.nowMicros()).isEqualTo(SampleDeployment.FAIL);

        moment.play(0.5);
        moment.pulse(1_000_000);
        assertThat(moment.timeMicros().get()).isEqualTo(SampleDeployment.KILL + 500_000);
        assertThat(simulation.speed()).isZero();

        moment.pulse(60_000_000);
        assertThat(moment.live().get()).isTrue();
        assertThat(simulation.speed()).isEqualTo(0.5);
    }

    @Test
    void aStepIsShownAndThenTimeStands() {
        moment.advance(SimulationClock::runToNextEvent);
        moment.pulse(16_000);

        assertThat(moment.timeMicros().get()).isEqualTo(SampleDeployment.FAIL + 1_000_000);
        assertThat(moment.playing().get()).isFalse();
    }

    @Test
    void rightLeadsFromOneExplainedStepToTheNextAndKeepsThePause() {
        long first = SampleDeployment.FAIL + 10;
        long second = first + 10;
        moment.explain((timeline, since) -> List.of(first, second, second + 10));
        simulation.setNow(second + 100);
        moment.pulse(1);
        moment.togglePlaying();

        new TimelineSteps(moment).forward();
        moment.pulse(1);
        moment.pulse(2 * StepPace.PAUSE_MICROS);

        assertThat(moment.explainedStep()).contains(new StepPace.Step(second, 0));
        assertThat(simulation.speed()).isZero();

        moment.togglePlaying();
        new TimelineSteps(moment).forward();
        moment.pulse(1);

        assertThat(moment.timeMicros().get()).isEqualTo(second + 10);
        assertThat(simulation.speed()).isPositive();
    }

    @Test
    void onlyANewSimulationKeepsExplaining() {
        moment.explain((timeline, since) -> List.of());
        moment.deployment().set(Optional.empty());
        moment.deployment().set(Optional.of(SampleSimulation.at(SampleDeployment.KILL)));
        assertThat(moment.explains()).isTrue();

        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.KILL)));
        assertThat(moment.explains()).isFalse();
    }

    @Test
    void aStepInThePastDoesNotCountLaterMomentsAsShown() {
        simulation.setNow(SampleDeployment.END);
        moment.seek(SampleDeployment.FAIL + 1);
        assertThat(moment.hasYetToShow(SampleDeployment.COVERED)).isTrue();

        moment.seek(SampleDeployment.COVERED);
        moment.seek(SampleDeployment.KILL);
        assertThat(moment.hasYetToShow(SampleDeployment.COVERED)).isFalse();
    }
}
