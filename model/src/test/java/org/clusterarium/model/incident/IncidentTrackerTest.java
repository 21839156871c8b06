package org.clusterarium.model.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.Sample.M1;
import static org.clusterarium.model.Sample.M2;
import static org.clusterarium.model.Sample.M3;
import static org.clusterarium.model.Sample.R1;
import static org.clusterarium.model.Sample.R2;
import static org.clusterarium.model.Sample.R3;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.Sample;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.observe.Question;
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
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentTrackerTest {
    private static final long SECOND = 1_000_000;
    private static final long HALF = SECOND / 2;
    private static final Finding RISK = new PlacementFinding.ReplicasOnHostOfMaster(M1, "db1");

    private static final SlotSet SLOT_5 = SlotSet.of(new SlotRange(5, 5));

    private final IncidentTracker tracker = new IncidentTracker();
    private final Testimony testimony = new Testimony();
    private final Map<NodeId, Long> answered = new HashMap<>();
    private ClusterTopology topology = Sample.healthy();
    private final Map<NodeId, Long> keys = new HashMap<>();
    private Set<NodeId> dead = Set.of();
    private Set<NodeId> unlinked = Set.of();
    private Set<NodeId> hanging = Set.of();
    private Set<NodeId> refusingLogin = Set.of();
    private List<Finding> findings = List.of();
    private SentinelReports sentinels = SentinelReports.EMPTY;
    private Map<NodeId, Set<WriteObstacle>> refusals = Map.of();
    private Map<NodeId, Question> questions = Map.of();
    private long offset;
    private final Map<NodeId, Long> offsets = new HashMap<>();
    private final Map<NodeId, String> runIds = new HashMap<>();
    private boolean isClusterOk = true;
    private long now = 100 * SECOND;

    /** Polls once a second. Returns when a change before the first of these polls counts as having happened. */
    private long poll(int seconds) {
        long change = now + HALF;
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>();
            topology.nodes().forEach(node -> nodes.put(node.id(), status(node.id())));
            ClusterHealth health = new ClusterHealth(isClusterOk, topology.coveredSlots(), 1);
            tracker.note(
                    testimony
                            .judge(
                                    new DeploymentSnapshot(now, topology, List.of(), nodes, health, ProbeReport.NONE)
                                            .with(fresh(sentinels)),
                                    questions)
                            .with(sentinels),
                    Health.of(findings, Health.Circumstances.DEFAULT));
        }
        return change;
    }

    private SentinelReports fresh(SentinelReports reports) {
        return new SentinelReports(reports.all().stream()
                .map(one -> one.answers() && one.asOfMicros() == 1
                        ? new SentinelReports.SentinelReport(
                                one.address(),
                                one.id(),
                                one.runId(),
                                true,
                                now,
                                one.inTilt(),
                                one.version(),
                                one.masters())
                        : one)
                .toList());
    }

    private Set<WriteObstacle> obstacles(NodeId id) {
        if (refusingLogin.contains(id)) {
            return Set.of(WriteObstacle.LOGIN);
        }
        boolean isDown = !isClusterOk && !topology.slotsOf(id).isEmpty();
        return dead.contains(id)
                ? Set.of()
                : isDown ? Set.of(WriteObstacle.CLUSTER_DOWN) : refusals.getOrDefault(id, Set.of());
    }

    private void takeSlots(NodeId master) {
        topology = topology.with(topology.nodes().stream()
                .map(node ->
                        node.id().equals(master) ? node.withSlots(node.slots().minus(SLOT_5)) : node)
                .toList());
    }

    /** Lets a replica claim the slots of its master beside it. */
    private void promote(NodeId replica) {
        topology = topology.with(topology.nodes().stream()
                .map(node -> node.id().equals(replica)
                        ? node.asMaster(topology.slotsOf(node.masterId().orElseThrow()))
                        : node)
                .toList());
    }

    private void sleep(int seconds) {
        tracker.noteSleep(now, now + seconds * SECOND);
        now += seconds * SECOND;
    }

    private NodeStatus status(NodeId id) {
        boolean lives = !dead.contains(id) && !refusingLogin.contains(id);
        if (lives && !hanging.contains(id)) {
            answered.put(id, now);
        }
        long asOf = answered.getOrDefault(id, 0L);
        return new NodeStatus(
                id,
                ProcessState.UNKNOWN,
                lives,
                asOf,
                keys.getOrDefault(id, 0L),
                0,
                0,
                offsets.getOrDefault(id, offset),
                OptionalLong.empty(),
                lives && !unlinked.contains(id),
                "",
                false,
                obstacles(id),
                runIds.getOrDefault(id, ""));
    }

    private static Pod pod(String disruption, boolean isNodeReady, long oomKillMicros) {
        Pod.Termination end = new Pod.Termination("OOMKilled", 137, oomKillMicros / 1_000);
        return new Pod(
                "shop-2",
                "uid",
                "",
                new Pod.Node("node2", "", Optional.of(isNodeReady)),
                new Pod.Status(true, false, disruption, 0),
                List.of(new Pod.Container("redis", 6379, false, 1, Optional.of(end))),
                Map.of(),
                Map.of(),
                List.of(),
                Map.of());
    }

    @Test
    void kubernetesExplainsAFailureOnceAndOnlyWithReportsOfThatTime() {
        long earlierKill = now;
        poll(20);
        long evicted = now;
        List<Pod> disrupted = List.of(pod("EvictionByEvictionAPI", true, earlierKill));
        tracker.notePods(disrupted, disrupted, now);
        poll(20);
        assertThat(incidents()).isEmpty();

        dead = Set.of(M2);
        flag(M2);
        poll(50);
        long reported = now;
        for (int i = 0; i < 3; i++) {
            tracker.notePods(List.of(pod("", false, reported)), disrupted, now);
            poll(1);
        }

        assertThat(only().facts())
                .filteredOn(IncidentFact.OfKubernetes.class::isInstance)
                .containsExactly(
                        new IncidentFact.PodEvicted(evicted, "shop-2", "EvictionByEvictionAPI"),
                        new IncidentFact.NodeNotReady(reported, "node2"),
                        new IncidentFact.OomKilled(reported, "shop-2"));
    }

    @Test
    void aMasterThatRefusesTheLoginHasNotFailed() {
        poll(20);
        refusingLogin = Set.of(M1);
        long start = poll(60);
        refusingLogin = Set.of();
        long end = poll(60);

        assertThat(only().worst()).isEqualTo(HealthState.UNKNOWN);
        assertThat(only().facts()).containsExactly(new IncidentFact.LoginRefused(start, M1, OptionalLong.of(end)));
    }

    private void flag(NodeId id) {
        topology = topology.with(topology.nodes().stream()
                .map(node -> node.id().equals(id) ? node.withFlags(Set.of(NodeFlag.MASTER, NodeFlag.FAIL)) : node)
                .toList());
    }

    /** Leaves out the answers about lost writes: these polls have no evidence for them. */
    private List<Incident> incidents() {
        return tracker.incidents().stream()
                .map(one -> new Incident(
                        one.startMicros(),
                        one.endMicros(),
                        one.worst(),
                        one.events().toList(),
                        one.addresses()))
                .toList();
    }

    @Test
    void withoutEvidenceWritesMayBeLost() {
        poll(20);
        dead = Set.of(M1);
        poll(10);
        dead = Set.of();
        poll(20);

        assertThat(tracker.incidents().getFirst().facts())
                .noneMatch(IncidentFact.NoWritesLost.class::isInstance)
                .anyMatch(fact -> fact instanceof IncidentFact.WritesMayBeLost doubt
                        && doubt.master().equals(Optional.of(M1)));
    }

    private Incident only() {
        assertThat(incidents()).hasSize(1);
        return incidents().getFirst();
    }

    @Test
    void aFailoverIsReportedFromTheFailureToTheLastReplica() {
        poll(3);
        dead = Set.of(M2, R1);
        unlinked = Set.of(R2);
        long failed = poll(6);
        flag(M2);
        isClusterOk = false;
        long down = poll(1);
        topology = Sample.failedOver();
        isClusterOk = true;
        unlinked = Set.of();
        long promoted = poll(600);
        assertThat(only().endMicros()).isEmpty();
        assertThat(only().refusalMicros()).hasValue(7 * SECOND);
        dead = Set.of();
        topology = Sample.returned();
        long back = poll(10);

        assertThat(only().facts())
                .containsExactlyInAnyOrder(
                        new IncidentFact.MasterFailed(failed, M2),
                        new IncidentFact.WritesRefused(failed, 5_462, OptionalLong.of(promoted)),
                        new IncidentFact.ReplicaFailed(failed, R1),
                        new IncidentFact.WithoutReplica(failed, M1, OptionalLong.of(back)),
                        new IncidentFact.ClusterDown(down, OptionalLong.of(promoted)),
                        new IncidentFact.TookOver(promoted, R2, M2),
                        new IncidentFact.WithoutReplica(promoted, R2, OptionalLong.of(back)),
                        new IncidentFact.Returned(back, M2),
                        new IncidentFact.Returned(back, R1));
        assertThat(only().startMicros()).isEqualTo(failed);
        assertThat(only().endMicros()).hasValue(back);
        assertThat(only().worst()).isEqualTo(HealthState.OUTAGE);
    }

    @Test
    void theSlotsOfAReplacedMasterAreServedWhileAnotherNodeStaysDown() {
        poll(3);
        dead = Set.of(M2);
        unlinked = Set.of(R2);
        long failed = poll(6);
        flag(M2);
        isClusterOk = false;
        poll(1);
        topology = Sample.failedOver();
        long promoted = poll(38);
        isClusterOk = true;
        poll(10);

        assertThat(only().facts()).contains(new IncidentFact.WritesRefused(failed, 5_462, OptionalLong.of(promoted)));
        assertThat(only().refusalMicros()).hasValue(45 * SECOND);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "12, true", "990, false"})
    void aMasterThatRestartsWithoutItsKeysIsReported(long keysAfterwards, boolean isLoss) {
        keys.put(M2, 1_000L);
        poll(3);
        dead = Set.of(M2);
        poll(3);
        dead = Set.of();
        keys.put(M2, keysAfterwards);
        long back = poll(10);

        assertThat(only().facts().stream().filter(IncidentFact.KeysLost.class::isInstance))
                .isEqualTo(isLoss ? List.of(new IncidentFact.KeysLost(back, M2, keysAfterwards, 1_000)) : List.of());
    }

    @ParameterizedTest
    @CsvSource({"4000, 680, true", "4000, 990, false", "5000, 680, false"})
    void aReplicaThatTakesOverBehindItsMasterIsReported(long replicaOffset, long replicaKeys, boolean isLoss) {
        keys.put(M2, 1_000L);
        keys.put(R2, replicaKeys);
        offsets.put(M2, 5_000L);
        offsets.put(R2, replicaOffset);
        poll(3);
        dead = Set.of(M2);
        poll(3);
        topology = Sample.failedOver();
        long promoted = poll(1);

        assertThat(only().facts().stream().filter(IncidentFact.KeysLost.class::isInstance))
                .isEqualTo(isLoss ? List.of(new IncidentFact.KeysLost(promoted, R2, replicaKeys, 1_000)) : List.of());
    }

    @Test
    void aReplicaThatTakesOverWithoutTheKeysIsReported() {
        keys.put(M2, 1_000L);
        poll(3);
        dead = Set.of(M2);
        poll(3);
        topology = Sample.failedOver();
        long promoted = poll(1);

        assertThat(only().facts()).contains(new IncidentFact.KeysLost(promoted, R2, 0, 1_000));
    }

    @Test
    void aMasterThatFailsRightAfterAMoveRefusesItsNewSlotsToo() {
        poll(3);
        SlotSet moved = SlotSet.of(new SlotRange(0, 99));
        topology = topology.with(topology.nodes().stream()
                .map(node -> node.withSlots(
                        node.id().equals(M2)
                                ? node.slots().plus(moved)
                                : node.slots().minus(moved)))
                .toList());
        dead = Set.of(M2);
        flag(M2);
        poll(10);

        assertThat(only().facts())
                .filteredOn(IncidentFact.WritesRefused.class::isInstance)
                .extracting("slots")
                .containsExactly(5_562);
    }

    @Test
    void aMasterThatStopsRightAfterAPlannedFailoverIsNoOutage() {
        poll(3);
        topology = Sample.returned();
        dead = Set.of(M2);
        poll(5);

        assertThat(only().worst()).isNotEqualTo(HealthState.OUTAGE);
        assertThat(only().outage()).isEmpty();
    }

    @Test
    void aMasterThatIsPausedForAPlannedFailoverCausesNoIncident() {
        poll(3);
        dead = Set.of(M2);
        unlinked = Set.of(R2);
        poll(1);
        topology = Sample.returned();
        unlinked = Set.of();
        poll(1);
        dead = Set.of();
        poll(10);

        assertThat(incidents()).isEmpty();
    }

    @Test
    void aMasterThatRestartsWithinASecondHasFailed() {
        poll(3);
        dead = Set.of(M2);
        unlinked = Set.of(R2);
        long failed = poll(1);
        dead = Set.of();
        poll(1);

        assertThat(only().facts()).contains(new IncidentFact.MasterFailed(failed, M2));
        assertThat(only().refusalMicros()).hasValue(SECOND);
    }

    @Test
    void anIncidentThatBecomesAnOutageNamesItsCause() {
        poll(3);
        dead = Set.of(R1);
        poll(4);
        Finding holes = new SlotFinding.SlotsWithoutOwner(SLOT_5);
        takeSlots(M1);
        poll(1);
        long began = poll(3);

        assertThat(only().outage()).contains(new IncidentFact.NewFinding(began, holes, OptionalLong.empty()));
    }

    @Test
    void aMasterThatHangsHasFailedSinceItsLastAnswer() {
        poll(3);
        hanging = Set.of(M2);
        long failed = poll(4);
        assertThat(incidents()).as("before the timeout").isEmpty();
        dead = Set.of(M2);
        poll(1);

        assertThat(only().facts()).containsExactly(new IncidentFact.MasterFailed(failed, M2));
    }

    @Test
    void aTakeoverIsSeenThoughTheReplicaMissedThePollBefore() {
        poll(3);
        hanging = Set.of(M2);
        poll(4);
        dead = Set.of(R2);
        poll(1);
        dead = Set.of();
        topology = Sample.failedOver();
        flag(M2);
        long promoted = poll(1);

        assertThat(only().facts()).contains(new IncidentFact.TookOver(promoted, R2, M2));
    }

    @Test
    void aMasterThatOnlyThisProgramCannotReachRefusesNoWrites() {
        poll(3);
        dead = Set.of(M2);
        long failed = poll(60);
        dead = Set.of();
        long back = poll(10);

        assertThat(only().facts())
                .containsExactly(new IncidentFact.MasterFailed(failed, M2), new IncidentFact.Returned(back, M2));
        assertThat(only().worst()).isEqualTo(HealthState.UNKNOWN);
    }

    @Test
    void aMasterThatOnlyTheOthersCannotReachIsCutOff() {
        poll(3);
        flag(M2);
        long lost = poll(1);

        assertThat(only().facts()).containsExactly(new IncidentFact.CutOff(lost, M2));
        refusals = Map.of(M2, Set.of(WriteObstacle.CLUSTER_DOWN));
        long refused = poll(1);
        assertThat(only().outage()).contains(new IncidentFact.ClusterDown(refused, OptionalLong.empty()));
    }

    @Test
    void oneFailedPollAPlannedFailoverAndOldRisksAreNoIncidents() {
        dead = Set.of(R3);
        poll(3);
        findings = List.of(RISK);
        poll(30);
        dead = Set.of(R3, M1);
        findings = List.of();
        poll(1);
        dead = Set.of(R3);
        findings = List.of(RISK);
        poll(30);
        topology = Sample.returned();
        poll(30);

        assertThat(incidents()).isEmpty();
    }

    @Test
    void aLostNetworkIsNotTheFailureOfEveryServer() {
        poll(3);
        dead = Set.of(M1, M2, M3, R1, R2, R3);
        long lost = poll(20);
        dead = Set.of(M1, R2);
        long back = poll(4);
        dead = Set.of();
        poll(10);

        assertThat(only().facts()).containsExactly(new IncidentFact.NoAnswer(lost, OptionalLong.of(back)));
    }

    @Test
    void aNewFindingIsOneIncidentThoughItComesAndGoes() {
        poll(30);
        findings = List.of(RISK);
        long since = poll(5);
        findings = List.of();
        poll(2);
        findings = List.of(RISK);
        poll(5);
        findings = List.of();
        long until = poll(10);

        assertThat(only().facts()).containsExactly(new IncidentFact.NewFinding(since, RISK, OptionalLong.of(until)));
        assertThat(only().worst()).isEqualTo(HealthState.AT_RISK);
        assertThat(only().isResolved()).isTrue();
    }

    @Test
    void anOutageFromBeforeTheStartIsAnIncident() {
        flag(M2);
        dead = Set.of(M2);
        findings = List.of(new SlotFinding.SlotsOfFailedOwner(M2, Sample.SLOTS2));
        poll(4);

        assertThat(only().worst()).isEqualTo(HealthState.OUTAGE);
    }

    @Test
    void twoMastersAreAnOutageInWhichNoWriteIsRefused() {
        promote(R2);
        poll(4);
        topology = Sample.returned();
        poll(10);

        assertThat(only().worst()).isEqualTo(HealthState.OUTAGE);
        assertThat(only().refusalMicros()).isEmpty();
    }

    @Test
    void anOutageEndsWhenItsFindingBecomesARisk() {
        poll(30);
        findings = List.of(new ServiceFinding.DiskRefused(M1, true));
        refusals = Map.of(M1, Set.of(WriteObstacle.MISCONF));
        long began = poll(4);
        findings = List.of(new ServiceFinding.DiskRefused(M1, false));
        refusals = Map.of();
        long ended = poll(20);

        assertThat(only().refusalMicros()).hasValue(ended - began);
    }

    @Test
    void aFailureHoursAfterAnotherIsAnIncidentOfItsOwn() {
        poll(3);
        dead = Set.of(R1);
        poll(7_200);
        dead = Set.of(R1, R3);
        long second = poll(10);
        dead = Set.of(R1);
        long back = poll(10);

        assertThat(incidents())
                .extracting(Incident::endMicros)
                .containsExactly(OptionalLong.empty(), OptionalLong.of(back));
        assertThat(incidents().getLast().startMicros()).isEqualTo(second);
    }

    @Test
    void theTimeWhileTheComputerSleepsIsUnknown() {
        poll(3);
        dead = Set.of(R1);
        poll(10);
        long last = now;
        sleep(3_600);
        dead = Set.of();
        poll(10);

        assertThat(only().facts()).last().isEqualTo(new IncidentFact.NotWatched(last));
        assertThat(only().isResolved()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"20", "3600"})
    void aFailoverDuringASleepIsAnIncidentWithoutAnInventedStartOrLength(int seconds) {
        poll(30);
        long last = now;
        sleep(seconds);
        dead = Set.of(M2);
        topology = Sample.failedOver();
        flag(M2);
        poll(10);

        assertThat(only().facts()).first().isEqualTo(new IncidentFact.Gap(only().startMicros(), last));
        assertThat(only().startMicros()).isGreaterThan(last + seconds * SECOND);
        assertThat(only().facts())
                .hasAtLeastOneElementOfType(IncidentFact.MasterFailed.class)
                .hasAtLeastOneElementOfType(IncidentFact.TookOver.class);
        assertThat(only().hadUnseenOutage()).isTrue();
    }

    @Test
    void aFailoverWhileNoServerCouldBeReadHasNoInventedTimeOrLength() {
        poll(30);
        dead = Set.of(M1, M2, M3, R1, R2, R3);
        long lost = poll(40);
        dead = Set.of(M2);
        topology = Sample.failedOver();
        flag(M2);
        long back = poll(10);

        assertThat(only().facts()).contains(new IncidentFact.Gap(back, lost));
        assertThat(only().refusalMicros()).isEmpty();
        assertThat(only().hadUnseenOutage()).isTrue();
    }

    @Test
    void aSleepInWhichNothingChangesIsNoIncidentButANewRiskAfterItIs() {
        findings = List.of(RISK);
        poll(30);
        sleep(3_600);
        poll(10);
        assertThat(incidents()).isEmpty();

        sleep(3_600);
        findings = List.of(RISK, new ServiceFinding.AofRewriteFailed(M1));
        poll(10);
        assertThat(only().facts()).hasExactlyElementsOfTypes(IncidentFact.Gap.class, IncidentFact.NewFinding.class);
    }

    @Test
    void anOpenIncidentGoesOnAfterAShortSleepAndWhatFailedMeanwhileIsNotDatedBack() {
        poll(30);
        dead = Set.of(R1);
        poll(10);
        sleep(20);
        long woke = now;
        dead = Set.copyOf(topology.byId().keySet());
        poll(10);

        assertThat(incidents())
                .hasSize(2)
                .allMatch(incident -> incident.endMicros().isEmpty());
        assertThat(incidents().getLast().facts())
                .hasExactlyElementsOfTypes(IncidentFact.Gap.class, IncidentFact.NoAnswer.class);
        assertThat(incidents().getLast().startMicros()).isGreaterThan(woke);
    }

    @Test
    void aLastingRiskThatAnOutageHidAtTheStartDoesNotKeepItsIncidentOpen() {
        refusals = Map.of(M1, Set.of(WriteObstacle.MISCONF));
        findings = List.of(new ServiceFinding.DiskRefused(M1, true));
        poll(60);
        refusals = Map.of();
        findings = List.of(RISK);
        poll(30);

        assertThat(only().isResolved()).isTrue();
    }

    @Test
    void anOutageThatEndsDuringAShortSleepGetsNoLength() {
        poll(30);
        refusals = Map.of(M1, Set.of(WriteObstacle.MISCONF));
        findings = List.of(new ServiceFinding.DiskRefused(M1, true));
        poll(5);
        sleep(20);
        refusals = Map.of();
        findings = List.of();
        poll(20);

        assertThat(only().refusalMicros()).isEmpty();
        assertThat(only().facts()).last().isInstanceOf(IncidentFact.NotWatched.class);
    }

    @ParameterizedTest
    @CsvSource({"1, AT_RISK", "3, OUTAGE"})
    void twoMastersMakeAnOpenRiskAnOutageOnlyIfTheirAnswersEncloseEachOther(int polls, HealthState worst) {
        poll(30);
        dead = Set.of(R1);
        findings = List.of(RISK);
        poll(10);
        promote(R2);
        poll(polls);
        topology = Sample.returned();
        poll(10);

        assertThat(only().worst()).isEqualTo(worst);
    }

    @Test
    void slowPollsInTheBackgroundAreNoGaps() {
        poll(20);
        for (int i = 0; i < 10; i++) {
            dead = i < 1 ? Set.of() : Set.of(R1);
            now += 14 * SECOND;
            poll(1);
        }

        assertThat(only().facts()).doesNotHaveAnyElementsOfTypes(IncidentFact.Gap.class);
    }

    @Test
    void aManagedServerThatLosesItsHiddenReplicaHasAnIncident() {
        findings = List.of(new ReplicationFinding.ProviderFailsOver(1));
        poll(5);
        findings = List.of(new PlacementFinding.MasterWithoutReplica(M1));
        poll(10);

        assertThat(only().facts()).singleElement().isInstanceOf(IncidentFact.NewFinding.class);
    }

    @Test
    void aDeploymentThatIsDownFromTheFirstPollOnIsAnIncident() {
        dead = Set.copyOf(topology.byId().keySet());
        poll(5);

        assertThat(only().facts()).hasExactlyElementsOfTypes(IncidentFact.Gap.class, IncidentFact.NoAnswer.class);

        dead = Set.of();
        findings = List.of(RISK);
        poll(30);

        assertThat(only().isResolved())
                .as("a risk that was there before is no part of it")
                .isTrue();
    }

    @Test
    void aRiskThroughWhichAnOperationPassesIsNoIncident() {
        poll(30);
        tracker.setOperating(true);
        findings = List.of(RISK);
        poll(30);
        assertThat(incidents()).isEmpty();

        tracker.setOperating(false);
        poll(5);
        assertThat(only().facts()).singleElement().isInstanceOf(IncidentFact.NewFinding.class);
    }

    @Test
    void anOperationThatHidesARiskDoesNotResolveItsIncident() {
        poll(30);
        findings = List.of(RISK);
        poll(30);
        tracker.setOperating(true);
        findings = List.of();
        poll(60);
        assertThat(only().isResolved()).isFalse();

        tracker.setOperating(false);
        poll(30);
        assertThat(only().isResolved()).isTrue();
    }

    @Test
    void anOperationThatBreaksOffSoonAfterTheStartIsAnIncident() {
        poll(1);
        findings = List.of(new ServiceFinding.OperationUnfinished("reshard.journal", true));
        poll(5);
        assertThat(incidents()).isEmpty();

        findings = List.of(new ServiceFinding.OperationUnfinished("reshard.journal", false));
        poll(30);
        assertThat(only().facts()).singleElement().isInstanceOf(IncidentFact.NewFinding.class);
    }

    @Test
    void aLaterOperationDoesNotProlongTheIncidentOfAnInterruptedOne() {
        poll(30);
        findings = List.of(new ServiceFinding.OperationUnfinished("first.journal", false));
        poll(20);
        findings = List.of();
        poll(2);
        findings = List.of(new ServiceFinding.OperationUnfinished("second.journal", true));
        poll(40);
        findings = List.of();
        poll(60);

        assertThat(only().endMicros().orElseThrow() - only().startMicros()).isLessThan(25_000_000);
    }

    @Test
    void aMasterThatOnlySentinelsHaveLostRefusesNoWrites() {
        ClusterNode master = server(1, Optional.empty());
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id()))));
        sentinels = new Sentinels(3).reports();
        poll(3);
        sentinels = new Sentinels(3).master("master,s_down,o_down").reports();
        flag(master.id());
        poll(5);
        assertThat(only().facts()).hasOnlyElementsOfType(IncidentFact.CutOff.class);

        dead = Set.of(master.id());
        poll(1);
        assertThat(only().isRefusing()).isTrue();
    }

    @Test
    void anOutageLastsUntilASentinelSendsClientsToTheSuccessor() {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode replica = server(2, Optional.of(master.id()));
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, replica));
        sentinels = new Sentinels(3).reports();
        poll(3);
        dead = Set.of(master.id());
        unlinked = Set.of(replica.id());
        sentinels = new Sentinels(3).master("master,s_down").reports();
        poll(3);
        topology = topology.with(List.of(master, server(2, Optional.empty())));
        sentinels = new Sentinels(3)
                .master("master,s_down,o_down")
                .failingOver("wait_promotion")
                .reports();
        poll(1);
        assertThat(only().isRefusing()).isTrue();

        sentinels = new Sentinels(3)
                .master("master,s_down,o_down")
                .failingOver("reconf_slaves")
                .reports();
        poll(1);

        assertThat(only().refusalMicros()).hasValue(4 * SECOND);
    }

    private static ClusterNode server(int host, Optional<NodeId> master) {
        NodeAddress address = Sentinels.server(host);
        Set<NodeFlag> flags = Set.of(master.isPresent() ? NodeFlag.REPLICA : NodeFlag.MASTER);
        return new ClusterNode(
                AddressId.of(address), address, "", flags, master, 0, 0, 0, true, SlotSet.EMPTY, List.of());
    }

    @Test
    void serversThatAllComeBackEmptyHaveLostTheirKeysAndTheIncidentIsDatedAtTheirSilence() {
        keys.put(M1, 300L);
        poll(30);
        dead = Set.copyOf(topology.byId().keySet());
        long stopped = poll(40);
        keys.put(M1, 1L);
        dead = Set.of();
        isClusterOk = false;
        poll(2);
        isClusterOk = true;
        poll(10);

        assertThat(only().hasLostKeys()).isTrue();
        assertThat(only().headlineMicros()).isEqualTo(stopped);
    }

    @Test
    void anOutageLastsUntilTheClusterIsUpAgainAndDoesNotJoinAnOldRisk() {
        poll(30);
        dead = Set.of(R2);
        findings = List.of(new PlacementFinding.MasterWithoutReplica(M2));
        poll(90);
        dead = Set.of(R2, M2);
        poll(2);
        findings = List.of();
        poll(2);
        flag(M2);
        isClusterOk = false;
        poll(10);
        dead = Set.of(R2);
        topology = Sample.healthy();
        poll(5);
        isClusterOk = true;
        poll(10);

        assertThat(incidents())
                .extracting(Incident::refusalMicros)
                .containsExactly(OptionalLong.empty(), OptionalLong.of(19 * SECOND));
    }

    @Test
    void anOutageNamesItsMasterAlthoughAReplicaFailedFirst() {
        poll(30);
        dead = Set.of(R2);
        poll(2);
        dead = Set.of(R2, M2);
        flag(M2);
        poll(1);

        assertThat(only().worst()).isEqualTo(HealthState.OUTAGE);
        assertThat(only().facts()).hasAtLeastOneElementOfType(IncidentFact.MasterFailed.class);
    }

    @Test
    void aRiskThatTurnsIntoAnOutageGetsALength() {
        poll(30);
        findings = List.of(new ServiceFinding.DiskRefused(M1, false));
        poll(3);
        refusals = Map.of(M1, Set.of(WriteObstacle.MISCONF));
        findings = List.of(new ServiceFinding.DiskRefused(M1, true));
        poll(20);
        refusals = Map.of();
        findings = List.of(new ServiceFinding.DiskRefused(M1, false));
        poll(10);

        assertThat(only().refusalMicros()).hasValue(20 * SECOND);
    }

    @Test
    void aSilenceThatEndsDuringAShortSleepGetsNoLength() {
        poll(30);
        dead = Set.copyOf(topology.byId().keySet());
        poll(6);
        sleep(20);
        dead = Set.of();
        poll(20);

        assertThat(only().facts()).last().isInstanceOf(IncidentFact.NotWatched.class);
    }

    @Test
    void aReshardByAnotherToolIsNoIncidentUntilItStopsWithAnOpenSlot() {
        poll(30);
        for (int slot = 0; slot < 30; slot++) {
            SlotSet moved = SlotSet.of(new SlotRange(0, slot));
            topology = topology.with(Sample.healthy().nodes().stream()
                    .map(node -> node.withSlots(
                            node.id().equals(M2)
                                    ? node.slots().plus(moved)
                                    : node.slots().minus(moved)))
                    .toList());
            findings = List.of(new SlotFinding.SlotsDisputed(List.of(M1, M2), moved));
            poll(1);
        }
        assertThat(incidents()).isEmpty();

        poll(15);
        assertThat(only().worst()).isEqualTo(HealthState.AT_RISK);
    }

    @Test
    void aRestartBetweenTwoPollsThatEmptiesAMasterIsAnIncident() {
        keys.put(M1, 300L);
        offset = 9_000;
        poll(30);
        keys.put(M1, 1L);
        offset = 40;
        poll(10);

        assertThat(only().hasLostKeys()).isTrue();
    }

    @Test
    void shortSightingsOfTwoOwnersDoNotAddUpToAnOutage() {
        poll(30);
        for (int failover = 0; failover < 6; failover++) {
            promote(R2);
            poll(1);
            topology = Sample.healthy();
            poll(2);
        }

        assertThat(incidents()).isEmpty();
    }

    @Test
    void aReplicaThatIsStillDownAfterASleepKeepsAnIncidentOpenUntilItIsBack() {
        poll(30);
        dead = Set.of(R1);
        poll(10);
        sleep(3_600);
        poll(10);
        assertThat(incidents().getLast().endMicros()).isEmpty();

        dead = Set.of();
        poll(10);

        assertThat(incidents()).extracting(Incident::isResolved).containsExactly(false, true);
    }

    @Test
    void eachMasterThatRefusesWritesIsNamed() {
        poll(30);
        refusals = Map.of(M1, Set.of(WriteObstacle.REPLICAS), M2, Set.of(WriteObstacle.REPLICAS));
        poll(5);

        assertThat(only().facts()).hasSize(2);
    }

    @Test
    void aLastingRiskStaysOutOfAnIncidentThatBeganBeforeTheFirstPollAndEndedSlowly() {
        refusals = Map.of(M1, Set.of(WriteObstacle.MISCONF));
        findings = List.of(new ServiceFinding.DiskRefused(M1, true));
        poll(10);
        refusals = Map.of();
        findings = List.of(new MembershipFinding.NotAsked(M1));
        poll(40);
        findings = List.of(RISK);
        poll(30);

        assertThat(only().isResolved()).isTrue();
    }

    @Test
    void anOldMasterThatReturnsEmptyAfterATakeoverHasLostNothing() {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode successor = server(2, Optional.empty());
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id()))));
        keys.putAll(Map.of(master.id(), 200L, successor.id(), 200L));
        offset = 9_000;
        poll(30);
        dead = Set.of(master.id());
        poll(5);
        topology = topology.with(List.of(master, successor));
        poll(5);
        keys.put(master.id(), 0L);
        offsets.put(master.id(), 0L);
        dead = Set.of();
        poll(10);

        assertThat(only().hasLostKeys()).isFalse();
    }

    @Test
    void aPlannedFailoverIsNoOutageAlthoughTheAnswersOfTheOldMasterAreLate() {
        poll(30);
        hanging = Set.of(M2);
        poll(4);
        topology = Sample.returned();
        poll(1);
        hanging = Set.of();
        poll(10);

        assertThat(incidents()).noneMatch(incident -> incident.worst() == HealthState.OUTAGE);
    }

    @Test
    void aNewRunIdShowsTheRestartOfAMasterThatHasNoReplicationOffset() {
        keys.put(M1, 300L);
        runIds.put(M1, "first");
        poll(30);
        keys.put(M1, 0L);
        runIds.put(M1, "second");
        long restart = poll(10);

        assertThat(only().facts())
                .containsExactly(
                        new IncidentFact.Restarted(restart, M1), new IncidentFact.KeysLost(restart, M1, 0, 300));
    }

    @Test
    void aFallingOffsetIsNoRestartIfTheRunIdStays() {
        runIds.put(M1, "first");
        offsets.put(M1, 9_000L);
        poll(30);
        offsets.put(M1, 40L);
        poll(10);

        assertThat(incidents()).isEmpty();
    }

    @Test
    void aHangThatNoPeerHasNoticedHasItsOwnStartAndLengthAfterAnOutage() {
        poll(30);
        dead = Set.of(M2);
        long first = poll(6);
        flag(M2);
        poll(2);
        topology = Sample.healthy();
        dead = Set.of();
        poll(3);
        dead = Set.of(M2);
        long second = poll(4);
        dead = Set.of();
        poll(10);

        assertThat(only().refusalMicros()).hasValue(8 * SECOND);
        assertThat(only().hangMicros(new IncidentFact.MasterFailed(first, M2))).isEmpty();
        assertThat(only().hangMicros(new IncidentFact.MasterFailed(second, M2))).hasValue(4 * SECOND);
        assertThat(only().markMicros()).containsExactly(first, second);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "6, true"})
    void aSplitBrainInAnOpenIncidentIsRecordedWhenItEnds(int seconds, boolean isRecorded) {
        poll(30);
        dead = Set.of(R3);
        poll(20);
        Finding split = new SlotFinding.SlotsClaimedTwice(List.of(M2, R2), Sample.SLOTS2);
        promote(R2);
        poll(seconds);
        topology = Sample.returned();
        long ended = poll(10);

        assertThat(only().facts().stream()
                        .anyMatch(fact -> fact instanceof IncidentFact.NewFinding found
                                && found.finding().equals(split)
                                && found.untilMicros().equals(OptionalLong.of(ended))))
                .isEqualTo(isRecorded);
    }

    @Test
    void theOutageOfOneMasterIsNotBlamedOnAnotherThatAnswersLate() {
        poll(30);
        dead = Set.of(R3);
        poll(5);
        dead = Set.of(R3, M1);
        findings = List.of(new MembershipFinding.MasterSilent(M2, List.of(R2), 0, 0));
        poll(1);
        dead = Set.of(R3);
        findings = List.of();
        poll(3);

        assertThat(only().outages()).isEmpty();
        assertThat(only().worst()).isEqualTo(HealthState.AT_RISK);
    }

    @Test
    void theLateLastAnswerOfADeadMasterDoesNotSplitItsOutage() {
        poll(30);
        dead = Set.of(M2);
        unlinked = Set.of(R2);
        long failed = poll(3);
        dead = Set.of();
        questions = Map.of(M2, Question.at(new Span(failed, now + SECOND)));
        poll(1);
        questions = Map.of();
        dead = Set.of(M2);
        poll(3);
        topology = Sample.failedOver();
        long promoted = poll(1);

        assertThat(only().outages()).hasSize(1);
        assertThat(only().refusalMicros()).hasValue(promoted - failed);
        assertThat(only().facts()).noneMatch(IncidentFact.Returned.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource({"1", "4"})
    void clusterDownAfterATakeoverIsAnotherOutage(int seconds) {
        poll(30);
        dead = Set.of(M2);
        unlinked = Set.of(R2);
        poll(5);
        topology = Sample.failedOver();
        poll(1);
        isClusterOk = false;

        poll(seconds);
        isClusterOk = true;

        poll(3);

        assertThat(only().outages()).hasSize(2);
    }

    @Test
    void sentinelsThatDieSoonAfterTheStartAreReportedWithTheirEffect() {
        sentinels = new Sentinels(3).reports();
        poll(5);
        sentinels = new Sentinels(3).dead(2, 3).reports();
        Finding noQuorum = new SentinelFinding.QuorumLost(Sentinels.NAME, 1, 2);
        findings = List.of(noQuorum);
        long died = poll(8);
        sentinels = new Sentinels(3).reports();
        findings = List.of();
        OptionalLong back = OptionalLong.of(poll(10));

        assertThat(only().facts())
                .hasSize(3)
                .contains(new IncidentFact.NewFinding(died, noQuorum, back))
                .filteredOn(IncidentFact.SentinelSilent.class::isInstance)
                .allMatch(fact -> fact.timeMicros() == died
                        && ((IncidentFact.Lasting) fact).untilMicros().equals(back));
    }

    @Test
    void aReplicaThatReturnsWithoutItsMasterDatesTheOutageToTheSilenceOfAll() {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode replica = server(2, Optional.of(master.id()));
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, replica));
        poll(30);
        dead = Set.of(master.id(), replica.id());
        long failed = poll(14);
        dead = Set.of(master.id());
        unlinked = Set.of(replica.id());
        poll(2);

        assertThat(only().isRefusing()).isTrue();
        assertThat(only().headlineMicros()).isEqualTo(failed);
    }

    @Test
    void aNewRunIdProvesThatAShortSilenceOfAllWasARestart() {
        ClusterNode alone = server(1, Optional.empty());
        topology = new ClusterTopology(Shape.STANDALONE, List.of(alone));
        runIds.put(alone.id(), "first");
        poll(30);
        dead = Set.of(alone.id());
        long failed = poll(1);
        dead = Set.of();
        runIds.put(alone.id(), "second");
        long back = poll(10);

        assertThat(only().facts())
                .containsExactly(
                        new IncidentFact.NoAnswer(failed, OptionalLong.of(back)),
                        new IncidentFact.Restarted(back, alone.id()));
    }

    @Test
    void aReplicaThatReturnsAndTakesOverFromItsEmptiedMasterHasLostTheKeys() {
        keys.put(M2, 1_000L);
        topology = Sample.healthy()
                .with(Sample.healthy().nodes().stream()
                        .filter(node -> !node.id().equals(R2))
                        .toList());
        poll(3);
        dead = Set.of(M2);
        poll(5);
        topology = Sample.healthy();
        flag(M2);
        poll(3);
        topology = Sample.returned();
        dead = Set.of();
        keys.put(M2, 0L);
        long promoted = poll(1);

        assertThat(only().facts())
                .contains(
                        new IncidentFact.TookOver(promoted, R2, M2), new IncidentFact.KeysLost(promoted, R2, 0, 1_000));
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "12, 1"})
    void aLinkThatSeemsDownAfterAPlannedFailoverMustOutlastIt(int seconds, int incidents) {
        poll(30);
        topology = Sample.returned();
        findings = List.of(new ReplicationFinding.ReplicaLinkDown(M2, R2));
        poll(seconds);

        assertThat(incidents()).hasSize(incidents);
    }

    @Test
    void thePauseOfAPlannedFailoverDoesNotTurnAnOpenRiskIntoAnOutage() {
        poll(30);
        dead = Set.of(R3);
        poll(5);
        refusals = Map.of(M1, Set.of(WriteObstacle.PAUSED));
        poll(1);
        refusals = Map.of();
        poll(3);

        assertThat(only().worst()).isEqualTo(HealthState.AT_RISK);
    }

    @Test
    void aMasterThatReturnsEmptyAfterItsReplicaHasTakenOverHasLostNothing() {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode replica = server(2, Optional.of(master.id()));
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, replica));
        keys.putAll(Map.of(master.id(), 1_000L, replica.id(), 1_000L));
        runIds.put(master.id(), "first");
        poll(3);
        dead = Set.of(master.id());
        poll(4);
        topology = topology.with(List.of(master, server(2, Optional.empty())));
        poll(4);
        dead = Set.of();
        keys.put(master.id(), 0L);
        runIds.put(master.id(), "second");
        poll(3);

        assertThat(only().hasLostKeys()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"700, true", "950, false"})
    void aRestartFromAnOldSnapshotIsALoss(long keysLeft, boolean isLoss) {
        keys.put(M1, 1_000L);
        runIds.put(M1, "first");
        poll(30);
        keys.put(M1, keysLeft);
        runIds.put(M1, "second");
        poll(10);

        assertThat(only().hasLostKeys()).isEqualTo(isLoss);
    }

    @Test
    void aForcedFailoverRightAfterACrashIsATakeoverOnceTheClusterFlagsTheMaster() {
        poll(30);
        dead = Set.of(M2);
        unlinked = Set.of(R2);
        long failed = poll(1);
        topology = Sample.returned();
        long promoted = poll(3);
        flag(M2);
        poll(1);

        assertThat(only().facts()).contains(new IncidentFact.TookOver(promoted, R2, M2));
        assertThat(only().refusalMicros()).hasValue(promoted - failed);
    }

    @Test
    void twoMastersAreNoSplitBrainUntilBothHaveBeenAskedAgain() {
        poll(30);
        promote(R2);
        hanging = Set.of(M2);
        poll(2);
        hanging = Set.of();
        topology = Sample.returned();
        poll(3);

        assertThat(incidents()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 1"})
    void twoMastersWithoutAReplicaAreAnIncidentOnceBothHaveAnsweredAgain(int seconds, int incidents) {
        ClusterNode master = server(1, Optional.empty());
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id()))));
        poll(30);
        topology = topology.with(List.of(master, server(2, Optional.empty())));
        poll(seconds);

        assertThat(incidents()).hasSize(incidents);
    }

    @Test
    void aPromotionByHandRightAfterACrashEndsTheOutage() {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode replica = server(2, Optional.of(master.id()));
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, replica));
        poll(30);
        dead = Set.of(master.id());
        unlinked = Set.of(replica.id());
        long failed = poll(1);
        topology = topology.with(List.of(master, server(2, Optional.empty())));
        long promoted = poll(10);

        assertThat(only().facts()).contains(new IncidentFact.TookOver(promoted, replica.id(), master.id()));
        assertThat(only().refusalMicros()).hasValue(promoted - failed);
    }

    @Test
    void aRiskFromTheStartIsAnIncidentOnceItStopsWrites() {
        findings = List.of(new ServiceFinding.DiskRefused(M1, false));
        poll(5);
        findings = List.of(new ServiceFinding.DiskRefused(M1, true));
        refusals = Map.of(M1, Set.of(WriteObstacle.MISCONF));
        long began = poll(5);

        assertThat(only().isRefusing()).isTrue();
        assertThat(only().startMicros()).isEqualTo(began);
    }

    @Test
    void aReplacedMasterThatSentinelsLoseAgainStopsNoWrites() {
        ClusterNode master = server(1, Optional.empty());
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id()))));
        poll(30);
        dead = Set.of(master.id());
        unlinked = Set.of(server(2, Optional.empty()).id());
        poll(4);
        topology = topology.with(List.of(master, server(2, Optional.empty())));
        poll(2);
        dead = Set.of();
        poll(4);
        dead = Set.of(master.id());
        findings = List.of(
                new SentinelFinding.MasterDown("shop", master.id(), FailoverOutlook.Obstacle.NONE, List.of(), 1_000));
        poll(10);

        assertThat(only().isRefusing()).isFalse();
        assertThat(only().outages()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"master, false", "'master,s_down', true"})
    void aSilenceAroundAFailoverOfSentinelsIsAnOutageOnlyIfTheyHaveLostTheMasterToo(String flags, boolean isOutage) {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode successor = server(2, Optional.empty());
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id()))));
        sentinels = new Sentinels(3).reports();
        poll(30);
        dead = Set.of(master.id());
        sentinels = new Sentinels(3).master(flags).reports();
        poll(3);
        topology = topology.with(List.of(master, successor));
        sentinels = new Sentinels(3).master(flags).failingOver("reconf_slaves").reports();
        poll(2);
        dead = Set.of();
        topology = topology.with(List.of(server(1, Optional.of(successor.id())), successor));
        poll(20);

        assertThat(incidents().stream().anyMatch(one -> one.worst() == HealthState.OUTAGE))
                .isEqualTo(isOutage);
    }

    @Test
    void aMasterThatSentinelsReplaceWhileNoServerCanBeReadHasFailedAsAMaster() {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode replica = server(2, Optional.of(master.id()));
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, replica));
        sentinels = new Sentinels(3).reports();
        poll(30);
        dead = Set.of(master.id(), replica.id());
        long lost = poll(40);
        // the Sentinels answer again first, and list the dead master as a replica
        topology = topology.with(List.of(server(1, Optional.of(replica.id())), replica));
        poll(1);
        dead = Set.of(master.id());
        topology = topology.with(
                List.of(server(1, Optional.of(replica.id())).with(NodeFlag.FAIL, true), server(2, Optional.empty())));
        sentinels = SentinelReports.EMPTY;
        long back = poll(10);

        assertThat(only().facts())
                .contains(
                        new IncidentFact.MasterFailed(back, master.id()),
                        new IncidentFact.TookOver(back, replica.id(), master.id()),
                        new IncidentFact.Gap(back, lost))
                .noneMatch(IncidentFact.ReplicaFailed.class::isInstance);
        assertThat(only().refusalMicros()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aSilentReplicaLeavesItsMasterAloneOnlyIfAServerHasLostItToo(boolean isWitnessed) {
        poll(30);
        dead = Set.of(R1);
        findings = List.of(
                isWitnessed ? new MembershipFinding.NodeFailed(R1, List.of(M1)) : new MembershipFinding.NotAsked(R1));
        poll(12);

        assertThat(only().facts().stream().anyMatch(IncidentFact.WithoutReplica.class::isInstance))
                .isEqualTo(isWitnessed);
    }

    @Test
    void aSentinelThatIsAskedRarelyStopsWithItsUnansweredQuestion() {
        poll(30);
        SentinelReports.SentinelReport answered = new SentinelReports.SentinelReport(
                Sentinels.sentinel(1), Optional.empty(), "run", true, now, false, "", List.of());
        sentinels = new SentinelReports(List.of(answered));
        poll(10);
        long asked = now;
        poll(3);
        sentinels = new SentinelReports(List.of(answered.asUnreachable()));
        poll(10);

        assertThat(only().facts())
                .containsExactly(new IncidentFact.SentinelSilent(asked, answered.key(), OptionalLong.empty()));
    }

    /** Polls while the replicas go on getting data. */
    private void pollUnderLoad(int seconds) {
        for (int i = 0; i < seconds; i++) {
            offset += 100;
            poll(1);
        }
    }

    @Test
    void writesAreNotRefusedWhileTheReplicaOfASilentMasterGetsData() {
        pollUnderLoad(30);
        dead = Set.of(M2);
        pollUnderLoad(20);
        long crashed = now;
        unlinked = Set.of(R2);
        poll(5);
        flag(M2);
        poll(1);
        topology = Sample.failedOver();
        long promoted = poll(10);

        assertThat(only().facts()).contains(new IncidentFact.WritesRefused(crashed, 5_462, OptionalLong.of(promoted)));
        assertThat(only().facts())
                .filteredOn(IncidentFact.MasterFailed.class::isInstance)
                .singleElement()
                .matches(silent -> !only().provesFailure((IncidentFact.MasterFailed) silent));
    }

    @Test
    void aPlannedFailoverOfAMasterThatOnlyThisProgramHasLostIsNoOutage() {
        ClusterNode master = server(1, Optional.empty());
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id()))));
        pollUnderLoad(30);
        dead = Set.of(master.id());
        pollUnderLoad(20);
        topology = topology.with(List.of(master, server(2, Optional.empty())));
        pollUnderLoad(20);

        assertThat(only().facts()).hasAtLeastOneElementOfType(IncidentFact.TookOver.class);
        assertThat(only().outages()).isEmpty();
        assertThat(only().worst()).isNotEqualTo(HealthState.OUTAGE);
    }

    @Test
    void aTakeoverIsDatedAfterTheLastAnswerOfTheReplicaAlthoughItsNextOneIsLate() {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode replica = server(2, Optional.of(master.id()));
        ClusterNode other = server(3, Optional.of(master.id()));
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, replica, other));
        poll(30);
        dead = Set.of(master.id());
        unlinked = Set.of(replica.id(), other.id());
        poll(6);
        hanging = Set.of(replica.id());
        long promoted = poll(2);
        hanging = Set.of();
        topology = topology.with(List.of(master, server(2, Optional.empty()), other));
        poll(3);

        assertThat(only().facts()).contains(new IncidentFact.TookOver(promoted, replica.id(), master.id()));
    }

    @Test
    void theLastAnswerOfASilentMasterDoesNotMakeItsPlannedFailoverASplitBrain() {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode successor = server(2, Optional.empty());
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id()))));
        sentinels = new Sentinels(3).reports();
        poll(30);
        dead = Set.of(master.id());
        poll(3);
        topology = topology.with(List.of(master, successor));

        poll(1);

        dead = Set.of();
        sentinels = new Sentinels(3).switched(1, 2, 3).reports();
        topology = topology.with(List.of(server(1, Optional.of(successor.id())), successor));
        poll(10);

        assertThat(only().worst()).isNotEqualTo(HealthState.OUTAGE);
    }

    @Test
    void aPromotionThatIsSeenBeforeTheSilenceOfTheOldMasterEndsItsOutage() {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode successor = server(2, Optional.empty());
        ClusterNode other = server(3, Optional.of(master.id()));
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id())), other));
        poll(30);
        hanging = Set.of(master.id());
        unlinked = Set.of(other.id());
        topology = topology.with(List.of(master, successor, other));
        poll(2);
        dead = Set.of(master.id());
        poll(4);
        dead = Set.of();
        hanging = Set.of();
        unlinked = Set.of();
        topology = topology.with(
                List.of(server(1, Optional.of(successor.id())), successor, server(3, Optional.of(successor.id()))));
        poll(10);

        assertThat(incidents()).noneMatch(one -> one.worst() == HealthState.OUTAGE);
    }

    @Test
    void aLateAnswerMayTellOfTheTimeBeforeATakeover() {
        poll(30);
        dead = Set.of(M2);
        unlinked = Set.of(R2);
        long failed = poll(5);
        hanging = Set.of(M1);
        topology = Sample.failedOver();
        poll(2);
        hanging = Set.of();
        refusals = Map.of(M1, Set.of(WriteObstacle.CLUSTER_DOWN));
        questions = Map.of(M1, Question.at(new Span(failed + 4 * SECOND, now + SECOND)));
        poll(1);
        hanging = Set.of(M1);
        poll(2);
        hanging = Set.of();
        refusals = Map.of();
        questions = Map.of();
        poll(3);

        assertThat(only().spanOf(only().outages().getLast().first().timeMicros())
                        .earliestMicros())
                .isLessThan(only().outages().getFirst().untilMicros());
    }

    @Test
    void aReplicaThatDiesRightAfterItsPromotionIsAFailedMaster() {
        poll(30);
        NodeId promoted = topology.replicasOf(M2).getFirst().id();
        dead = Set.of(promoted);
        long failed = poll(1);
        topology = topology.with(topology.nodes().stream()
                .map(node -> node.id().equals(M2)
                        ? node.withSlots(SlotSet.EMPTY).asReplicaOf(promoted)
                        : Sample.failedOver().node(node.id()).orElse(node))
                .toList());
        poll(3);
        flag(promoted);
        poll(2);

        assertThat(only().facts())
                .contains(new IncidentFact.MasterFailed(failed, promoted))
                .noneMatch(IncidentFact.ReplicaFailed.class::isInstance);
        assertThat(only().isRefusing()).isTrue();
    }

    @Test
    void aMasterWhoseKeysWereMovedDuringItsSilenceHasLostNone() {
        runIds.put(M1, "same");
        keys.put(M1, 1_000L);
        poll(30);
        dead = Set.of(M1);
        poll(4);
        dead = Set.of();
        keys.put(M1, 0L);
        poll(10);

        assertThat(only().hasLostKeys()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"4, 0", "12, 1"})
    void aPauseThatIsReportedAfterAPromotionMustOutlastAPlannedFailover(int seconds, int incidents) {
        ClusterNode master = server(1, Optional.empty());
        ClusterNode successor = server(2, Optional.empty());
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id()))));
        poll(30);
        topology = topology.with(List.of(server(1, Optional.of(successor.id())), successor));
        refusals = Map.of(successor.id(), Set.of(WriteObstacle.PAUSED));
        poll(seconds);

        assertThat(incidents()).hasSize(incidents);
    }

    @Test
    void aSilenceOrALossInsideALongerRiskHasItsOwnTime() {
        long second = 1_000_000;
        IncidentFact risk = new IncidentFact.ReplicaFailed(0, Sample.R1);
        IncidentFact silence = new IncidentFact.NoAnswer(25 * second, OptionalLong.of(47 * second));
        Incident silent = new Incident(0, OptionalLong.empty(), HealthState.UNKNOWN, List.of(risk, silence), Map.of());
        assertThat(silent.headlineMicros()).isEqualTo(25 * second);
        assertThat(silent.longerSilenceMicros()).hasValue(22 * second);

        IncidentFact loss = new IncidentFact.KeysLost(47 * second, Sample.M1, 1_000, 1);
        Incident emptied =
                new Incident(0, OptionalLong.empty(), HealthState.OUTAGE, List.of(risk, silence, loss), Map.of());
        assertThat(emptied.markMicros()).containsExactly(47 * second, 25 * second);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 80"})
    void aLongerSilenceReplacesAProvenOutageOnlyIfItsServersHaveRestarted(boolean hasRestarted, long headlineSeconds) {
        List<IncidentFact> facts = new ArrayList<>(List.of(
                new IncidentFact.MasterFailed(0, M1),
                new IncidentFact.WritesRefused(0, 5_461, OptionalLong.of(7 * SECOND)),
                new IncidentFact.NoAnswer(80 * SECOND, OptionalLong.of(90 * SECOND))));
        if (hasRestarted) {
            facts.add(new IncidentFact.Restarted(90 * SECOND, R1));
        }

        assertThat(new Incident(0, OptionalLong.empty(), HealthState.OUTAGE, facts, Map.of()).headlineMicros())
                .isEqualTo(headlineSeconds * SECOND);
    }

    @Test
    void aReplicaThatReturnsDuringAShortSleepGetsNoLength() {
        poll(30);
        dead = Set.of(R1);
        poll(8);
        sleep(20);
        dead = Set.of();
        poll(20);

        assertThat(only().facts())
                .noneMatch(IncidentFact.Returned.class::isInstance)
                .last()
                .isInstanceOf(IncidentFact.NotWatched.class);
    }

    @Test
    void whatHappensDuringALongOutageBelongsToIt() {
        poll(3);
        dead = Set.of(M2);
        flag(M2);
        isClusterOk = false;
        poll(120);
        dead = Set.of(M2, M1);
        long second = poll(10);
        dead = Set.of(M2);
        poll(10);

        assertThat(only().isRefusing()).isTrue();
        assertThat(only().facts()).contains(new IncidentFact.MasterFailed(second, M1));
    }

    @Test
    void aMasterThatAPlannedFailoverListsByItsIpAddressHasNotFailed() {
        NodeAddress name = new NodeAddress("db1", Sentinels.server(1).port(), 0);
        ClusterNode master = new ClusterNode(
                AddressId.of(name),
                name,
                "",
                Set.of(NodeFlag.MASTER),
                Optional.empty(),
                0,
                0,
                0,
                true,
                SlotSet.EMPTY,
                List.of());
        ClusterNode successor = server(2, Optional.empty());
        topology = new ClusterTopology(Shape.REPLICATION, List.of(master, server(2, Optional.of(master.id()))));
        poll(30);

        dead = Set.of(master.id());
        poll(1);
        topology = topology.with(List.of(server(1, Optional.of(successor.id())), successor));
        poll(10);

        assertThat(incidents()).isEmpty();
    }

    @Test
    void theEmptyServersOfALabHaveNoIncident() {
        ClusterTopology empty = topology.with(topology.nodes().stream()
                .map(node -> node.asMaster(SlotSet.EMPTY))
                .toList());
        List<HostStatus> hosts =
                List.of(new HostStatus(new Host("host01", "127.0.0.11"), ProcessState.RUNNING, 0, List.of()));
        findings = List.of(new SlotFinding.SlotsWithoutOwner(SlotSet.ALL));
        tracker.note(
                new DeploymentSnapshot(
                        now, empty, hosts, Map.of(), new ClusterHealth(false, SlotSet.EMPTY, 0), ProbeReport.NONE),
                Health.of(findings, Health.Circumstances.DEFAULT));
        poll(30);
        assertThat(incidents()).isEmpty();

        findings = List.of();
        poll(30);
        dead = Set.of(M1);
        poll(30);
        assertThat(incidents()).hasSize(1);
    }
}
