package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code keys report} and {@code redis-check-rdb} read the same files in turns. */
class KeysReportBenchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 3);
    private static final int MAX_MEGABYTES = 256;

    @TempDir
    Path folder;

    /** What differs between the files of the servers. */
    @SuppressWarnings("ImmutableEnumChecker") // the values are only read
    enum Format {
        /** A hash with one field. */
        REDIS_7("REDIS0010", "", "10 0d0d0000000200816102816202ff"),
        /** A template, and then a hash with it, a set whose member expires, and a bitmap with one bit. */
        REDIS_8_12(
                "REDIS0017",
                "f20002046d61696c046e616d65",
                "1e 13130000000300000183616e6e048361406204ff",
                "22 00409452a30300001616000000020083616e6e04f400409452a303000009ff",
                "21 011e0100000000000000000000003a3000000100000000000000100000000700"),
        /** A path hash with one path and one field. */
        VALKEY_9_2("VALKEY081", "", "17 01022f610101660176");

        private final String magic;
        private final String prelude;
        private final List<byte[]> values;

        /** @param values each a type and a value, in hexadecimal */
        Format(String magic, String prelude, String... values) {
            this.magic = magic;
            this.prelude = prelude;
            this.values = Arrays.stream(values)
                    .map(hex -> HexFormat.of().parseHex(hex.replace(" ", "")))
                    .toList();
        }
    }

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
        compare("keys-report-" + keys / 1_000_000, "redis-check-rdb", Format.REDIS_7, keys);
    }

    /** These servers have no package. Name the {@code check-rdb} of an optimised build with {@code -Dbench.REDIS_8_12=PATH} or {@code -Dbench.VALKEY_9_2=PATH}. */
    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_12", "VALKEY_9_2"})
    void withNewTypes(Format format) throws IOException {
        String program = System.getProperty("bench." + format, "");
        assumeThat(program).isNotEmpty();
        compare("keys-report-" + format.name().toLowerCase(Locale.ROOT), program, format, 20_000_000);
    }

    private void compare(String name, String checkRdb, Format format, int keys) throws IOException {

        Path file = folder.resolve("dump.rdb");
        write(file, format, keys);
        double[][] theirs = new double[Figure.values().length][ROUNDS];
        double[][] ours = new double[Figure.values().length][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            measure(theirs, round, checkRdb, file.toString());
            measure(ours, round, BuiltProgram.path().toString(), "keys", "report", file.toString());
        }
        BenchReport report = new BenchReport(name);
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

    private void measure(double[][] figures, int round, String... command) throws IOException {
        Measured run = Measured.of(List.of(command), folder, Map.of());
        assertThat(run.output()).containsAnyOf("RDB looks OK", "take about");
        figures[Figure.WALL.ordinal()][round] = run.seconds();
        figures[Figure.PROCESSOR.ordinal()][round] = run.processorSeconds();
        figures[Figure.MEMORY.ordinal()][round] = run.megabytes();
    }

    /** Of 20 keys, 15 are texts, of which three expire, two are numbers, and three are values of the format. */
    static void write(Path file, Format format, int keys) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 20)) {
            out.write(format.magic.getBytes(StandardCharsets.US_ASCII));
            out.write(HexFormat.of().parseHex(format.prelude));
            out.write(new byte[] {(byte) 0xfe, 0});
            for (int i = 0; i < keys; i++) {
                int kind = i % 20;
                if (kind >= 12 && kind < 15) {
                    out.write(new byte[] {(byte) 0xfc, 0, 0, 0, 0, 0, 2, 0, 0});
                }
                byte[] value = format.values.get(kind % format.values.size());
                out.write(kind < 17 ? 0 : value[0]);
                text(out, (kind < 12 ? "session:" : kind < 15 ? "cache:page:" : kind < 17 ? "counter:" : "user:") + i);
                if (kind < 15) {
                    text(out, "value-" + Integer.toHexString(i * 0x9e3779b9) + "-something");
                } else if (kind < 17) {
                    out.write(new byte[] {(byte) 0xc2, (byte) i, (byte) (i >> 8), (byte) (i >> 16), 1});
                } else {
                    out.write(value, 1, value.length - 1);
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
