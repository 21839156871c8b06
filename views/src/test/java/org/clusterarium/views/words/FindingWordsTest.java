package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.serverlog.Claim;
import org.clusterarium.model.serverlog.LogIncident;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.history.HistoryWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FindingWordsTest {
    private static final NodeId NODE = SampleDeployment.HOST01_6381;

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void everyKindOfFindingHasItsOwnTextInBothLanguages(String language) throws ReflectiveOperationException {
        FindingWords words = new FindingWords(Locale.forLanguageTag(language), id -> "01:6381", 3);
        List<String> all = new ArrayList<>();
        for (Class<?> kind : WireNames.kinds(Finding.class).values()) {
            Finding finding = (Finding) sample(kind);
            assertThat(words.what(finding)).isNotBlank().doesNotContain("null", "{", "}");
            assertThat(words.why(finding)).matches(".*[.。]").doesNotContainPattern("\\{\\d");
            assertThat(words.help(finding)).matches(".*[.。]");
            all.add(words.what(finding));
        }
        assertThat(all).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void everyFactOfAnIncidentIsKeptInAFileAndReported(String language)
            throws ReflectiveOperationException, IOException {
        List<IncidentFact> facts = new ArrayList<>();
        for (Class<?> kind : WireNames.kinds(Finding.class).values()) {
            facts.add(new IncidentFact.NewFinding(0, (Finding) sample(kind), OptionalLong.empty()));
        }
        NodeId node = SampleDeployment.HOST01_6381;
        for (OptionalLong until : List.of(OptionalLong.empty(), OptionalLong.of(7_900_000))) {
            facts.addAll(List.of(
                    new IncidentFact.WritesRefused(0, 5_461, until),
                    new IncidentFact.WritesRefused(0, 0, until),
                    new IncidentFact.WithoutReplica(0, node, until),
                    new IncidentFact.ClusterDown(0, until),
                    new IncidentFact.NoAnswer(0, until),
                    new IncidentFact.NewFinding(0, new MembershipFinding.NotAsked(node), until)));
        }
        facts.addAll(List.of(
                new IncidentFact.MasterFailed(0, node),
                new IncidentFact.ReplicaFailed(0, node),
                new IncidentFact.CutOff(0, node),
                new IncidentFact.TookOver(0, node, node),
                new IncidentFact.KeysLost(0, node, 0, 1_000),
                new IncidentFact.Returned(0, node)));
        Incident open = new Incident(0, OptionalLong.empty(), HealthState.OUTAGE, facts, Map.of());
        RecordFile<Incident> file = new RecordFile<>("Incident", Incident.class, new TextLimits(9_999, 99_999, 99));
        for (Incident incident : List.of(open, open.interrupted(1))) {
            StringBuilder text = new StringBuilder();
            file.write(incident, text);

            assertThat(file.read(new StringReader(text.toString()))).isEqualTo(incident);
            assertThat(new IncidentWords(Locale.forLanguageTag(language), ZoneOffset.UTC).lines(incident))
                    .allSatisfy(line -> assertThat(line.text()).matches("[^{}]*[.。]"));
        }
    }

    @Test
    void aSummaryNamesTheSlotsOfEachFailedMasterAndLostKeys() {
        NodeId first = SampleDeployment.HOST01_6381;
        NodeId second = SampleDeployment.HOST02_6381;
        OptionalLong end = OptionalLong.of(9_000_000);
        List<IncidentFact> facts = List.of(
                new IncidentFact.MasterFailed(0, first),
                new IncidentFact.WritesRefused(0, 5_461, end),
                new IncidentFact.ReplicaFailed(0, SampleDeployment.HOST01_6382),
                new IncidentFact.WithoutReplica(0, SampleDeployment.HOST03_6381, end),
                new IncidentFact.MasterFailed(0, second),
                new IncidentFact.WritesRefused(0, 5_462, end),
                new IncidentFact.Returned(9_000_000, first),
                new IncidentFact.KeysLost(9_000_000, first, 0, 1_000));
        Incident incident = new Incident(0, end, HealthState.OUTAGE, facts, Map.of());
        IncidentWords words = new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC);

        assertThat(words.summary(incident)).contains("5,461 slots", "5,462 slots", "had no keys", "had 1,000.");
        List<IncidentFact> bothBack = List.of(
                facts.get(0), facts.get(1), facts.get(5), facts.get(6), new IncidentFact.Returned(10_000_000, second));
        assertThat(words.summary(new Incident(0, end, HealthState.OUTAGE, bothBack, Map.of())))
                .doesNotContain("was back");
        assertThat(words.title(new Notification(Notification.Kind.RECOVERED, "shop", HealthState.HEALTHY, incident)))
                .isEqualTo("An incident of shop is over, but keys are missing. Its state is now: Healthy.");
    }

    @Test
    void nodesAreListedInTheOrderOfTheirNames() {
        Map<NodeId, String> names = Map.of(
                SampleDeployment.HOST01_6381, "7003",
                SampleDeployment.HOST02_6381, "7001",
                SampleDeployment.HOST03_6381, "7002");
        Finding finding = new ConfigurationFinding.NothingSaved(List.copyOf(names.keySet()));
        assertThat(new FindingWords(Locale.ENGLISH, id -> Objects.requireNonNull(names.get(id)), 3).what(finding))
                .endsWith("7001, 7002, 7003");
    }

    @Test
    void theOpenSlotsOfAReplicaAreListedOnce() {
        List<Finding> findings = IntStream.rangeClosed(7, 9)
                .mapToObj(slot -> new ClusterNode.OpenSlot(
                        slot, ClusterNode.OpenSlot.Direction.MIGRATING, SampleDeployment.HOST02_6381))
                .<Finding>map(open -> new SlotFinding.SlotOpenOnReplica(SampleDeployment.HOST01_6381, open))
                .toList();

        assertThat(new FindingWords(Locale.ENGLISH, id -> "A2", 3)
                        .describeGrouped(findings)
                        .values())
                .singleElement()
                .asString()
                .matches("Replica A2 still has .*7.9.* marked as migrating to A2");
    }

    @Test
    void aFindingOfAllMastersIsListedOnce() {
        List<Finding> findings = List.of(
                new PlacementFinding.ReplicasOnHostOfMaster(SampleDeployment.HOST01_6381, "db1"),
                new PlacementFinding.MasterWithoutReplica(SampleDeployment.HOST01_6381),
                new PlacementFinding.ReplicasOnHostOfMaster(SampleDeployment.HOST02_6381, "db1"),
                new PlacementFinding.ReplicasOnHostOfMaster(SampleDeployment.HOST03_6381, "db3"),
                new PlacementFinding.MasterWithoutReplica(SampleDeployment.HOST02_6381));
        Map<NodeId, String> names = Map.of(
                SampleDeployment.HOST01_6381, "7001",
                SampleDeployment.HOST02_6381, "7002",
                SampleDeployment.HOST03_6381, "7003");
        Map<List<Finding>, String> told = new FindingWords(
                        Locale.ENGLISH, id -> Objects.requireNonNull(names.get(id)), 3)
                .describeGrouped(findings);
        assertThat(told.values())
                .containsExactly(
                        "Masters 7001, 7002 and all their replicas are on one host, db1",
                        "Masters 7001, 7002 have no replica that is ready to take over",
                        "All replicas of master 7003 are on its own host, db3");
        assertThat(told.keySet().stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(findings);
    }

    @Test
    void longListsAreCutInTheWindowAndCompleteInATerminal() {
        SlotSet odd = SlotSet.of(new SlotRange(1, 1), new SlotRange(3, 3), new SlotRange(5, 9), new SlotRange(20, 20));
        Finding finding = new SlotFinding.SlotsWithoutOwner(odd);

        assertThat(new FindingWords(Locale.ENGLISH, NodeId::shortForm, 2).what(finding))
                .isEqualTo("No master owns 8 slots (1, 3 and 2 more ranges)");
        assertThat(FindingWords.forTerminal(ClusterTopology.EMPTY, Locale.ENGLISH)
                        .what(finding))
                .isEqualTo("No master owns 8 slots (1, 3, 5-9, 20)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void everyKindOfRiskHasATextInBothLanguages(String language) throws ReflectiveOperationException {
        PlanWords words = new PlanWords(Locale.forLanguageTag(language), id -> "01:6381");
        for (Class<?> kind : WireNames.kinds(Risk.class).values()) {
            assertThat(words.risk((Risk) sample(kind)))
                    .as(kind.getSimpleName())
                    .isNotBlank()
                    .doesNotContain("{");
        }
    }

    private static Object sample(Class<?> kind) throws ReflectiveOperationException {
        Class<?>[] types = Arrays.stream(kind.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        Constructor<?> constructor = kind.getDeclaredConstructor(types);
        return constructor.newInstance(Arrays.stream(kind.getRecordComponents())
                .map(FindingWordsTest::value)
                .toArray());
    }

    private static Object value(RecordComponent component) {
        Finding finding = new MembershipFinding.NotAsked(NODE);
        Map<Class<?>, Object> ofRisks = Map.of(
                Finding.class,
                finding,
                PlanStep.class,
                new PlanStep.Reset(NODE, false),
                Plan.SlotMove.class,
                new Plan.SlotMove(NODE, SampleDeployment.HOST03_6382, SlotSet.ALL),
                Reason.class,
                Reason.of(AtomicObstacle.DEFECT_PENDING));
        if (ofRisks.containsKey(component.getType())) {
            return ofRisks.get(component.getType());
        } else if (component.getGenericType().getTypeName().endsWith(".Finding>")) {
            return List.of(finding);
        }
        boolean isNested = component.getGenericType().getTypeName().startsWith("java.util.List<java.util.List<");
        return isNested ? List.of(List.of(NODE)) : value(component.getType());
    }

    private static Object value(Class<?> type) {
        Map<Class<?>, Object> values = Map.of(
                NodeId.class,
                NODE,
                SlotSet.class,
                SlotSet.ALL,
                OpenSlot.class,
                new OpenSlot(7, OpenSlot.Direction.MIGRATING, NODE),
                NodeAddress.class,
                NodeAddress.of("h", 1),
                List.class,
                List.of(NODE),
                Map.class,
                Map.of(),
                String.class,
                "text",
                int.class,
                2,
                long.class,
                3L,
                boolean.class,
                true);
        return type.isEnum() ? type.getEnumConstants()[0] : Objects.requireNonNull(values.get(type), type.toString());
    }

    @Test
    void aRefusalThatContinuesAPauseHasTheLengthOfBoth() {
        OptionalLong end = OptionalLong.of(8_000_000);
        List<IncidentFact> facts = List.of(
                new IncidentFact.NewFinding(0, new ServiceFinding.ClientsPaused(SampleDeployment.HOST01_6381), end),
                new IncidentFact.WritesRefused(7_000_000, 0, end));

        assertThat(new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC)
                        .summary(new Incident(0, end, HealthState.OUTAGE, facts, Map.of())))
                .contains("Clients could not write for at least 8.0 s.");
    }

    @Test
    void anOutageIsNotCalledOverWhileKeysAreStranded() {
        Finding stranded = new SlotFinding.KeysStranded(
                SampleDeployment.HOST01_6381, SampleDeployment.HOST02_6381, SlotSet.ofSlots(List.of(7)), 4);
        List<IncidentFact> facts = List.of(
                new IncidentFact.WritesRefused(0, 5_461, OptionalLong.of(8_000_000)),
                new IncidentFact.NewFinding(9_000_000, stranded, OptionalLong.empty()));

        assertThat(new HistoryWords(Locale.ENGLISH, ZoneOffset.UTC)
                        .title(new Incident(0, OptionalLong.empty(), HealthState.OUTAGE, facts, Map.of())))
                .endsWith("writes stopped for 8.0 s · the whole incident: not over");
    }

    @Test
    void theOutageOfAClusterIsNotBlamedOnItsSecondCause() {
        Claim master = new Claim(Claim.Kind.KILLED, "master:1", "", 0);
        Claim replica = new Claim(Claim.Kind.KILLED, "replica:2", "", 0);
        LogIncident incident = new LogIncident(
                0,
                List.of(
                        new LogIncident.Outcome(
                                new Claim(Claim.Kind.EMPTY_MASTER, "master:1", "", 0), 0, List.of(master), List.of()),
                        new LogIncident.Outcome(
                                new Claim(Claim.Kind.CLUSTER_WAS_DOWN, "other:3", "", 5_000_000),
                                0,
                                List.of(master, replica),
                                List.of())),
                List.of());

        assertThat(new LogIncidentWords(Locale.ENGLISH).details(incident, ZoneOffset.UTC))
                .singleElement()
                .asString()
                .containsSubsequence("Cause: The process of master:1", "replica:2");
    }

    @Test
    void aSummaryTellsOfNodesThatStayedDownAfterTheTakeover() {
        List<IncidentFact> facts = List.of(
                new IncidentFact.WritesRefused(0, 5_461, OptionalLong.of(7_000_000)),
                new IncidentFact.ClusterDown(6_000_000, OptionalLong.of(45_000_000)));

        assertThat(new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC)
                        .summary(new Incident(0, OptionalLong.of(45_000_000), HealthState.OUTAGE, facts, Map.of())))
                .contains("5,461 slots refused writes for 7.0 s", "CLUSTERDOWN for 39 s");
    }
}
