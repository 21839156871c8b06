package org.clusterarium.test.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.test.Repository;
import org.clusterarium.test.bench.BreadthRows.Peer;
import org.clusterarium.test.bench.BreadthRows.Row;
import org.clusterarium.test.bench.BreadthRows.Work;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One run of each of {@link BreadthRows}: at the usual size and at ten times that, with and without a delay. {@code -Dbench.cells=REGEX} chooses cells by their names, such
 * as {@code backup-x10-far}, and {@code -Dbench.peers=false} leaves out the peers. The table {@code target/bench/breadth.md} also has the cells of earlier runs.
 */
class BreadthBenchmark {
    private static final Pattern CELLS = Pattern.compile(System.getProperty("bench.cells", ""));
    private static final boolean WITH_PEERS = Boolean.parseBoolean(System.getProperty("bench.peers", "true"));
    private static final Duration FAR = Duration.ofMillis(20);
    private static final Path RESULTS = Repository.root().resolve("src-test/target/bench");
    private static final String HEAD = """
            | work | size | delay | time | processor time | peak memory | answer | peer | its time | its processor time | its memory | ratio of times |
            |---|---|---|---|---|---|---|---|---|---|---|---|
            """;

    @TempDir
    private Path folder;

    private record Cell(Row row, int scale, Duration delay) {
        Path line() {
            return RESULTS.resolve("breadth").resolve(toString());
        }

        @Override
        public String toString() {
            return row.id() + "-x" + scale + (delay.isZero() ? "-near" : "-far");
        }
    }

    private static Stream<Cell> all() {
        return BreadthRows.ALL.stream()
                .flatMap(row -> Stream.of(1, 10)
                        .flatMap(scale -> (row.hasServers() ? Stream.of(Duration.ZERO, FAR) : Stream.of(Duration.ZERO))
                                .map(delay -> new Cell(row, scale, delay))));
    }

    static Stream<Cell> cells() {
        return all().filter(cell -> CELLS.matcher(cell.toString()).find());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("cells")
    void measuring(Cell cell) throws IOException, InterruptedException {
        Row row = cell.row();
        Files.createDirectories(cell.line().getParent());
        Files.deleteIfExists(cell.line());
        Measured ours = measure(cell, row.work(), "ours");
        String peerColumns = " | | | |";
        if (WITH_PEERS && row.peer().isPresent()) {
            Peer peer = row.peer().get();
            Measured theirs = measure(cell, peer.work(), "peer");
            peerColumns = String.join(
                    " | ",
                    peer.name(),
                    costs(theirs),
                    figure("%.2f", ours.seconds() / Math.max(theirs.seconds(), 0.01)));
        }
        List<String> columns = List.of(
                row.title(),
                row.size().apply(cell.scale()),
                cell.delay().isZero() ? "none" : cell.delay().toMillis() + " ms",
                costs(ours),
                figure("%,.1f kB", ours.output().getBytes(StandardCharsets.UTF_8).length / 1e3),
                peerColumns);
        String line = "| " + String.join(" | ", columns) + " |\n";
        System.out.print(line);
        Files.writeString(cell.line(), line);
        writeTable();
    }

    private Measured measure(Cell cell, Work work, String name) throws IOException, InterruptedException {
        try (BreadthSite site = new BreadthSite(Files.createDirectory(folder.resolve(name)), cell.delay())) {
            return work.on(site, cell.scale());
        }
    }

    private static String costs(Measured run) {
        return String.join(
                " | ", time(run.seconds()), time(run.processorSeconds()), figure("%,.0f MB", run.megabytes()));
    }

    private static String time(double seconds) {
        return seconds < 1 ? figure("%.0f ms", seconds * 1_000) : figure("%.1f s", seconds);
    }

    private static String figure(String format, double value) {
        return Double.isNaN(value) ? "" : String.format(Locale.ROOT, format, value);
    }

    private static void writeTable() throws IOException {
        StringBuilder table = new StringBuilder(HEAD);
        for (Path line : all().map(Cell::line).filter(Files::exists).toList()) {
            table.append(Files.readString(line));
        }
        Files.writeString(RESULTS.resolve("breadth.md"), table);
    }
}
