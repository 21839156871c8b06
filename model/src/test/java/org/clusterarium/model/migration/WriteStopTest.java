package org.clusterarium.model.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.ReportedVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteStopTest {
    @ParameterizedTest
    @CsvSource({
        "valkey 8.1.1, true, false, false, PAUSE",
        "redis 6.2.6, true, true, false, PAUSE",
        "redis 6.0.16, true, false, true, ACL",
        "redis 5.0.4, false, true, false, MIN_REPLICAS",
        "redis 5.0.4, true, false, false, DETACH",
        "redis 4.0.7, true, true, false, UNASSIGN",
        "redis 5.0.4, true, false, true, MIN_REPLICAS_DESPITE_SCRIPTS"
    })
    void theOldestMasterDecides(
            String oldest, boolean hasRunScripts, boolean isCluster, boolean hasSentinels, WriteStop expected) {
        Abilities shared = Abilities.sharedBy(Stream.of("redis 8.8.0", oldest)
                .flatMap(text -> ReportedVersion.named(text).stream())
                .map(Abilities::ofRelease)
                .toList());

        assertThat(WriteStop.of(shared, hasRunScripts, isCluster, hasSentinels)).isEqualTo(expected);
    }
}
