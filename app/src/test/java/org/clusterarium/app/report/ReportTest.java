package org.clusterarium.app.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.app.page.InventedNames;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.twin.Twin;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.report.ReportFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report about a failover in a cluster with real names, from a history on disk. */
class ReportTest {
    private static final long START = 1_797_897_600_000_000L;
    private static final long KILL = START + 30 * Period.MINUTE;
    private static final long NOW = START + Period.HOUR;
    private static final String HOSTILE = "<img src=x onerror=alert(1)> | [click](http://evil) \"&";

    @TempDir
    Path folder;

    private HistoryStore store;
    private DeploymentSnapshot before;
    private Incident incident;

    private static NodeId id(int number) {
        return new NodeId(Integer.toString(number).repeat(NodeId.LENGTH));
    }

    @BeforeEach
    void record() throws IOException {
        List<ClusterNode> nodes = new ArrayList<>();
        List<HostStatus> hosts = new ArrayList<>();
        Map<NodeId, NodeStatus> statuses = new LinkedHashMap<>();
        for (int host = 1; host <= 3; host++) {
            SlotSet slots = SlotSet.ofSlots(IntStream.range((host - 1) * 5_462, Math.min(HashSlot.COUNT, host * 5_462))
                    .boxed()
                    .toList());
            nodes.add(node(host, host, 7000).asMaster(slots));
            nodes.add(node(host + 3, host, 7001).asReplicaOf(id(host % 3 + 1)));
            hosts.add(new HostStatus(
                    new Host("billing-db" + host, "10.3.4." + host),
                    ProcessState.UNKNOWN,
                    START,
                    List.of(id(host), id(host + 3))));
        }
        nodes.forEach(node -> statuses.put(
                node.id(),
                new NodeStatus(
                        node.id(),
                        ProcessState.UNKNOWN,
                        true,
                        START,
                        5,
                        1 << 20,
                        0,
                        0,
                        OptionalLong.empty(),
                        true,
                        HOSTILE + " of billing-db1 at 10.9.9.9",
                        false)));
        ClusterTopology topology = new ClusterTopology(Shape.CLUSTER, nodes);
        before = new DeploymentSnapshot(
                START,
                topology,
                hosts,
                statuses,
                new ClusterHealth(true, topology.assignedSlots(), 3),
                ProbeReport.NONE);
        incident = new Incident(
                KILL,
                OptionalLong.of(KILL + 16 * Period.MINUTE),
                HealthState.OUTAGE,
                List.of(
                        new IncidentFact.MasterFailed(KILL, id(2)),
                        new IncidentFact.WritesRefused(KILL, 5_462, OptionalLong.of(KILL + 7_900_000)),
                        new IncidentFact.TookOver(KILL + 7_900_000, id(4), id(2)),
                        new IncidentFact.Returned(KILL + 16 * Period.MINUTE, id(2))),
                nodes.stream().collect(Collectors.toMap(ClusterNode::id, ClusterNode::address)));
        store = new HistoryStore(folder.resolve("history.sqlite"), Clock.systemUTC());
        store.put("payments", before);
        store.put("payments", incident);
        for (long minute = 0; minute < 5; minute++) {
            store.add(
                    "payments", KILL + minute * Period.MINUTE, Map.of(id(1), Map.of(Metric.COMMANDS, 1_000 + minute)));
        }
    }

    private static ClusterNode node(int number, int host, int port) {
        return new ClusterNode(
                id(number),
                NodeAddress.of("10.3.4." + host, port),
                "billing-db" + host,
                Set.of(NodeFlag.MASTER),
                Optional.empty(),
                0,
                0,
                number,
                true,
                SlotSet.EMPTY,
                List.of());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Report report() throws IOException {
        return Report.gather(
                new Report.Subject(store, "payments", Optional.empty(), new Period(START, NOW), Optional.empty()), NOW);
    }

    private static String text(Report report, ReportFormat format) {
        return new String(report.write(format, Locale.ENGLISH, ZoneId.of("UTC")), StandardCharsets.UTF_8);
    }

    @Test
    void bothFormatsReportTheIncidentAndWhatIsUnknown() throws IOException {
        for (ReportFormat format : ReportFormat.values()) {
            // the search for a subsequence would take hours in the megabyte of the replay
            assertThat(text(report(), format).replaceAll("srcdoc=\"[^\"]*\"", ""))
                    .containsSubsequence(
                            "Report on payments",
                            "writes stopped for 7.9 s at 00:30.",
                            "The figures cover 5 min of 60 min.",
                            "Master 10.3.4.2:7000 failed.",
                            "10.3.4.1:7001 took over.",
                            "billing-db2:7000 (10.3.4.2:7000)",
                            "replica of billing-db2:7000",
                            "Unknown: no server told its configuration",
                            "Commands per second",
                            "It is too early for a forecast.");
        }
        assertThat(text(report(), ReportFormat.MARKDOWN)).contains("| 10.3.4.1:7000 | 1,004 | 1,004 |");
    }

    @Test
    void textFromServersIsEscaped() throws IOException {
        assertThat(text(report(), ReportFormat.HTML))
                .contains("<polyline", "&lt;img src=x onerror=alert(1)&gt; | [click](http://evil) &quot;&amp;")
                .doesNotContain("<img", "<script");
        assertThat(text(report(), ReportFormat.MARKDOWN))
                .contains("\\<img src=x onerror=alert(1)\\> \\| \\[click\\](http\\://evil) \"\\&");
    }

    @Test
    void replacedNamesAreNowhereInTheFile() throws IOException {
        Report report = report();

        assertThat(report.realNames()).contains("billing-db1", "10.3.4.3");
        for (ReportFormat format : ReportFormat.values()) {
            assertThat(text(report.withInventedNames(), format))
                    .contains("Master 198.18.0.2:7000 failed.", "of host01 at host04")
                    .doesNotContain("billing", "10.3.4.", "10.9.9.9", "payments");
        }
    }

    @Test
    void aFailoverBySentinelsIsRepeatedWithInventedNames() throws IOException {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("sessions", LabOptions.SENTINELS, 1));
        DeploymentSnapshot watched = Records.withFirst(lab.latest(), START);
        ClusterNode master = watched.topology().masters().getFirst();
        Incident failure = new Incident(
                KILL,
                OptionalLong.empty(),
                HealthState.OUTAGE,
                List.of(new IncidentFact.MasterFailed(KILL, master.id())),
                Map.of(master.id(), master.address()));
        store.put("payments", watched);
        store.put("payments", failure);
        assertThat(text(report().withInventedNames(), ReportFormat.MARKDOWN))
                .contains("Master 198.18.0.1 ")
                .doesNotContain(master.address().host());

        IncidentScenario real = new IncidentScenario(failure, watched, Map.of());
        Scenario scenario = InventedNames.of(real).in(real).scenario();
        assertThat(ScenarioText.write(scenario))
                .doesNotContain(List.copyOf(watched.sentinels().masterNames()));

        VirtualLab replay = VirtualLab.form(new VirtualLab.Options("replay", scenario.withWrites(10)));
        assertThat(replay.tryRunUntil(now -> now.happened(TraceEvent.Promoted.class), Period.MINUTE))
                .isTrue();
    }

    @Test
    void theSimulationRepeatsTheFailoverWithoutTheLongPause() {
        Scenario scenario =
                new IncidentScenario(incident, before, Map.of(id(1), Map.of(Twin.NODE_TIMEOUT, "2000"))).scenario();

        assertThat(scenario.moments())
                .extracting(Scenario.Moment::happening)
                .containsExactly(
                        new Happening.Injected(new Fault.KillNode(id(2))),
                        new Happening.Injected(new Fault.BootNode(id(2))));
        assertThat(scenario.moments().getLast().atMicros()
                        - scenario.moments().getFirst().atMicros())
                .isEqualTo(17_000_000);
    }
}
