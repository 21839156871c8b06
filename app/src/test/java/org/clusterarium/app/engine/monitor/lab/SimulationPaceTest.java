package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Test;

class SimulationPaceTest {
    @Test
    void aStepEndsSoonInALabWithoutABus() {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("test", LabOptions.SENTINELS, 1));
        SimulationPace pace = new SimulationPace();
        for (int step = 0; step < 20; step++) {
            long before = lab.nowMicros();
            pace.step();
            while (pace.speed() > 0) {
                pace.advance(lab, 0);
            }
            assertThat(lab.nowMicros() - before).isLessThan(2 * SimulationClock.STEP_MICROS);
        }
    }
}
