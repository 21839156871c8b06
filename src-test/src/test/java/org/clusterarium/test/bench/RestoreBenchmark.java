package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Five million keys come into an empty cluster of three masters: by us from a backup, and by {@code redis-cli --pipe} from commands that were written and
 * sorted by master before, with a process for each master.
 */
class RestoreBenchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 3);
    private static final int KEYS = Integer.getInteger("bench.keys", 5_000_000);
    private static final int MASTERS = 3;
    private static final int VALUE_BYTES = 100;
    private static final int FIELDS = 8;
    private static final Pattern TIMES = Pattern.compile("(\\d+)m([0-9.]+)s");

    /** {@code FLUSHALL SYNC} blocks a master for seconds. With a short node timeout it would count as failed, and the restore would refuse to begin. */
    private static final String DIRECTIVES = "save \"\"\ncluster-node-timeout 60000\n";

    @TempDir
    Path folder;

    /** What the keys are. */
    private enum Content {
        STRINGS,
        /** Half of them strings, a quarter of these with an expiry, the others hashes and sorted sets. */
        MIXED;

        List<String> command(String key, int number, String value) {
            if (this == STRINGS || number % 8 < 3) {
                return List.of("SET", key, value);
            }
            if (number % 8 == 3) {
                return List.of("SET", key, value, "EX", "100000");
            }
            boolean isHash = number % 8 < 7;
            List<String> words = new ArrayList<>(List.of(isHash ? "HSET" : "ZADD", key));
            for (int i = 0; i < FIELDS; i++) {
                String part = value.substring(i * 12, i * 12 + 12);
                words.addAll(isHash ? List.of("field" + i, part) : List.of(Integer.toString(i), part));
            }
            return words;
        }
    }

    /**
     * @param wall seconds from the start of the first process to the end of the last one
     * @param client seconds of processor time
     * @param servers the same of all servers
     */
    private record Cost(double wall, double client, double servers) {}

    @ParameterizedTest
    @CsvSource({"REDIS_SERVER,STRINGS", "REDIS_SERVER,MIXED", "REDIS_8,STRINGS", "REDIS_8,MIXED", "VALKEY_9,STRINGS"})
    void restoringAgainstRedisCliPipe(CliNode.Kind kind, Content content) throws IOException {
        double[][] pipe = new double[3][ROUNDS];
        double[][] ours = new double[3][ROUNDS];
        Path backup = folder.resolve("backup");
        try (CliCluster cluster = new CliCluster(folder, "", DIRECTIVES)) {
            cluster.start(kind, kind, kind);
            cluster.create(0);
            List<Path> commands = commands(content);
            for (int round = 0; round < ROUNDS; round++) {
                put(pipe, round, measured(cluster, pipes(cluster, commands)));
                assertHasAll(cluster);
                if (round == 0) {
                    run(List.of(program("backup " + cluster.node(0).address() + " " + backup + " --yes")));
                }
                cluster.nodes().forEach(node -> node.cli("FLUSHALL", "SYNC"));
                List<String> restore = List.of(
                        program("restore " + backup + " " + cluster.node(0).address() + " --yes"));
                put(ours, round, measured(cluster, restore));
                assertHasAll(cluster);
                cluster.nodes().forEach(node -> node.cli("FLUSHALL", "SYNC"));
            }
        }
        BenchReport report = new BenchReport("restore-" + (kind + "-" + content).toLowerCase(Locale.ROOT));
        report.put("keys", KEYS);
        String[] figures = {"whole command, s", "processor time of the client, s", "processor time of the servers, s"};
        for (int i = 0; i < figures.length; i++) {
            report.put("redis-cli --pipe, " + figures[i], pipe[i]);
            report.put("clusterarium, " + figures[i], ours[i]);
        }
        report.put("redis-cli / clusterarium", BenchReport.median(pipe[0]) / BenchReport.median(ours[0]));
        report.put(
                "the same of all processor time",
                (BenchReport.median(pipe[1]) + BenchReport.median(pipe[2]))
                        / (BenchReport.median(ours[1]) + BenchReport.median(ours[2])));
        report.write();
    }

    private static void put(double[][] all, int round, Cost cost) {
        all[0][round] = cost.wall();
        all[1][round] = cost.client();
        all[2][round] = cost.servers();
    }

    /** A file for each master. */
    private List<Path> commands(Content content) throws IOException {
        List<Path> files = new ArrayList<>();
        List<OutputStream> sinks = new ArrayList<>();
        for (int i = 0; i < MASTERS; i++) {
            files.add(folder.resolve("commands" + i));
            sinks.add(new BufferedOutputStream(Files.newOutputStream(files.get(i)), 1 << 20));
        }
        Random random = new Random(1);
        for (int i = 0; i < KEYS; i++) {
            String key = "key:" + i;
            StringBuilder value = new StringBuilder();
            while (value.length() < VALUE_BYTES) {
                value.append(Long.toString(random.nextLong() & Long.MAX_VALUE, 36));
            }
            value.setLength(VALUE_BYTES);
            StringBuilder command = new StringBuilder();
            List<String> words = content.command(key, i, value.toString());
            command.append('*').append(words.size()).append("\r\n");
            words.forEach(word -> command.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n"));
            int slot = HashSlot.of(key.getBytes(StandardCharsets.US_ASCII));
            // as redis-cli --cluster create shares them
            int master = (int) Math.min(MASTERS - 1, Math.floor((slot + 0.5) * MASTERS / HashSlot.COUNT));
            sinks.get(master).write(command.toString().getBytes(StandardCharsets.US_ASCII));
        }
        for (OutputStream sink : sinks) {
            sink.close();
        }
        return files;
    }

    private static List<String> pipes(CliCluster cluster, List<Path> commands) {
        List<String> pipes = new ArrayList<>();
        for (int i = 0; i < MASTERS; i++) {
            CliNode node = cluster.node(i);
            pipes.add(node.kind().cli() + " -p " + node.port() + " --pipe < " + commands.get(i));
        }
        return pipes;
    }

    private String program(String command) {
        String environment = "CLUSTERARIUM_CONFIG_DIR=" + folder + " CLUSTERARIUM_STATE_DIR=" + folder.resolve("state");
        return environment + " " + BuiltProgram.path() + " cluster " + command;
    }

    private static Cost measured(CliCluster cluster, List<String> commands) throws IOException {
        double before = servers(cluster);
        long began = System.nanoTime();
        double client = run(commands);
        double wall = (System.nanoTime() - began) / 1e9;
        return new Cost(wall, client, servers(cluster) - before);
    }

    private static double servers(CliCluster cluster) {
        return cluster.nodes().stream()
                .mapToDouble(node -> Double.parseDouble(node.field("used_cpu_user", "INFO", "cpu"))
                        + Double.parseDouble(node.field("used_cpu_sys", "INFO", "cpu")))
                .sum();
    }

    /** Runs commands of a shell at the same time; returns their processor time in seconds. */
    private static double run(List<String> commands) throws IOException {
        List<Process> shells = new ArrayList<>();
        for (String command : commands) {
            // the second line of times is that of the children
            shells.add(new ProcessBuilder("sh", "-c", command + "; e=$?; times; exit $e")
                    .redirectErrorStream(true)
                    .start());
        }
        double seconds = 0;
        for (Process shell : shells) {
            String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            try {
                assertThat(shell.waitFor(5, TimeUnit.MINUTES)).isTrue();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
            assertThat(shell.exitValue()).as(output).isZero();
            Matcher children =
                    TIMES.matcher(output.strip().substring(output.strip().lastIndexOf('\n') + 1));
            while (children.find()) {
                seconds += 60 * Integer.parseInt(children.group(1)) + Double.parseDouble(children.group(2));
            }
        }
        return seconds;
    }

    private static void assertHasAll(CliCluster cluster) {
        assertThat(cluster.nodes().stream()
                        .mapToInt(node -> Integer.parseInt(node.cli("DBSIZE")))
                        .sum())
                .isEqualTo(KEYS);
    }
}
