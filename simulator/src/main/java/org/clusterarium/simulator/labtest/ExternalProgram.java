package org.clusterarium.simulator.labtest;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An application in a process of its own. */
public final class ExternalProgram implements Application {
    private static final long GRACE_SECONDS = 1;

    private final ProcessBuilder builder;
    private final Path log;
    private final AtomicReference<@Nullable Process> running = new AtomicReference<>();

    /**
     * @param environment added to that of this process
     * @param log to which all its output is appended
     */
    public ExternalProgram(List<String> command, Map<String, String> environment, Path log) {
        builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        // Python holds back what it prints into a pipe
        builder.environment().putIfAbsent("PYTHONUNBUFFERED", "1");
        this.log = log;
    }

    @Override
    public void start(Consumer<String> output, IntConsumer exit) {
        try {
            Process process = builder.start();
            running.set(process);
            Thread.ofPlatform().daemon().name("application-output").start(() -> {
                copy(process, output);
                int code = process.onExit().join().exitValue();
                if (running.compareAndSet(process, null)) {
                    exit.accept(code);
                }
            });
        } catch (IOException e) {
            throw new LabTestException(e.getMessage() + ". Check the command after --.", e);
        }
    }

    private void copy(Process process, Consumer<String> output) {
        try (BufferedReader lines = process.inputReader();
                var file = Files.newBufferedWriter(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.accept(line);
                file.append(line).append('\n').flush();
            }
        } catch (IOException e) {
            output.accept("The rest of the output is missing: " + e.getMessage());
        }
    }

    /** Ends the program, and the processes that it has started, as {@code npm start} and {@code mvn} start some. */
    @Override
    public void stop() {
        Process process = running.getAndSet(null);
        if (process != null) {
            List<ProcessHandle> family = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList();
            family.forEach(ProcessHandle::destroy);
            CompletableFuture.allOf(family.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
                    .completeOnTimeout(null, GRACE_SECONDS, TimeUnit.SECONDS)
                    .join();
            family.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** A program can have workers that send a command only every two seconds. */
    @Override
    public Duration firstBaseline() {
        return Duration.ofSeconds(7);
    }
}
