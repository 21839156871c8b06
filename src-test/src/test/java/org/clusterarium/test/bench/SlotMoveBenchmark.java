package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.test.bench.MoveCluster.Result;
import org.clusterarium.test.server.CliNode.Kind;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The matrix of slot moves: whole processes, in turns with the server's own client and {@code --cluster-pipeline 1000}. {@code -Dbench.cells=REGEX} chooses cells
 * by their names, such as {@code valkey_9-500x20-strings-far}.
 */
class SlotMoveBenchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 3);
    private static final Pattern CELLS = Pattern.compile(System.getProperty("bench.cells", ""));
    private static final Pattern PLANNED = Pattern.compile(", about (.*)");

    @TempDir
    Path folder;

    private enum Values {
        STRINGS(key -> List.of("SET", key, "v".repeat(100))),
        HASHES(key -> Stream.concat(
                        Stream.of("HSET", key),
                        IntStream.range(0, 10).boxed().flatMap(i -> Stream.of("field" + i, key + i)))
                .toList()),
        TEN_KB(key -> List.of("SET", key, letters(key)));

        private final Function<String, List<String>> write;

        Values(Function<String, List<String>> write) {
            this.write = write;
        }

        /** Random letters, because a server would compress a repeated one to nothing. */
        private static String letters(String key) {
            return new SplittableRandom(key.hashCode())
                    .ints(10_000, 'a', 'z' + 1)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
        }
    }

    private record Cell(Kind server, int slots, int keysInEach, Values values, boolean isFar) {
        @Override
        public String toString() {
            return (server + "-" + slots + "x" + keysInEach + "-" + values + (isFar ? "-far" : "-near"))
                    .toLowerCase(Locale.ROOT);
        }
    }

    static Stream<Cell> cells() {
        Stream<Cell> strings = Stream.of(Kind.REDIS_SERVER, Kind.REDIS_8_8, Kind.VALKEY_9)
                .flatMap(server -> Stream.of(false, true)
                        .flatMap(isFar -> Stream.of(
                                new Cell(server, isFar ? 500 : 5_000, 20, Values.STRINGS, isFar),
                                new Cell(server, isFar ? 500 : 5_000, 200, Values.STRINGS, isFar),
                                new Cell(server, 1, 200_000, Values.STRINGS, isFar))));
        Stream<Cell> others = Stream.of(
                new Cell(Kind.REDIS_SERVER, 1_000, 200, Values.HASHES, false),
                new Cell(Kind.REDIS_SERVER, 1, 100_000, Values.HASHES, true),
                new Cell(Kind.REDIS_SERVER, 1_000, 20, Values.TEN_KB, false),
                new Cell(Kind.REDIS_SERVER, 1, 20_000, Values.TEN_KB, true));
        return Stream.concat(strings, others)
                .filter(cell -> CELLS.matcher(cell.toString()).find());
    }

    @ParameterizedTest
    @MethodSource("cells")
    void moving(Cell cell) throws IOException {
        Map<String, List<Result>> results = new LinkedHashMap<>();
        Function<String, List<Result>> of = mover -> results.computeIfAbsent(mover, first -> new ArrayList<>());
        try (MoveCluster cluster =
                new MoveCluster(cell.server(), folder, cell.slots(), cell.keysInEach(), cell.values().write)) {
            for (int round = 0; round < ROUNDS; round++) {
                of.apply("ours").add(cluster.moveByProgram(cell.isFar()));

                if (cell.isFar()) {
                    of.apply("peer without delay").add(cluster.moveByPeer(false));
                }
                if (cell.server() != Kind.REDIS_SERVER) {
                    of.apply("atomic").add(cluster.moveByProgram(cell.isFar(), "--atomic"));
                }
                of.apply("peer").add(cluster.moveByPeer(cell.isFar()));
            }
        }
        BenchReport report = new BenchReport("move-" + cell);
        results.forEach((mover, runs) -> {
            report.put(mover + ", s", median(runs, Result::seconds));
            report.put(mover + ", p99 of another client, ms", median(runs, Result::p99Millis));
            if (!mover.startsWith("peer")) {
                Matcher planned = PLANNED.matcher(runs.getFirst().output());
                assertThat(planned.find()).as(runs.getFirst().output()).isTrue();
                report.put(mover + ", planned", planned.group(1));
            }
        });
        report.put(
                "ours / peer", median(of.apply("ours"), Result::seconds) / median(of.apply("peer"), Result::seconds));
        report.write();
    }

    private static double median(List<Result> runs, ToDoubleFunction<Result> figure) {
        return BenchReport.median(runs.stream().mapToDouble(figure).toArray());
    }
}
