package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.app.engine.operation.run.TestOperations.awaitPhase;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;
import static org.clusterarium.app.engine.operation.run.TestOperations.now;
import static org.clusterarium.app.engine.operation.run.TestOperations.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.operation.UnfinishedOperation;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.plan.UndoPlanner;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the window asks for, on real servers. */
@Tag("slow")
class OperationServiceTest {
    private static final int KEYS = 2_000;
    private static final int SLOTS = 1_500;
    private static final int SHARE = 5_461;

    @TempDir
    private Path folder;

    @Test
    void slotsMoveWithPauseAndResumeAndCanBeMovedBack() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RemoteSession session = open(cluster.addresses().subList(0, 1))) {
            fill(cluster);
            Operations operations = session.operations().orElseThrow();
            ClusterSurvey survey = done(operations.inspection().survey(Set.of(Measure.KEYS)));
            assertThat(survey.picture().figures().keys().orElseThrow().total()).isEqualTo(KEYS);
            NodeId second = id(cluster, 1);
            Plan plan = reshard(survey.picture(), id(cluster, 0), second);
            assertThatThrownBy(() -> done(operations.start(plan, OperationPace.FULL)))
                    .hasRootCauseInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("is read-only");

            session.switchMode(ConnectionMode.OPERATE, "");
            cluster.everywhere("ACL", "SETUSER", "default", "-restore-asking");
            assertThatThrownBy(() -> done(operations.start(plan, OperationPace.FULL)))
                    .hasMessageContaining("\nACL SETUSER default (~* +restore-asking)\n");
            cluster.everywhere("ACL", "SETUSER", "default", "+@all");
            done(operations.start(plan, OperationPace.FULL));
            operations.pause();
            awaitPhase(operations, OperationPhase.PAUSED);
            assertThat(now(operations).doneSlots()).isLessThan(SLOTS).isEqualTo(slotsOfSteps(now(operations)));
            assertThatThrownBy(() -> done(operations.start(plan, OperationPace.FULL)))
                    .hasMessageContaining("previous operation is unfinished");
            assertThat(done(operations.unfinished()))
                    .as("what somebody holds is not left")
                    .isEmpty();

            // a double click
            operations.resume();
            operations.resume();
            awaitPhase(operations, OperationPhase.DONE);
            OperationProgress end = now(operations);
            assertThat(end.doneSlots())
                    .isEqualTo(SLOTS)
                    .isEqualTo(end.allSlots())
                    .isEqualTo(slotsOfSteps(end));
            assertThat(end.movedKeys()).isPositive();
            assertThat(slots(operations, second)).isEqualTo(SHARE + SLOTS);
            Plan stale = reshard(survey.picture(), id(cluster, 0), id(cluster, 2));
            assertThatThrownBy(() -> done(operations.start(stale, OperationPace.FULL)))
                    .hasMessageContaining("no longer fits the cluster");

            Operation done = end.state().operation();
            run(operations, UndoPlanner.undo(done.plan(), done.before()).plan());
            assertThat(slots(operations, second)).isEqualTo(SHARE);
            assertThat(keys(cluster)).isEqualTo(KEYS);
        }
    }

    @Test
    void onlyARunningOperationHasTheLockAndAnotherWindowIsToldWhoHasIt() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RemoteSession session = open(cluster.addresses());
                RemoteSession elsewhere = TestOperations.open(folder.resolve("elsewhere"), cluster.addresses())) {
            fill(cluster);
            session.switchMode(ConnectionMode.OPERATE, "");
            elsewhere.switchMode(ConnectionMode.OPERATE, "");
            Operations mine = session.operations().orElseThrow();
            Operations theirs = elsewhere.operations().orElseThrow();
            Plan other = reshard(picture(theirs), id(cluster, 2), id(cluster, 0));

            done(mine.start(reshard(picture(mine), id(cluster, 0), id(cluster, 1)), new OperationPace(5)));
            Await.until(
                    "the lock shows",
                    () -> done(theirs.inspection().lockHolder()).isPresent());
            assertThatThrownBy(() -> done(theirs.start(other, OperationPace.FULL)))
                    .hasMessageContaining("process " + ProcessHandle.current().pid());
            assertThat(theirs.current()).isEmpty();

            mine.pause();
            mine.setPace(OperationPace.FULL);
            awaitPhase(mine, OperationPhase.PAUSED);
            Await.until(
                    "the lock is free",
                    () -> done(theirs.inspection().lockHolder()).isEmpty());
            done(theirs.start(other, new OperationPace(5)));
            mine.resume();
            Await.until("the resume is refused", () -> now(mine).problem().isPresent());
            assertThat(now(mine).problem().orElseThrow().what()).isEqualTo(LockObstacle.LOCK_HELD);
            theirs.setPace(OperationPace.FULL);
            awaitPhase(theirs, OperationPhase.DONE);
        }
    }

    @Test
    void aNodeJoinsAndLeavesAReplicaTakesOverAndUnknownNodesAreRefused() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1, "--repl-diskless-sync-delay", "0");
                RedisProcess empty = RedisProcess.start("--cluster-enabled", "yes");
                RedisProcess plain = RedisProcess.start();
                RemoteSession session = open(cluster.addresses().subList(0, 1))) {
            fill(cluster);
            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            assertThatThrownBy(() -> done(operations.inspection().candidate(plain.address())))
                    .hasMessageContaining("cluster-enabled");
            assertThatThrownBy(() -> done(
                            operations.inspection().candidate(cluster.server(1).address())))
                    .hasMessageContaining("already in the cluster");
            EmptyNode newcomer = done(operations.inspection().candidate(empty.address()));

            run(operations, AddNodePlanner.asMaster(picture(operations), newcomer, Optional.empty()));
            assertThat(node(operations, newcomer.id()).isMaster()).isTrue();
            run(operations, reshard(picture(operations), id(cluster, 0), newcomer.id()));
            assertThat(slots(operations, newcomer.id())).isEqualTo(SLOTS);

            NodeId master = id(cluster, 0);
            NodeId replica = id(cluster, 3);
            Await.until(
                    "the replica is in sync",
                    () -> picture(operations).factsOf(replica).masterLinkUp());
            run(
                    operations,
                    FailoverPlanner.plan(picture(operations), new FailoverRequest(master, Optional.empty(), false)));
            assertThat(node(operations, replica).isMaster()).isTrue();
            assertThat(node(operations, master).masterId()).contains(replica);

            run(
                    operations,
                    RemoveNodePlanner.plan(
                            picture(operations), new RemoveNodeRequest(newcomer.id(), Measure.SLOTS, false, false)));
            assertThat(picture(operations).topology().node(newcomer.id())).isEmpty();
            Await.until(
                    "the watcher sees it no more",
                    () -> session.latest().topology().nodes().size() == 4);

            // the others refuse it for a minute, and get nothing to give to it before
            EmptyNode back = done(operations.inspection().candidate(empty.address()));
            Plan again = AddNodePlanner.asMaster(picture(operations), back, Optional.of(RebalanceRequest.bySlots()));
            done(operations.start(again, OperationPace.FULL));
            Await.until(
                    "it says what it waits for",
                    () -> TestOperations.now(operations).awaited().isPresent());
            assertThat(TestOperations.now(operations).awaited().orElseThrow().text())
                    .contains("is not known to", "s more");
            assertThat(slots(operations, back.id())).isZero();
            operations.cancel();
            assertThat(keys(cluster)).isEqualTo(KEYS);
        }
    }

    @Test
    void theOperationOfAKilledProgramIsFoundAndResumedRolledBackOrLeft() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RemoteSession session = open(cluster.addresses())) {
            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            leaveBehind(operations, id(cluster, 0), id(cluster, 1));
            List<UnfinishedOperation> left = done(operations.unfinished());
            assertThat(left).hasSize(1);
            assertThat(left.get(0).recovery().canResume()).isTrue();
            assertThat(left.get(0).state().phase()).isEqualTo(OperationPhase.INTERRUPTED);
            Plan other = reshard(picture(operations), id(cluster, 0), id(cluster, 1));
            assertThatThrownBy(() -> done(operations.start(other, OperationPace.FULL)))
                    .hasMessageContaining("is unfinished");
            cluster.everywhere("ACL", "SETUSER", "default", "-restore-asking");
            assertThatThrownBy(
                            () -> done(operations.resumeUnfinished(left.get(0).id(), OperationPace.FULL)))
                    .hasMessageContaining("+restore-asking");
            cluster.everywhere("ACL", "SETUSER", "default", "+@all");
            done(operations.resumeUnfinished(left.get(0).id(), OperationPace.FULL));
            awaitPhase(operations, OperationPhase.DONE);
            assertThat(slots(operations, id(cluster, 1))).isEqualTo(SHARE + SLOTS);

            leaveBehind(operations, id(cluster, 1), id(cluster, 2));
            OperationProgress back = done(operations.rollBackUnfinished(
                    done(operations.unfinished()).get(0).id(), OperationPace.FULL));
            assertThat(back.state().phase()).isEqualTo(OperationPhase.CANCELLED);
            leaveBehind(operations, id(cluster, 1), id(cluster, 2));
            UnfinishedOperation last = done(operations.unfinished()).get(0);
            String copied = copyKey(
                    cluster,
                    last.state().operation().plan().movedSlots().stream()
                            .findFirst()
                            .orElseThrow());
            done(operations.abandon(last.id()));
            assertThat(done(operations.unfinished())).isEmpty();
            assertThat(cluster.send(2, "CLUSTER", "COUNTKEYSINSLOT", copied))
                    .as("whoever repairs the slot must not bring it back")
                    .isEqualTo(new NodeReply.Int(0));
            assertThat(picture(operations).topology().nodes())
                    .allMatch(node -> node.openSlots().isEmpty());
            assertThatThrownBy(() -> done(operations.abandon("../settings")))
                    .hasMessageContaining("no such unfinished operation");
        }
    }

    @Test
    void theCopiesThatTheSuccessorOfATargetInheritsGiveWayToNewerValues() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3);
                RemoteSession session = open(cluster.addresses())) {
            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            leaveCopiesOfSlotZero(cluster, picture(operations), "{3560}written", "{3560}deleted");
            cluster.send(0, "SET", "{3560}written", "new");
            cluster.send(0, "DEL", "{3560}deleted");
            NodeId successor = id(cluster, 4);
            cluster.server(1).kill();
            Await.until(
                    "the replica has taken over",
                    () -> Stream.of(0, 2, 4)
                            .allMatch(server -> !ClusterNodesParser.parse(
                                            cluster.server(server).ask("CLUSTER", "NODES"))
                                    .slotsOf(successor)
                                    .isEmpty()));

            done(operations.resumeUnfinished(
                    done(operations.unfinished()).getFirst().id(), OperationPace.FULL));

            Await.until(
                    "it has resumed",
                    () -> operations.current().orElseThrow().state().phase() != OperationPhase.FAILED);
            awaitPhase(operations, OperationPhase.DONE);
            assertThat(cluster.server(4).ask("GET", "{3560}written")).isEqualTo("new");
            assertThat(cluster.send(4, "DBSIZE")).isEqualTo(new NodeReply.Int(1));
        }
    }

    /** A relay from server 0 to server 1 has failed after it copied these keys. */
    private void leaveCopiesOfSlotZero(TestDeployment cluster, ClusterPicture picture, String... keys)
            throws IOException {
        SlotSet slot = SlotSet.parse("0");
        cluster.send(1, "CLUSTER", "SETSLOT", "0", "IMPORTING", id(cluster, 0).value());
        for (String key : keys) {
            cluster.send(0, "SET", key, "old");
            cluster.send(
                    0, "MIGRATE", "127.0.0.1", "" + cluster.addresses().get(1).port(), key, "0", "5000", "COPY");
        }
        Await.until("the replica has them", () -> cluster.send(4, "DBSIZE").equals(new NodeReply.Int(keys.length)));
        Plan plan = new Plan(
                Plan.PlanKind.RESHARD,
                DeploymentIdentity.of(picture.topology()),
                List.of(),
                List.of(new PlanStep.MoveSlots(new SlotMove(id(cluster, 0), id(cluster, 1), slot))));
        try (JournalFile journal = journals().begin(OperationJournals.prepare(plan, picture.topology(), 1))) {
            Reason failure = Reason.of(MoveObstacle.SLOTS_FAILED, "0", List.of(), slot);
            for (OperationEvent event : List.of(
                    new OperationEvent.Copying(), new OperationEvent.Begun(0), new OperationEvent.Failed(0, failure))) {
                journal.append(event, System.currentTimeMillis());
            }
        }
    }

    /** The journal of an operation whose process died when its first step had begun. */
    private void leaveBehind(Operations operations, NodeId from, NodeId to) throws IOException {
        ClusterPicture picture = picture(operations);
        Operation operation = OperationJournals.prepare(
                reshard(picture, from, to), picture.topology(), Operation.DEFAULT_SLOTS_PER_STEP);
        try (JournalFile journal = journals().begin(operation)) {
            journal.append(new OperationEvent.Copying(), System.currentTimeMillis());
            journal.append(new OperationEvent.Begun(0), System.currentTimeMillis());
        }
    }

    /** As it is when the process dies after a key was copied and before its slot changed hands. */
    private String copyKey(TestDeployment cluster, int number) {
        String slot = Integer.toString(number);
        cluster.send(2, "CLUSTER", "SETSLOT", slot, "IMPORTING", id(cluster, 1).value());
        cluster.send(2, "ASKING");
        cluster.send(2, "SET", keyOf(number), "value");
        assertThat(cluster.send(2, "CLUSTER", "COUNTKEYSINSLOT", slot)).isEqualTo(new NodeReply.Int(1));
        return slot;
    }

    private static String keyOf(int slot) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "copy" + i)
                .filter(key -> HashSlot.of(key.getBytes(StandardCharsets.US_ASCII)) == slot)
                .findFirst()
                .orElseThrow();
    }

    private static int slotsOfSteps(OperationProgress progress) {
        return progress.slotsByStep().values().stream()
                        .mapToInt(Integer::intValue)
                        .sum()
                + progress.state().steps(StepStatus.DONE).stream()
                        .filter(step -> !progress.slotsByStep().containsKey(step.number()))
                        .flatMap(step -> step.move().stream())
                        .mapToInt(move -> move.slots().size())
                        .sum();
    }

    private static void fill(TestDeployment cluster) {
        for (int i = 0; i < KEYS; i++) {
            boolean isStored = false;
            for (int server = 0; server < 3 && !isStored; server++) {
                isStored = cluster.send(server, "SET", "key" + i, "value" + i).equals(NodeReply.Text.of("OK"));
            }
        }
    }

    private static long keys(TestDeployment cluster) {
        long keys = 0;
        for (int server = 0; server < cluster.addresses().size(); server++) {
            boolean isMaster = cluster.send(server, "INFO", "replication")
                    .text()
                    .orElse("")
                    .contains("role:master");
            if (isMaster && cluster.send(server, "DBSIZE") instanceof NodeReply.Int size) {
                keys += size.value();
            }
        }
        return keys;
    }

    private static Plan reshard(ClusterPicture picture, NodeId from, NodeId to) {
        return ReshardPlanner.plan(picture, new ReshardRequest.Number(to, SLOTS, List.of(from)));
    }

    private static ClusterPicture picture(Operations operations) {
        return done(operations.inspection().survey(Set.of())).picture();
    }

    private static ClusterNode node(Operations operations, NodeId id) {
        return picture(operations).topology().node(id).orElseThrow();
    }

    private static int slots(Operations operations, NodeId id) {
        return node(operations, id).slots().size();
    }

    private static NodeId id(TestDeployment cluster, int server) {
        return new NodeId(cluster.send(server, "CLUSTER", "MYID").text().orElseThrow());
    }

    private OperationJournals journals() {
        return TestOperations.journals(folder);
    }

    private RemoteSession open(List<NodeAddress> seeds) {
        return TestOperations.open(folder, seeds);
    }
}
