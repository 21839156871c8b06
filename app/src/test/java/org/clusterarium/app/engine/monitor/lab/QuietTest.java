package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.app.engine.monitor.lab.LabSession.Quiet;
import org.junit.jupiter.api.Test;

class QuietTest {
    private static final long START = 1_000_000;
    private static final long LATER = START + Quiet.AFTER_MICROS;

    private final Quiet quiet = new Quiet(START);

    @Test
    void aLabRestsOnlyWithoutInputAndEvents() {
        assertThat(quiet.isAt(LATER)).as("somebody is there").isFalse();
        quiet.untouched(true);
        assertThat(quiet.isAt(LATER - 1)).as("just started").isFalse();
        assertThat(quiet.isAt(LATER)).isTrue();
        quiet.event(LATER);
        assertThat(quiet.isAt(LATER + 1)).as("something has happened").isFalse();
        assertThat(quiet.isAt(LATER + Quiet.AFTER_MICROS)).isTrue();
        quiet.untouched(false);
        assertThat(quiet.isAt(LATER + Quiet.AFTER_MICROS)).as("a touch").isFalse();
    }
}
