package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.clusterarium.app.window.WaitingMain;
import org.clusterarium.test.Repository;
import org.clusterarium.test.operation.Program.Outcome;
import org.clusterarium.testservers.Signals;

/**
 * The program as {@link Program} runs it, for thousands of runs. One process carries out all commands that nobody disturbs, so that its code is
 * compiled only once. Another carries out those that may be killed, and the next of these has been started before it is needed.
 */
final class WarmProgram implements AutoCloseable {
    private static final int LIMIT_SECONDS = 240;
    private static final Path TARGET = Repository.root().resolve("src-test/target");
    private static final Path JAR =
            TARGET.resolve("waiting-main-" + ProcessHandle.current().pid() + ".jar");
    private static final Path ARCHIVE =
            TARGET.resolve("warm-program-" + ProcessHandle.current().pid() + ".jsa");
    private static final AtomicBoolean ARCHIVED = new AtomicBoolean();

    static {
        // directories on the class path would forbid the archive of classes
        pack(JAR);
        JAR.toFile().deleteOnExit();
        ARCHIVE.toFile().deleteOnExit();
    }

    private final List<String> command =
            Program.java(ARCHIVE, "-cp", JAR + ":" + Program.libraries().resolve("*"), WaitingMain.class.getName());
    private final Map<String, String> environment;
    private final Path journals;
    private final Consumer<String> operator;
    private long journalled;
    private Worker undisturbed;
    /** Both are absent until a command is to be disturbed. */
    private Worker current;

    private Worker next;

    /** @param program whose folders it shares */
    WarmProgram(Program program) {
        this(program, question -> {});
    }

    /** @param operator does the work that a question asks for; then Enter is pressed */
    WarmProgram(Program program, Consumer<String> operator) {
        this.operator = operator;
        this.environment = program.environment();
        this.journals = Path.of(environment.get("CLUSTERARIUM_STATE_DIR"), "operations");
        this.undisturbed = new Worker();
    }

    /**
     * The first of all programs carries this out, and then ends by itself: so it leaves the archive from which all others start in a third of the
     * time.
     */
    void archive(String... words) {
        if (ARCHIVED.compareAndSet(false, true)) {
            Outcome outcome = run(words);
            assertThat(outcome.code()).as(outcome.output()).isZero();
            try {
                undisturbed.process.getOutputStream().close();
                undisturbed.process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
            } catch (IOException ended) {
                // it left nothing
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            undisturbed = new Worker();
        }
    }

    private static void pack(Path jar) {
        String entry = WaitingMain.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream bytes = WaitingMain.class.getClassLoader().getResourceAsStream(entry)) {
            out.putNextEntry(new ZipEntry(entry));
            bytes.transferTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Worker {
        private final Process process;

        Worker() {
            try {
                ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
                builder.environment().putAll(environment);
                process = builder.start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        Outcome carryOut(String[] words) {
            StringBuilder printed = new StringBuilder();
            try {
                OutputStream in = process.getOutputStream();
                in.write((String.join("\t", words) + "\n").getBytes(StandardCharsets.UTF_8));
                in.flush();
                BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
                for (String line = out.readLine(); line != null; line = out.readLine()) {
                    int end = line.indexOf(WaitingMain.END);
                    if (end >= 0) {
                        return new Outcome(Integer.parseInt(line.substring(end + 1)), printed.toString());
                    }
                    printed.append(line).append('\n');
                    if (line.contains("press Enter")) {
                        operator.accept(line);
                        in.write('\n');
                        in.flush();
                    } else if (line.contains("Then type yes")) {
                        in.write("yes\n".getBytes(StandardCharsets.UTF_8));
                        in.flush();
                    }
                }
            } catch (IOException killed) {
                // its output ends with it
            }
            return new Outcome(137, printed.toString());
        }
    }

    /** Runs a command to its end. */
    Outcome run(String... words) {
        return run(undisturbed, words).end();
    }

    /** Starts a command that can be killed. */
    Run start(String... words) {
        if (current == null || !current.process.isAlive()) {
            current = next == null ? new Worker() : next;
            next = new Worker();
        }
        journalled = journalled();
        return run(current, words);
    }

    /** Starts a command in the warm process, unless it may be killed. */
    Run start(boolean mayBeKilled, String... words) {
        if (mayBeKilled) {
            return start(words);
        }
        journalled = journalled();
        return run(undisturbed, words);
    }

    private static Run run(Worker worker, String... words) {
        return new Run(
                worker.process,
                CompletableFuture.supplyAsync(() -> worker.carryOut(words), Thread::startVirtualThread));
    }

    /** Whether the last command has written something into a journal. */
    boolean hasBegun() {
        return journalled() != journalled;
    }

    private long journalled() {
        File[] files = journals.toFile().listFiles();
        return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
    }

    /** One command that is being carried out. */
    record Run(Process process, CompletableFuture<Outcome> outcome) {
        boolean isOver() {
            return outcome.isDone();
        }

        /** SIGKILL; a command that is over stays as it ended. */
        void kill() {
            process.destroyForcibly().onExit().join();
        }

        void suspend() {
            Signals.suspend(process);
        }

        void proceed() {
            Signals.proceed(process);
        }

        Outcome end() {
            try {
                return outcome.get(LIMIT_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                kill();
                assertThat(outcome.join().output())
                        .as("it does not end within " + LIMIT_SECONDS + " s")
                        .isNull();
                throw new IllegalStateException(e);
            } catch (InterruptedException | ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Override
    public void close() {
        Stream.of(undisturbed, current, next)
                .filter(Objects::nonNull)
                .forEach(worker -> worker.process.destroyForcibly());
    }
}
