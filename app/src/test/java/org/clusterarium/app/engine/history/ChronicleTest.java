package org.clusterarium.app.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.RecordedDay;
import org.clusterarium.model.health.StatusLog;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.history.Chronicle;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.history.HistoryWords;
import org.clusterarium.views.words.IncidentWords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incidents, operations and changes of the topology, read from one store. */
class ChronicleTest {
    private static final long MINUTE = Period.MINUTE;
    private static final long START = 30_000_000 * MINUTE;
    private static final NodeAddress FIRST = NodeAddress.of("10.0.0.1", 6379);
    private static final NodeAddress SECOND = NodeAddress.of("10.0.0.2", 6379);

    private final List<Change.Operated> operations = new ArrayList<>();
    private final HistoryWords words = new HistoryWords(Locale.ENGLISH, ZoneOffset.UTC);
    private HistoryStore store;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = new HistoryStore(folder.resolve("history.sqlite"), Clock.systemUTC())
                .including((nodes, from, to) -> operations);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aFailoverDuringAGapIsReportedWithTheGap() throws IOException {
        store.put("shop", state(START, FIRST, SECOND));
        store.put("shop", state(START + 90 * MINUTE, SECOND, FIRST));

        assertThat(read().changes())
                .containsExactly(new Change.MasterReplaced(START, START + 90 * MINUTE, SECOND, FIRST));
        assertThat(words.title(read().changes().getFirst()))
                .contains("10.0.0.2:6379 replaced 10.0.0.1:6379", "This happened between");
    }

    @Test
    void aFailoverWhileNoServerAnsweredIsReportedWithThatTime() throws IOException {
        long back = START + MINUTE;
        store.put("shop", polled(START, false, 5_000, Set.of()));
        store.put("shop", polled(back - 500_000, false, 5_000, Set.of()));
        store.put("shop", polled(back, true, 5_000, Set.of()));
        store.put(
                "shop",
                polled(back + 500_000, true, 5_000, Set.of())
                        .with(state(back, SECOND, FIRST).topology()));
        store.put(
                "shop",
                incident(
                        back + 9 * MINUTE,
                        HealthState.UNKNOWN,
                        new IncidentFact.NoAnswer(START, OptionalLong.of(back))));

        assertThat(read().changes()).containsExactly(new Change.MasterReplaced(START, back + 500_000, SECOND, FIRST));
    }

    @Test
    void aFailoverInASilenceMayHaveHappenedRightAfterTheLastAnswer() throws IOException {
        long back = START + MINUTE;
        DeploymentSnapshot silent = polled(START, false, 5_000, Set.of());
        store.put("shop", polled(START + 3_000_000, false, 5_000, Set.of()).withNodes(silent.nodes()));
        store.put(
                "shop",
                polled(back, true, 5_000, Set.of())
                        .with(state(back, SECOND, FIRST).topology()));

        assertThat(read().changes()).contains(new Change.MasterReplaced(START, back, SECOND, FIRST));
    }

    @Test
    void theSummaryTellsOfASecondFailoverThatNoPollHasSeen() {
        long back = START + 2 * MINUTE;
        NodeId first = AddressId.of(FIRST);
        NodeId second = AddressId.of(SECOND);
        Incident both = incident(
                back,
                HealthState.OUTAGE,
                new IncidentFact.MasterFailed(START, first),
                new IncidentFact.WritesRefused(START, 0, OptionalLong.of(START + 5_000_000)),
                new IncidentFact.TookOver(START + 5_000_000, second, first),
                new IncidentFact.NoAnswer(START + MINUTE, OptionalLong.of(back)),
                new IncidentFact.MasterFailed(back, second),
                new IncidentFact.TookOver(back, first, second),
                new IncidentFact.Gap(back, START + MINUTE));

        assertThat(new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC).summary(both))
                .contains(second.shortForm() + " took over", first.shortForm() + " took over", "This began between");
        assertThat(words.title(both)).contains("5.0 s", "a failover of unknown length");
    }

    @Test
    void aReplicaThatRestartsAsAMasterAndIsDemotedAgainHasReplacedNothing() throws IOException {
        store.put("shop", polled(START, true, 5_000, Set.of()));
        store.put("shop", twoMasters(START + 1_000_000));
        store.put("shop", polled(START + 9_000_000, true, 5_000, Set.of()));

        assertThat(read().changes()).isEmpty();
    }

    @Test
    void aPromotionBesideALivingMasterCountsWhenThatMasterFollows() throws IOException {
        store.put("shop", polled(START, true, 5_000, Set.of()));
        store.put("shop", twoMasters(START + 1_000_000));
        assertThat(read().changes()).isEmpty();

        store.put("shop", state(START + 9_000_000, SECOND, FIRST));
        assertThat(read().changes())
                .containsExactly(new Change.MasterReplaced(START, START + 1_000_000, SECOND, FIRST));
    }

    private static DeploymentSnapshot twoMasters(long micros) {
        return polled(micros, true, 5_000, Set.of())
                .with(new ClusterTopology(Shape.REPLICATION, List.of(node(FIRST), node(SECOND))));
    }

    @Test
    void serversThatCameBackWithoutKeysDuringAGapAreReported() throws IOException {
        long later = START + 90 * MINUTE;
        store.put("shop", polled(START, false, 5_000, Set.of()));
        store.put("shop", polled(later, false, 0, Set.of()));
        long firstAnswer = later + 1_000_000;
        store.put("shop", polled(firstAnswer, true, 0, Set.of()));

        assertThat(read().changes())
                .containsExactly(
                        new Change.NodesReturned(START, firstAnswer, List.of(FIRST, SECOND)),
                        new Change.ShardEmptied(START, firstAnswer, FIRST, 5_000, 0));
        assertThat(read().changes().stream().map(words::title))
                .satisfiesExactly(
                        title -> assertThat(title).contains("10.0.0.1:6379, 10.0.0.2:6379 answer again."),
                        title -> assertThat(title)
                                .contains("Master 10.0.0.1:6379 has no keys. Its shard had 5,000 keys."));
    }

    @Test
    void aReturnThatAnIncidentHasSeenIsNoChangeDuringAGap() throws IOException {
        long back = START + 5 * MINUTE;
        store.put("shop", polled(START, false, 5_000, Set.of()));
        store.put("shop", polled(back - 1_000_000, false, 5_000, Set.of()));
        store.put("shop", polled(back, true, 5_000, Set.of()));
        assertThat(read().changes())
                .extracting(Change::timeMicros)
                .as("dated when it was seen")
                .containsExactly(back);

        store.put(
                "shop",
                incident(
                        back,
                        HealthState.OUTAGE,
                        new IncidentFact.Returned(back, AddressId.of(FIRST)),
                        new IncidentFact.Returned(back, AddressId.of(SECOND))));

        assertThat(read().changes()).isEmpty();
    }

    @Test
    void twoOwnReshardsWithinAMinuteAreNotSummedUpAgain() throws IOException {
        store.put("shop", withSlotsOfFirst(START, 100));
        for (int i = 1; i <= 2; i++) {
            long begin = START + i * 40_000_000L;
            operations.add(new Change.Operated(begin, begin + 1_000_000, PlanKind.RESHARD, true, "", 100));
            store.put("shop", withSlotsOfFirst(begin - 1_000_000, 100 * i));
            store.put("shop", withSlotsOfFirst(begin + 1_000_000, 100 * i + 100));
        }

        assertThat(read().changes()).containsExactlyInAnyOrderElementsOf(operations);
    }

    @Test
    void anOwnReshardDuringAGapIsToldOnceAndAnotherOneJustBeforeItIsKept() throws IOException {
        long begin = START + 5_000_000;
        operations.add(new Change.Operated(begin, begin + 1_000_000, PlanKind.RESHARD, true, "", 100));
        store.put("shop", withSlotsOfFirst(START, 100));
        store.put("shop", withSlotsOfFirst(START + 1_000_000, 150));
        store.put("shop", withSlotsOfFirst(START + 10 * MINUTE, 250));

        assertThat(read().changes())
                .containsExactly(
                        operations.getFirst(),
                        new Change.SlotsMoved(START, START + 1_000_000, SlotSet.of(new SlotRange(100, 149))));
    }

    @Test
    void aFailoverThatRestartedServersLearnOfAgainIsNotListedAgain() throws IOException {
        long back = START + 2 * MINUTE;
        store.put("shop", state(back, FIRST, SECOND));
        store.put("shop", state(back + 1_000_000, SECOND, FIRST));
        store.put(
                "shop",
                incident(
                        back + 2_000_000,
                        HealthState.OUTAGE,
                        new IncidentFact.TookOver(START, AddressId.of(SECOND), AddressId.of(FIRST)),
                        new IncidentFact.NoAnswer(START + MINUTE, OptionalLong.of(back))));

        assertThat(read().changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5 * MINUTE})
    void aLastingFailoverInASilenceStaysListedBesideAnotherOneOfItsIncident(long otherMicros) throws IOException {
        long back = START + 2 * MINUTE;
        store.put("shop", state(back, SECOND, FIRST));
        store.put("shop", state(back + 1_000_000, FIRST, SECOND));
        List<IncidentFact> facts = List.of(
                new IncidentFact.TookOver(START + otherMicros, AddressId.of(SECOND), AddressId.of(FIRST)),
                new IncidentFact.NoAnswer(START + MINUTE, OptionalLong.of(back)));
        store.put(
                "shop",
                new Incident(
                        START,
                        OptionalLong.of(back + 9 * MINUTE),
                        HealthState.OUTAGE,
                        facts,
                        Map.of(AddressId.of(SECOND), SECOND)));

        assertThat(read().changes()).containsExactly(new Change.MasterReplaced(back, back + 1_000_000, FIRST, SECOND));
    }

    private static DeploymentSnapshot withSlotsOfFirst(long micros, int count) {
        SlotSet own = SlotSet.ofSlots(IntStream.range(0, count).boxed().toList());
        return state(micros, FIRST, SECOND)
                .with(new ClusterTopology(
                        Shape.CLUSTER,
                        List.of(node(FIRST).withSlots(own), node(SECOND).withSlots(SlotSet.ALL.minus(own)))));
    }

    @Test
    void aMasterThatIsLoadingAfterAGapHasLostNothing() throws IOException {
        store.put("shop", polled(START, true, 5_000, Set.of()));
        store.put("shop", polled(START + 90 * MINUTE, true, 0, Set.of(WriteObstacle.LOADING)));

        assertThat(read().changes()).isEmpty();
    }

    private static DeploymentSnapshot polled(long micros, boolean answers, long keys, Set<WriteObstacle> obstacles) {
        ClusterTopology topology = state(micros, FIRST, SECOND).topology();
        Map<NodeId, NodeStatus> nodes = new HashMap<>();
        topology.nodes()
                .forEach(node -> nodes.put(
                        node.id(),
                        new NodeStatus(
                                node.id(),
                                ProcessState.UNKNOWN,
                                answers,
                                micros,
                                keys,
                                0,
                                0,
                                0,
                                OptionalLong.empty(),
                                true,
                                "",
                                false,
                                obstacles,
                                "")));
        return new DeploymentSnapshot(micros, topology, List.of(), nodes, ClusterHealth.UNKNOWN, ProbeReport.NONE);
    }

    @Test
    void aFailoverJustAfterTheSwitchOfAMigrationIsListed() throws IOException {
        operations.add(new Change.Operated(START, START + 1_000_000, PlanKind.MIGRATION, true, "", 0));
        store.put("shop", state(START + 4_000_000, FIRST, SECOND));
        store.put("shop", state(START + 5_000_000, SECOND, FIRST));

        assertThat(read().changes()).hasAtLeastOneElementOfType(Change.MasterReplaced.class);
    }

    @Test
    void anOwnFailoverIsOneEntryAndNoIncident() throws IOException {
        operations.add(new Change.Operated(START, START + 2_000_000, PlanKind.FAILOVER, true, "", 0));
        store.put("shop", state(START, FIRST, SECOND));
        store.put("shop", state(START + 1_000_000, SECOND, FIRST));
        store.put("shop", incident(START + 3_000_000, HealthState.AT_RISK, risk(START + 3_000_000)));

        assertThat(read().changes()).containsExactlyElementsOf(operations);
        assertThat(read().incidents()).isEmpty();
    }

    @Test
    void anOwnChangeIsOneEntryAlsoIfTheLastPollWasSomeSecondsBeforeIt() throws IOException {
        operations.add(new Change.Operated(START + 14_000_000, START + 16_000_000, PlanKind.FAILOVER, true, "", 0));
        store.put("shop", state(START, FIRST, SECOND));
        store.put("shop", state(START + 15_000_000, SECOND, FIRST));

        assertThat(read().changes()).containsExactlyElementsOf(operations);
    }

    @Test
    void anOutageInsideARiskHasItsOwnTimeAndNamesTheChangeBeforeIt() throws IOException {
        long outage = START + 10 * MINUTE;
        operations.add(new Change.Operated(outage - 1_000_000, outage, PlanKind.CONFIGURE, true, "maxmemory 1mb", 0));
        store.put(
                "shop",
                incident(
                        START + 20 * MINUTE,
                        HealthState.OUTAGE,
                        risk(START + 20 * MINUTE),
                        new IncidentFact.WritesRefused(outage, 0, OptionalLong.of(outage + 38_000_000))));

        Incident incident = read().incidents().getFirst();

        assertThat(words.title(incident))
                .startsWith(words.second(outage))
                .contains("over after 38 s", "risk: from 08:00:00, over after 20 min");
        assertThat(new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC).summary(incident))
                .isEqualTo("You began a change: Change an option (maxmemory 1mb). Clients could not write for 38 s.");
    }

    @Test
    void theSummaryGivesEachOutageAndHangItsStartAndLength() {
        long second = 1_000_000;
        NodeId master = new NodeId("a".repeat(40));
        Incident incident = incident(
                START + 60 * second,
                HealthState.OUTAGE,
                new IncidentFact.WritesRefused(START, 0, OptionalLong.of(START + 22 * second)),
                new IncidentFact.WritesRefused(START + 30 * second, 0, OptionalLong.of(START + 42 * second)),
                new IncidentFact.MasterFailed(START + 45 * second, master),
                new IncidentFact.Returned(START + 60 * second, master));

        assertThat(new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC).summary(incident))
                .contains("From 08:00:45, master " + master.shortForm() + " did not answer for 15 s.")
                .endsWith("This incident has 2 outages: 22 s from 08:00:00, 12 s from 08:00:30.");
    }

    @Test
    void theTitleNamesLostKeysBeforeAShortOutage() {
        Incident incident = incident(
                START + 1_000_000,
                HealthState.OUTAGE,
                new IncidentFact.WritesRefused(START, 0, OptionalLong.of(START + 1_000_000)),
                new IncidentFact.KeysLost(START + 1_000_000, new NodeId("a".repeat(NodeId.LENGTH)), 0, 40_000));

        assertThat(words.title(incident)).contains("keys are missing · over after 1");
    }

    @Test
    void theTitleCountsSeparateOutages() {
        Incident incident = incident(
                START + 33_000_000,
                HealthState.OUTAGE,
                new IncidentFact.WritesRefused(START, 0, OptionalLong.of(START + 22_000_000)),
                new IncidentFact.ClusterDown(START + 5_000_000, OptionalLong.of(START + 20_000_000)),
                new IncidentFact.WritesRefused(START + 27_000_000, 0, OptionalLong.of(START + 33_000_000)));

        assertThat(words.title(incident)).endsWith("writes stopped 2 times, the longest for 22 s · over after 33 s");
    }

    private Chronicle read() throws IOException {
        return Chronicle.read(store, "shop", START, START + Period.DAY);
    }

    private static IncidentFact risk(long untilMicros) {
        return new IncidentFact.NewFinding(
                START, new MembershipFinding.SlowNode(AddressId.of(FIRST), 200), OptionalLong.of(untilMicros));
    }

    private static Incident incident(long endMicros, HealthState worst, IncidentFact... facts) {
        return new Incident(START, OptionalLong.of(endMicros), worst, List.of(facts), Map.of());
    }

    private static DeploymentSnapshot state(long micros, NodeAddress master, NodeAddress replica) {
        ClusterTopology topology = new ClusterTopology(
                Shape.REPLICATION, List.of(node(master), node(replica).asReplicaOf(AddressId.of(master))));
        return new DeploymentSnapshot(micros, topology, List.of(), Map.of(), ClusterHealth.UNKNOWN, ProbeReport.NONE);
    }

    private static ClusterNode node(NodeAddress address) {
        return new ClusterNode(
                AddressId.of(address),
                address,
                "",
                Set.of(NodeFlag.MASTER),
                Optional.empty(),
                0,
                0,
                0,
                true,
                SlotSet.EMPTY,
                List.of());
    }

    @Test
    void serversThatStoppedDuringAGapAreNamed() throws IOException {
        store.put("shop", polled(START, true, 5_000, Set.of()));
        store.put("shop", polled(START + 90 * MINUTE, false, 5_000, Set.of()));

        assertThat(read().changes())
                .containsExactly(new Change.NodesSilent(START, START + 90 * MINUTE, List.of(FIRST, SECOND)));
    }

    @Test
    void aShardThatLostNearlyAllKeysDuringAShortGapIsReported() throws IOException {
        long restart = START + 8_000_000;
        store.put("shop", polled(START, true, 1_000, Set.of()));
        store.put("shop", polled(restart, true, 3, Set.of()));

        assertThat(read().changes()).containsExactly(new Change.ShardEmptied(START, restart, FIRST, 1_000, 3));
    }

    @Test
    void aMasterThatIsSilentDuringTheUsersOwnFailoverIsNoIncident() throws IOException {
        long end = START + 4_000_000;
        NodeId master = AddressId.of(FIRST);
        operations.add(new Change.Operated(START, end, PlanKind.FAILOVER, true, "", 0));
        store.put(
                "shop",
                incident(
                        end,
                        HealthState.UNKNOWN,
                        new IncidentFact.MasterFailed(START, master),
                        new IncidentFact.Returned(end, master)));

        assertThat(read().incidents()).isEmpty();
    }

    @Test
    void aReplicaWhoseConnectionTheUsersOwnFailoverClosesIsNoIncident() throws IOException {
        long end = START + 15_000_000;
        NodeId replica = AddressId.of(SECOND);
        operations.add(new Change.Operated(START + 2_000_000, START + 4_000_000, PlanKind.FAILOVER, true, "", 0));
        store.put(
                "shop",
                incident(
                        end,
                        HealthState.AT_RISK,
                        new IncidentFact.ReplicaFailed(START, replica),
                        new IncidentFact.Returned(START + 6_000_000, replica)));

        assertThat(read().incidents()).isEmpty();
    }

    @Test
    void aChangeComesFirstInAnOutageThatWasDatedAMomentBeforeIt() throws IOException {
        operations.add(
                new Change.Operated(START + 100_000, START + 900_000, PlanKind.CONFIGURE, true, "maxmemory 1mb", 0));
        store.put(
                "shop",
                incident(
                        START + MINUTE,
                        HealthState.OUTAGE,
                        new IncidentFact.WritesRefused(START, 0, OptionalLong.of(START + MINUTE))));

        assertThat(read().incidents().getFirst().facts().getFirst())
                .isEqualTo(new IncidentFact.OwnChange(START, PlanKind.CONFIGURE, "maxmemory 1mb", 0));
    }

    @Test
    void aChangeThatWasOverBeforeAnIncidentDoesNotReadAsItsCause() throws IOException {
        operations.add(new Change.Operated(START - 25_000_000, START - 19_000_000, PlanKind.RESHARD, true, "", 3));
        store.put(
                "shop",
                incident(
                        START + MINUTE,
                        HealthState.OUTAGE,
                        new IncidentFact.WritesRefused(START, 0, OptionalLong.of(START + 8_000_000))));

        assertThat(new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC)
                        .summary(read().incidents().getFirst()))
                .isEqualTo(
                        "Clients could not write for 8.0 s. 19 s before this incident, you completed a change: Move slots (3 slots).");
    }

    @Test
    void aFailoverByAnotherClientIsListedAlthoughAnOperationHasJustEnded() throws IOException {
        long second = 1_000_000;
        store.put("shop", state(START, FIRST, SECOND));
        store.put("shop", state(START + 2 * second, SECOND, FIRST));
        store.put("shop", state(START + 6 * second, FIRST, SECOND));

        operations.add(new Change.Operated(START, START + second, PlanKind.RESHARD, true, "", 100));
        assertThat(read().changes())
                .filteredOn(Change.MasterReplaced.class::isInstance)
                .hasSize(2);

        operations.set(0, new Change.Operated(START, START + second, PlanKind.FAILOVER, true, "", 0));
        assertThat(read().changes())
                .filteredOn(Change.MasterReplaced.class::isInstance)
                .containsExactly(new Change.MasterReplaced(START + 2 * second, START + 6 * second, FIRST, SECOND));
    }

    @Test
    void theOverviewLeavesOutTheSameIncidentsAsTheHistory() throws IOException {
        Finding alone = new PlacementFinding.MasterWithoutReplica(node(FIRST).id());
        Incident seen = incident(
                START + MINUTE,
                HealthState.AT_RISK,
                new IncidentFact.NewFinding(START, alone, OptionalLong.of(START + MINUTE)));
        store.put("shop", seen);
        DeploymentSnapshot now = state(START + 2 * MINUTE, FIRST, SECOND);
        assertThat(overview(now, List.of())).hasSize(1);
        assertThat(overview(now, List.of(seen))).hasSize(1);

        operations.add(new Change.Operated(START, START + MINUTE, PlanKind.ADD_NODE, true, "", 0));

        assertThat(read().incidents()).isEmpty();
        assertThat(overview(now, List.of())).isEmpty();
        assertThat(overview(now, List.of(seen))).isEmpty();
    }

    private List<Incident> overview(DeploymentSnapshot now, List<Incident> seen) throws IOException {
        StatusLog log = new StatusLog();
        log.remember(RecordedDay.read(store, "shop", now));
        Health health = new Health(HealthState.HEALTHY, List.of(), List.of());
        HealthVerdict verdict = new HealthVerdict(health, AlarmSuppression.NONE, false, OptionalLong.empty());
        return log.note("shop", now, Optional.empty(), verdict, seen).knownIncidents();
    }

    @Test
    void theInterruptionOfAnOperationStaysAnIncidentAfterItWasResumed() throws IOException {
        operations.add(new Change.Operated(START, START + MINUTE, PlanKind.RESHARD, true, "", 100));
        Finding unfinished = new ServiceFinding.OperationUnfinished("reshard.journal", false);
        store.put(
                "shop",
                incident(
                        START + MINUTE,
                        HealthState.AT_RISK,
                        new IncidentFact.NewFinding(START, unfinished, OptionalLong.of(START + MINUTE))));

        assertThat(read().incidents()).hasSize(1);
    }

    @Test
    void aFailoverIsListedAlthoughANodeWasJustRemoved() throws IOException {
        long second = 1_000_000;
        store.put("shop", state(START + 2 * second, FIRST, SECOND));
        store.put("shop", state(START + 6 * second, SECOND, FIRST));
        operations.add(new Change.Operated(START, START + second, PlanKind.REMOVE_NODE, true, "", 0));

        assertThat(read().changes())
                .containsExactly(
                        new Change.MasterReplaced(START + 2 * second, START + 6 * second, SECOND, FIRST),
                        operations.getFirst());
    }

    @Test
    void aReplicaThatItsMasterHasForgottenDuringAGapIsReported() throws IOException {
        long later = START + 90 * MINUTE;
        store.put("shop", polled(START, true, 5_000, Set.of()));
        store.put(
                "shop",
                polled(later, true, 5_000, Set.of()).with(new ClusterTopology(Shape.STANDALONE, List.of(node(FIRST)))));

        assertThat(read().changes()).containsExactly(new Change.NodesMissing(START, later, List.of(SECOND)));
    }
}
