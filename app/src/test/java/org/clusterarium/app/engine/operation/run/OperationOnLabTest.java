package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.clusterarium.app.engine.connect.DataSource;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.app.engine.monitor.lab.SimulatedSession;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.operation.Rollbacks;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of a DBA, on the Java nodes of a lab, real or simulated, while the probe writes. */
class OperationOnLabTest {
    private static final LabOptions QUICK = new LabOptions(3, 3, 1, 0, 5_000);
    private static final int NEW_SLOTS = 300;

    private final AtomicBoolean killed = new AtomicBoolean();

    @Test
    void aNewNodeJoinsTakesSlotsAndLeaves() throws LabStartException {
        try (LabSession session = LabSession.start("test", QUICK, Optional.of(OperationOnLabTest::work))) {
            NodeAddress left = joinAndLeave(session.cluster());
            Await.until("no boot can bring it back", () -> !session.addresses().contains(left));
        }
    }

    /** On a busy machine, a node can get no processor time or wait for the disk for so long. */
    @Test
    void aMoveSurvivesATargetThatStallsForSomeSeconds() throws LabStartException {
        LabOptions patient = new LabOptions(3, 3, 0, 0, 30_000);
        try (LabSession session = LabSession.start("test", patient, Optional.of(OperationOnLabTest::work))) {
            Deployment lab = session.cluster();
            Operations operations = lab.operations().orElseThrow();
            NodeId target = picture(operations).topology().masters().getFirst().id();
            done(operations.start(reshard(operations, 200), new OperationPace(0, 50)));
            Await.until("some have moved", () -> well(operations).doneSlots() > 0);

            done(lab.lab().orElseThrow().inject(new Fault.PauseNode(target)));
            long stalledMicros = lab.nowMicros();
            Await.until("it has stalled for long", () -> lab.nowMicros() > stalledMicros + 3_500_000);
            done(lab.lab().orElseThrow().inject(new Fault.ResumeNode(target)));
            operations.setPace(OperationPace.FULL);

            awaitDone(operations);
        }
    }

    @Test
    void theSameInASimulation() {
        VirtualLab.Options six = new VirtualLab.Options("test", LabOptions.DEFAULT, 11);
        try (SimulatedSession session = SimulatedSession.start(six, OperationOnLabTest::work)) {
            joinAndLeave(done(session.lab()));
        }
    }

    @Test
    void aPaceOfSlotsHoldsMovesBackUntilFullSpeedIsChosen() {
        VirtualLab.Options six = new VirtualLab.Options("test", LabOptions.DEFAULT, 15);
        try (SimulatedSession session = SimulatedSession.start(six, OperationOnLabTest::work)) {
            Operations operations = done(session.lab()).operations().orElseThrow();

            done(operations.start(reshard(operations, 200), new OperationPace(0, 2)));
            Await.until("some have moved", () -> well(operations).doneSlots() >= 3);

            assertThat(well(operations).doneSlots())
                    .as("the one step is held back")
                    .isLessThan(200);
            operations.setPace(OperationPace.FULL);
            awaitDone(operations);
            assertThat(state(operations).operation().steps())
                    .as("the slow pace has left no small steps")
                    .filteredOn(step -> step.move().isPresent())
                    .hasSize(1);
            assertThat(state(operations).wasPaced()).isTrue();
        }
    }

    @Test
    void anotherPlanTakesThePlaceOfOneThatHasFailed() {
        VirtualLab.Options six = new VirtualLab.Options("test", LabOptions.DEFAULT, 16);
        DataSource broken = (node, sink) -> {
            sink.write(new byte[] {1, 2, 3});
            return 3;
        };
        try (SimulatedSession session = SimulatedSession.start(
                six,
                place -> work(
                        place, broken, place.guide().ownFolder().orElseThrow().resolve("backups")))) {
            Operations operations = done(session.lab()).operations().orElseThrow();
            done(operations.start(BackupPlanner.plan(picture(operations), false), OperationPace.FULL));
            Await.until(
                    "it fails", () -> operations.current().orElseThrow().state().phase() == OperationPhase.FAILED);

            run(operations, reshard(operations, 10));

            assertThat(done(operations.unfinished())).isEmpty();
        }
    }

    /** With a replica, the move goes on by itself at the successor. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMoveWhoseTargetWasAwayIsCheckedAgain(int replicas) {
        VirtualLab.Options three = new VirtualLab.Options("test", new LabOptions(3, 3, replicas, 7_000, 1_000), 17);
        try (SimulatedSession session = SimulatedSession.start(three, OperationOnLabTest::work)) {
            VirtualLab lab = done(session.lab());
            Operations operations = lab.operations().orElseThrow();
            NodeId target = picture(operations).topology().masters().getFirst().id();
            done(operations.start(reshard(operations, 200), new OperationPace(0, 10)));
            Await.until("some have moved", () -> well(operations).doneSlots() > 0);
            done(lab.inject(new Fault.KillNode(target)));
            operations.setPace(OperationPace.FULL);
            if (replicas == 0) {
                Await.until("it fails", () -> state(operations).phase() == OperationPhase.FAILED);
                assertThat(state(operations).result().unverifiedReasons()).isNotEmpty();
                ClusterSurvey seen = done(operations.inspection().survey(Set.of()));
                assertThatThrownBy(() -> Rollbacks.plan(
                                state(operations),
                                seen.picture(),
                                seen.observation().views(),
                                true))
                        .hasMessageContaining("does not answer");
                done(lab.inject(new Fault.BootNode(target)));
                Await.until(
                        "it is back", () -> lab.latest().health().coveredSlots().equals(SlotSet.ALL));
                operations.resume();
            }
            Await.until("it is done", () -> state(operations).phase() == OperationPhase.DONE);

            assertThat(state(operations).result().unverifiedReasons()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHalfMovedSlotIsServedAfterAFailoverLongBeforeItsTurn(boolean killsSource) {
        VirtualLab.Options six = new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7_000, 1_000), 18);
        try (SimulatedSession session = SimulatedSession.start(six, OperationOnLabTest::work)) {
            VirtualLab lab = done(session.lab());
            Operations operations = lab.operations().orElseThrow();
            ClusterTopology before = picture(operations).topology();
            ClusterNode target = before.masters().get(0);
            ClusterNode source = before.masters().get(1);
            Plan plan = reshard(operations, 1_000);
            int slot = plan.movedSlots().ranges().getLast().last();
            done(operations.start(plan, new OperationPace(0, 2)));
            Await.until("some have moved", () -> well(operations).doneSlots() > 0);
            send(
                    lab,
                    target,
                    "CLUSTER",
                    "SETSLOT",
                    "" + slot,
                    "IMPORTING",
                    source.id().value());
            send(
                    lab,
                    source,
                    "CLUSTER",
                    "SETSLOT",
                    "" + slot,
                    "MIGRATING",
                    target.id().value());

            NodeId killed = (killsSource ? source : target).id();
            done(lab.inject(new Fault.KillNode(killed)));

            ClusterNode successor = before.replicasOf(killed).getFirst();
            String redirect = "ASK " + slot + " "
                    + (killsSource ? target : successor).address().hostAndPort();
            Await.until(
                    "clients are sent to the moved keys",
                    () -> send(lab, killsSource ? successor : source, "GET", HashTags.of(slot))
                            .complaint()
                            .equals(redirect));
            assertThat(operations.current().orElseThrow().doneSlots()).isLessThan(500);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancelledMoveWhoseSourceHasDiedCanBeUndoneOrFixed(boolean undoes) {
        VirtualLab.Options six = new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7_000, 1_000), 19);
        try (SimulatedSession session = SimulatedSession.start(six, OperationOnLabTest::work)) {
            VirtualLab lab = done(session.lab());
            Operations operations = lab.operations().orElseThrow();
            ClusterTopology before = picture(operations).topology();
            ClusterNode target = before.masters().get(0);
            ClusterNode source = before.masters().get(1);
            ClusterNode successor = before.replicasOf(source.id()).getFirst();
            Plan plan = reshard(operations, 1_000);
            done(operations.start(plan, new OperationPace(0, 2)));
            Await.until("some have moved", () -> well(operations).doneSlots() > 0);
            operations.cancel();
            Await.until("it has ended", () -> state(operations).phase() == OperationPhase.CANCELLED);
            int slot = plan.movedSlots().ranges().getLast().last() - 1;
            for (int open : List.of(slot, slot + 1)) {
                send(
                        lab,
                        target,
                        "CLUSTER",
                        "SETSLOT",
                        "" + open,
                        "IMPORTING",
                        source.id().value());
            }
            String kept = HashTags.of(slot) + "kept";
            String rewritten = HashTags.of(slot) + "rewritten";
            for (String key : List.of(kept, rewritten)) {
                send(lab, source, "SET", key, "old");
                send(
                        lab,
                        source,
                        "MIGRATE",
                        target.address().host(),
                        "" + target.address().port(),
                        key,
                        "0",
                        "1000");
            }
            done(lab.inject(new Fault.KillNode(source.id())));
            Await.until(
                    "the replica takes writes",
                    () -> send(lab, successor, "SET", rewritten, "new").isOk());

            ClusterSurvey seen = done(operations.inspection().survey(Set.of()));
            Plan repair = undoes
                    ? Rollbacks.plan(
                            state(operations),
                            seen.picture(),
                            seen.observation().views(),
                            true)
                    : FixPlanner.plan(new FixPlanner.FixRequest(seen.observation(), seen.holdings(), Set.of()))
                            .plan();
            assertThat(PlanPreview.of(repair, seen.picture(), MoveRates.DEFAULT).risks())
                    .filteredOn(Risk.DifferingCopiesDeleted.class::isInstance)
                    .as("only the rollback overwrites old values")
                    .hasSize(undoes ? 1 : 0);
            run(operations, repair);

            assertThat(send(lab, successor, "GET", kept).text()).contains("old");
            assertThat(send(lab, successor, "GET", rewritten).text()).contains("new");
            assertThat(send(lab, target, "CLUSTER", "INFO").exact()).contains("cluster_state:ok");
        }
    }

    private static NodeReply send(VirtualLab lab, ClusterNode node, String name, String... arguments) {
        return done(lab.gateway().send(node.address(), NodeCommand.of(name, arguments)));
    }

    private static OperationState state(Operations operations) {
        return operations.current().orElseThrow().state();
    }

    private static Plan reshard(Operations operations, int slots) {
        ClusterPicture now = picture(operations);
        List<ClusterNode> masters = now.topology().masters();
        return ReshardPlanner.plan(
                now,
                new ReshardRequest.Number(
                        masters.get(0).id(), slots, List.of(masters.get(1).id())));
    }

    /** Between being forgotten and being reset it is killed, and comes back as the member that it was. */
    @Test
    void aNodeThatIsAwayWhileItLeavesIsResetWhenItIsBack() {
        VirtualLab.Options six = new VirtualLab.Options("test", LabOptions.DEFAULT, 12);
        try (SimulatedSession session = SimulatedSession.start(six, OperationOnLabTest::work)) {
            VirtualLab lab = done(session.lab());
            Operations operations = lab.operations().orElseThrow();
            NodeAddress address = done(lab.startNode("host02"));
            EmptyNode newcomer = done(operations.inspection().candidate(address));
            run(operations, AddNodePlanner.asMaster(picture(operations), newcomer, Optional.empty()));
            Plan leave = RemoveNodePlanner.plan(
                    picture(operations), new RemoveNodeRequest(newcomer.id(), Measure.SLOTS, false, false));
            done(lab.inject(new Fault.KillNode(newcomer.id())));
            done(operations.start(leave, OperationPace.FULL));
            Await.until(
                    "it is to be reset",
                    () -> well(operations).state().steps(StepStatus.BEGUN).stream()
                            .anyMatch(step -> step.step() instanceof PlanStep.Reset));
            done(lab.inject(new Fault.BootNode(newcomer.id())));
            awaitDone(operations);
            assertThat(done(operations.inspection().candidate(address)).id())
                    .as("it knows nobody, and could join again")
                    .isEqualTo(newcomer.id());
        }
    }

    @Test
    void aNodeThatIsRemovedWhileItIsOffLeavesTheLab() {
        VirtualLab.Options six = new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7_000, 1_000), 12);
        try (SimulatedSession session = SimulatedSession.start(six, OperationOnLabTest::work)) {
            VirtualLab lab = done(session.lab());
            Operations operations = lab.operations().orElseThrow();
            NodeId replica = lab.latest().topology().nodes().stream()
                    .filter(ClusterNode::isReplica)
                    .findFirst()
                    .orElseThrow()
                    .id();
            done(lab.inject(new Fault.KillNode(replica)));
            Await.until("it has failed", () -> !picture(operations).topology().isUsable(replica));

            run(
                    operations,
                    RemoveNodePlanner.plan(
                            picture(operations), new RemoveNodeRequest(replica, Measure.SLOTS, false, true)));

            Await.until(
                    "the lab has ended it",
                    () -> lab.nodes().stream().noneMatch(node -> node.id().equals(replica)));
        }
    }

    @Test
    void aNodeThatReturnsDuringARemovalForgetsTheRemovedOneToo() {
        VirtualLab.Options six = new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7_000, 1_000), 12);
        try (SimulatedSession session = SimulatedSession.start(six, OperationOnLabTest::work)) {
            VirtualLab lab = done(session.lab());
            Operations operations = lab.operations().orElseThrow();
            List<ClusterNode> masters = lab.latest().topology().masters();
            NodeId leaving = addMasterWithSlots(lab).id();
            NodeId away = lab.latest()
                    .topology()
                    .replicasOf(masters.getLast().id())
                    .getFirst()
                    .id();
            done(lab.inject(new Fault.KillNode(away)));
            Await.until(
                    "it has failed",
                    () -> picture(operations)
                            .topology()
                            .node(away)
                            .orElseThrow()
                            .has(NodeFlag.FAIL));
            done(operations.start(
                    RemoveNodePlanner.plan(
                            picture(operations), new RemoveNodeRequest(leaving, Measure.SLOTS, false, true)),
                    new OperationPace(0, 2)));

            done(lab.inject(new Fault.BootNode(away)));
            Await.until("it is back", () -> picture(operations).topology().isUsable(away));
            assertThat(well(operations).doneSlots()).isLessThan(NEW_SLOTS);
            operations.setPace(OperationPace.FULL);
            awaitDone(operations);

            assertThat(done(operations.inspection().survey(Set.of()))
                            .observation()
                            .views())
                    .anyMatch(view -> view.observer().equals(away))
                    .noneMatch(view -> view.topology().node(leaving).isPresent());
        }
    }

    /** The others have not noticed yet that it is dead when its data are asked for. */
    @Test
    void aBackupGoesOnWithTheSuccessorOfAMaster(@TempDir Path saved) {
        VirtualLab.Options six = new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7_000, 1_000), 13);
        CompletableFuture<VirtualLab> victim = new CompletableFuture<>();
        DataSource data = (node, sink) -> {
            VirtualLab lab = victim.join();
            ClusterNode read = lab.timeline().snapshotAt(lab.nowMicros()).topology().nodes().stream()
                    .filter(one -> one.address().hostAndPort().equals(node.hostAndPort()))
                    .findFirst()
                    .orElseThrow();
            if (killed.compareAndSet(false, true)) {
                done(lab.inject(new Fault.KillNode(read.id())));
                throw new IOException("Connection refused");
            }
            return writeEmptyRdb(sink);
        };
        try (SimulatedSession session = SimulatedSession.start(six, place -> work(place, data, saved))) {
            VirtualLab lab = done(session.lab());
            victim.complete(lab);
            Operations operations = lab.operations().orElseThrow();
            done(operations.start(BackupPlanner.plan(picture(operations), false), OperationPace.FULL));
            Await.until(
                    "it is done",
                    () -> operations.current().orElseThrow().state().phase() == OperationPhase.DONE);
            assertThat(saved.toFile().list()).hasSize(4);
        }
    }

    /** Its keys may have left the source before that was read, and arrived at the target after that was read. */
    @Test
    void aBackupFailsIfASlotLeavesMeanwhile(@TempDir Path saved) {
        VirtualLab.Options six = new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7_000, 1_000), 14);
        CompletableFuture<List<ClusterNode>> masters = new CompletableFuture<>();
        try (SimulatedSession session = SimulatedSession.start(
                six,
                place -> work(
                        place,
                        (node, sink) -> {
                            ClusterNode source = masters.join().get(0);
                            String target = masters.join().get(1).id().value();
                            done(place.gateway()
                                    .forSteps()
                                    .send(
                                            source.address(),
                                            NodeCommand.of("CLUSTER", "SETSLOT", "0", "MIGRATING", target)));
                            return writeEmptyRdb(sink);
                        },
                        saved))) {
            VirtualLab lab = done(session.lab());
            Operations operations = lab.operations().orElseThrow();
            ClusterPicture picture = picture(operations);
            masters.complete(picture.topology().masters().stream()
                    .sorted(ClusterNode.BY_LOWEST_SLOT)
                    .toList());
            done(operations.start(BackupPlanner.plan(picture, false), OperationPace.FULL));
            Await.until(
                    "it has failed",
                    () -> operations.current().orElseThrow().state().phase() == OperationPhase.FAILED);
            OperationState state = operations.current().orElseThrow().state();
            assertThat(state.reason(state.steps(StepStatus.FAILED).getFirst().number()))
                    .hasValueSatisfying(why -> assertThat(why.what()).isEqualTo(CopyObstacle.BACKUP_TORN));
            assertThat(saved.resolve("nodes.json")).doesNotExist();
        }
    }

    /** A backup reads its files back. The eight zeros mean that the file has no checksum. */
    private static long writeEmptyRdb(OutputStream sink) throws IOException {
        byte[] file = Arrays.copyOf("REDIS0009\u00ff".getBytes(StandardCharsets.ISO_8859_1), 18);
        sink.write(file);
        return file.length;
    }

    private static NodeAddress joinAndLeave(Deployment shown) {
        Operations operations = shown.operations().orElseThrow();
        Lab lab = shown.lab().orElseThrow();
        assertThatThrownBy(() -> done(lab.startNode("host09"))).hasMessageContaining("host09");
        EmptyNode newcomer = addMasterWithSlots(shown);
        run(
                operations,
                RemoveNodePlanner.plan(
                        picture(operations), new RemoveNodeRequest(newcomer.id(), Measure.SLOTS, false, true)));
        Await.until("it is gone", () -> size(shown) == 6);
        return newcomer.address();
    }

    private static EmptyNode addMasterWithSlots(Deployment shown) {
        Operations operations = shown.operations().orElseThrow();
        NodeAddress address = done(shown.lab().orElseThrow().startNode("host02"));
        EmptyNode newcomer = done(operations.inspection().candidate(address));
        assertThat(newcomer.host()).isEqualTo("host02");
        assertThat(newcomer.address()).isEqualTo(address);

        run(operations, AddNodePlanner.asMaster(picture(operations), newcomer, Optional.empty()));
        NodeId giver = picture(operations).topology().masters().stream()
                .filter(master -> !master.slots().isEmpty())
                .findFirst()
                .orElseThrow()
                .id();
        run(
                operations,
                ReshardPlanner.plan(
                        picture(operations), new ReshardRequest.Number(newcomer.id(), NEW_SLOTS, List.of(giver))));
        return newcomer;
    }

    private static int size(Deployment shown) {
        return shown.timeline().snapshotAt(shown.nowMicros()).topology().nodes().size();
    }

    private static OperationService work(SessionAccess place) {
        Path folder = place.guide().ownFolder().orElseThrow();
        return work(place, place.gateway(), folder.resolve("backups"));
    }

    private static OperationService work(SessionAccess place, DataSource data, Path backups) {
        Path folder = place.guide().ownFolder().orElseThrow();
        OperationContext context = new OperationContext(place.gateway().forSteps(), place.secrets(), data, backups);
        return new OperationService(place, context, new OperationJournals(folder.resolve("operations"), problem -> {}));
    }

    private static void run(Operations operations, Plan plan) {
        done(operations.start(plan, OperationPace.FULL));
        awaitDone(operations);
    }

    private static void awaitDone(Operations operations) {
        Await.until("it is done", () -> well(operations).state().phase() == OperationPhase.DONE);
    }

    private static OperationProgress well(Operations operations) {
        OperationProgress now = operations.current().orElseThrow();
        assertThat(now.problem()).isEmpty();
        assertThat(now.state().steps(StepStatus.FAILED))
                .extracting(step -> step.step() + ": " + now.state().reason(step.number()))
                .isEmpty();
        return now;
    }

    private static ClusterPicture picture(Operations operations) {
        return done(operations.inspection().survey(Set.of())).picture();
    }

    private static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
