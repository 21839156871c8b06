package org.clusterarium.model.serverlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Lines that a server repeats take little memory, and the story is the same as with all of them. */
class RetriesTest {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.ENGLISH);
    private static final LocalDateTime START = LocalDateTime.of(2026, 3, 4, 0, 0);
    private static final String CONNECTS = "* Connecting to MASTER 10.0.0.1:7000";
    private static final String REFUSED = "# Error condition on socket for SYNC: Connection refused";
    private static final String ANSWERS = "* Master replied to PING, replication can continue...";

    private final LogFile replica = file("replica.log");

    @Test
    void aLongOutageKeepsItsStartAndItsEnd() {
        write(replica, 0, 1, "# Connection with master lost.");
        write(replica, 0, 5_000, CONNECTS, "* MASTER <-> REPLICA sync started", REFUSED);
        write(replica, 5_000, 5_001, CONNECTS, ANSWERS);

        assertThat(replica.keptLines()).isLessThan(1_100);
        assertThat(read(replica).incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.outcomes())
                    .extracting(outcome -> outcome.result().kind())
                    .containsExactly(Claim.Kind.MASTER_WAS_DOWN);
            assertThat(incident.evidence())
                    .extracting(line -> line.quote().line())
                    .containsExactly(1L, 4L, 15_003L);
        });
    }

    @Test
    void aPauseStillSeparatesTwoTroublesAtTheirExactLines() {
        String[] attempt = {CONNECTS, ANSWERS, "# Unable to AUTH to MASTER: -WRONGPASS"};
        write(replica, 0, 2_000, attempt);
        write(replica, 2_601, 4_601, attempt);

        assertThat(replica.keptLines()).isLessThan(1_100);
        assertThat(read(replica).incidents())
                .flatExtracting(LogIncident::evidence)
                .extracting(line -> line.quote().line())
                .containsExactly(6_003L, 12_000L, 3L, 6_000L);
    }

    @Test
    void eachReturnOfAMasterInACrashLoopCounts() {
        for (int second = 0; second < 4_000; second += 10) {
            write(replica, second, second + 1, CONNECTS, REFUSED);
            write(replica, second + 5, second + 6, CONNECTS, ANSWERS);
        }

        assertThat(read(replica).incidents())
                .flatExtracting(LogIncident::outcomes)
                .hasSize(400);
    }

    @Test
    void warningsThatAreNotUnderstoodAreAllCounted() {
        write(replica, 0, 5_000, "# Something new", "# Something else");

        assertThat(replica.keptLines()).isLessThan(1_100);
        assertThat(read(replica).gaps())
                .contains(new LogGap.NotUnderstood(10_000, new LogQuote("replica.log", 1, "Something new")));
    }

    @Test
    void linesThatWereLeftOutProveNoHang() {
        String id = "a".repeat(40);
        write(replica, 0, 1, "* Node configuration loaded, I'm " + id);
        write(replica, 1, 3_000, CONNECTS, REFUSED);
        LogFile other = file("other.log");
        write(other, 2_000, 2_001, "* Marking node " + id + " as failing (quorum reached).");
        write(other, 2_020, 2_021, "* Clear FAIL state for node " + id + ": replica is reachable again.");

        assertThat(read(replica, other).incidents())
                .flatExtracting(LogIncident::outcomes)
                .flatExtracting(LogIncident.Outcome::causes)
                .extracting(Claim::kind)
                .contains(Claim.Kind.HUNG_OR_CUT_OFF)
                .doesNotContain(Claim.Kind.HUNG);
    }

    private static LogFile file(String name) {
        return new LogFile(name, ZoneOffset.UTC, Instant.parse("2026-12-27T00:00:00Z"));
    }

    private static LogReport read(LogFile... files) {
        return LogReading.read("logs", List.of(files));
    }

    private static void write(LogFile file, int fromSecond, int toSecond, String... messages) {
        for (int second = fromSecond; second < toSecond; second++) {
            for (String message : messages) {
                file.add("7:S " + TIME.format(START.plusSeconds(second)) + " " + message);
            }
        }
    }
}
