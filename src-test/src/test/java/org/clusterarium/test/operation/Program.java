package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Signals;

/** The program as it is delivered, in processes of their own, with folders of the test for its journals. */
public final class Program {
    private static final int LIMIT_SECONDS = 150;
    /** The program's classes as the first run left them, for all further runs of this build: without it each start takes a second more. */
    private static final Path ARCHIVE = Repository.root()
            .resolve("src-test/target")
            .resolve("program-" + ProcessHandle.current().pid() + ".jsa");

    static {
        ARCHIVE.toFile().deleteOnExit();
    }

    private final Path folder;
    private final Map<String, String> environment = new TreeMap<>();
    private int runs;

    /** @param folder for settings, journals and output */
    public Program(Path folder) {
        this.folder = folder;
        environment.put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
        environment.put("CLUSTERARIUM_STATE_DIR", folder.resolve("state").toString());
    }

    /** What a run printed, and its exit code: 137 if it was killed. */
    public record Outcome(int code, String output) {
        /** The exit code that must go with this output if the operation is done. Whether a disturbance hits a check depends on the moment. */
        int codeIfDone() {
            return output.contains("Done, not verified") ? 5 : 0;
        }
    }

    /** A password that every run finds in its environment. */
    void password(String password) {
        environment.put("REDISCLI_AUTH", password);
    }

    /** Runs it to its end. */
    public Outcome run(String... arguments) {
        try (Run run = start(arguments)) {
            return run.end();
        }
    }

    public Run start(String... arguments) {
        return start(command(arguments));
    }

    /** Runs the program as the installers contain it, with its own Java runtime. */
    public Outcome runInstalled(String... arguments) {
        Path launcher = Repository.root().resolve("installer/target/packages/clusterarium/bin/clusterarium");
        Tools.needThat(Files.isExecutable(launcher), "there is no package: run mvn -Pinstaller package first");
        try (Run run = start(Stream.concat(Stream.of(launcher.toString()), Stream.of(arguments))
                .toList())) {
            return run.end();
        }
    }

    /** Starts it at a terminal of its own, where it asks before it begins. */
    Run startAtTerminal(String... arguments) {
        Tools.need("script");
        return start(List.of("script", "-qefc", String.join(" ", command(arguments)), "/dev/null"));
    }

    private static List<String> command(String... arguments) {
        List<String> command =
                java(ARCHIVE, "-p", libraries().toString(), "-m", "org.clusterarium.app/org.clusterarium.app.cli.Main");
        command.addAll(List.of(arguments));
        return command;
    }

    private Run start(List<String> command) {
        Path output = folder.resolve("run-" + runs++ + ".log");
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().remove("REDISCLI_AUTH");
            builder.environment().putAll(environment);
            return new Run(builder.start(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The jars of the program as it is delivered. */
    static Path libraries() {
        Path folder = Repository.root().resolve("app/target/dist/lib");
        Tools.needThat(Files.isDirectory(folder), "the program is not built: run mvn package or verify");
        return folder;
    }

    /**
     * The command of a virtual machine that starts quickly.
     *
     * @param archive where it keeps the classes that it loads from these places
     * @param words after its options
     */
    static List<String> java(Path archive, String... words) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:+AutoCreateSharedArchive",
                "-XX:SharedArchiveFile=" + archive,
                "-Xlog:cds=off",
                "-Xlog:cds+dynamic=off"));
        command.addAll(List.of(words));
        return command;
    }

    /** What every run finds in its environment. */
    public Map<String, String> environment() {
        return environment;
    }

    /** The words of a reshard. */
    public static String[] reshard(CliNode source, CliNode target, int slots, String... more) {
        List<String> words = new ArrayList<>(List.of("cluster", "reshard", source.address(), "--yes"));
        words.addAll(List.of("--from", source.address(), "--to", target.address(), "--slots", "" + slots));
        words.addAll(List.of(more));
        return words.toArray(String[]::new);
    }

    /** Starts a slow reshard and lets the program stand still (SIGSTOP) as soon as its first step is done, so that the next is under way. */
    Run haltedInTheMiddle(CliNode source, CliNode target, int slots, String... more) {
        List<String> words = new ArrayList<>(List.of(reshard(source, target, slots, more)));
        words.addAll(List.of("--pipeline", "2"));
        long before = written();
        Run run = start(words.toArray(String[]::new));
        Await.quickly("the first step is done", 60, () -> !run.isAlive() || events() > 1 && written() > before);
        run.suspend();
        assertThat(run.isAlive()).as(run.output()).isTrue();
        return run;
    }

    /** Journals, the newest last; those of ended operations too, which the next run puts away. */
    List<Path> journals() {
        Map<String, Path> byName = new TreeMap<>();
        for (String place : List.of("state/operations", "state/operations/ended")) {
            if (Files.isDirectory(folder.resolve(place))) {
                try (Stream<Path> files = Files.list(folder.resolve(place))) {
                    files.filter(file -> file.toString().endsWith(".journal"))
                            .forEach(file -> byName.put(file.getFileName().toString(), file));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return List.copyOf(byName.values());
    }

    /** Lines of events in the newest journal. */
    long events() {
        List<Path> all = journals();
        return all.isEmpty() ? 0 : events(lines(all.getLast())).size();
    }

    /** Those of a journal that tell an event: they begin with its time. */
    static List<String> events(List<String> lines) {
        return lines.stream()
                .filter(line -> line.matches(" timeMillis: [0-9]{13} .*"))
                .toList();
    }

    /** Lines of all journals. */
    long written() {
        return journals().stream().mapToLong(path -> lines(path).size()).sum();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (NoSuchFileException putAway) {
            return lines(file.resolveSibling("ended").resolve(file.getFileName()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One run of the program. */
    public static final class Run implements AutoCloseable {
        private final Process process;
        private final Path output;

        private Run(Process process, Path output) {
            this.process = process;
            this.output = output;
        }

        public boolean isAlive() {
            return process.isAlive();
        }

        /** SIGTERM, which is to it what Ctrl-C is. */
        void interrupt() {
            process.destroy();
        }

        void answerYes() throws IOException {
            process.getOutputStream().write("yes\n".getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        }

        /** Ctrl-C at its terminal. */
        void pressCtrlC() throws IOException {
            process.getOutputStream().write('C' - '@');
            process.getOutputStream().flush();
        }

        /** SIGSTOP: it stands still wherever it is. */
        void suspend() {
            Signals.suspend(process);
        }

        /** SIGCONT. */
        void proceed() {
            Signals.proceed(process);
        }

        /** SIGKILL; returns what it had printed until then. */
        public Outcome kill() {
            process.destroyForcibly();
            return end();
        }

        /** Waits until it has ended. */
        public Outcome end() {
            try {
                assertThat(process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS))
                        .as("it ends within " + LIMIT_SECONDS + " s: " + output())
                        .isTrue();
                return new Outcome(process.exitValue(), output());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }

        public String output() {
            try {
                return Files.readString(output);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Waits until it has printed these words. */
        void awaitOutput(String words) {
            Await.until(
                    "it prints " + words, LIMIT_SECONDS, () -> output().contains(words) || !isAlive(), this::output);
        }

        @Override
        public void close() {
            if (process.isAlive()) {
                kill();
            }
        }
    }
}
