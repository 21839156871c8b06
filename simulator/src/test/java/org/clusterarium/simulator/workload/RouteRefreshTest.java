package org.clusterarium.simulator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RouteRefreshTest {
    private static final long START = 100_000_000;

    private final RouteRefresh refresh = new RouteRefresh();

    /** The milliseconds since the start at which lookups begin, if the routes are stale for so long. */
    private long[] lookups(long staleMillis) {
        return LongStream.range(0, 60_000)
                .filter(millis -> refresh.begin(START + millis * 1_000, millis < staleMillis))
                .toArray();
    }

    @Test
    void routesThatWorkNeedNoLookup() {
        assertThat(lookups(0)).isEmpty();
    }

    @Test
    void lookupsGoOnForTenSecondsAfterTheLastRedirect() {
        assertThat(lookups(201))
                .containsExactly(0, 100, 200, 1_200, 2_200, 3_200, 4_200, 5_200, 6_200, 7_200, 8_200, 9_200);
    }
}
