package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.simulator.lab.LabOptions;
import org.junit.jupiter.api.Test;

class WholeStoryTest {
    private final VirtualLab lab =
            VirtualLab.form(new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7000, 2_000), 1));

    @Test
    void theStoryKeepsEarlierKillsUntilTheLabHasBeenHealthyAgain() {
        List<Fault> faults = List.of(
                new Fault.KillHost("host01"),
                new Fault.KillHost("host02"),
                new Fault.KillHost("host03"),
                new Fault.BootHost("host02"));
        faults.forEach(this::play);
        assertThat(toldFaults()).isEqualTo(faults);

        play(new Fault.HealAll());
        play(new Fault.KillHost("host03"));
        assertThat(toldFaults()).containsExactly(new Fault.KillHost("host03"));
    }

    private void play(Fault fault) {
        lab.inject(fault);
        lab.runFor(6_000_000);
    }

    private List<Fault> toldFaults() {
        return FailoverStory.whole(lab.timeline(), lab.nowMicros()).orElseThrow().steps().stream()
                .flatMap(step -> step.fault().stream())
                .toList();
    }
}
