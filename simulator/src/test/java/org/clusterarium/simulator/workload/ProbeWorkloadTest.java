package org.clusterarium.simulator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.junit.jupiter.api.Test;

class ProbeWorkloadTest {
    /** Far less than the pause between two writes of a rest. */
    private static final long UNDER_WAY_MICROS = 50_000;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT_NANOS;
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what).isLessThan(end);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    @Test
    void aRestThatEndsBeforeAFaultMakesNoOutageLonger() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 1, 0, 1_000));
                ProbeWorkload probe = ProbeWorkload.start(lab.seeds(), ProbeOptions.DEFAULT, lab::nowMicros)) {
            await("writes are taken", () -> probe.report().acknowledged() > 20);
            probe.setIdle(true);
            long before = probe.report().acknowledged();
            await("it writes on", () -> probe.report().acknowledged() > before + 100);

            long killedMicros = lab.nowMicros();
            probe.setIdle(false);
            lab.inject(new Fault.KillHost("host01")).toCompletableFuture().join();
            await("writes are refused", () -> !probe.report().outages().isEmpty());

            assertThat(probe.report().outages().getFirst().fromMicros())
                    .as("a write that was under way may be refused, none of the rest before")
                    .isGreaterThanOrEqualTo(killedMicros - UNDER_WAY_MICROS);
        }
    }
}
