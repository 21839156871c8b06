package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;

class LaneTest {
    private static final long SECOND = 1_000_000;
    private static final LaneState MASTER = new LaneState(LaneState.Phase.MASTER, 0);

    private static Lane seen(long now, Mark... marks) {
        List<Lane.Segment> segments = List.of(new Lane.Segment(0, now, MASTER));
        return new Lane(SampleDeployment.HOST01_6382, segments, List.of(marks))
                .relativeTo(new TimeWindow(now - 28 * SECOND, 30 * SECOND));
    }

    @Test
    void whileNothingHappensALaneLooksTheSameAllTheTime() {
        assertThat(seen(100 * SECOND)).isEqualTo(seen(101 * SECOND));
    }

    @Test
    void pastEventsMoveWithTheTime() {
        Mark mark = new Mark(90 * SECOND, MarkKind.PROMOTED, SampleDeployment.HOST01_6382, Optional.empty(), 7);

        assertThat(seen(100 * SECOND, mark)).isNotEqualTo(seen(101 * SECOND, mark));
        assertThat(seen(100 * SECOND, mark).marks().getFirst().timeMicros()).isEqualTo(18 * SECOND);
    }
}
