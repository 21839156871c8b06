package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.Sample.M1;
import static org.clusterarium.model.Sample.M2;
import static org.clusterarium.model.Sample.R1;
import static org.clusterarium.model.Sample.SLOTS2;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.model.Sample;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.Sentinels;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Test;

class SnapshotCheckTest {
    private static final ClusterTopology PAIR =
            new ClusterTopology(Shape.REPLICATION, List.of(Sample.master(M1, SlotSet.EMPTY), Sample.replica(R1, M1)));

    @Test
    void aMasterThatWasKilledIsAnOutageBeforeAnyOtherNodeHasNoticed() {
        assertThat(check(snapshot(Sample.healthy(), Set.of(M2), ProcessState.KILLED)))
                .contains(
                        new MembershipFinding.NodeFailed(M2, List.of()), new SlotFinding.SlotsOfFailedOwner(M2, SLOTS2))
                .doesNotContain(new MembershipFinding.NotAsked(M2));
    }

    @Test
    void aRemoteMasterThatOnlyThisProgramCannotReachIsUnknown() {
        DeploymentSnapshot seen = snapshot(Sample.healthy(), Set.of(M2), ProcessState.UNKNOWN);
        Map<NodeId, NodeStatus> linked = new TreeMap<>(seen.nodes());
        linked.replaceAll((node, status) -> status(node, status.process(), status.reachable(), true));
        List<Finding> findings = check(new DeploymentSnapshot(
                seen.timeMicros(),
                seen.topology(),
                seen.hosts(),
                linked,
                seen.health(),
                seen.probe(),
                seen.views(),
                Map.of(),
                seen.sentinels()));
        assertThat(findings).contains(new MembershipFinding.NotAsked(M2));
        assertThat(state(findings)).isEqualTo(HealthState.UNKNOWN);
    }

    @Test
    void aSlotThatMovedBetweenTwoPollsIsNoSplitBrainButATakeoverIs() {
        ClusterTopology before = Sample.healthy();
        SlotSet moved = SlotSet.ofSlots(List.of(0));
        ClusterTopology after = before.with(before.nodes().stream()
                .map(node -> node.withSlots(
                        node.id().equals(M2) ? SLOTS2.plus(moved) : node.slots().minus(moved)))
                .toList());

        DeploymentSnapshot moving = askedLater(M2, after);
        assertThat(RivalOwners.of(moving).slots()).isEmpty();
        assertThat(check(moving)).noneMatch(SlotFinding.SlotsClaimedTwice.class::isInstance);

        Map<NodeId, NodeStatus> sameMillisecond =
                snapshot(Sample.healthy(), Set.of(), ProcessState.UNKNOWN).nodes();
        assertThat(check(new DeploymentSnapshot(
                        2,
                        moving.topology(),
                        List.of(),
                        sameMillisecond,
                        moving.health(),
                        moving.probe(),
                        moving.views())))
                .noneMatch(SlotFinding.SlotsClaimedTwice.class::isInstance);

        DeploymentSnapshot split = askedLater(Sample.R2, Sample.failedOver());
        assertThat(RivalOwners.of(split).disputed()).isEqualTo(SLOTS2);
        assertThat(checkLasting(split)).anyMatch(SlotFinding.SlotsClaimedTwice.class::isInstance);
    }

    @Test
    void theLateAnswerOfAMasterThatHasSteppedDownIsNoSplitBrain() {
        DeploymentSnapshot planned = askedLater(Sample.R2, withElected(Sample.returned()));
        assertThat(RivalOwners.of(planned).slots()).isEmpty();
        assertThat(check(planned)).noneMatch(SlotFinding.SlotsClaimedTwice.class::isInstance);

        DeploymentSnapshot split = askedLater(Sample.R2, withElected(Sample.failedOver()));
        assertThat(checkLasting(split)).anyMatch(SlotFinding.SlotsClaimedTwice.class::isInstance);
    }

    /** Gives R2 the higher epoch of an election. */
    private static ClusterTopology withElected(ClusterTopology view) {
        return view.with(view.nodes().stream()
                .map(node -> node.id().equals(Sample.R2)
                        ? new ClusterNode(
                                node.id(),
                                node.address(),
                                "",
                                node.flags(),
                                node.masterId(),
                                0,
                                0,
                                2,
                                true,
                                node.slots(),
                                List.of())
                        : node)
                .toList());
    }

    private static DeploymentSnapshot askedLater(NodeId node, ClusterTopology view) {
        DeploymentSnapshot seen = snapshot(Sample.healthy(), Set.of(), ProcessState.UNKNOWN);
        Map<NodeId, NodeStatus> nodes = new TreeMap<>(seen.nodes());
        nodes.put(
                node,
                new NodeStatus(node, ProcessState.UNKNOWN, true, 2, 0, 0, 0, 0, OptionalLong.empty(), true, "", false));
        Map<NodeId, ClusterTopology> views = new TreeMap<>(seen.views());
        views.put(node, view);
        return new DeploymentSnapshot(2, seen.topology(), List.of(), nodes, seen.health(), seen.probe(), views);
    }

    @Test
    void withoutItsMasterAGroupTakesNoWrites() {
        List<Finding> findings = check(snapshot(PAIR, Set.of(M1), ProcessState.UNKNOWN));
        assertThat(findings)
                .contains(new MembershipFinding.NodeFailed(M1, List.of(R1)), new ServiceFinding.NoMaster(List.of(R1)));
        assertThat(state(findings)).isEqualTo(HealthState.OUTAGE);
    }

    @Test
    void aMasterThatOnlyThisProgramCannotReachIsNoOutage() {
        DeploymentSnapshot cut = snapshot(PAIR, Set.of(M1), ProcessState.UNKNOWN);
        Map<NodeId, NodeStatus> linked = new LinkedHashMap<>(cut.nodes());
        linked.put(R1, status(R1, ProcessState.UNKNOWN, true, true));

        List<Finding> findings = check(cut.withNodes(linked));

        assertThat(findings)
                .contains(new MembershipFinding.NotAsked(M1))
                .noneMatch(ServiceFinding.NoMaster.class::isInstance);
        assertThat(state(findings)).isEqualTo(HealthState.UNKNOWN);
    }

    @Test
    void theSlotsOfAMasterThatOnlyThisProgramCannotReachAreNotCalledRefused() {
        RecordedTimeline timeline = new RecordedTimeline();
        DeploymentSnapshot cut = snapshot(Sample.healthy(), Set.of(M1), ProcessState.UNKNOWN);
        Map<NodeId, NodeStatus> linked = new LinkedHashMap<>(cut.nodes());
        linked.put(R1, status(R1, ProcessState.UNKNOWN, true, true));
        timeline.append(Testimony.judgeAlone(cut.withNodes(linked)));

        assertThat(Situation.at(timeline, 1)).contains(new Situation.Unread(List.of(M1)));
    }

    @Test
    void aReplicaThatSentinelsStillReachIsNotDownAlthoughItsMasterDoesNotListIt() {
        NodeAddress master = Sentinels.server(1);
        NodeId replica = AddressId.of(Sentinels.server(2));
        ClusterTopology pair = new ClusterTopology(
                Shape.REPLICATION,
                List.of(
                        ClusterNode.of(AddressId.of(master), master, NodeFlag.MASTER, Optional.empty(), SlotSet.EMPTY),
                        ClusterNode.of(
                                replica,
                                Sentinels.server(2),
                                NodeFlag.REPLICA,
                                Optional.of(AddressId.of(master)),
                                SlotSet.EMPTY)));
        SentinelReports later = new SentinelReports(new Sentinels(3)
                .reports().all().stream()
                        .map(one -> new SentinelReports.SentinelReport(
                                one.address(),
                                one.id(),
                                one.runId(),
                                true,
                                20_000_000,
                                false,
                                one.version(),
                                one.masters()))
                        .toList());
        DeploymentSnapshot cut = snapshot(pair, Set.of(replica), ProcessState.UNKNOWN);

        assertThat(check(cut.with(new Sentinels(3).reports())))
                .hasAtLeastOneElementOfType(MembershipFinding.NodeFailed.class);
        assertThat(check(cut.with(later)))
                .contains(new MembershipFinding.NotAsked(replica))
                .noneMatch(MembershipFinding.NodeFailed.class::isInstance);
    }

    @Test
    void missingSentinelsAreNotReportedIfAMasterHidesItsSettings() {
        Finding missed = new ReplicationFinding.NoAutomaticFailover(M1);
        assertThat(unwatched(Map.of("maxmemory", "0"))).contains(missed);
        assertThat(unwatched(Map.of())).doesNotContain(missed);
    }

    private static List<Finding> unwatched(Map<String, String> settings) {
        ClusterObservation seen = new ClusterObservation(
                List.of(new NodeView(M1, PAIR)),
                Map.of(),
                Map.of(M1, ServerState.UNKNOWN),
                Map.of(),
                Map.of(M1, settings));
        return HealthCheck.check(Optional.of(seen), SentinelReports.EMPTY);
    }

    @Test
    void aReplicaThatItsMasterHasLostIsDown() {
        List<Finding> findings = check(snapshot(PAIR, Set.of(R1), ProcessState.UNKNOWN));
        assertThat(findings).contains(new MembershipFinding.NodeFailed(R1, List.of(M1)));
        assertThat(state(findings)).isEqualTo(HealthState.AT_RISK);
    }

    @Test
    void aSilentReplicaToWhichTheSentinelsHaveNoLinkIsDownBeforeTheySaySo() {
        NodeId replica = AddressId.of(Sentinels.server(2));
        ClusterTopology group = new ClusterTopology(
                Shape.REPLICATION,
                List.of(
                        Sample.master(M1, SlotSet.EMPTY),
                        new ClusterNode(
                                replica,
                                Sentinels.server(2),
                                "",
                                EnumSet.of(NodeFlag.REPLICA),
                                Optional.of(M1),
                                0,
                                0,
                                1,
                                true,
                                SlotSet.EMPTY,
                                List.of())));
        DeploymentSnapshot seen = snapshot(group, Set.of(replica), ProcessState.UNKNOWN);
        DeploymentSnapshot polled =
                new DeploymentSnapshot(1, group, List.of(), seen.nodes(), seen.health(), seen.probe(), Map.of());

        assertThat(check(polled.with(new Sentinels(3).reports()))).contains(new MembershipFinding.NotAsked(replica));
        assertThat(check(polled.with(
                        new Sentinels(3).replicas("slave,disconnected").reports())))
                .contains(new MembershipFinding.NodeFailed(
                        replica, List.of(Sentinels.id(1), Sentinels.id(2), Sentinels.id(3))))
                .doesNotContain(new MembershipFinding.NotAsked(replica));
    }

    /** A real snapshot has no views of servers outside a cluster: without them the doctor had nothing to judge, and called that healthy. */
    @Test
    void serversOutsideAClusterAreJudgedByTheirFigures() {
        DeploymentSnapshot cutOff = new DeploymentSnapshot(
                1,
                PAIR,
                List.of(),
                Map.of(
                        M1, status(M1, ProcessState.UNKNOWN, true, true),
                        R1, status(R1, ProcessState.UNKNOWN, true, false)),
                new ClusterHealth(true, SlotSet.EMPTY, 2),
                ProbeReport.NONE,
                Map.of());
        assertThat(check(cutOff))
                .contains(
                        new ReplicationFinding.ReplicaLinkDown(R1, M1), new PlacementFinding.MasterWithoutReplica(M1));
    }

    @Test
    void aSnapshotIsSilentOnlyIfNoServerAnswers() {
        assertThat(SnapshotCheck.isSilent(snapshot(PAIR, Set.of(M1, R1), ProcessState.UNKNOWN)))
                .isTrue();
        assertThat(SnapshotCheck.isSilent(snapshot(PAIR, Set.of(M1), ProcessState.UNKNOWN)))
                .isFalse();
        assertThat(SnapshotCheck.isSilent(DeploymentSnapshot.EMPTY)).isFalse();
    }

    @Test
    void aLabWhoseServersAreAllKilledIsInAnOutage() {
        DeploymentSnapshot dead = snapshot(PAIR, Set.of(M1, R1), ProcessState.KILLED);

        assertThat(SnapshotCheck.isSilent(dead)).isFalse();
        assertThat(check(dead)).contains(new ServiceFinding.AllStopped(List.of(M1, R1)));
    }

    private static List<Finding> check(DeploymentSnapshot now) {
        return worded(new Testimony().judge(now));
    }

    /** The findings once every server has given the same answer several times. */
    private static List<Finding> checkLasting(DeploymentSnapshot now) {
        return worded(Testimony.judgeAlone(now));
    }

    private static List<Finding> worded(DeploymentSnapshot judged) {
        return new OutageCheck(judged, SnapshotCheck.check(judged, ClusterObservation.of(judged))).findings();
    }

    private static HealthState state(List<Finding> findings) {
        return Health.of(findings, Health.Circumstances.DEFAULT).state();
    }

    /** Outside a cluster, a master lists only replicas that are linked. */
    private static DeploymentSnapshot snapshot(ClusterTopology topology, Set<NodeId> silent, ProcessState process) {
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>();
        Map<NodeId, ClusterTopology> views = new TreeMap<>();
        SlotSet covered = SlotSet.EMPTY;
        for (ClusterNode node : topology.nodes()) {
            boolean answers = !silent.contains(node.id());
            boolean isLinked = node.masterId().filter(silent::contains).isEmpty();
            nodes.put(node.id(), status(node.id(), answers ? ProcessState.UNKNOWN : process, answers, isLinked));
            if (answers) {
                covered = covered.plus(node.slots());
                boolean isCluster = topology.shape().equals(Shape.CLUSTER);
                views.put(
                        node.id(),
                        isCluster
                                ? topology
                                : new ClusterTopology(
                                        topology.shape(),
                                        topology.nodes().stream()
                                                .filter(one -> !silent.contains(one.id()) || one.isMaster())
                                                .toList()));
            }
        }
        return new DeploymentSnapshot(
                1, topology, List.of(), nodes, new ClusterHealth(true, covered, 6), ProbeReport.NONE, views);
    }

    private static NodeStatus status(NodeId id, ProcessState process, boolean answers, boolean isLinked) {
        return new NodeStatus(id, process, answers, 1, 0, 0, 0, 0, OptionalLong.empty(), isLinked, "", false);
    }

    @Test
    void replicasThatFollowEachOtherBesideAMasterAreReported() {
        ClusterTopology loop = new ClusterTopology(
                Shape.REPLICATION,
                List.of(
                        Sample.master(M1, SlotSet.EMPTY),
                        Sample.replica(R1, Sample.R2),
                        Sample.replica(Sample.R2, R1),
                        Sample.replica(Sample.R3, R1)));

        assertThat(check(snapshot(loop, Set.of(), ProcessState.UNKNOWN)))
                .contains(new ReplicationFinding.ReplicationLoop(List.of(R1, Sample.R2)));
    }

    @Test
    void aSentinelThatDiesWithTheMasterCannotReplaceItEvenBeforeTheNextPoll() {
        DeploymentSnapshot poll = snapshot(PAIR, Set.of(), ProcessState.RUNNING)
                .with(new Sentinels(3).dead(2).reports())
                .withHosts(List.of(new HostStatus(
                        new Host("host01", Sentinels.sentinel(1).host()), ProcessState.RUNNING, 0, List.of(M1))));
        long kill = poll.timeMicros() + 1;
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(new TraceEvent.FaultInjected(kill, new Fault.KillHost("host01")));

        SentinelReports left = ShownMoments.withStops(poll, timeline, kill).sentinels();

        assertThat(FailoverOutlook.of(left, Sentinels.NAME).hindrance()).isEqualTo(FailoverOutlook.Obstacle.NO_QUORUM);
    }
}
