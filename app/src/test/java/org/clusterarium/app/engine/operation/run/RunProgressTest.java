package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class RunProgressTest {
    private static final int ALL = 10;

    private OperationState state = state(ALL);
    private final List<OperationListener.Progress> told = new ArrayList<>();
    private long nanos;
    private final RunProgress progress = new RunProgress(() -> state, told::add, () -> nanos);

    @Test
    void legsThatFollowEachOtherByThemselvesAreReportedAsOne() {
        attempt(4, 0, 100);
        progress.carryOver();
        attempt(6, 4, 50);
        assertThat(told).extracting(OperationListener.Progress::slots).containsExactly(4, 10);
        assertThat(told).extracting(OperationListener.Progress::foundSlots).containsExactly(0, 0);
        assertThat(told).extracting(OperationListener.Progress::keys).containsExactly(100L, 150L);
        assertThat(now().movedKeys()).isEqualTo(150);
    }

    @Test
    void keysThatServersHaveMovedAcrossAFailoverAreNotCounted() {
        progress.movesWith(move -> MoveDriver.MIGRATESLOTS);
        attempt(4, 0, 100);
        assertThat(now().movedKeys()).isEqualTo(100);

        progress.carryOver();
        attempt(6, 4, 50);
        assertThat(now().movedKeys()).as("0 stands for unknown").isZero();

        progress.movesWith(move -> MoveDriver.SETSLOT);
        assertThat(now().movedKeys()).as("the dead source has no known method").isZero();
    }

    @Test
    void slotsThatAFailedAttemptHasMovedUnseenAreCounted() {
        attempt(4, 1, 100);
        progress.carryOver();
        attempt(3, 7, 50);
        assertThat(told.getLast().slots()).isEqualTo(9);
        assertThat(told.getLast().foundSlots()).isEqualTo(1);
    }

    @Test
    void aLegThatAPersonAskedForIsReportedByItself() {
        attempt(4, 0, 100);
        progress.carryOver();
        progress.resetCarryOver();
        attempt(6, 4, 50);
        assertThat(told).extracting(OperationListener.Progress::slots).containsExactly(4, 6);
        assertThat(now().movedKeys()).as("of the whole operation").isEqualTo(150);
    }

    @Test
    void keysOfAnEarlierLegAreNotCountedAgainForALegWithoutProgress() {
        attempt(4, 0, 100);
        progress.attemptStarted();
        progress.attemptEnded();
        assertThat(now().movedKeys()).isEqualTo(100);
    }

    @Test
    void theReasonForWaitingIsReportedOnce() {
        Optional<Reason> successor = Optional.of(Reason.of(StepObstacle.HEIR_MISSING, id(1)));
        progress.awaits(successor);
        assertThat(told).as("nothing has begun").isEmpty();
        attempt(4, 0, 100);
        progress.awaits(successor);
        progress.awaits(successor);
        progress.awaits(Optional.empty());
        assertThat(told)
                .extracting(OperationListener.Progress::awaited)
                .containsExactly(Optional.empty(), successor, Optional.empty());
    }

    @Test
    void aMoveThatStandsStillSaysSoAndEstimatesNoEnd() {
        progress.attemptStarted();
        nanos += TimeUnit.SECONDS.toNanos(8);
        report(4, 0, 100);
        nanos += TimeUnit.SECONDS.toNanos(4);
        assertThat(now().remainingMillis()).hasValue(8_000);

        report(4, 0, 100);
        nanos += TimeUnit.SECONDS.toNanos(2);
        assertThat(now().remainingMillis()).isEmpty();
        assertThat(now().awaited()).contains(Reason.of(StepObstacle.NOTHING_MOVES));

        report(4, 0, 101);
        assertThat(now().awaited()).isEmpty();
    }

    @Test
    void theTimeOfAStallDoesNotLengthenTheEstimate() {
        progress.attemptStarted();
        nanos += TimeUnit.SECONDS.toNanos(2);
        report(2, 0, 100);
        nanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(now().remainingMillis()).isEmpty();
        report(3, 0, 150);
        nanos += TimeUnit.SECONDS.toNanos(2);
        report(5, 0, 250);

        assertThat(now().remainingMillis()).hasValue(5_000);
    }

    @Test
    void aMoveCanStandStillBeforeItsFirstSlot() {
        progress.attemptStarted();
        report(0, 0, 0);
        nanos += TimeUnit.SECONDS.toNanos(30);
        state = state.after(new OperationEvent.Begun(0));
        report(0, 0, 0);
        assertThat(now().awaited()).isEmpty();

        nanos += TimeUnit.SECONDS.toNanos(6);
        assertThat(now().awaited()).contains(Reason.of(StepObstacle.NOTHING_MOVES));
    }

    @Test
    void aLastSlotThatTakesLongerThanTheEstimateEndsIt() {
        progress.attemptStarted();
        report(9, 0, 100);
        nanos += TimeUnit.SECONDS.toNanos(3);
        report(9, 0, 50_000);

        assertThat(now().remainingMillis()).isEmpty();
        assertThat(now().awaited()).isEmpty();
    }

    @Test
    void earlierStepsAndAnEarlierPaceDoNotCountForTheEstimate() {
        progress.attemptStarted();
        nanos += TimeUnit.SECONDS.toNanos(30);
        report(0, 0, 0);
        nanos += TimeUnit.SECONDS.toNanos(4);
        report(2, 0, 20);
        assertThat(now().remainingMillis()).hasValue(16_000);

        progress.paceChanged();
        assertThat(now().remainingMillis()).isEmpty();
        nanos += TimeUnit.SECONDS.toNanos(1);
        report(6, 0, 60);
        assertThat(now().remainingMillis()).hasValue(1_000);
    }

    private void attempt(int slots, int found, long keys) {
        progress.attemptStarted();
        report(slots, found, keys);
        progress.attemptEnded();
    }

    private void report(int slots, int found, long keys) {
        progress.progressed(new OperationListener.Progress(
                state,
                slots,
                found,
                ALL,
                Map.of(0, slots + found),
                new OperationListener.Keys(keys, 0, 0, false),
                0,
                false,
                Optional.empty()));
    }

    private OperationProgress now() {
        return progress.at(OperationPace.FULL, Optional.empty());
    }

    private static OperationState state(int slots) {
        ClusterTopology now =
                ClusterNodesParser.parse(line(1, "myself,master", "0-16383") + "\n" + line(2, "master", ""));
        return OperationState.of(OperationJournals.prepare(
                ReshardPlanner.plan(ClusterPicture.of(now), new ReshardRequest.Number(id(2), slots, List.of())),
                now,
                ALL));
    }

    private static NodeId id(int number) {
        return new NodeId(Integer.toString(number).repeat(NodeId.LENGTH));
    }

    private static String line(int node, String flags, String slots) {
        return id(node) + " 127.0.0.1:700" + node + "@1700" + node + " " + flags + " - 0 0 " + node + " connected "
                + slots;
    }

    @Test
    void aSlowStartGivesNoEstimateUntilItHasLasted() {
        progress.attemptStarted();
        nanos += TimeUnit.SECONDS.toNanos(6);
        state = state(4_096);
        report(50, 0, 882);
        assertThat(now().remainingMillis()).isEmpty();

        nanos += TimeUnit.SECONDS.toNanos(26);
        report(256, 0, 4_000);
        assertThat(now().remainingMillis()).hasValue(480_000);
    }

    @Test
    void theTimeLeftFallsWhileAWaveIsUnderWay() {
        progress.attemptStarted();
        nanos += TimeUnit.SECONDS.toNanos(2);
        report(2, 0, 10);
        assertThat(now().remainingMillis()).hasValue(8_000);

        nanos += TimeUnit.SECONDS.toNanos(2);
        report(2, 0, 20);
        assertThat(now().remainingMillis()).hasValue(6_000);

        nanos += TimeUnit.SECONDS.toNanos(1);
        assertThat(now().remainingMillis())
                .as("this wave is not like the first")
                .isEmpty();
    }
}
