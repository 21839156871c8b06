package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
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
}
