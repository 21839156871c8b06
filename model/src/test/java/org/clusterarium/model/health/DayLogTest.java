package org.clusterarium.model.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.incident.Incident;
import org.junit.jupiter.api.Test;

class DayLogTest {
    private static final long SLICE = DayLog.SLICE_MICROS;

    private final DayLog day = new DayLog();

    @Test
    void aSliceHasTheAverageAndTheWorstState() {
        day.note(SLICE + 1, HealthState.HEALTHY, OptionalDouble.of(10));
        day.note(SLICE + 2, HealthState.AT_RISK, OptionalDouble.of(30));
        day.note(SLICE + 3, HealthState.HEALTHY, OptionalDouble.empty());
        day.note(2 * SLICE, HealthState.HEALTHY, OptionalDouble.empty());

        assertThat(day.slices())
                .containsExactly(
                        new DayLog.Slice(SLICE, OptionalDouble.of(20), HealthState.AT_RISK),
                        new DayLog.Slice(2 * SLICE, OptionalDouble.empty(), HealthState.HEALTHY));
    }

    @Test
    void slicesOlderThanADayAreForgotten() {
        for (int slice = 1; slice <= 2 * DayLog.SLICES; slice++) {
            day.note(slice * SLICE, HealthState.HEALTHY, OptionalDouble.of(slice));
        }

        assertThat(day.slices()).hasSize(DayLog.SLICES);
        assertThat(day.slices().getLast().startMicros()).isEqualTo(2 * DayLog.SLICES * SLICE);
    }

    @Test
    void earlierRecordsComeFirst() {
        Incident outage = new Incident(SLICE + 5, OptionalLong.of(SLICE + 7), HealthState.OUTAGE, List.of(), Map.of());
        day.note(3 * SLICE, HealthState.HEALTHY, OptionalDouble.of(2));
        day.remember(DayLog.recorded(0, new double[] {4, 1, Double.NaN}, List.of(outage)));

        assertThat(day.slices())
                .containsExactly(
                        new DayLog.Slice(0, OptionalDouble.of(4), HealthState.HEALTHY),
                        new DayLog.Slice(SLICE, OptionalDouble.of(1), HealthState.OUTAGE),
                        new DayLog.Slice(3 * SLICE, OptionalDouble.of(2), HealthState.HEALTHY));
    }
}
