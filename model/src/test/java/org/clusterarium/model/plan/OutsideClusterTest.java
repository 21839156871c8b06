package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.ServerStates;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterPicture.Watching;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** Plans for a master with replicas 1 and 2, each on a host of its own. */
class OutsideClusterTest {
    private static final NodeId MASTER = id(0);
    private static final ClusterTopology SERVERS = new ClusterTopology(
            Shape.REPLICATION,
            List.of(server(0, Optional.empty()), server(1, Optional.of(MASTER)), server(2, Optional.of(MASTER))));
    private static final ClusterPicture PICTURE = picture(SERVERS);

    static ClusterNode server(int number, Optional<NodeId> master) {
        return new ClusterNode(
                id(number),
                new NodeAddress("10.0.0." + number, 6_379, 0),
                "",
                Set.of(master.isPresent() ? NodeFlag.REPLICA : NodeFlag.MASTER),
                master,
                0,
                0,
                0,
                true,
                SlotSet.EMPTY,
                List.of());
    }

    /** Each is as far as its number. */
    private static ClusterPicture picture(ClusterTopology topology) {
        return new ClusterPicture(
                topology, Map.of(), Map.of(id(0), facts(2), id(1), facts(1), id(2), facts(2)), SlotFigures.UNKNOWN);
    }

    private static ServerState facts(long offset) {
        return ServerStates.state(100, 1_000, 0, offset, true);
    }

    private static List<Risk> risks(ClusterPicture picture, Plan plan) {
        return PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks();
    }

    @Test
    void aReplicaOfAReplicaHasToFollowTheMasterFirst() {
        ClusterTopology chain = new ClusterTopology(
                Shape.REPLICATION,
                List.of(server(0, Optional.empty()), server(1, Optional.of(MASTER)), server(2, Optional.of(id(1)))));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() ->
                        FailoverPlanner.plan(picture(chain), new FailoverRequest(id(1), Optional.of(id(2)), false)))
                .withMessageContaining("follow the master first");
    }

    @Test
    void theReplicaThatIsFurthestTakesOverAndBack() {
        Plan plan = FailoverPlanner.plan(PICTURE, new FailoverRequest(MASTER, Optional.empty(), false));
        assertThat(plan.steps())
                .containsExactly(
                        new PlanStep.Failover(id(2), MASTER, FailoverMode.ORDERLY),
                        new PlanStep.AwaitReplica(MASTER, id(2)));
        ClusterTopology after = Projection.after(SERVERS, plan);
        assertThat(after.replicasOf(id(2))).hasSize(2);
        assertThat(UndoPlanner.undo(plan, SERVERS).plan().steps())
                .containsExactly(new PlanStep.Failover(MASTER, id(2), FailoverMode.ORDERLY));
    }

    @Test
    void aReplicaWithPriorityZeroTakesOverOnlyIfItIsNamed() {
        ClusterPicture picture = PICTURE.with(new Watching(SentinelReports.EMPTY, Map.of(id(2), 0)));

        assertThat(FailoverPlanner.plan(picture, new FailoverRequest(MASTER, Optional.empty(), false))
                        .steps())
                .startsWith(new PlanStep.Failover(id(1), MASTER, FailoverMode.ORDERLY));
        assertThat(FailoverPlanner.plan(picture, new FailoverRequest(MASTER, Optional.of(id(2)), false))
                        .steps())
                .startsWith(new PlanStep.Failover(id(2), MASTER, FailoverMode.ORDERLY));
    }

    @Test
    void theReplicaOfADeadMasterNeedsNoVotesAndTheMasterMayReturnAsASecondOne() {
        ClusterPicture without = picture(Clusters.failed(SERVERS, MASTER));
        Plan plan = FailoverPlanner.plan(without, new FailoverRequest(MASTER, Optional.empty(), false));
        assertThat(plan.steps()).containsExactly(new PlanStep.Failover(id(2), MASTER, FailoverMode.TAKEOVER));
        assertThat(risks(without, plan))
                .containsExactly(
                        new Risk.TwoMasters(MASTER, id(2)),
                        new Risk.Irreversible(plan.steps().get(0)),
                        new Risk.RolesSaved());
    }

    @Test
    void anOldMasterFollowsTheNewOneAndItsKeysAreReported() {
        ClusterTopology split = new ClusterTopology(
                Shape.REPLICATION,
                List.of(server(0, Optional.empty()), server(1, Optional.empty()), server(2, Optional.of(id(1)))));
        ClusterPicture picture = picture(split);
        Plan plan = ReplicatePlanner.plan(picture, MASTER, Optional.empty());
        assertThat(plan.steps())
                .startsWith(new PlanStep.SaveData(MASTER, MASTER), new PlanStep.Replicate(MASTER, id(1)));
        assertThat(risks(picture, plan)).first().isEqualTo(new Risk.KeysDropped(MASTER, id(1), 100, 100));
        Map<NodeId, ServerState> facts = new HashMap<>(picture.facts());
        facts.put(id(1), picture.factsOf(id(1)).withoutKeys(id(1)));
        ClusterPicture emptied = new ClusterPicture(split, picture.domains(), facts, picture.figures());
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> ReplicatePlanner.plan(emptied, MASTER, Optional.of(id(1))))
                .withMessageContaining("has no keys");
        assertThatExceptionOfType(RefusedException.class)
                .as("its replica would be left alone")
                .isThrownBy(() -> ReplicatePlanner.plan(picture, id(1), Optional.of(MASTER)));
    }

    @Test
    void checksWorkWithoutSlots() {
        Function<ClusterNode, String> hosts = node -> node.address().host();
        assertThat(Clusters.check(List.of(new NodeView(MASTER, SERVERS)), hosts))
                .isEmpty();
        ClusterTopology split = new ClusterTopology(
                Shape.REPLICATION,
                List.of(server(0, Optional.empty()), server(1, Optional.empty()), server(2, Optional.of(id(1)))));
        assertThat(Clusters.check(List.of(new NodeView(MASTER, split)), hosts))
                .containsExactly(
                        new PlacementFinding.MasterWithoutReplica(MASTER),
                        new ReplicationFinding.SeveralMasters(List.of(MASTER, id(1))));
    }

    /** INFO of a master that hung, and of the replica that took its place; the old one may have been restarted since. */
    @Test
    void anOldMasterBesideItsSuccessorIsAnError() {
        String none = "0".repeat(40);
        assertThat(ofMasters("old", none, "new", "old"))
                .containsExactly(new ReplicationFinding.SplitMasters(List.of(MASTER, id(1))));
        assertThat(ofMasters("restarted", "old", "new", "old"))
                .containsExactly(new ReplicationFinding.SplitMasters(List.of(MASTER, id(1))));
        assertThat(ofMasters("one", none, "other", none))
                .containsExactly(new ReplicationFinding.SeveralMasters(List.of(MASTER, id(1))));
    }

    private static List<Finding> ofMasters(String... ids) {
        Map<NodeId, ServerState> facts = new TreeMap<>();
        for (int i = 0; i < 2; i++) {
            String info =
                    "role:master\r\nmaster_replid:" + ids[2 * i] + "\r\nmaster_replid2:" + ids[2 * i + 1] + "\r\n";
            facts.put(id(i), ServerState.of(NodeInfo.parse(info), false));
        }
        ClusterTopology both = new ClusterTopology(
                Shape.REPLICATION, List.of(server(0, Optional.empty()), server(1, Optional.empty())));
        return HealthCheck.check(new ClusterObservation(
                        List.of(new NodeView(MASTER, both)), Map.of(), facts, Map.of(), Map.of()))
                .stream()
                .filter(finding -> !(finding instanceof PlacementFinding.MasterWithoutReplica))
                .toList();
    }

    @Test
    void aServerJoinsAndLeavesWithoutAMeeting() {
        EmptyNode newcomer = new EmptyNode(id(5), new NodeAddress("10.0.0.5", 6_379, 0), "10.0.0.5");
        Plan plan = AddNodePlanner.asReplica(PICTURE, newcomer, Optional.empty());
        assertThat(plan.steps())
                .containsExactly(new PlanStep.Replicate(id(5), MASTER), new PlanStep.AwaitReplica(id(5), MASTER));
        ClusterTopology after = Projection.after(SERVERS, plan);
        assertThat(after.replicasOf(MASTER)).hasSize(3);
        List<PlanStep> leaving = List.of(new PlanStep.Detach(id(5), MASTER));
        assertThat(UndoPlanner.undo(plan, SERVERS).plan().steps()).isEqualTo(leaving);
        Plan removal =
                RemoveNodePlanner.plan(picture(after), new RemoveNodeRequest(id(5), Measure.SLOTS, false, false));
        assertThat(removal.steps()).isEqualTo(leaving);
        assertThat(UndoPlanner.undo(removal, after).plan().steps()).isEqualTo(plan.steps());
        assertThat(risks(PICTURE, UndoPlanner.undo(removal, after).plan()))
                .first()
                .isEqualTo(new Risk.OwnWritesDropped(id(5), MASTER));
    }

    @Test
    void aMasterThatHidesItsKeysFollowsAnotherOnlyWithConsent() {
        Plan plan = new Plan(
                Plan.PlanKind.REPLICATE,
                DeploymentIdentity.of(SERVERS),
                List.of(),
                List.of(new PlanStep.Replicate(MASTER, id(1))));
        ClusterPicture hidden =
                new ClusterPicture(SERVERS, Map.of(), Map.of(MASTER, ServerState.UNKNOWN), SlotFigures.UNKNOWN);

        Risk risk = new Risk.UncountedKeysDropped(MASTER, id(1));
        assertThat(risks(hidden, plan)).contains(risk);
        assertThat(Harm.of(risk, plan, SERVERS)).contains(Harm.LOSE_WRITES);
    }

    @Test
    void aMasterKnownByALocalAddressIsNoMasterForOtherHosts() {
        ClusterNode here = server(0, Optional.empty());
        ClusterTopology alone = new ClusterTopology(
                Shape.REPLICATION,
                List.of(new ClusterNode(
                        here.id(),
                        new NodeAddress("127.0.0.1", 6_379, 0),
                        "",
                        here.flags(),
                        Optional.empty(),
                        0,
                        0,
                        0,
                        true,
                        SlotSet.EMPTY,
                        List.of())));
        EmptyNode newcomer = new EmptyNode(id(5), new NodeAddress("10.0.0.5", 6_379, 0), "10.0.0.5");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> AddNodePlanner.asReplica(picture(alone), newcomer, Optional.empty()))
                .withMessageContaining("network address");
    }

    @Test
    void aServerThatReturnsFromMaintenanceReplicatesAgain() {
        Plan plan = MaintenancePlanner.plan(PICTURE, List.of("10.0.0.0"), true);
        assertThat(plan.steps())
                .containsExactly(
                        new PlanStep.Failover(id(2), MASTER, FailoverMode.ORDERLY),
                        new PlanStep.AwaitReplica(MASTER, id(2)),
                        new PlanStep.HandOver("10.0.0.0", List.of(MASTER)),
                        new PlanStep.VerifyRestart("", List.of(MASTER)),
                        new PlanStep.AwaitReturn(List.of(MASTER)),
                        new PlanStep.Replicate(MASTER, id(2)),
                        new PlanStep.AwaitReplica(MASTER, id(2)),
                        new PlanStep.Failover(MASTER, id(2), FailoverMode.ORDERLY),
                        new PlanStep.AwaitReplica(id(2), MASTER));
    }

    @Test
    void plansForSlotsAreRefused() {
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> RebalancePlanner.plan(PICTURE, RebalanceRequest.bySlots()))
                .withMessageContaining("not a cluster");
        assertThat(BackupPlanner.plan(PICTURE, true).steps()).containsExactly(new PlanStep.SaveData(id(2), MASTER));
    }

    @Test
    void aBackupReplacesNoFileOfAGroupThatItDoesNotSave() {
        ClusterTopology twoGroups = SERVERS.with(List.of(
                server(0, Optional.empty()),
                server(1, Optional.of(MASTER)),
                server(2, Optional.empty()).with(NodeFlag.FAIL, true),
                server(3, Optional.of(id(2)))));

        assertThat(BackupPlanner.replicasOfSaved(BackupPlanner.plan(ClusterPicture.of(twoGroups), false), twoGroups))
                .containsExactly(id(1));
    }

    @Test
    void aReplicaThatDidNotAnswerIsNotPromotedAlthoughNoFlagTellsYet() {
        ClusterPicture silent =
                new ClusterPicture(SERVERS, Map.of(), Map.of(id(0), facts(2), id(1), facts(1)), SlotFigures.UNKNOWN);

        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> FailoverPlanner.plan(silent, new FailoverRequest(MASTER, Optional.of(id(2)), false)))
                .satisfies(refusal -> assertThat(refusal.reason().what()).isEqualTo(PlanObstacle.UNREACHABLE));
    }

    @Test
    void anOrderlyFailoverOfAHangingMasterIsAHighRisk() {
        ClusterPicture hanging =
                new ClusterPicture(SERVERS, Map.of(), Map.of(id(1), facts(1), id(2), facts(2)), SlotFigures.UNKNOWN);
        FailoverRequest orderly = new FailoverRequest(MASTER, Optional.empty(), false);

        assertThat(risks(hanging, FailoverPlanner.plan(hanging, orderly)))
                .containsExactly(new Risk.NoHandover(MASTER, id(2)), new Risk.RolesSaved());
        assertThat(risks(PICTURE, FailoverPlanner.plan(PICTURE, orderly))).containsExactly(new Risk.RolesSaved());
        Plan forced = FailoverPlanner.plan(hanging, new FailoverRequest(MASTER, Optional.empty(), true));
        assertThat(Projection.after(SERVERS, forced).follows(MASTER, id(2))).isFalse();
    }

    @Test
    void promotingAReplicaThatHasNeverSyncedIsAHighRisk() {
        ClusterPicture empty = new ClusterPicture(
                Clusters.failed(SERVERS, MASTER),
                Map.of(),
                Map.of(id(1), ServerStates.state(0, 1_000, 0, 1, false), id(2), facts(2)),
                SlotFigures.UNKNOWN);

        assertThat(risks(empty, FailoverPlanner.plan(empty, new FailoverRequest(MASTER, Optional.of(id(1)), false))))
                .contains(new Risk.EmptySuccessor(id(1), MASTER));
        assertThat(risks(empty, FailoverPlanner.plan(empty, new FailoverRequest(MASTER, Optional.of(id(2)), false))))
                .noneMatch(Risk.EmptySuccessor.class::isInstance);
    }

    @Test
    void promotingTheReplicaWithTheOlderDataIsAHighRisk() {
        ClusterPicture lost = new ClusterPicture(
                Clusters.failed(SERVERS, MASTER),
                Map.of(),
                Map.of(
                        id(1),
                        ServerStates.state(100, 1_000, 0, 3_000, false),
                        id(2),
                        ServerStates.state(5_000, 1_000, 0, 170_000, false)),
                SlotFigures.UNKNOWN);

        assertThat(risks(lost, FailoverPlanner.plan(lost, new FailoverRequest(MASTER, Optional.of(id(1)), false))))
                .contains(new Risk.StaleSuccessor(id(1), id(2), 167_000));
        assertThat(risks(lost, FailoverPlanner.plan(lost, new FailoverRequest(MASTER, Optional.empty(), false))))
                .noneMatch(Risk.StaleSuccessor.class::isInstance);
    }

    @Test
    void aPlanForAnEmptyMasterIsBlockedOnceItHasKeys() {
        ClusterTopology split = new ClusterTopology(
                Shape.REPLICATION,
                List.of(server(0, Optional.empty()), server(1, Optional.empty()), server(2, Optional.of(id(1)))));
        ClusterPicture warned = picture(split);
        Map<NodeId, ServerState> facts = new HashMap<>(warned.facts());
        facts.put(MASTER, warned.factsOf(MASTER).withoutKeys(MASTER));
        ClusterPicture empty = new ClusterPicture(split, warned.domains(), facts, warned.figures());
        Plan plan = ReplicatePlanner.plan(empty, MASTER, Optional.of(id(1)));
        NodeStatus written = new NodeStatus(
                MASTER, ProcessState.UNKNOWN, true, 1, 3_000, 1_000, 0, 0, OptionalLong.empty(), true, "", false);
        DeploymentSnapshot now = new DeploymentSnapshot(
                1, split, List.of(), Map.of(MASTER, written), DeploymentSnapshot.EMPTY.health(), ProbeReport.NONE);
        PlanStaleness fresh = new PlanStaleness(List.of());

        assertThat(fresh.withPolls(plan, empty, now).isBlocking()).isTrue();
        assertThat(fresh.withPolls(plan, warned, now).isBlocking()).isFalse();

        NodeStatus flushed = new NodeStatus(
                id(1), ProcessState.UNKNOWN, true, 1, 0, 1_000, 0, 0, OptionalLong.empty(), true, "", false);
        DeploymentSnapshot later = new DeploymentSnapshot(
                2, split, List.of(), Map.of(MASTER, written, id(1), flushed), now.health(), ProbeReport.NONE);
        assertThat(fresh.withPolls(plan, warned, later).isBlocking())
                .as("the other master is empty now")
                .isTrue();
    }

    @Test
    void aReplicaBehindADeadReplicaReplacesTheDeadMasterWithAWarning() {
        ClusterTopology chain = SERVERS.with(List.of(
                server(0, Optional.empty()).with(NodeFlag.FAIL, true),
                server(1, Optional.of(MASTER)).with(NodeFlag.FAIL, true),
                server(2, Optional.of(id(1))),
                server(3, Optional.of(id(1)))));
        ServerState cutOff =
                ServerState.of(NodeInfo.parse("role:slave\r\nmaster_link_down_since_seconds:30\r\n"), false);
        ClusterPicture picture =
                new ClusterPicture(chain, Map.of(), Map.of(id(2), cutOff, id(3), cutOff), SlotFigures.UNKNOWN);

        Plan plan = FailoverPlanner.plan(picture, new FailoverRequest(MASTER, Optional.of(id(2)), false));

        assertThat(risks(picture, plan))
                .contains(new Risk.TwoMasters(MASTER, id(2)), new Risk.CutOffSuccessor(id(2), MASTER, 30));
        assertThat(PlanStaleness.of(plan, chain, picture.facts()::containsKey).isBlocking())
                .isFalse();
        // polls do not flag silent servers
        ClusterTopology polled = chain.with(chain.nodes().stream()
                .map(node -> node.with(NodeFlag.FAIL, false))
                .toList());
        assertThat(PlanStaleness.of(plan, polled, picture.facts()::containsKey).isBlocking())
                .isFalse();
        assertThat(Projection.after(chain, plan).follows(id(3), id(2))).isTrue();
        assertThat(Projection.after(chain, plan).follows(id(1), MASTER))
                .as("the dead replica gets no order")
                .isTrue();
    }

    @Test
    void aReplicaBehindADeadReplicaHasAFinding() {
        ClusterTopology chain = SERVERS.with(List.of(
                server(0, Optional.empty()),
                server(1, Optional.of(MASTER)).with(NodeFlag.FAIL, true),
                server(2, Optional.of(id(1)))));
        Map<NodeId, ServerState> facts = Map.of(MASTER, facts(2), id(2), ServerStates.state(100, 1_000, 0, 1, false));

        assertThat(HealthCheck.check(new ClusterObservation(
                        List.of(new NodeView(MASTER, chain), new NodeView(id(2), chain)),
                        Map.of(),
                        facts,
                        Map.of(),
                        Map.of())))
                .contains(new ReplicationFinding.ReplicaLinkDown(id(2), id(1)));
    }

    @Test
    void theUndoOfANewReplicaDoesNotFitOnceItHasTakenOver() {
        Plan undo = new Plan(
                Plan.PlanKind.UNDO,
                DeploymentIdentity.of(SERVERS),
                List.of(),
                List.of(new PlanStep.Detach(id(1), MASTER)));
        ClusterTopology switched = SERVERS.with(
                List.of(server(0, Optional.of(id(1))), server(1, Optional.empty()), server(2, Optional.of(id(1)))));

        assertThat(PlanStaleness.of(undo, SERVERS, any -> true).isBlocking()).isFalse();
        assertThat(PlanStaleness.of(undo, switched, any -> true).differences())
                .containsExactly(new PlanStaleness.Difference(true, Reason.of(Drift.ROLE_CHANGED, id(1))));
    }

    @Test
    void theOnlyReplicaWithKeysIsNotShutDown() {
        ServerState empty = ServerStates.state(0, 1_000, 0, 0, true);
        ClusterPicture emptied = new ClusterPicture(
                SERVERS, Map.of(), Map.of(MASTER, empty, id(1), facts(1), id(2), empty), SlotFigures.UNKNOWN);

        assertThatThrownBy(
                        () -> RemoveNodePlanner.plan(emptied, new RemoveNodeRequest(id(1), Measure.SLOTS, false, true)))
                .hasMessageContaining("may have the last copy");
        assertThat(RemoveNodePlanner.plan(emptied, new RemoveNodeRequest(id(1), Measure.SLOTS, false, false))
                        .steps())
                .containsExactly(new PlanStep.Detach(id(1), MASTER));
        assertThat(RemoveNodePlanner.plan(emptied, new RemoveNodeRequest(id(2), Measure.SLOTS, false, true))
                        .steps())
                .contains(new PlanStep.Shutdown(id(2)));
    }
}
