package org.clusterarium.test.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.clusterarium.app.cli.Main;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.test.bench.LargeInputs;
import org.clusterarium.views.lesson.LessonReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a heap of 512 MB and a minute of time, an input just beyond its limit is refused, and one of ten times the usual size works. */
@Tag("nightly")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SmallHeapTest {
    private static final int SECONDS = Integer.getInteger("limits.seconds", 60);
    private static final String MASTER = "a".repeat(40);
    private static final String PLAN = "clusterarium-plan 1\nkind RESHARD\nmadeFor 0 7 1\nnodes 0\nsteps %d\n";
    private static final String RECORDING =
            "clusterarium-recording 3\ndeployment shop\nfrom 0\nto 9000000\nsnapshots 0\nevents %d\n";
    private static final String SIMULATION =
            "clusterarium-simulation 1\nstage lab 3 3 1 7000 5000 redis-7.0 0 1 0\nseed 1\nnetwork 100 400 0\nwritesPerSecond 1000\nmoments %d\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "LOG_SIZE, a.log, incident read",
        "PLAN_SIZE, a.clusterarium-plan, cluster plan",
        "RECORDING_SIZE, a.clusterarium, sim forecast --kill h --from",
        "SIMULATION_SIZE, a.clusterarium-simulation, sim forecast --kill h --from",
        "LESSON_SIZE, a.md, sim lessons --out pages",
        "SECRET_FILE, password, cluster info 127.0.0.1:1 --pass-file"
    })
    void aFileThatIsOneByteTooLargeIsRefused(InputLimit limit, String name, String command) throws IOException {
        Path file = folder.resolve(name);
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(limit.bytes() + 1);
        }

        assertRefused(command, file, limit.rule());
    }

    @Test
    void tooManyLinesAreRefused() throws IOException {
        assertRefused("cluster plan", plan(InputLimit.PLAN_LINES.count()), "more than 100000 lines");
        assertRefused(
                "sim forecast --kill h --from",
                recording(InputLimit.RECORDING_LINES.count()),
                "more than 4000000 lines");
        assertRefused(
                "sim forecast --kill h --from",
                simulation(InputLimit.SIMULATION_LINES.count()),
                "more than 1000000 lines");
        assertRefused(
                "cluster plan",
                Files.writeString(folder.resolve("line"), "x".repeat(InputLimit.LINE.count() + 1)),
                "longer than 2000000 characters");
    }

    @Test
    void logsWithTooMuchInThemAreRefused() throws IOException {
        Path events = LargeInputs.restartsLog(
                folder.resolve("events.log"), InputLimit.LOG_EVENTS.count() / 4, Duration.ofSeconds(5));
        assertRefused("incident read", events, InputLimit.LOG_EVENTS.rule());

        Path servers = written(
                "servers.log",
                "",
                InputLimit.LOG_SERVERS.count() + 1,
                "host%d | 1:M 01 Jan 2026 10:00:00.000 * Ready to accept connections\n"::formatted,
                "");
        assertRefused("incident read", servers, InputLimit.LOG_SERVERS.rule());

        Path files = folder.resolve("files.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(files))) {
            for (int i = 0; i <= InputLimit.LOG_FILES.count(); i++) {
                zip.putNextEntry(new ZipEntry(i + ".log"));
            }
        }
        assertRefused("incident read", files, InputLimit.LOG_FILES.rule());
    }

    @Test
    void lessonsWithTooMuchInThemAreRefused() throws IOException {
        String command = "sim lessons --out pages";
        String head = "# A lesson\n## A page\n";
        assertRefused(
                command,
                LargeInputs.lesson(folder.resolve("pages.md"), InputLimit.LESSON_PAGES.count() + 1),
                InputLimit.LESSON_PAGES.rule());
        assertRefused(command, written("deep.md", head, 100_000, _ -> "> ", "text"), InputLimit.LESSON_NESTING.rule());
        assertRefused(
                command,
                written("table.md", head + "|a|b|\n|-|-|\n", InputLimit.LESSON_CELLS.count() / 2, _ -> "|a|b|\n", ""),
                InputLimit.LESSON_CELLS.rule());
    }

    @Test
    void largeLogsAreToldInAFewLines() throws IOException {
        Path log = folder.resolve("redis.log");
        assertTold("incident read", LargeInputs.routineLog(log, 1_000_000), "1000000 lines");
        assertTold("incident read", LargeInputs.outageLog(log, 2_000_000), "Master 10.0.0.1:6379 went down");
        assertTold(
                "incident read", LargeInputs.restartsLog(log, 20_000, Duration.ofMinutes(5)), "20000 such incidents");
        assertTold("incident read", LargeInputs.restartsLog(log, 20_000, Duration.ofSeconds(5)), "20000 times");
        assertTold(
                "incident read",
                LargeInputs.logWithHugeLine(log, 600 << 20),
                "went down",
                "2,000,000 characters",
                "redis.log:5");
    }

    @Test
    void aYearOfIncidentsIsListed() throws IOException {
        LargeInputs.history(folder.resolve("history/history.sqlite"), 100_000);

        assertThat(run(Main.class, 0, "incident list --days", "365"))
                .contains("100000 incidents", "99800 earlier incidents")
                .hasSizeLessThan(100_000);
        assertThat(run(Main.class, 0, "incident list --json --days", "365").split("\"deployment\"", -1))
                .hasSize(100_001);
    }

    @Test
    void otherLargeFilesAreRead() throws IOException {
        assertThat(run(Counter.class, 0, "plan", plan(50_000).toString())).contains("50000");
        assertThat(run(Counter.class, 0, "recording", recording(1_000_000).toString()))
                .contains("1000000");
        assertThat(run(Counter.class, 0, "simulation", simulation(100_000).toString()))
                .contains("100000");
        assertThat(run(
                        Counter.class,
                        0,
                        "lesson",
                        LargeInputs.lesson(folder.resolve("a.md"), 400).toString()))
                .contains("400");
    }

    /** Reads a file as the commands do, and prints how many parts it has. The commands themselves would go on to need servers, or to simulate for hours. */
    static final class Counter {
        private Counter() {}

        public static void main(String[] arguments) throws IOException {
            Path file = Path.of(arguments[1]);
            List<?> parts = switch (arguments[0]) {
                case "plan" -> PlanStore.load(file).steps();
                case "recording" -> RecordingStore.load(file).events();
                case "simulation" ->
                    ScenarioText.read(TextFiles.read(file, InputLimit.SIMULATION_SIZE))
                            .moments();
                default ->
                    LessonReader.read(TextFiles.read(file, InputLimit.LESSON_SIZE))
                            .pages();
            };
            System.out.println(parts.size());
        }
    }

    private Path plan(int steps) throws IOException {
        return written(
                "a.clusterarium-plan",
                PLAN.formatted(steps),
                steps,
                _ -> " await-agreement 6\n",
                "balance 0\nunreached 0\n");
    }

    private Path recording(int events) throws IOException {
        return written(
                "a.clusterarium",
                RECORDING.formatted(events),
                events,
                i -> " cluster-state " + i + " " + (i == 0 ? MASTER : "0") + " 1\n",
                "traffic 0\n");
    }

    private Path simulation(int moments) throws IOException {
        return written(
                "a.clusterarium-simulation",
                SIMULATION.formatted(moments),
                moments,
                i -> i + " inject kill-host h\n",
                "");
    }

    private Path written(String name, String head, int count, IntFunction<String> part, String end) throws IOException {
        Path file = folder.resolve(name);
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write(head);
            for (int i = 0; i < count; i++) {
                out.write(part.apply(i));
            }
            out.write(end);
        }
        return file;
    }

    private void assertRefused(String command, Path file, String limit) throws IOException {
        assertThat(run(Main.class, 1, command, file.toString())).contains(file.toString(), limit);
    }

    private void assertTold(String command, Path file, String... parts) throws IOException {
        assertThat(run(Main.class, 0, command, file.toString())).contains(parts).hasSizeLessThan(20_000);
    }

    /** Returns what a process with the small heap has printed. */
    private String run(Class<?> main, int exitCode, String command, String last) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        Stream.concat(Stream.of(command.split(" ")), Stream.of(last)).forEach(words::add);
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
        builder.environment().put("CLUSTERARIUM_STATE_DIR", folder.toString());
        Process process = builder.start();
        try {
            process.onExit().orTimeout(SECONDS, TimeUnit.SECONDS).join();
        } finally {
            process.destroyForcibly();
        }
        String printed = Files.readString(output);
        assertThat(process.exitValue()).as("%.500s", printed).isEqualTo(exitCode);
        return printed;
    }
}
