package org.clusterarium.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Sentinels;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExperimentTest {
    private static final DeploymentSnapshot NOTHING = DeploymentSnapshot.EMPTY;

    @Test
    void eachLineIsAStep() {
        Experiment read = Experiment.read("""
                # what everybody can do
                kill host02

                until writes go on
                cut off host01 host03
                delay 80 120
                wait 2
                connect
                heal
                """, 1);

        assertThat(read.steps())
                .containsExactly(
                        new Experiment.Do(new Fault.KillHost("host02")),
                        new Experiment.Until(Condition.WRITES_GO_ON),
                        new Experiment.Do(new Fault.Partition(List.of("host01", "host03"))),
                        new Experiment.Do(new Fault.NetworkLatency(80_000, 120_000, 0)),
                        new Experiment.Wait(2_000_000),
                        new Experiment.Do(new Fault.HealPartition()),
                        new Experiment.Do(new Fault.HealAll()));
    }

    @Test
    void aNodeIsNamedByItsHostAndNumber() {
        NodeId first = new NodeId("1".repeat(40));
        NodeId second = new NodeId("2".repeat(40));

        Experiment.DoToNode pause = (Experiment.DoToNode)
                Experiment.read("pause host01 node 2", 1).steps().getFirst();

        assertThat(pause.fault(List.of(node(first, "host01", 7000), node(second, "host01", 7001))))
                .isEqualTo(new Fault.PauseNode(second));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "remove host01",
                "remove 10.0.0.1:7000",
                "migrate 0-9 from {1} to {1}",
                "migrate 0-99999 from {1} to {2}",
                "migrate 0-9 {1} {2}"
            })
    void removalsAndMigrationsTakePlaceholdersOnly(String line) {
        assertThatThrownBy(() -> Experiment.read(line, 1)).isInstanceOf(ExperimentProblem.class);
    }

    private static LabNode node(NodeId id, String host, int port) {
        return new LabNode(
                id, new NodeAddress("127.0.0.1", port, 0), new Host(host, "127.0.0.1"), ProcessState.RUNNING, 0);
    }

    @Test
    void serversThatAreInNoClusterYetHaveNumbersToo() {
        List<LabNode> nodes = List.of(
                node(new NodeId("1".repeat(40)), "host01", 7000),
                node(new NodeId("2".repeat(40)), "host02", 7002),
                node(new NodeId("3".repeat(40)), "host01", 7001));

        // the snapshot shows none of them
        assertThat(NodeReferences.resolve("meet {2} {3.ip} {3.port} {1.id}", nodes, at(0), Optional.empty()))
                .isEqualTo("meet 127.0.0.1:7001 127.0.0.1 7002 " + "1".repeat(40));
    }

    @Test
    void aNodeThatIsNotThereIsReportedAndNoOtherStepIsSkipped() {
        ExperimentRun run =
                new ExperimentRun(Experiment.read("kill host01 node 7\nheal", 1), List::of, new RecordedTimeline(), 0);
        assertThatThrownBy(() -> run.advance(at(0), new RecordedTimeline(), 0))
                .hasMessage("There is no node 7 on host01");
        assertThat(run.advance(at(0), new RecordedTimeline(), 0)).contains(new Experiment.Do(new Fault.HealAll()));
    }

    @Test
    void everyKindOfFaultIsWrittenAsItIsRead() {
        assertThat(WireNames.kinds(Fault.class).values())
                .as("each needs a @Line: how it is written in experiments")
                .allMatch(kind -> kind.isAnnotationPresent(Fault.Line.class));
        for (Class<?> kind : WireNames.kinds(Fault.class).values()) {
            for (FaultLine line : FaultLine.of(kind)) {
                String example = line.on("host02");
                Experiment.Step step = Experiment.read(example, 1).steps().getFirst();
                assertThat(step)
                        .as(example)
                        .isEqualTo(line.read(FaultLine.words(example)).orElseThrow());
                if (step instanceof Experiment.Do fault) {
                    assertThat(fault.fault()).isInstanceOf(kind);
                    assertThat(Experiment.read(FaultLines.write(fault.fault()), 1)
                                    .steps())
                            .containsExactly(fault);
                }
            }
        }
    }

    /** Hosts of copied clusters are called by their addresses. */
    @ParameterizedTest
    @ValueSource(strings = {"host01", "127.0.0.12", "::1"})
    void everyLineThatIsSuggestedCanBeRead(String host) {
        assertThat(FaultLines.usual(host, true)).contains(new Fault.KillHost(host));
        DeploymentSnapshot now = new DeploymentSnapshot(
                0,
                NOTHING.topology(),
                List.of(new HostStatus(new Host(host, ""), ProcessState.RUNNING, 0, List.of())),
                java.util.Map.of(),
                NOTHING.health(),
                NOTHING.probe());

        List<String> lines = ExperimentText.possible(now, DeploymentKind.SIMULATED_LAB);

        assertThat(Experiment.read(String.join("\n", lines), 1).steps()).hasSameSizeAs(lines);
    }

    @Test
    void anInvalidLineIsReportedWithItsNumberAndTheValidCommands() {
        assertProblem("kill host01\nburn host02", 11, "'burn' is not known");
        assertProblem("until rain", 10, "two masters");
        assertProblem("kill", 10, "Possible lines: 'kill host01', 'kill host01 node 1'");
        assertProblem("kill host01 node 0", 10, "node 1");
        assertProblem("disk host01 broken", 10, "'disk host01 slow 500', 'disk host01 ok'. Times are in milliseconds");
        assertProblem("start", 10, "One word");
        assertProblem("delay 5 1", 10, "Not a latency");
        assertProblem("wait long", 10, "no whole number");
        assertProblem("cut host01", 10, "cut off host01");
    }

    private static void assertProblem(String text, int line, String message) {
        assertThatThrownBy(() -> Experiment.read(text, 10))
                .isInstanceOfSatisfying(
                        ExperimentProblem.class,
                        problem -> assertThat(problem.line()).isEqualTo(line))
                .hasMessageContaining(message);
    }

    private static DeploymentSnapshot at(long micros) {
        return new DeploymentSnapshot(
                micros, NOTHING.topology(), List.of(), java.util.Map.of(), NOTHING.health(), NOTHING.probe());
    }

    @Test
    void sentinelsThatStillAgreeOnTheOldMasterHaveNotSwitched() {
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(at(1_000_000).with(new Sentinels(3).reports()));
        timeline.append(new TraceEvent.SentinelPublished(
                1_500_000, Sentinels.id(3), "+switch-master", "mymaster 10.0.0.1 6379 10.0.0.2 6379"));
        assertThat(Condition.SWITCHED.holds(timeline, 0, 1_600_000)).isFalse();

        timeline.append(at(2_000_000).with(new Sentinels(3).switched(1, 2, 3).reports()));
        assertThat(Condition.SWITCHED.holds(timeline, 0, 2_000_000)).isTrue();
    }

    @Test
    void itWaitsForWhatHappensAfterTheLastFaultAndNotBefore() {
        RecordedTimeline timeline = new RecordedTimeline();
        NodeId one = new NodeId("1".repeat(40));
        timeline.append(new TraceEvent.Promoted(500, one, one, 1));
        ExperimentRun run =
                new ExperimentRun(Experiment.read("kill host02\nuntil promoted\nwait 1", 1), List::of, timeline, 1_000);

        assertThat(run.advance(at(0), timeline, 1_000)).contains(new Experiment.Do(new Fault.KillHost("host02")));
        assertThat(run.advance(at(900_000), timeline, 900_000)).isEmpty();
        assertThat(run.waitsFor()).isEqualTo(Optional.of(new Experiment.Until(Condition.PROMOTED)));

        timeline.append(new TraceEvent.Promoted(950_000, one, one, 2));
        run.advance(at(960_000), timeline, 960_000);
        assertThat(run.isDone()).isFalse();
        run.advance(at(1_960_000), timeline, 1_960_000);
        assertThat(run.isDone()).isTrue();
    }
}
