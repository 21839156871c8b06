package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code keys report} and {@code redis-check-rdb} read the same files in turns. */
class KeysReportBenchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 3);
    private static final int MAX_MEGABYTES = 256;
    /** A hash with one field: a listpack of 13 bytes with {@code a} and {@code b}. */
    private static final byte[] HASH = {13, 13, 0, 0, 0, 2, 0, (byte) 0x81, 'a', 2, (byte) 0x81, 'b', 2, (byte) 0xff};

    @TempDir
    Path folder;

    /** Seconds from start to end, seconds of processor time, megabytes at most. */
    private enum Figure {
        WALL,
        PROCESSOR,
        MEMORY
    }

    @ParameterizedTest
    @ValueSource(ints = {6_000_000, 50_000_000})
    void besideRedisCheckRdb(int keys) throws IOException {
        Tools.need("redis-check-rdb");
        Tools.need("time");
        Path file = folder.resolve("dump.rdb");
        write(file, keys);
        double[][] theirs = new double[Figure.values().length][ROUNDS];
        double[][] ours = new double[Figure.values().length][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            measure(theirs, round, "redis-check-rdb", file.toString());
            measure(ours, round, BuiltProgram.path().toString(), "keys", "report", file.toString());
        }
        BenchReport report = new BenchReport("keys-report-" + keys / 1_000_000);
        report.put("file, bytes", Files.size(file));
        for (Figure figure : Figure.values()) {
            report.put("redis-check-rdb, " + figure, theirs[figure.ordinal()]);
            report.put("clusterarium, " + figure, ours[figure.ordinal()]);
            report.put(
                    "ratio, " + figure,
                    BenchReport.median(ours[figure.ordinal()]) / BenchReport.median(theirs[figure.ordinal()]));
        }
        report.write();
        assertThat(Arrays.stream(ours[Figure.MEMORY.ordinal()]).max().orElseThrow())
                .isLessThan(MAX_MEGABYTES);
    }

    private static void measure(double[][] figures, int round, String... command) {
        List<String> timed = new ArrayList<>(List.of("time", "-f", "measured %e %U %S %M"));
        timed.addAll(List.of(command));
        String output = CliNode.run(timed, "");
        assertThat(output).contains("measured ").containsAnyOf("RDB looks OK", "take about");
        String[] words =
                output.substring(output.lastIndexOf("measured ")).strip().split(" ");
        figures[Figure.WALL.ordinal()][round] = Double.parseDouble(words[1]);
        figures[Figure.PROCESSOR.ordinal()][round] = Double.parseDouble(words[2]) + Double.parseDouble(words[3]);
        figures[Figure.MEMORY.ordinal()][round] = Double.parseDouble(words[4]) / 1024;
    }

    /** As redis-server 7.0 writes it: of 20 keys, 15 are texts, of which three expire, two are numbers, and three are hashes. */
    private static void write(Path file, int keys) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 20)) {
            out.write("REDIS0010".getBytes(StandardCharsets.US_ASCII));
            out.write(new byte[] {(byte) 0xfe, 0});
            for (int i = 0; i < keys; i++) {
                int kind = i % 20;
                if (kind >= 12 && kind < 15) {
                    out.write(new byte[] {(byte) 0xfc, 0, 0, 0, 0, 0, 2, 0, 0});
                }
                out.write(kind < 17 ? 0 : 16);
                text(out, (kind < 12 ? "session:" : kind < 15 ? "cache:page:" : kind < 17 ? "counter:" : "user:") + i);
                if (kind < 15) {
                    text(out, "value-" + Integer.toHexString(i * 0x9e3779b9) + "-something");
                } else if (kind < 17) {
                    out.write(new byte[] {(byte) 0xc2, (byte) i, (byte) (i >> 8), (byte) (i >> 16), 1});
                } else {
                    out.write(HASH);
                }
            }
            out.write(0xff);
            // the checksum 0 stands for none
            out.write(new byte[8]);
        }
    }

    private static void text(OutputStream out, String text) throws IOException {
        out.write(text.length());
        out.write(text.getBytes(StandardCharsets.US_ASCII));
    }
}
