package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepPaceTest {
    private static final long SECOND = 1_000_000;
    private static final long FRAME = 100_000;

    private final StepPace pace = new StepPace(0);

    @Test
    void itRestsAtEachStepOnceAlsoAtThoseOfOneMicrosecond() {
        List<Long> steps = List.of(SECOND, SECOND, SECOND + 1);
        Map<StepPace.Step, Long> rests = new LinkedHashMap<>();
        long shown = 0;
        while (shown < 2 * SECOND) {
            shown = pace.advance(() -> steps, shown + FRAME, FRAME);
            pace.pausedStep().ifPresent(step -> rests.merge(step, FRAME, Long::sum));
        }

        assertThat(rests.keySet())
                .containsExactly(
                        new StepPace.Step(SECOND, 0), new StepPace.Step(SECOND, 1), new StepPace.Step(SECOND + 1, 0));
        assertThat(rests.values()).containsOnly(StepPace.PAUSE_MICROS);
    }

    @Test
    void behindALabThatDoesNotWaitItHurriesToTheNextStepAndThenReturnsToThePresent() {
        List<Long> steps = List.of(2 * SECOND);
        long present = 60 * SECOND;

        assertThat(pace.advance(() -> steps, present, FRAME)).isStrictlyBetween(FRAME, SECOND);
        assertThat(pace.advance(() -> steps, present, SECOND)).isEqualTo(2 * SECOND);
        assertThat(pace.advance(() -> steps, present, StepPace.PAUSE_MICROS)).isEqualTo(present);
    }
}
