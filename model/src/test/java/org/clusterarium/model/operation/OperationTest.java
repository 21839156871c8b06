package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.model.plan.Clusters.id;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.clusterarium.model.Seeds;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationJournal.JournalEntry;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RebalancePlanner;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.plan.UndoPlanner;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class OperationTest {
    private static final Reason FULL = Reason.of(StepObstacle.SAID, "OOM target full");
    private static final ClusterTopology BEFORE = Clusters.fresh(3, 1, 1);
    private static final MoveConcurrency RUNNER = new MoveConcurrency(4, 16);

    @Test
    void movesAreCutAndRunBesideEachOtherWithoutMeeting() {
        Operation operation = rebalance();
        assertThat(operation.steps()).hasSize(3 * 11 + 1);
        assertThat(operation.steps()).last().matches(step -> step.stage() == 1);
        OperationState state = OperationState.of(operation);
        assertThat(state.phase()).isEqualTo(OperationPhase.READY);
        assertThat(state.ready(MoveConcurrency.DISJOINT))
                .describedAs("all go to one target")
                .hasSize(1);
        List<OperationStep> three = state.ready(new MoveConcurrency(1, 3));
        assertThat(three).hasSize(3);
        assertThat(three.stream()
                        .map(step -> step.move().orElseThrow().source())
                        .distinct())
                .hasSize(3);
    }

    @Test
    void slotsThatGoThereAndBackAndThereAgainDoSoInOrder() {
        PlanStep there = new PlanStep.MoveSlots(new SlotMove(id(0), id(1), SlotSet.of(new SlotRange(0, 9))));
        PlanStep back = new PlanStep.MoveSlots(new SlotMove(id(1), id(0), SlotSet.of(new SlotRange(5, 5))));
        Plan plan = new Plan(PlanKind.UNDO, DeploymentIdentity.of(BEFORE), List.of(), List.of(there, back, there));
        OperationState state = OperationState.of(Operation.prepare("back", plan, BEFORE, 100));
        for (int step = 0; step < plan.steps().size(); step++) {
            assertThat(state.ready(RUNNER))
                    .extracting(OperationStep::number)
                    .as("a source may have several steps under way")
                    .containsExactly(step);
            state = state.after(new OperationEvent.Begun(step));
            assertThat(state.ready(RUNNER)).isEmpty();
            state = state.after(new OperationEvent.Done(step));
        }
    }

    /** Any sequence of permitted events, read back from the journal. */
    @Test
    void theJournalGivesTheSameStateAndStepsNeverOverlap() {
        Seeds.each(150, random -> {
            int events = random.nextInt(1, 151);
            Operation operation = rebalance();
            MoveConcurrency lanes = new MoveConcurrency(1, 1 + random.nextInt(3));
            OperationState state = OperationState.of(operation);
            StringBuilder text = new StringBuilder();
            OperationJournal.writeHeader(operation, text);
            List<JournalEntry> entries = new ArrayList<>();
            for (int i = 0; i < events && state.phase() != OperationPhase.DONE; i++) {
                OperationEvent event = event(state, lanes, random);
                state = state.after(event);
                JournalEntry entry = new JournalEntry(1_000 + i, event);
                OperationJournal.write(entry, text);
                entries.add(entry);
                assertNoNodeIsOverloaded(state, lanes);
            }
            OperationJournal journal = OperationJournal.read(new StringReader(text.toString()));
            assertThat(journal.entries()).isEqualTo(entries);
            assertThat(journal.torn()).isFalse();
            assertThat(journal.operation().plan()).isEqualTo(operation.plan());
            assertThat(journal.operation().steps()).isEqualTo(operation.steps());
            assertThat(UndoPlanner.undo(
                            journal.operation().plan(), journal.operation().before()))
                    .isEqualTo(UndoPlanner.undo(operation.plan(), operation.before()));
            assertThat(journal.state().phase()).isEqualTo(state.phase());
            String torn = text.substring(0, text.length() - 1 - random.nextInt(3));
            OperationJournal cut = OperationJournal.read(new StringReader(torn));
            assertThat(cut.torn()).isTrue();
            assertThat(cut.entries()).isEqualTo(entries.subList(0, entries.size() - 1));
        });
    }

    @Test
    void aJournalThatLiesIsRefused() throws IOException {
        StringBuilder header = new StringBuilder();
        OperationJournal.writeHeader(rebalance(), header);
        for (String line : List.of(
                "timeMillis: 5 event: done step: 0",
                "timeMillis: 5 event: begun step: 99",
                "timeMillis: 5 event: began step: 0",
                "timeMillis: x event: begun step: 0",
                "timeMillis: 5 event: begun",
                "timeMillis: 5 event: pause step: 3",
                "timeMillis: 5 event: begun step: 0\ntimeMillis: 6 event: begun step: 0")) {
            assertThatExceptionOfType(MalformedTextException.class)
                    .isThrownBy(() -> OperationJournal.read(new StringReader(header + line + "\n")))
                    .withMessageContaining("Journal, line ");
        }
        assertThatExceptionOfType(MalformedTextException.class)
                .isThrownBy(() -> OperationJournal.read(new StringReader(header.substring(0, header.length() / 2))));
    }

    @Test
    void pauseCancelFailureAndResumeLeadWhereTheySay() {
        OperationState begun = OperationState.of(rebalance()).after(new OperationEvent.Begun(0));
        OperationState pausing = begun.after(new OperationEvent.Pause());
        assertThat(pausing.phase()).isEqualTo(OperationPhase.PAUSING);
        assertThat(pausing.ready(MoveConcurrency.DISJOINT)).isEmpty();
        OperationState paused = pausing.after(new OperationEvent.Stopped(0));
        assertThat(paused.phase()).isEqualTo(OperationPhase.PAUSED);
        OperationState resumed = paused.after(new OperationEvent.Resume());
        assertThat(resumed.ready(MoveConcurrency.DISJOINT))
                .extracting(OperationStep::number)
                .containsExactly(0);
        OperationState failed = begun.after(new OperationEvent.Failed(0, FULL));
        assertThat(failed.phase()).isEqualTo(OperationPhase.FAILED);
        assertThat(failed.reason(0)).contains(FULL);
        assertThat(failed.ready(MoveConcurrency.DISJOINT)).isEmpty();
        assertThat(failed.after(new OperationEvent.Resume()).ready(MoveConcurrency.DISJOINT))
                .extracting(OperationStep::number)
                .containsExactly(0);
        assertThat(begun.after(new OperationEvent.Cancel()).phase()).isEqualTo(OperationPhase.CANCELLING);
        assertThat(begun.after(new OperationEvent.Cancel())
                        .after(new OperationEvent.Done(0))
                        .phase())
                .isEqualTo(OperationPhase.CANCELLED);
        OperationState dead = begun.after(new OperationEvent.Interrupted());
        assertThat(dead.phase()).isEqualTo(OperationPhase.INTERRUPTED);
        assertThat(dead.status(0)).isEqualTo(StepStatus.INTERRUPTED);
        assertThatIllegalStateException().isThrownBy(() -> begun.after(new OperationEvent.Begun(0)));
        assertThatIllegalStateException().isThrownBy(() -> dead.after(new OperationEvent.Done(0)));
    }

    @Test
    void afterACrashTheClusterSaysWhatEachStepNeeds() {
        SlotMove move = new SlotMove(id(0), id(3), SlotSet.of(new SlotRange(0, 5)));
        Plan plan = plan(new PlanStep.MoveSlots(move), new PlanStep.AwaitAgreement(7));
        Operation operation = Operation.prepare("crash", plan, BEFORE, 6);
        OperationState dead =
                OperationState.of(operation).after(new OperationEvent.Begun(0)).after(new OperationEvent.Interrupted());
        // slots 0 and 1 arrived, 2 was told to the target only, 3 is open on both, 4 on the target
        SlotSet arrived = SlotSet.of(new SlotRange(0, 1));
        SlotSet told = SlotSet.of(new SlotRange(0, 2));
        ClusterTopology now = Clusters.change(
                BEFORE,
                id(0),
                node -> node.withSlots(node.slots().minus(arrived))
                        .withOpenSlots(List.of(
                                new OpenSlot(2, OpenSlot.Direction.MIGRATING, id(3)),
                                new OpenSlot(3, OpenSlot.Direction.MIGRATING, id(3)))));
        now = Clusters.change(
                now,
                id(3),
                node -> node.withSlots(told)
                        .withOpenSlots(List.of(
                                new OpenSlot(3, OpenSlot.Direction.IMPORTING, id(0)),
                                new OpenSlot(4, OpenSlot.Direction.IMPORTING, id(0)))));
        Recovery recovery = RecoveryAdvisor.advise(dead, views(now));
        assertThat(recovery.canResume()).isTrue();
        assertThat(recovery.steps().get(0).verdict()).isEqualTo(StepAdvice.Verdict.TO_COMPLETE);
        assertThat(recovery.steps().get(0).resumeAs())
                .isEqualTo(new PlanStep.MoveSlots(new SlotMove(id(0), id(3), SlotSet.of(new SlotRange(2, 5)))));
        assertThat(recovery.rollBack().steps().subList(0, 2))
                .containsExactly(
                        new PlanStep.MoveSlots(new SlotMove(id(0), id(3), SlotSet.of(new SlotRange(2, 4)))),
                        new PlanStep.MoveSlots(new SlotMove(id(3), id(0), SlotSet.of(new SlotRange(0, 4)))));
        assertThat(recovery.left()).hasSize(1).allMatch(left -> left.text().contains("is unfinished"));
    }

    @Test
    void theSuccessorOfADeadNodeCarriesOn() {
        SlotMove move = new SlotMove(id(0), id(1), SlotSet.of(new SlotRange(0, 5)));
        Operation operation = Operation.prepare("failover", plan(new PlanStep.MoveSlots(move)), BEFORE, 6);
        OperationState dead =
                OperationState.of(operation).after(new OperationEvent.Begun(0)).after(new OperationEvent.Interrupted());
        Plan failover =
                FailoverPlanner.plan(ClusterPicture.of(BEFORE), new FailoverRequest(id(0), Optional.empty(), false));
        ClusterTopology now = Clusters.failed(Projection.after(BEFORE, failover), id(0));
        assertThat(RecoveryAdvisor.advise(dead, views(now)).steps().get(0).resumeAs())
                .isEqualTo(new PlanStep.MoveSlots(new SlotMove(id(4), id(1), move.slots())));
        ClusterTopology noHeir = Clusters.failed(BEFORE, id(1));
        Recovery blocked = RecoveryAdvisor.advise(dead, views(noHeir));
        assertThat(blocked.canResume()).isFalse();
        assertThat(blocked.steps().get(0).reason())
                .hasValueSatisfying(why -> assertThat(why.text()).contains("no replica has replaced it"));
        assertThat(blocked.left()).as("leaving it does harm").isNotEmpty();
        assertThatThrownBy(blocked::requireRollBack).hasMessageContaining("There is no way back yet");
    }

    /** Both ends failed over, and neither successor knows which slots were open. */
    @Test
    void keysThatArrivedBeforeTheMarksWereLostComeHome() {
        SlotMove move = new SlotMove(id(0), id(1), SlotSet.of(new SlotRange(0, 5)));
        Operation operation = Operation.prepare("marks", plan(new PlanStep.MoveSlots(move)), BEFORE, 3);
        OperationState dead =
                OperationState.of(operation).after(new OperationEvent.Begun(0)).after(new OperationEvent.Interrupted());
        Plan failover =
                FailoverPlanner.plan(ClusterPicture.of(BEFORE), new FailoverRequest(id(1), Optional.empty(), false));
        Recovery recovery =
                RecoveryAdvisor.advise(dead, views(Clusters.failed(Projection.after(BEFORE, failover), id(1))));
        SlotSet begun = SlotSet.of(new SlotRange(0, 2));
        assertThat(recovery.rollBack().steps()).containsExactly(new PlanStep.MoveKeys(id(5), id(0), begun));
        assertThat(recovery.left()).extracting(Reason::what).containsExactly(Leftover.KEYS_LEFT);
        assertThat(RecoveryAdvisor.advise(dead, views(BEFORE)).rollBack().steps())
                .as("masters that never ceased to be masters know their marks")
                .isEmpty();
    }

    @Test
    void aTargetThatRefusesWritesDoesNotKeepItsSlotsOpen() {
        SlotSet slots = SlotSet.of(new SlotRange(0, 5));
        Plan plan = plan(new PlanStep.MoveSlots(new SlotMove(id(0), id(3), slots)));
        OpenSlot open = new OpenSlot(2, OpenSlot.Direction.MIGRATING, id(3));
        ClusterTopology now = Clusters.change(BEFORE, id(0), node -> node.withOpenSlots(List.of(open)));
        for (String refusal : List.of(
                "OOM command not allowed",
                "NOREPLICAS Not enough",
                "MISCONF Redis is",
                "ERR DUMP payload version or checksum are wrong",
                "ERR Bad data format",
                "ERR unknown command",
                "NOPERM this user",
                "BUSYKEY Target key name")) {
            OperationState failed = OperationState.of(Operation.prepare("refused", plan, BEFORE, 6))
                    .after(new OperationEvent.Begun(0))
                    .after(new OperationEvent.Failed(
                            0, Reason.of(StepObstacle.SAID, "ERR Target instance replied with error: " + refusal)));
            assertThat(RecoveryAdvisor.advise(failed, views(now)).rollBack().steps())
                    .as(refusal)
                    .startsWith(new PlanStep.CloseSlots(id(0), SlotSet.of(new SlotRange(2, 2))))
                    .noneMatch(PlanStep.MoveSlots.class::isInstance);
        }
    }

    /** Taken for done, the masters would never have come back. */
    @Test
    void aMaintenanceInterruptedAtItsFirstFailoverStillHasToFailBack() {
        Plan plan = MaintenancePlanner.plan(ClusterPicture.of(BEFORE), List.of("10.0.0.0"), true);
        OperationState dead = OperationState.of(Operation.prepare("id", plan, BEFORE, 64))
                .after(new OperationEvent.Begun(0))
                .after(new OperationEvent.Interrupted());
        assertThat(RecoveryAdvisor.advise(dead, views(BEFORE)).steps())
                .noneMatch(step -> step.verdict() == StepAdvice.Verdict.ALREADY_DONE);
    }

    /** Those that are worked on are away, and the operation waits for them before it needs them. */
    @Test
    void aMaintenanceGoesOnThoughANodeIsStillAway() {
        Plan plan = MaintenancePlanner.plan(ClusterPicture.of(BEFORE), List.of("10.0.0.0"), true);
        OperationState atWork = OperationState.of(Operation.prepare("id", plan, BEFORE, 64));
        ClusterTopology now = BEFORE;
        for (int step = 0; !(plan.steps().get(step) instanceof PlanStep.AwaitReturn); step++) {
            atWork = atWork.after(new OperationEvent.Begun(step)).after(new OperationEvent.Done(step));
            now = Projection.after(now, plan, List.of(plan.steps().get(step)));
        }
        assertThat(now.node(id(0)).orElseThrow().isMaster()).isFalse();
        Recovery recovery = RecoveryAdvisor.advise(atWork, views(Clusters.failed(now, id(0))));
        assertThat(recovery.canResume()).as(recovery.steps().toString()).isTrue();
        assertThat(recovery.steps())
                .extracting(StepAdvice::step)
                .extracting(OperationStep::step)
                .anyMatch(step ->
                        step instanceof PlanStep.Failover back && back.replica().equals(id(0)));
    }

    @Test
    void stepsThatTheClusterShowsDoneAreNotDoneAgain() {
        Plan plan = plan(new PlanStep.Replicate(id(4), id(1)), new PlanStep.Forget(id(6), List.of(id(0))));
        Operation operation = Operation.prepare("members", plan, BEFORE, 6);
        OperationState dead =
                OperationState.of(operation).after(new OperationEvent.Begun(0)).after(new OperationEvent.Interrupted());
        ClusterTopology replicated = Clusters.change(BEFORE, id(4), node -> node.asReplicaOf(id(1)));
        Recovery recovery = RecoveryAdvisor.advise(dead, views(replicated));
        assertThat(recovery.steps())
                .extracting(StepAdvice::verdict)
                .containsExactly(StepAdvice.Verdict.ALREADY_DONE, StepAdvice.Verdict.TO_DO);
        assertThat(recovery.rollBack().steps()).contains(new PlanStep.Replicate(id(4), id(0)));
    }

    @Test
    void theDriverIsWhatBothEndsKnowAndItsCommandsGoWhereTheyBelong() {
        assertThat(MoveDriver.choose(Set.of("MIGRATION"), Set.of("MIGRATION"))).isEqualTo(MoveDriver.CLUSTER_MIGRATION);
        assertThat(MoveDriver.choose(Set.of("MIGRATESLOTS"), Set.of("MIGRATESLOTS", "X")))
                .isEqualTo(MoveDriver.MIGRATESLOTS);
        assertThat(MoveDriver.choose(Set.of("MIGRATION"), Set.of("MIGRATESLOTS")))
                .isEqualTo(MoveDriver.SETSLOT);
        SlotMove move = new SlotMove(id(0), id(1), SlotSet.of(new SlotRange(0, 10), new SlotRange(20, 20)));
        AtomicMove pull = new AtomicMove(MoveDriver.CLUSTER_MIGRATION, move);
        AtomicMove push = new AtomicMove(MoveDriver.MIGRATESLOTS, move);
        assertThat(pull.node()).isEqualTo(id(1));
        assertThat(push.node()).isEqualTo(id(0));
        assertThat(words(pull.start())).isEqualTo("CLUSTER MIGRATION IMPORT 0 10 20 20");
        assertThat(words(push.start())).isEqualTo("CLUSTER MIGRATESLOTS SLOTSRANGE 0 10 20 20 NODE " + id(1));
        assertThat(pull.otherNode()).isEqualTo(id(0));
        assertThat(words(pull.poll())).isEqualTo("CLUSTER MIGRATION STATUS ALL");
        assertThat(words(pull.cancel("t1"))).isEqualTo("CLUSTER MIGRATION CANCEL ID t1");
        assertThat(words(push.cancel("t1"))).isEqualTo("CLUSTER CANCELSLOTMIGRATIONS");
    }

    private static String words(NodeCommand command) {
        return String.join(
                " ",
                command.arguments().stream()
                        .map(word -> new String(word, java.nio.charset.StandardCharsets.UTF_8))
                        .toList());
    }

    private static void assertNoNodeIsOverloaded(OperationState state, MoveConcurrency lanes) {
        List<SlotMove> moves = state.steps(StepStatus.BEGUN).stream()
                .flatMap(step -> step.move().stream())
                .toList();
        Set<NodeId> sources = new TreeSet<>();
        moves.forEach(move -> assertThat(sources.add(move.source())).isTrue());
        assertThat(moves.stream().filter(move -> move.target().equals(id(3))).count())
                .isLessThanOrEqualTo(lanes.perTarget());
    }

    private static OperationEvent event(OperationState state, MoveConcurrency lanes, SplittableRandom random) {
        List<OperationStep> ready = state.ready(lanes);
        List<OperationStep> underWay = state.steps(StepStatus.BEGUN);
        int dice = random.nextInt(100);
        if (dice < 2) {
            return new OperationEvent.Interrupted();
        }
        if (dice < 5) {
            return new OperationEvent.Pause();
        }
        if (!underWay.isEmpty() && (ready.isEmpty() || random.nextBoolean())) {
            int step = underWay.get(random.nextInt(underWay.size())).number();
            return dice < 12
                    ? new OperationEvent.Failed(
                            step, Reason.of(StepObstacle.SAID, "a reason with\nline ends % and more"))
                    : dice < 20 ? new OperationEvent.Stopped(step) : new OperationEvent.Done(step);
        }
        return ready.isEmpty()
                ? new OperationEvent.Resume()
                : new OperationEvent.Begun(ready.get(0).number());
    }

    private static Operation rebalance() {
        Plan plan = RebalancePlanner.plan(ClusterPicture.of(BEFORE), RebalanceRequest.bySlots());
        return Operation.prepare("rebalance 1", plan, BEFORE, 128);
    }

    private static Plan plan(PlanStep... steps) {
        Plan base = RebalancePlanner.plan(ClusterPicture.of(BEFORE), RebalanceRequest.bySlots());
        return new Plan(base.kind(), base.madeFor(), base.nodes(), List.of(steps));
    }

    private static List<NodeView> views(ClusterTopology topology) {
        return topology.nodes().stream()
                .filter(ClusterNode::isUsable)
                .map(node -> new NodeView(node.id(), topology))
                .toList();
    }

    @Test
    void onlyAMaintenanceThatLeavesOtherMastersHasSomethingToUndo() {
        for (boolean failsBack : List.of(true, false)) {
            Plan plan = MaintenancePlanner.plan(ClusterPicture.of(BEFORE), List.of("10.0.0.0"), failsBack);

            assertThat(UndoPlanner.undo(plan, BEFORE).plan().isEmpty()).isEqualTo(failsBack);
        }
    }
}
