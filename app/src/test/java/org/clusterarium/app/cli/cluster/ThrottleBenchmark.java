package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a throttled import and a throttled reshard last as long as their rate demands. */
class ThrottleBenchmark {
    /** The first batch leaves at once, and SCAN can make the last ones larger. */
    private static final double MIN_SECONDS =
            (double) ThrottleCommandTest.KEYS / ThrottleCommandTest.KEYS_PER_SECOND - 0.2;

    @Test
    void keysTravelNoFasterThanPermitted(@TempDir Path folder) {
        assertThat(ThrottleCommandTest.importAndReshard(folder)).allMatch(seconds -> seconds > MIN_SECONDS);
    }
}
