package org.clusterarium.model.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReportedVersionTest {

    @Test
    void versionsAreOrderedByTheirNumbers() {
        assertThat(List.of("redis 7.0.9", "redis 7.0.15", "valkey 8.6.0", "redis 8.10.0", "other"))
                .isSortedAccordingTo(ReportedVersion.OLDEST_FIRST);
    }
}
