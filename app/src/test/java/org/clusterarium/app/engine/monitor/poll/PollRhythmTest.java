package org.clusterarium.app.engine.monitor.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.junit.jupiter.api.Test;

class PollRhythmTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void aLabIsNotPolledWhileItRestsBecauseItReportsItsEvents() {
        assertThat(PollRhythm.LAB.interval(false, true, 6)).isGreaterThan(SECOND);
        assertThat(PollRhythm.LAB.interval(false, false, 6)).isEqualTo(SECOND);
        assertThat(PollRhythm.REMOTE.interval(false, true, 6)).isEqualTo(SECOND);
    }

    @Test
    void slotsWithoutOwnerEndEveryRest() {
        assertThat(PollRhythm.LAB.interval(true, true, 6)).isEqualTo(PollRhythm.LAB.alarm());
    }
}
