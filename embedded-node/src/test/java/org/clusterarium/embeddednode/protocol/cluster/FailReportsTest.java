package org.clusterarium.embeddednode.protocol.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailReportsTest {
    private static final long NOW = 1_766_000_000_000L;
    /** For a node timeout of 15 s. */
    private static final long VALID = 30_000;

    private static final long DAY = 24 * 60 * 60 * 1000L;

    private final FailReports reports = new FailReports();

    @Test
    void everyReporterCountsOnceUntilItsReportIsOldOrTakenBack() {
        assertThat(reports.add(3, NOW, VALID)).isTrue();
        assertThat(reports.add(3, NOW + 10, VALID)).isFalse();
        assertThat(reports.add(40, NOW + 5, VALID)).isTrue();
        assertThat(reports.add(-1, NOW, VALID)).as("a stranger").isFalse();
        assertThat(reports.count(NOW)).isEqualTo(2);
        assertThat(reports.count(NOW + 6)).isEqualTo(1);
        assertThat(reports.remove(40)).as("it was forgotten").isFalse();
        assertThat(reports.remove(3)).isTrue();
        assertThat(reports.isEmpty()).isTrue();
    }

    @Test
    void aNodeThatIsDeadForMonthsIsStillReported() {
        reports.add(1, NOW, VALID);
        for (int day = 1; day <= 100; day++) {
            assertThat(reports.add(2, NOW + day * DAY, VALID)).isEqualTo(day == 1);
            assertThat(reports.count(NOW + day * DAY)).isEqualTo(1);
        }
        assertThat(reports.add(1, NOW + 100 * DAY, VALID)).isTrue();
        assertThat(reports.count(NOW + 100 * DAY)).isEqualTo(2);
    }

    @Test
    void reportsAreKeptWhileTheyCountWithAnyNodeTimeout() {
        for (long valid : new long[] {2_000, VALID, 200_000, 3_600_000}) {
            reports.add(1, NOW, valid);
            long now = NOW;
            for (int reporter = 2; reporter < 400; reporter++) {
                now += valid / 100;
                reports.add(reporter, now, valid);
                int expected = Math.min(reporter, 101);
                // a report may seem older than it is by three hundredths of a thousandth of the time for which it
                // counts
                assertThat(reports.count(now - valid - valid / 30_000))
                        .as(valid + " ms, " + reporter)
                        .isEqualTo(expected);
            }
            assertThat(reports.count(now + valid + valid)).isZero();
        }
    }

    @Test
    void aLongerNodeTimeoutKeepsWhatWasReportedBefore() {
        reports.add(1, NOW, VALID);
        reports.add(2, NOW + VALID, 10 * VALID);
        assertThat(reports.count(NOW)).isEqualTo(2);
    }

    @Test
    void aClockThatWasSetBackDoesNoHarm() {
        reports.add(1, NOW, VALID);
        reports.add(2, NOW - 5_000, VALID);
        assertThat(reports.count(NOW - 5_000)).isEqualTo(2);
    }
}
