package org.clusterarium.model.serverlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The results and causes that {@link LogReading} finds. Each line is written as seconds, role, level and message. */
class LogIncidentsTest {
    private static final String A = "a".repeat(40);
    private static final String B = "b".repeat(40);
    private static final String C = "c".repeat(40);
    private static final String START =
            "0 M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n0 M * Running mode=cluster, port=7000.\n"
                    + "0 M * Node configuration loaded, I'm " + A
                    + "\n0 M * IP address for this node updated to 10.0.0.1\n0 M * Ready to accept connections\n";
    private static final String FAIL = "20 M * Marking node " + A + " as failing (quorum reached).\n";
    private static final String CLEAR =
            "30 M * Clear FAIL state for node " + A + ": master without slots is reachable again.\n";

    private static final String BY_SENTINEL = " (user request from 'id=11 name=sentinel-8fb6fa3f-cmd cmd=exec')";
    private static final String RESET =
            "1 X # +sdown master shop 10.0.0.1 6379\n9 X # +reset-master master shop 10.0.0.1 6379\n";
    private static final String DENIED =
            "1 S # Error reply to PING from master: '-DENIED Redis is running in protected mode because it is enabled.'\n";
    private static final String SHUTDOWN = "5 M # Redis is now ready to exit, bye bye...\n";
    private static final String RESTART_FROM_SNAPSHOT =
            "9 M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n9 M * DB loaded from disk: 0.1 seconds\n"
                    + "9 M * Ready to accept connections\n10 M * Synchronization with replica 10.0.0.2:7000 succeeded";

    static Stream<Arguments> cases() {
        return Stream.of(
                of("MASTER_WAS_DOWN HUNG", START + "30 M * Cluster state changed: ok", FAIL + CLEAR),
                of(
                        "MASTER_WAS_DOWN CUT_OFF",
                        START + "20 M # Cluster state changed: fail\n33 M * Cluster state changed: ok",
                        FAIL + CLEAR),
                of(
                        "MASTER_LOST SHUT_DOWN",
                        START + "9 M # User requested shutdown...\n9 M # Redis is now ready to exit, bye bye..."),
                of("MASTER_LOST CRASHED", START + "9 M # Redis 7.0.15 crashed by signal: 11, si_code: 1"),
                of("MASTER_LOST VANISHED", START, FAIL),
                of(
                        "MASTER_WAS_DOWN UNKNOWN",
                        START + "3 M * Cluster state changed: ok",
                        "1 X # +sdown master shop 10.0.0.1 7000\n2 X # -sdown master shop 10.0.0.1 7000"),
                of("MASTER_LOST NO_QUORUM UNKNOWN", RESET),
                of(
                        "MASTER_WAS_DOWN NO_QUORUM UNKNOWN",
                        RESET + "9 X * +slave slave 10.0.0.2:6379 10.0.0.2 6379 @ shop 10.0.0.1 6379"),
                of(
                        "CANNOT_SYNC LOGIN_REFUSED",
                        "1 S # Unexpected reply to PSYNC from primary: -NOPERM User default has no permissions to run the 'psync' command"),
                of(
                        "FAILOVER FORCED NOT_RUNNING TOO_OLD",
                        "1 S * Connecting to MASTER 10.0.0.1:7000\n1 S # Error condition on socket for SYNC: Connection refused\n"
                                + "9 S # Currently unable to failover: Disconnected from master for longer than allowed.\n"
                                + "14 S # Forced failover user request accepted.\n15 S # Failover election won: I'm the new master."),
                of(
                        "EMPTY_MASTER KILLED RESTARTED_EMPTY",
                        START
                                + "30 M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n30 M * Ready to accept connections",
                        "0 S * Connecting to MASTER 10.0.0.1:7000\n10 S # Connection with master lost.\n"
                                + "20 S * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n20 S * Ready to accept connections\n20 S * Connecting to MASTER 10.0.0.1:7000\n"
                                + "31 S * MASTER <-> REPLICA sync: Finished with success"),
                of(
                        "CANNOT_WRITE DISK_FULL",
                        START + "5 M # Short write while writing to the AOF file: (nwritten=6, expected=27)"),
                of(
                        "FAILOVER KILLED",
                        START
                                + "40 M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n40 M * Ready to accept connections",
                        "0 S * Node configuration loaded, I'm " + B + "\n0 S * Connecting to MASTER 10.0.0.1:7000\n"
                                + "24 S # Connection with master lost.\n24 S * Connecting to MASTER 10.0.0.1:7000\n"
                                + "24 S # Error condition on socket for SYNC: Connection refused\n"
                                + "25 S # Failover election won: I'm the new master.",
                        "13 M * Marking node " + B + " as failing (quorum reached).\n" + FAIL
                                + "24 M * Clear FAIL state for node " + B + ": replica is reachable again."),
                of(
                        "DATA_DROPPED KILLED RESTARTED_EMPTY",
                        START
                                + "30 M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n30 M * Ready to accept connections\n"
                                + "31 M * Synchronization with replica 10.0.0.2:7000 succeeded",
                        "0 S * Node configuration loaded, I'm " + B + "\n0 S * Connecting to MASTER 10.0.0.1:7000\n"
                                + "31 S * MASTER <-> REPLICA sync: Finished with success\n"
                                + "32 S # Failover election won: I'm the new master.",
                        FAIL),
                of("SERVER_LOST UNKNOWN", FAIL),
                of(
                        "STEPPED_DOWN UNKNOWN",
                        START + "30 M * Configuration change detected. Reconfiguring myself as a replica of " + B),
                of(
                        "CANNOT_SYNC COPY_TIMED_OUT",
                        "1 S # Timeout receiving bulk data from MASTER... If the problem persists try to set the 'repl-timeout' parameter"),
                of(
                        "REPLICA_DROPPED BUFFER_FULL",
                        "1 M # Client id=5 flags=S db=0 scheduled to be closed ASAP for overcoming of output buffer limits."),
                of("ROLLED_BACK SHUT_DOWN", START + SHUTDOWN + RESTART_FROM_SNAPSHOT),
                of(
                        "MASTER_WAS_DOWN SHUT_DOWN",
                        START + "5 M * Saving the final RDB snapshot before exiting.\n" + SHUTDOWN
                                + RESTART_FROM_SNAPSHOT),
                of(
                        "FAILOVER REQUESTED",
                        "1 S # Manual failover user request accepted.\n2 S # Failover election won: I'm the new master."),
                of(
                        "FAILOVER FORCED",
                        "1 S # Forced failover user request accepted.\n2 S # Failover election won: I'm the new master."),
                of(
                        "FAILOVER PROMOTED_BY_CLIENT",
                        "1 S * Connecting to PRIMARY 10.0.0.1:7000\n5 M * PRIMARY MODE enabled (user request from 'id=7 name=*redacted* user=*redacted* lib-name=')"),
                of(
                        "CANNOT_WRITE FILE_ERROR",
                        "1 M # Failed opening the temp RDB file temp-7.rdb (in server root dir /data) for saving: Permission denied"),
                of("FAILOVER TAKEN_OVER", "1 S # Taking over the master (user request)."),
                of("FAILOVER UNKNOWN", "2 S # Failover election won: I'm the new master."),
                of(
                        "FAILOVER SENTINEL_REQUESTED",
                        "1 X # Executing user requested FAILOVER of 'shop'\n3 X # +switch-master shop 10.0.0.1 6379 10.0.0.2 6379"),
                of("ELECTION_SEEN UNKNOWN", "1 M # Failover auth granted to " + C + " for epoch 7"),
                of("CLUSTER_STAYS_DOWN MINORITY_OR_SLOT", START + "20 M # Cluster state changed: fail"),
                of(
                        "MASTER_LOST NOT_RUNNING TOO_OLD",
                        "1 S * Connecting to MASTER 10.0.0.1:7000\n1 S # Error condition on socket for SYNC: Connection refused\n"
                                + "9 S # Currently unable to failover: Disconnected from master for longer than allowed."),
                of(
                        "MASTER_LOST NO_GOOD_REPLICA UNKNOWN",
                        "1 X # +sdown master shop 10.0.0.1 6379\n1 X # +odown master shop 10.0.0.1 6379 #quorum 2/2\n"
                                + "2 X # -failover-abort-no-good-slave master shop 10.0.0.1 6379"),
                of("EMPTY_MASTER KILLED RESTARTED_EMPTY", START + START.replace("0 M", "9 M")),
                of(
                        "MASTER_WAS_DOWN KILLED",
                        START
                                + "9 M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n9 M * DB loaded from append only file: 0.1 seconds\n9 M * Ready to accept connections"),
                of(
                        "SYNCS_REPEAT UNKNOWN",
                        IntStream.of(1, 20, 40)
                                .mapToObj(at -> at + " S * Full resync from master: " + A + ":1\n")
                                .collect(Collectors.joining())),
                of("CANNOT_WRITE DISK_FULL", START + "5 C # Write error saving DB on disk: No space left on device"),
                of(
                        "CANNOT_CONNECT NAME_SUSPECTED",
                        "1 S * Connecting to MASTER redis-0.redis:6379\n1 S # Unable to connect to MASTER: Invalid argument"),
                of(
                        "CANNOT_CONNECT SYSTEM_ERROR",
                        "1 S * Connecting to PRIMARY db1:6379\n1 S # Unable to connect to PRIMARY: Network is unreachable"),
                of(
                        "CANNOT_CONNECT SYSTEM_ERROR",
                        "1 S * Connecting to MASTER 10.0.0.1:6379\n1 S # Unable to connect to MASTER: Invalid argument"),
                of(
                        "MASTER_LOST NOT_RUNNING",
                        "1 S * Connecting to MASTER 10.0.0.1:6379\n1 S # Unable to connect to MASTER: Connection refused"),
                of(
                        "STEPPED_DOWN SENTINEL_ORDERED",
                        "1 M * Ready to accept connections\n9 S * Connecting to MASTER 10.0.0.2:6379\n9 S * REPLICAOF 10.0.0.2:6379 enabled"
                                + BY_SENTINEL),
                of("FAILOVER SENTINEL_ORDERED", "9 M * MASTER MODE enabled" + BY_SENTINEL),
                of("CANNOT_SYNC PING_REFUSED", "1 S * Connecting to MASTER 10.0.0.1:6379\n" + DENIED),
                of("SENTINEL_IDLE TILT", "1 X # +tilt #tilt mode entered\n31 X # -tilt #tilt mode exited"),
                of("NAME_UNUSABLE UNRESOLVED", "1 X # Failed to resolve hostname 'redis-0.redis'"));
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9})
    void aReplicaThatChangesItsMasterHasNotSteppedDown(int secondOfLostLink) {
        String log = "1 S * RDB age 0 seconds\n" + secondOfLostLink + " M * Connection with master lost.\n"
                + "9 S * Connecting to MASTER 10.0.0.2:6379\n9 S * REPLICAOF 10.0.0.2:6379 enabled" + BY_SENTINEL;

        assertThat(results(log)).doesNotContain(Claim.Kind.STEPPED_DOWN);
    }

    @Test
    void aStartWithoutNodesConfIsToldBesideTheLossOfTheOldNode() {
        String fresh = START.replace("0 M", "6 M")
                .replace("Node configuration loaded, I'm " + A, "No cluster configuration found, I'm " + B);

        assertThat(outcomes(read(List.of(START + SHUTDOWN + fresh))).flatMap(outcome -> outcome.notes().stream()))
                .anySatisfy(note ->
                        assertThat(List.of(note.kind(), note.number())).containsExactly(Claim.Kind.NEW_ID, 1_000_000L));
        assertThat(outcomes(read(List.of(START + SHUTDOWN, fresh)))
                        .flatMap(outcome -> outcome.notes().stream())
                        .map(Claim::kind))
                .as("in another file")
                .doesNotContain(Claim.Kind.NEW_ID);
    }

    @Test
    void aReplacedMasterThatWakesUpIsNotCalledAMinority() {
        LogReport report = read(List.of(START
                + "3 M # Cluster state changed: ok\n30 M # Configuration change detected. Reconfiguring myself as a replica of "
                + B + "\n30 S # Cluster state changed: fail\n31 S # Cluster state changed: ok"));

        assertThat(outcomes(report)
                        .flatMap(outcome -> outcome.causes().stream())
                        .map(Claim::kind))
                .doesNotContain(Claim.Kind.MINORITY_OR_SLOT);
    }

    @Test
    void aLogThatBeginsDuringASyncDoesNotNameItsReplica() {
        LogReport report = read(List.of(
                "1 M * Replication backlog created, my new replication IDs are '" + A + "' and '" + C + "'\n"
                        + "1 M * Replica 10.0.0.3:6379 asks for synchronization\n20 M # Connection with replica 10.0.0.3:6379 lost.",
                "1 S * Connecting to MASTER 10.0.0.1:6379\n1 S * Full resync from master: " + A + ":0",
                "22 X # +sdown slave 10.0.0.3:6379 10.0.0.3 6379 @ shop 10.0.0.1 6379"));

        assertThat(outcomes(report)
                        .flatMap(outcome -> outcome.causes().stream())
                        .map(Claim::kind))
                .containsExactly(Claim.Kind.UNKNOWN);
    }

    @Test
    void onlyALogThatReachesBackGivesTheTimeOfAnOutage() {
        String restart = START.replace("0 M", "30 M")
                .replace("Ready to", "DB loaded from append only file: 0.1 seconds\n30 M * Ready to");
        String replica =
                "1 S * Connecting to MASTER 10.0.0.1:7000\n9 S # Connection with master lost.\n9 S # Error condition on socket for SYNC: Connection refused";

        assertThat(outcomes(read(List.of(START + restart, replica)))
                        .flatMap(outcome -> outcome.notes().stream())
                        .map(Claim::kind))
                .contains(Claim.Kind.DOWN_FOR);
        assertThat(outcomes(read(List.of(restart, replica)))
                        .flatMap(outcome -> outcome.notes().stream())
                        .map(Claim::kind))
                .doesNotContain(Claim.Kind.DOWN_FOR);
    }

    @Test
    void aLogThatMayBeginAfterTheRestartProvesNoKill() {
        LogReport report = read(
                List.of(START.substring(START.indexOf("0 M * Running")), "3 X * +reboot master shop 10.0.0.1 7000"));

        assertThat(outcomes(report)
                        .flatMap(outcome -> outcome.causes().stream())
                        .map(Claim::kind))
                .containsExactly(Claim.Kind.NOT_RUNNING);
    }

    @Test
    void theTopOfAChainIsNotTakenForItsMiddle() {
        String top =
                "1 M * Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '%s', my replication IDs are '%s' and '%s')\n"
                                .formatted(B, A, C)
                        + "1 M * Synchronization with replica 10.0.0.2:7000 succeeded\n" + SHUTDOWN;
        String end = "2 S * Connecting to MASTER 10.0.0.2:7000\n2 S * Full resync from master: " + A + ":0";

        assertThat(outcomes(read(List.of(top, end)))
                        .map(outcome -> outcome.result().server()))
                .isNotEmpty()
                .doesNotContain("10.0.0.2:7000");
    }

    @Test
    void aMasterThatGotReplicaofHasNotHung() {
        LogReport report = read(List.of(
                "0 M * Running mode=standalone, port=6379.\n0 M * Ready to accept connections\n"
                        + "60 S * REPLICAOF 10.0.0.2:6380 enabled (user request from 'id=7 laddr=10.0.0.1:6379 cmd=replicaof')\n"
                        + "99 S * Connecting to MASTER 10.0.0.2:6380",
                "90 X # +sdown master shop 10.0.0.1 6379\n91 X # +odown master shop 10.0.0.1 6379 #quorum 2/2\n"
                        + "93 X # +switch-master shop 10.0.0.1 6379 10.0.0.3 6381"));

        assertThat(outcomes(report)
                        .flatMap(outcome -> outcome.causes().stream())
                        .map(Claim::kind))
                .contains(Claim.Kind.DEMOTED)
                .doesNotContain(Claim.Kind.HUNG_OR_CUT_OFF);
    }

    private static Arguments of(String expected, String... logs) {
        return Arguments.of(expected, List.of(logs));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void theWorstOutcomeHasItsCauses(String expected, List<String> logs) {
        LogIncident.Outcome worst = read(logs).incidents().getFirst().outcomes().stream()
                .filter(outcome -> outcome.result().kind() != Claim.Kind.CLUSTER_WAS_DOWN)
                .findFirst()
                .orElseThrow();

        assertThat(Stream.concat(Stream.of(worst.result()), worst.causes().stream())
                        .map(claim -> claim.kind().name()))
                .containsExactly(expected.split(" "));
    }

    @Test
    void theWarningOfTheProcessThatStartsValkeyIsNoEarlierRun() {
        LogFile file = new LogFile("valkey.log", ZoneOffset.UTC, Instant.parse("2026-12-28T00:00:00Z"));
        file.add("9126:M 27 Dec 2026 12:02:47.029 # WARNING Memory overcommit must be enabled!");
        file.add("9127:M 27 Dec 2026 12:02:47.032 * oO0OoO0OoO0Oo Valkey is starting oO0OoO0OoO0Oo");
        assertThat(file.processes())
                .extracting(process -> process.source.process())
                .containsExactly(9127);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1 S * Ready to accept connections\n9 S * REPLICAOF 10.0.0.2:6379 enabled" + BY_SENTINEL,
                "1 M * Ready to accept connections\n9 S * REPLICAOF 10.0.0.2:6379 enabled (user request from 'id=3 name= cmd=replicaof')"
            })
    void settingUpAReplicaOrGivingItAnotherMasterIsNoIncident(String log) {
        assertThat(read(List.of(log)).incidents()).isEmpty();
    }

    @Test
    void theOutputOfTailNamesItsFiles() {
        LogFile file = new LogFile("compose.log", ZoneOffset.UTC, Instant.parse("2026-12-28T00:00:00Z"));
        for (int node = 1; node <= 2; node++) {
            file.add("cluster_1  | ==> /var/log/redis" + node + ".log <==");
            file.add("cluster_1  | 26" + node + ":M 06 Sep 2020 11:18:28.548 # Cluster state changed: fail");
        }
        assertThat(file.processes())
                .extracting(process -> process.source.file())
                .containsExactly("redis1.log", "redis2.log");
    }

    @Test
    void aSentinelThatRestartsIsNoServerOfTheReplay() {
        String start = " X # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n";
        LogReport report = read(List.of(0 + start
                + "0 X * Running mode=sentinel, port=26379.\n5 X # User requested shutdown...\n5 X # Sentinel is now ready to exit, bye bye...\n"
                + 9 + start));

        assertThat(report.recording().snapshots())
                .allMatch(poll -> poll.topology().nodes().isEmpty());
    }

    @Test
    void aFailedNodeWhoseLogEndsDoesNotAnswerInTheReplay() {
        NodeId failed = new NodeId(A);
        assertThat(read(List.of(START, FAIL)).recording().snapshots().getLast().answers(failed))
                .isFalse();
        assertThat(read(List.of(START, FAIL + CLEAR))
                        .recording()
                        .snapshots()
                        .getLast()
                        .answers(failed))
                .isTrue();
    }

    @Test
    void severalIncidentsAreListedWorstFirst() {
        LogReport report = read(List.of("1 X # +switch-master shop 10.0.0.1 6379 10.0.0.2 6379\n"
                + "150 X # +sdown sentinel " + B + " 10.0.0.3 26379 @ shop 10.0.0.2 6379\n"
                + "160 X # -sdown sentinel " + B + " 10.0.0.3 26379 @ shop 10.0.0.2 6379"));

        assertThat(report.incidents())
                .extracting(incident -> incident.outcomes().getFirst().result().kind())
                .containsExactly(Claim.Kind.FAILOVER, Claim.Kind.SERVER_WAS_DOWN);
        assertThat(report.incidents().getLast().evidence())
                .extracting(line -> line.quote().line())
                .containsExactly(2L, 3L);
    }

    @Test
    void aCrashIsWorseThanALaterOrderlyRestart() {
        String start =
                "%1$d M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n%1$d M * DB loaded from disk: 0.1 seconds\n"
                        + "%1$d M * Ready to accept connections\n";
        String log = start.formatted(0) + "9 M # Redis 7.0.15 crashed by signal: 11, si_code: 1\n" + start.formatted(20)
                + "500 M # Redis is now ready to exit, bye bye...\n" + start.formatted(510);

        assertThat(read(List.of(log)).incidents())
                .extracting(incident ->
                        incident.outcomes().getFirst().causes().getFirst().kind())
                .containsExactly(Claim.Kind.CRASHED, Claim.Kind.SHUT_DOWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatAloneCallsTheClusterDownIsTheWorstIncidentOnlyIfOthersMissIt(boolean isMissed) {
        String leaving = START + "3 M # Cluster state changed: ok\n200 M # Cluster state changed: fail\n"
                + "210 M # Redis is now ready to exit, bye bye...";
        String other =
                "3 M # Cluster state changed: ok\n20 M # Cluster state changed: fail\n24 M # Cluster state changed: ok\n"
                        + (isMissed ? FAIL.replace("20 M", "201 M") : "");

        assertThat(read(List.of(leaving, other)).incidents())
                .hasSize(2)
                .first()
                .extracting(incident -> incident.outcomes().getFirst().result().kind())
                .isEqualTo(isMissed ? Claim.Kind.CLUSTER_STAYS_DOWN : Claim.Kind.CLUSTER_WAS_DOWN);
    }

    @Test
    void aRemovedMasterIsNoCauseOfALaterOutage() {
        String removed = START + "3 M # Cluster state changed: ok\n10 M # Cluster state changed: fail\n"
                + "12 M # Redis is now ready to exit, bye bye...";
        String other = "3 M # Cluster state changed: ok\n200 M * Marking node " + B + " as failing (quorum reached).\n"
                + "200 M # Cluster state changed: fail\n201 M # Cluster state changed: ok";

        LogReport report = read(List.of(removed, other));

        assertThat(report.incidents()).hasSize(1);
        assertThat(outcomes(report)
                        .flatMap(outcome -> outcome.causes().stream())
                        .map(Claim::kind))
                .doesNotContain(Claim.Kind.SHUT_DOWN);
        assertThat(report.gaps()).hasAtLeastOneElementOfType(LogGap.RemovalAssumed.class);
    }

    @Test
    void aReplicaHasNoLinkFromTheStartOfASyncToItsEnd() {
        String replica = "1 S * Running mode=cluster, port=7000.\n1 S * Node configuration loaded, I'm " + B
                + "\n1 S * Connecting to MASTER 10.0.0.1:7000\n1 S * MASTER <-> REPLICA sync started\n" + DENIED
                + "9 S * MASTER <-> REPLICA sync: Finished with success";

        assertThat(read(List.of(START, replica)).recording().snapshots())
                .extracting(snapshot -> snapshot.nodes().get(new NodeId(B)).masterLinkUp())
                .endsWith(false, true);
    }

    @Test
    void theStepsOfAnElectionInOneMillisecondHaveTheirNaturalOrder() {
        String vote = "21 M # Failover auth granted to " + B + " for epoch 9";
        String candidate = "1 S * Node configuration loaded, I'm " + B + "\n1 S * Connecting to MASTER 10.0.0.1:7000\n"
                + "21 S # Starting a failover election for epoch 9.\n21 S # Failover election won: I'm the new master.";

        assertThat(read(List.of(START, FAIL + vote, candidate, FAIL + vote))
                        .recording()
                        .events())
                .extracting(event -> event.getClass().getSimpleName())
                .containsSubsequence("ElectionStarted", "VoteGranted", "VoteGranted", "Promoted");
    }

    @Test
    void warningsThatAreNotUnderstoodAreCounted() {
        LogReport report = read(List.of(START + "5 M # Something new went wrong\n6 M * Something routine"));

        assertThat(report.incidents()).isEmpty();
        assertThat(report.gaps())
                .contains(new LogGap.NotUnderstood(1, new LogQuote("a.log", 6, "Something new went wrong")));
    }

    @Test
    void theRoutineWarningsOfRedis812AreNoGap() {
        LogReport report = read(List.of(START + """
                3 M # WARNING: the cluster bus port is not authenticated: 'tls-cluster' is disabled
                4 M # Slow command off-CPU (blocked): took 300196us, at least 300125us off-CPU (up to 300193us)
                5 M # Event loop cycle off-CPU (starvation): took 300196us, 300125us off-CPU, 1 commands"""));

        assertThat(report.incidents()).isEmpty();
        assertThat(report.gaps()).noneMatch(LogGap.NotUnderstood.class::isInstance);
    }

    @Test
    void aReplicaOnTheDefaultPortIsNotTakenForItsMaster() {
        LogReport report =
                read(List.of("0 S * Running mode=standalone, port=6379.\n1 S * Connecting to MASTER 10.0.0.1:6379"));

        assertThat(report.servers()).containsExactly("a.log");
    }

    @ParameterizedTest
    @ValueSource(ints = {26, 900})
    void theReturnOfAFormerMasterIsNoSecondFailover(int seconds) {
        String late = replacedAt(seconds);
        LogReport report = read(List.of(
                "0 S * Node configuration loaded, I'm " + B + "\n21 S # Failover election won: I'm the new master.\n"
                        + late,
                FAIL + late));

        assertThat(outcomes(report).filter(outcome -> outcome.result().kind() == Claim.Kind.FAILOVER))
                .hasSize(1);
    }

    @Test
    void theReturnOfAFormerMasterDoesNotDateItsFailover() {
        assertThat(outcomes(read(List.of(FAIL + replacedAt(26)))))
                .singleElement()
                .satisfies(outcome -> assertThat(outcome.result().kind()).isEqualTo(Claim.Kind.FAILOVER))
                .satisfies(outcome -> assertThat(outcome.notes()).isEmpty());
    }

    @Test
    void aFailoverAfterAFailureComesBeforeARequestedOne() {
        LogReport report = read(List.of("""
                1 X # Executing user requested FAILOVER of 'shop'
                3 X # +switch-master shop 10.0.0.1 6379 10.0.0.2 6379
                30 X # +sdown master shop 10.0.0.2 6379
                32 X # +switch-master shop 10.0.0.2 6379 10.0.0.1 6379"""));

        assertThat(outcomes(report).map(LogIncident.Outcome::result))
                .startsWith(new Claim(Claim.Kind.FAILOVER, "10.0.0.1:6379", "10.0.0.2:6379", 0));
    }

    private static String replacedAt(int seconds) {
        return "%d M * A failover occurred in shard %s; node %s () lost 0 slot(s) to node %s () with a config epoch of 7"
                .formatted(seconds, C, A, B);
    }

    private static Stream<LogIncident.Outcome> outcomes(LogReport report) {
        return report.incidents().stream().flatMap(incident -> incident.outcomes().stream());
    }

    @Test
    void theMessagesOfTwoFailuresOfOneNodeAreNoWrongClock() {
        String marked = " M * Marking node " + C + " as failing (quorum reached).";
        LogReport report = read(List.of(
                START + 9 + marked, "3 M * FAIL message received from " + A + " about " + C + "\n" + 9 + marked));

        assertThat(report.gaps()).noneMatch(LogGap.ClockAhead.class::isInstance);
    }

    @Test
    void aMessageThatAHangingNodeReadsLateIsNoWrongClock() {
        LogReport report = read(List.of(
                START + "1 M * Marking node " + C + " as failing (quorum reached).",
                "9 M * FAIL message received from " + A + " about " + C));

        assertThat(report.gaps()).noneMatch(LogGap.ClockAhead.class::isInstance);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7:X 04 Mar 10:00:0%1$d.100 # %2$s",
                "[7] 04 Mar 10:00:0%1$d.100 # %2$s",
                "2026-03-04 10:00:0%1$d.1 | 7:X 04 Mar 2026 10:00:0%1$d.100 # %2$s",
                "2026/03/04 10:00:0%1$d [INFO] 7:X 04 Mar 2026 10:00:0%1$d.100 # %2$s",
                "\u001b[36msentinel_1 |\u001b[0m 7:X 04 Mar 2026 10:00:0%1$d.100 # %2$s",
                "Mar  4 10:00:0%1$d db1 redis[7]: %2$s",
                "2026-03-04T10:00:0%1$d.100+00:00 db1 valkey[7]: %2$s",
                "<132>1 2026-03-04T10:00:0%1$d.100Z db1 redis 7 - - %2$s",
                "{\"pid\":7,\"role\":\"sentinel\",\"timestamp\":\"04 Mar 2026 10:00:0%1$d.100\",\"level\":\"warning\",\"message\":\"%2$s\"}",
                "pid=7 role=sentinel timestamp=\"04 Mar 2026 10:00:0%1$d.100\" level=warning message=\"%2$s\""
            })
    void everyFormatReportsTheSameFailoverOfOneServer(String format) {
        LogFile file = new LogFile("a.log", ZoneOffset.UTC, Instant.parse("2027-01-05T00:00:00Z"));
        file.add(format.formatted(1, "+sdown master shop 192.0.2.1 6379"));
        file.add(format.formatted(2, "+switch-master shop 192.0.2.1 6379 192.0.2.2 6379"));

        LogReport report = LogReading.read("logs", List.of(file));

        assertThat(report.servers()).hasSize(1);
        LogIncident incident = report.incidents().getFirst();
        assertThat(incident.outcomes().getFirst().result())
                .isEqualTo(new Claim(Claim.Kind.FAILOVER, "192.0.2.2:6379", "192.0.2.1:6379", 0));
        assertThat(incident.startMicros() / 1_000_000)
                .isEqualTo(Instant.parse("2026-03-04T10:00:01Z").getEpochSecond());
    }

    @Test
    void aReportThatASentinelForgetsAtItsSwitchIsNoFailure() {
        String sentinel = """
                1 X # Executing user requested FAILOVER of 'shop'
                2 X # +sdown slave 10.0.0.3:6379 10.0.0.3 6379 @ shop 10.0.0.1 6379
                3 X # +switch-master shop 10.0.0.1 6379 10.0.0.2 6379
                """;
        String again = "8 X # +sdown slave 10.0.0.3:6379 10.0.0.3 6379 @ shop 10.0.0.2 6379";

        assertThat(results(sentinel)).containsExactly(Claim.Kind.FAILOVER);
        assertThat(results(sentinel + again)).contains(Claim.Kind.SERVER_LOST);
    }

    @Test
    void aWithdrawnReportIsNoReturnBeforeTheServerHasStarted() {
        String sentinel = """
                6 X # +sdown master shop 10.0.0.1 7000
                7 X # -sdown master shop 10.0.0.1 7000
                11 X # +sdown master shop 10.0.0.1 7000
                """;
        String restart =
                "20 M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n20 M * DB loaded from disk: 0.1 seconds\n"
                        + "20 M * Ready to accept connections";
        String saved = "5 M * Saving the final RDB snapshot before exiting.\n";

        assertThat(results(START + saved + SHUTDOWN + restart, sentinel)).containsExactly(Claim.Kind.MASTER_WAS_DOWN);
    }

    @Test
    void theDotsOfAMemoryTestBeforeALineNameNoServer() {
        LogFile file = new LogFile("a.log", ZoneOffset.UTC, Instant.EPOCH);
        file.add("7:M 04 Mar 2026 10:00:01.000 # Redis 6.2.6 crashed by signal: 6, si_code: 0");
        file.add(".O.O.O.8:M 04 Mar 2026 10:00:05.000 # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo");
        file.add("8:M 04 Mar 2026 10:00:05.100 * Ready to accept connections");

        assertThat(LogReading.read("logs", List.of(file)).servers()).hasSize(1);
    }

    @Test
    void aRequestToTheOldMasterDoesNotGiveItsLogTheAddressOfTheNewOne() {
        String old =
                "5 M * Replica 10.0.0.3:7003 asks for synchronization\n20 M # Redis 7.0.15 crashed by signal: 11, si_code: 1";
        String replica = """
                6 S * Connecting to MASTER 10.0.0.2:7002
                6 S * REPLICAOF 10.0.0.2:7002 enabled (user request from 'id=10 addr=10.0.0.9:5 laddr=10.0.0.3:7003 cmd=exec')
                6 S * Full resync from master: %s:0
                """.formatted(B);

        assertThat(read(List.of(old, replica)).incidents().stream().flatMap(incident -> incident.outcomes().stream()))
                .isNotEmpty()
                .noneMatch(outcome -> outcome.result().server().equals("10.0.0.2:7002"));
    }

    private static List<Claim.Kind> results(String... logs) {
        return read(List.of(logs)).incidents().stream()
                .flatMap(incident -> incident.outcomes().stream())
                .map(outcome -> outcome.result().kind())
                .toList();
    }

    private static LogReport read(List<String> logs) {
        List<LogFile> files = new ArrayList<>();
        for (String log : logs) {
            LogFile file = new LogFile((char) ('a' + files.size()) + ".log", ZoneOffset.UTC, Instant.EPOCH);
            log.lines()
                    .map(line -> line.split(" ", 3))
                    .forEach(parts -> file.add("1:%s 04 Mar 2026 %tT.000 %s"
                            .formatted(parts[1], LocalTime.ofSecondOfDay(Integer.parseInt(parts[0])), parts[2])));
            files.add(file);
        }
        return LogReading.read("logs", files);
    }

    @Test
    void aReplicaThatStartsJustBeforeItsMasterIsNoIncident() {
        String replica =
                "1 S * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n1 S * Connecting to MASTER 10.0.0.1:7000\n"
                        + "1 S # Error condition on socket for SYNC: Connection refused\n"
                        + "2 S * Connecting to MASTER 10.0.0.1:7000\n2 S * Master replied to PING, replication can continue...";

        assertThat(read(List.of(replica)).incidents()).isEmpty();
    }

    @Test
    void theHealthyFirstSyncIsNoPartOfTheSyncsThatRepeatLater() {
        String log = IntStream.of(1, 40, 42, 44)
                .mapToObj(at -> at + " S * Full resync from master: " + A + ":1\n" + at
                        + " S * MASTER <-> REPLICA sync: Finished with success\n")
                .collect(Collectors.joining());

        assertThat(outcomes(read(List.of(log))))
                .singleElement()
                .satisfies(outcome -> assertThat(outcome.result().number()).isEqualTo(3));
    }

    @Test
    void aSignalJustBeforeTheLineOfAChildBelongsToTheServer() {
        LogFile file = new LogFile("a.log", ZoneOffset.UTC, Instant.EPOCH);
        file.add("7:M 04 Mar 2026 10:00:05.000 * Background saving started by pid 9");
        file.add("7:signal-handler (1772618405) Received SIGTERM scheduling shutdown...");
        file.add("9:C 04 Mar 2026 10:00:05.100 * DB saved on disk");
        file.add("7:M 04 Mar 2026 10:00:05.200 * User requested shutdown...");

        assertThat(file.processes())
                .extracting(process -> process.source.process())
                .containsExactly(7);
    }

    @Test
    void theChildThatCannotSaveIsNoFurtherServer() {
        LogFile file = new LogFile("a.log", ZoneOffset.UTC, Instant.parse("2027-01-05T00:00:00Z"));
        file.add("7:M 04 Mar 2026 10:00:00.100 * Ready to accept connections");
        file.add(
                "9:C 04 Mar 2026 10:00:05.100 # Failed opening the temp RDB file temp-9.rdb (in server root dir /data) for saving: Permission denied");
        file.add("7:M 04 Mar 2026 10:00:05.200 # Background saving error");

        assertThat(LogReading.read("a", List.of(file)).servers()).hasSize(1);
    }

    @Test
    void aReplicaThatWasPromotedByHandHasNotReplacedAMasterThatRunsOn() {
        String replica =
                "1 S * Connecting to MASTER 10.0.0.1:7000\n5 M * MASTER MODE enabled (user request from 'id=7 name= cmd=replicaof')";

        assertThat(outcomes(read(List.of(START, replica))))
                .singleElement()
                .satisfies(outcome -> assertThat(outcome.result().number()).isEqualTo(1));
    }

    @Test
    void oneAbortedCopyAfterHealthyOnesIsNoRepetition() {
        String copy = " M * Starting BGSAVE for SYNC with target: replicas sockets\n";
        String log = 1 + copy + 2 + copy + "3 M * Synchronization with replica 10.0.0.2:7000 succeeded\n" + 20 + copy
                + "21 M # Diskless rdb transfer, last replica dropped, killing fork child.";

        assertThat(read(List.of(log)).incidents()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"9 M * Connection with master lost.", "9 M * Cluster reset (user request from 'id=6')."})
    void aNodeThatWasRemovedFromItsClusterAndStoppedIsNoFailure(String reset) {
        String log = START + reset
                + "\n9 M # Cluster state changed: fail\n20 M * User requested shutdown...\n20 M # Redis is now ready to exit, bye bye...";

        assertThat(read(List.of(log)).incidents()).isEmpty();
    }

    @Test
    void aRemovedNodeIsNotDrawnUntilItJoinsAgain() {
        String other = "1 M * Running mode=cluster, port=7000.\n1 M * Node configuration loaded, I'm " + B;
        String removed = START + "9 M * Cluster reset (user request from 'id=6').\n9 M # Cluster state changed: fail\n"
                + "90 M # Cluster state changed: ok";

        assertThat(read(List.of(removed, other)).recording().snapshots())
                .extracting(snapshot -> snapshot.topology().nodes().size())
                .containsSubsequence(2, 1, 2);
    }

    @Test
    void aSecondStartOfARunningServerIsNoCrash() {
        LogFile file = new LogFile("a.log", ZoneOffset.UTC, Instant.parse("2027-01-05T00:00:00Z"));
        file.add("7:M 04 Mar 2026 10:00:00.100 * Ready to accept connections");
        file.add("9:C 04 Mar 2026 10:00:05.100 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo");
        file.add(
                "9:M 04 Mar 2026 10:00:05.101 # Warning: Could not create server TCP listening socket 127.0.0.1:7400: bind: Address already in use");

        LogReport report = LogReading.read("a", List.of(file));

        assertThat(report.incidents()).isEmpty();
        assertThat(report.servers()).hasSize(1);
    }

    @Test
    void aPromotionThatOnlyASentinelHasLoggedBoundsTheOutage() {
        String replica = "1 S * Connecting to MASTER 10.0.0.1:7000\n10 S * Connection with master lost.\n"
                + "10 S * Reconnecting to MASTER 10.0.0.1:7000\n10 S # Error condition on socket for SYNC: Connection refused\n";
        String sentinel =
                "12 X # +sdown master main 10.0.0.1 7000\n14 X # +switch-master main 10.0.0.1 7000 10.0.0.2 7000";

        assertThat(outcomes(read(List.of(replica, sentinel))))
                .flatExtracting(outcome -> outcome.notes())
                .extracting(Claim::kind, Claim::number)
                .containsExactly(tuple(Claim.Kind.WRITES_STOPPED_AT_MOST, 4_000_000L));
    }

    @Test
    void aSuspicionThatReturnsAtOnceIsNoReturnOfTheServer() {
        String master = "sdown master main 10.0.0.1 7000\n";

        assertThat(results("10 X # +" + master + "11 X # -" + master + "12 X # +" + master))
                .containsExactly(Claim.Kind.MASTER_LOST);
    }

    @Test
    void theMiddleOfAChainIsNotTakenForItsMaster() {
        String middle = "21 S * Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '"
                + B + "', my replication IDs are '" + A + "' and '" + C + "')";
        String last = "1 S * Connecting to MASTER 10.0.0.1:7000\n1 S * Full resync from master: " + A + ":0\n"
                + "15 S * Connecting to MASTER 10.0.0.2:7000\n15 S # Error condition on socket for SYNC: Connection refused\n"
                + "21 S * Connecting to MASTER 10.0.0.2:7000\n21 S * Full resync from master: " + A + ":9";

        assertThat(outcomes(read(List.of(middle, last))))
                .extracting(outcome -> outcome.result().server())
                .containsExactly("10.0.0.2:7000");
    }
}
