package org.clusterarium.model.serverlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in which the lines of a server stand among those of other servers, of the system, or of a chat. */
class MixedLogsTest {
    private static final String KERNEL =
            "Mar 04 10:29:58 vm1 kernel: Out of memory: Killed process 812 (redis-server) total-vm:4200100kB";
    private static final String SYSTEMD =
            "Mar 04 10:29:58 vm1 systemd[1]: redis-server.service: Failed with result 'oom-kill'.";

    @ParameterizedTest
    @ValueSource(
            strings = {"sentinel-redis-7.0", "sentinel-redis-8.0", "sentinel-valkey-9.1", "redis-8.0", "valkey-9.1"})
    void containersInOneFileTellTheSameAsInSeveral(String deployment) {
        List<String> all = new ArrayList<>();
        List<LogFile> apart = RealLogs.of(deployment, ZoneOffset.UTC, (file, line) -> {
            all.add(line.replaceFirst("^\\d+:", "1:"));
            return all.getLast();
        });

        LogReport together = read(all);

        LogReport expected = LogReading.read("logs", apart);
        assertThat(together.servers()).hasSize(6).isEqualTo(expected.servers());
        assertThat(outcomes(together)).isNotEmpty().isEqualTo(outcomes(expected));
        assertThat(together.gaps()).contains(new LogGap.ServersUnnamed("all.log"));
    }

    @Test
    void theByteOrderMarkOfAJoinedFileIsNoServer() {
        LogReport report = read(List.of(
                line(1, "00:00.100", "Ready to accept connections"),
                "\uFEFF" + line(1, "10:00.100", "DB saved on disk")));

        assertThat(report.servers()).hasSize(1);
    }

    @Test
    void logsOfOneContainerInAnyOrderAreOneServer() {
        List<String> older =
                List.of(line(1, "00:00.100", "Ready to accept connections"), line(1, "10:00.100", "DB saved on disk"));
        List<String> newer =
                List.of(line(1, "20:00.100", "DB saved on disk"), line(1, "30:00.100", "DB saved on disk"));

        for (List<String> lines : List.of(join(newer, older), join(older, newer).reversed())) {
            assertThat(read(lines).servers()).hasSize(1);
            assertThat(read(lines).gaps()).noneMatch(LogGap.ServersUnnamed.class::isInstance);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                KERNEL,
                SYSTEMD,
                KERNEL + "\n" + SYSTEMD,
                "Mar 04 10:29:58 vm1 kernel: [812.5] Memory cgroup out of memory: Killed process 812 (valkey-server)"
            })
    void aJournalNamesTheOomKiller(String kill) {
        List<String> journal = join(start(812, "00:00", 6379), kill.lines().toList(), start(990, "29:58", 6379));

        for (List<String> lines : List.of(journal, journal.reversed())) {
            LogReport report = read(lines);
            assertThat(report.servers()).hasSize(1);
            assertThat(report.incidents()).singleElement().satisfies(incident -> {
                assertThat(incident.startMicros())
                        .isEqualTo(Instant.parse("2025-03-04T10:29:58Z").toEpochMilli() * 1_000);
                assertThat(incident.evidence())
                        .anyMatch(line -> kill.endsWith(line.quote().text()));
            });
            assertThat(causes(report)).contains(Claim.Kind.OOM_KILLED).doesNotContain(Claim.Kind.KILLED);
        }
    }

    @Test
    void theKillOfAChildOrOnAnotherHostOrOfAnUnknownInstanceBlamesNoServer() {
        List<String> server = start(812, "00:00", 6379);

        assertThat(causes(read(join(server, List.of(KERNEL.replace("812", "813"))))))
                .isEmpty();
        assertThat(causes(read(join(server, List.of(KERNEL.replace("vm1", "vm2"))))))
                .isEmpty();
        assertThat(causes(read(join(server, start(820, "05:00", 6380), List.of(SYSTEMD)))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"    %s", "> %s ", "\t%s\u00a0", "\"%s\"", "`%s`", "1) \"%s\\n\"", "Ann: %s", "%s\n%<s"})
    void pastedClusterNodesGiveTheSameSlots(String form) {
        LogReport pasted = LogReading.read(
                "logs",
                RealLogs.of(
                        "redis-8.0",
                        ZoneOffset.UTC,
                        (file, line) -> file.equals("nodes.conf") ? form.formatted(line) : line));

        LogReport plain = LogReading.read("logs", RealLogs.of("redis-8.0"));
        assertThat(pasted.recording().snapshots().getLast().topology().nodes())
                .isEqualTo(plain.recording().snapshots().getLast().topology().nodes());
        assertThat(pasted.gaps()).isEqualTo(plain.gaps());
    }

    @Test
    void aWrappedLineOfClusterNodesIsNamed() {
        LogReport report = LogReading.read(
                "logs",
                RealLogs.of(
                        "redis-8.0",
                        ZoneOffset.UTC,
                        (file, line) -> file.equals("nodes.conf") ? line.substring(0, 80) : line));

        assertThat(report.gaps()).anyMatch(LogGap.NodeLineBroken.class::isInstance);
    }

    @Test
    void soIsALineThatIsWrappedAmongItsSlots() {
        NodeLines lines = new NodeLines();
        lines.read("a".repeat(40) + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-100 200-3", "nodes", 1);
        lines.read("00 5000-6000", "nodes", 2);

        assertThat(lines.firstBroken()).contains(new LogQuote("nodes", 2, "00 5000-6000"));
    }

    private static List<String> start(int process, String time, int port) {
        return Stream.of(
                        line(process, time + ".500", "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo"),
                        line(process, time + ".501", "Running mode=standalone, port=" + port + "."),
                        line(process, time + ".502", "Ready to accept connections tcp"))
                .map(line -> "Mar 04 10:" + time + " vm1 redis-server[" + process + "]: " + line)
                .toList();
    }

    private static String line(int process, String time, String message) {
        return process + ":M 04 Mar 2025 10:" + time + " * " + message;
    }

    @SafeVarargs
    private static List<String> join(List<String>... parts) {
        List<String> all = new ArrayList<>();
        for (List<String> part : parts) {
            all.addAll(part);
        }
        return all;
    }

    private static LogReport read(List<String> lines) {
        LogFile file = new LogFile("all.log", ZoneOffset.UTC, Instant.parse("2026-12-27T00:00:00Z"));
        lines.forEach(file::add);
        return LogReading.read("logs", List.of(file));
    }

    private static List<List<Object>> outcomes(LogReport report) {
        return report.incidents().stream()
                .flatMap(incident -> incident.outcomes().stream())
                .map(outcome -> List.of(outcome.result(), outcome.causes()))
                .toList();
    }

    private static List<Claim.Kind> causes(LogReport report) {
        return report.incidents().stream()
                .flatMap(incident -> incident.outcomes().stream())
                .flatMap(outcome -> outcome.causes().stream())
                .map(Claim::kind)
                .toList();
    }
}
