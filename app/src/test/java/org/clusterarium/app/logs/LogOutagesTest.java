package org.clusterarium.app.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.clusterarium.model.serverlog.Claim;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.serverlog.LogReport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The story of the logs of a killed master and their replay have the same outages. */
class LogOutagesTest {

    private static final int SELECTIONS = 20;

    static List<Path> deployments() throws IOException {
        return list(Path.of("../model/src/test/resources/server-logs"));
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void allLogsGiveTheLengthThatTheReplayShows(Path deployment) throws IOException {
        List<LogFile> files = new ArrayList<>();
        for (Path path : list(deployment)) {
            files.add(file(path, Files.readAllLines(path)));
        }
        LogReport report = LogReading.read("logs", files);

        assertThat(report.incidents().getFirst().outcomes().getFirst().notes())
                .extracting(Claim::kind)
                .contains(Claim.Kind.WRITES_STOPPED);
        assertThat(Disagreements.in(report)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void missingAndRotatedLogsAgreeWithTheirReplay(Path deployment) throws IOException {
        for (int seed = 0; seed < SELECTIONS; seed++) {
            Random random = new Random(seed * 7_919L);
            List<LogFile> files = new ArrayList<>();
            for (Path path : list(deployment)) {
                List<String> lines = Files.readAllLines(path);
                boolean isRotated = seed % 2 == 1 && path.toString().endsWith(".log");
                if (random.nextInt(3) > 0) {
                    files.add(file(path, lines.subList(isRotated ? random.nextInt(lines.size()) : 0, lines.size())));
                }
            }
            if (files.stream().anyMatch(file -> file.name().endsWith(".log") && !file.isForeign())) {
                assertThat(Disagreements.in(LogReading.read("logs", files)))
                        .as("seed %d", seed)
                        .isEmpty();
            }
        }
    }

    private static LogFile file(Path path, List<String> lines) {
        LogFile file =
                new LogFile(path.getFileName().toString(), ZoneOffset.UTC, Instant.parse("2026-12-27T00:00:00Z"));
        lines.forEach(file::add);
        return file;
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.sorted().toList();
        }
    }
}
