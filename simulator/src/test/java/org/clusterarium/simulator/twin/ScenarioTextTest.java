package org.clusterarium.simulator.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Test;

class ScenarioTextTest {
    private static final NodeId NODE = new NodeId("0123456789abcdef0123456789abcdef01234567");

    @Test
    void everythingThatCanHappenIsReadAsItWasWritten() {
        Scenario scenario = Scenario.of(LabOptions.SENTINELS, 42)
                .withWrites(200)
                .withNetwork(new Fault.NetworkLatency(1_000, 5_000, 7))
                .with(List.of(
                        at(1, new Happening.Injected(new Fault.KillHost("host 02;b"))),
                        at(1, new Happening.Injected(new Fault.PauseNode(NODE))),
                        at(2, new Happening.Injected(new Fault.Partition(List.of("host01", "host03")))),
                        at(3, new Happening.Configured("cluster-node-timeout", "5000")),
                        at(4, new Happening.Started("host01")),
                        at(5, new Happening.Sent(NodeAddress.of("::1", 7000), List.of("SET", "\0ÿ;\n", ""))),
                        at(6, new Happening.Injected(new Fault.HealAll()))));
        assertThat(ScenarioText.read(ScenarioText.write(scenario))).isEqualTo(scenario);
        String line = ScenarioText.line(scenario);
        assertThat(line).doesNotContain("\n");
        assertThat(ScenarioText.read(line)).isEqualTo(scenario);
    }

    private static Scenario.Moment at(long micros, Happening happening) {
        return new Scenario.Moment(micros, happening);
    }

    @Test
    void aCopyIsReadAsItWasWritten() {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("original", LabOptions.DEFAULT, 1));
        Twin twin = Twin.of(lab.latest(), Map.of("cluster-require-full-coverage", "no"));
        Scenario scenario = Scenario.of(twin, 3);
        assertThat(twin.members()).hasSize(6);
        assertThat(ScenarioText.read(ScenarioText.write(scenario))).isEqualTo(scenario);
    }

    @Test
    void aClusterThatNeedsMoreMemoryThanThereIsIsRefused() {
        List<Twin.Member> members = IntStream.range(0, 1_001)
                .mapToObj(i -> {
                    NodeId id = new NodeId("%040x".formatted(i));
                    return new Twin.Member(id, id, "a", NodeAddress.of("10.0.0.1", 7000 + i), i, false, List.of());
                })
                .toList();
        Twin large = new Twin(List.of(new Host("a", "10.0.0.1")), members, "valkey-9.1", Map.of());
        String text = ScenarioText.write(Scenario.of(large, 1));
        assertThatThrownBy(() -> ScenarioText.read(text)).hasMessageContaining("at most 1000 nodes");
    }

    @Test
    void aLabKeepsItsQuorum() {
        Scenario scenario =
                Scenario.of(LabOptions.of(NewLab.Kind.SENTINELS.defaults().withQuorum(3)), 1);

        assertThat(ScenarioText.read(ScenarioText.write(scenario))).isEqualTo(scenario);
    }

    @Test
    void mistakesAreNamedWithTheirLines() {
        assertThatThrownBy(() -> ScenarioText.read("hello"))
                .isInstanceOf(MalformedTextException.class)
                .hasMessageContaining("line 1");
        assertThatThrownBy(() -> ScenarioText.read("clusterarium-simulation 1\nstage lab x"))
                .hasMessageContaining("line 2")
                .hasMessageContaining("not a number");
        assertThatThrownBy(() -> ScenarioText.read(ScenarioText.write(Scenario.of(LabOptions.DEFAULT, 1))
                        .replace("moments 0", "moments 1\n 5 explode 3")))
                .hasMessageContaining("line 7")
                .hasMessageContaining("explode");
        assertThatThrownBy(() -> ScenarioText.read("clusterarium-simulation 1\nstage cluster 0 0 redis-7.0 0"))
                .hasMessageContaining("no node");
        assertThatThrownBy(() -> ScenarioText.read("clusterarium-simulation 1\nstage lab 3 3 1 7000 1 redis-7.0 0 1"))
                .hasMessageContaining("node timeout");
    }
}
