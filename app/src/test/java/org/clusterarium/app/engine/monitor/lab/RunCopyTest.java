package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.twin.Twin;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Test;

class RunCopyTest {
    private static final long SECOND = 1_000_000;

    private final VirtualLab lab =
            VirtualLab.form(new VirtualLab.Options("run", new LabOptions(3, 3, 1, 7000, 2_000), 3));

    private Scenario copy() {
        return RunCopy.of(
                lab.timeline(),
                moment -> TwinMaker.of(
                        moment,
                        Map.of(moment.topology().nodes().getFirst().id(), Map.of(Twin.NODE_TIMEOUT, "2000")),
                        LongStream.empty()));
    }

    @Test
    void theFaultsOfALabHappenAgainAtTheSameIntervals() {
        lab.runFor(5 * SECOND);
        lab.inject(new Fault.KillHost("host01"));
        lab.runFor(12 * SECOND);
        lab.inject(new Fault.BootHost("host01"));
        lab.runFor(2 * SECOND);

        Scenario copy = copy();

        List<Scenario.Moment> moments = copy.moments();
        assertThat(moments)
                .extracting(Scenario.Moment::happening)
                .containsExactly(
                        new Happening.Injected(new Fault.KillHost("host01")),
                        new Happening.Injected(new Fault.BootHost("host01")));
        assertThat(moments.getLast().atMicros() - moments.getFirst().atMicros()).isEqualTo(12 * SECOND);
        VirtualLab again = VirtualLab.form(new VirtualLab.Options("again", copy));
        assertThat(again.latest().health().ok()).isTrue();
        again.runFor(14 * SECOND);
        assertThat(again.happened(TraceEvent.Promoted.class)).isTrue();
    }

    @Test
    void aLabWithoutFaultsIsCopiedAsItIs() {
        assertThat(copy().moments()).isEmpty();
    }

    @Test
    void aCopyKeepsTheNamesOfALabAfterAFailover() {
        for (LabOptions options : List.of(LabOptions.DEFAULT, LabOptions.SENTINELS)) {
            VirtualLab original = VirtualLab.form(new VirtualLab.Options("original", options, 3));
            original.inject(new Fault.KillHost("host01"));
            original.runFor(15 * SECOND);
            assertThat(original.happened(TraceEvent.Promoted.class)).isTrue();
            original.inject(new Fault.BootHost("host01"));
            original.runFor(30 * SECOND);

            Scenario saved =
                    ScenarioText.read(ScenarioText.line(TwinMaker.of(original.latest(), Map.of(), LongStream.empty())));
            VirtualLab copy = VirtualLab.form(new VirtualLab.Options("copy", saved));

            assertThat(namesByHost(copy)).isEqualTo(namesByHost(original));
            assertThat(namesByHost(copy).getFirst()).contains("A");
        }
    }

    private static List<Set<String>> namesByHost(VirtualLab lab) {
        return lab.latest().hosts().stream()
                .map(host -> Set.copyOf(host.names().orElse(Map.of()).values()))
                .toList();
    }
}
