package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code incident read} finds a real failover in the logs of 60 servers, which have a million lines. */
class LogReadingBenchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 3);
    private static final int MASTERS = 30;
    private static final int LINES = 1_000_000;
    private static final double MAX_SECONDS = 5;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.ENGLISH);
    /** What fills the log of a server for weeks. Each snapshot has a process of its own. */
    private static final String SNAPSHOT = """
        {server} {time} * 10000 changes in 60 seconds. Saving...
        {server} {time} * Background saving started by pid {child}
        {child}:C {time} * DB saved on disk
        {child}:C {time} * Fork CoW for RDB: current 12 MB, peak 12 MB, average 7 MB
        {server} {time} * Background saving terminated with success
        """;

    @TempDir
    Path folder;

    @Test
    void aMillionLinesOfSixtyServers() throws IOException {
        Path logs = Files.createDirectories(folder.resolve("logs"));
        failOver(logs);
        double[] ours = new double[ROUNDS];
        double[] grep = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            ours[round] = seconds("has replaced", BuiltProgram.path().toString(), "incident", "read", logs.toString());
            grep[round] = seconds("election won", "grep", "-rhiE", "fail|election", logs.toString());
        }
        BenchReport report = new BenchReport("log-reading");
        report.put("incident read, seconds", ours);
        report.put("grep, seconds", grep);
        report.write();
        assertThat(BenchReport.median(ours)).isLessThan(MAX_SECONDS);
    }

    private static double seconds(String expected, String... command) {
        long start = System.nanoTime();
        assertThat(CliNode.run(List.of(command), "")).contains(expected);
        return (System.nanoTime() - start) / 1e9;
    }

    private void failOver(Path logs) throws IOException {
        try (CrowdCluster cluster = new CrowdCluster(MASTERS, folder)) {
            CliNode successor = cluster.server(MASTERS + 1);
            Await.until("the replica is in sync", 60, () -> successor.log().contains("Finished with success"));
            List<String> starts = new ArrayList<>();
            for (int i = 0; i < cluster.size(); i++) {
                cluster.server(i).ask("CONFIG", "SET", "cluster-node-timeout", "6000");
                starts.add(cluster.server(i).log());
            }
            cluster.server(1).kill();
            Await.until("it took over", 60, () -> successor.log().contains("election won"));
            Files.writeString(logs.resolve("nodes.conf"), successor.cli("CLUSTER", "NODES"));
            for (int i = 0; i < cluster.size(); i++) {
                String failover =
                        cluster.server(i).log().substring(starts.get(i).length());
                Files.writeString(logs.resolve(i + ".log"), daysAgo(starts.get(i)) + failover);
            }
        }
    }

    /** The start of a server, moved into the past, and one snapshot a minute since then. */
    private static String daysAgo(String start) {
        String server = start.lines()
                .filter(line -> !line.contains(":C "))
                .toList()
                .getLast()
                .split(" ", 2)[0];
        LocalDateTime now = LocalDateTime.now(ZoneId.systemDefault()).minusMinutes(5);
        StringBuilder all = new StringBuilder(start.replaceAll(
                "\\d\\d \\w{3} \\d{4}", TIME.format(now.minusDays(4)).substring(0, 11)));
        for (long left = LINES / (2 * MASTERS) / SNAPSHOT.lines().count() + 1; left > 0; left--) {
            all.append(SNAPSHOT.replace("{server}", server)
                    .replace("{time}", TIME.format(now.minusMinutes(left)))
                    .replace("{child}", Long.toString(1_000_000 + left)));
        }
        return all.toString();
    }
}
