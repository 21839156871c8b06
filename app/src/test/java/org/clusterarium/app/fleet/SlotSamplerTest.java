package org.clusterarium.app.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.SlotSample;
import org.junit.jupiter.api.Test;

class SlotSamplerTest {
    private static final long START = 500_000 * Period.HOUR;

    private final List<SlotSample> kept = new ArrayList<>();

    @Test
    void slotsAreCountedOnceAnHourAndNotDuringTrouble() throws IOException {
        AtomicLong now = new AtomicLong();
        List<Long> minutes = new ArrayList<>();
        SlotSampler sampler = new SlotSampler(
                () -> {
                    minutes.add((now.get() - START) / Period.MINUTE);
                    return SlotSample.of(now.get(), slot -> 1);
                },
                Runnable::run);

        for (long minute = 0; minute < 180; minute++) {
            now.set(START + minute * Period.MINUTE);
            sampler.step(now.get(), minute < 55 || minute >= 70, kept::add);
        }

        assertThat(minutes).containsExactly(2L, 70L, 120L);
        assertThat(kept).hasSize(3);
    }

    @Test
    void aSampleWaitsWhileTheDiskIsFull() throws IOException {
        SlotSampler sampler = new SlotSampler(() -> SlotSample.of(START, slot -> 1), Runnable::run);
        long due = START + SlotSampler.FIRST_AFTER_MICROS;
        sampler.step(START, true, kept::add);
        sampler.step(due, true, kept::add);

        assertThatThrownBy(() -> sampler.step(due, true, sample -> {
                    throw new IOException("full");
                }))
                .hasMessage("full");
        sampler.step(due, true, kept::add);

        assertThat(kept).hasSize(1);
    }
}
