package org.clusterarium.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Creates the AOT caches (JEP 514) in training runs: one for the window, one for a headless lab, one for the cluster commands.
 * Each has its own cache because unneeded classes slow the start: the window's by 0.2 seconds, the lab's by 0.1.
 */
final class AotTraining {
    /** A run under Wine on a busy machine has taken more than three minutes. */
    private static final long TIMEOUT_MINUTES = 10;

    private final Path runtime;
    private final Path options;

    /**
     * @param runtime the Java runtime of the image; the same one must later read the cache
     * @param options file with the JVM options of every start; a cache is valid only for the options it was created with
     */
    AotTraining(Path runtime, Path options) {
        this.runtime = runtime;
        this.options = options;
    }

    /**
     * Trains the window and writes its cache.
     *
     * @param folder for the run's own files
     * @param cache the file to make
     * @throws IOException with what the program printed, if it failed or the cache is not there
     */
    void window(Path folder, Path cache) throws IOException {
        Path report = folder.resolve("start.json");
        run(folder, cache, display(), List.of("-Dclusterarium.start.report=" + report), List.of());
        if (!Files.exists(report)) {
            throw new IOException("The training run left no report: " + Files.readString(log(folder)));
        }
    }

    /** Trains a lab without a window, and writes its cache. */
    void headlessLab(Path folder, Path cache) throws IOException {
        run(folder, cache, List.of(), List.of(), List.of("lab", "run", "--base-port", "0"));
    }

    /**
     * Trains the short-lived cluster commands and writes their cache, with the same script as the normal build.
     *
     * @param script {@code make-cache}
     * @param program the launcher that will use the cache
     */
    void cluster(Path folder, Path script, Path program, Path cache) throws IOException {
        Path log = log(Files.createDirectories(folder));
        awaitExit(
                new ProcessBuilder(script.toString(), program.toString(), cache.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start(),
                log);
        requireCache(cache, log);
    }

    private static void requireCache(Path cache, Path log) throws IOException {
        if (!Files.exists(cache)) {
            throw new IOException("The training run left no cache: " + Files.readString(log));
        }
    }

    private void run(Path folder, Path cache, List<String> display, List<String> properties, List<String> arguments)
            throws IOException {
        Files.createDirectories(folder);
        Path log = log(folder);
        List<String> command = new ArrayList<>(display);
        command.add(runtime.resolve("bin").resolve("java").toString());
        command.add("-XX:AOTCacheOutput=" + cache);
        command.add("@" + options);
        command.add("@" + options.resolveSibling(ProgramFiles.LONG_OPTIONS));
        command.addAll(properties);
        command.add("-Dclusterarium.start.rehearse=true");
        command.addAll(List.of("--module", JpackageOptions.MAIN));
        command.addAll(arguments);
        ProcessBuilder process =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        process.environment()
                .putAll(Map.of(
                        "CLUSTERARIUM_CONFIG_DIR", folder.resolve("config").toString(),
                        "CLUSTERARIUM_STATE_DIR", folder.resolve("state").toString()));
        awaitExit(process.start(), log);
        requireCache(cache, log);
    }

    private static Path log(Path folder) {
        return folder.resolve("training.log");
    }

    /** The command prefix that runs the training under xvfb on a Linux machine without a display; empty elsewhere. */
    private static List<String> display() {
        boolean linux = TargetSystem.named(System.getProperty("os.name")) == TargetSystem.LINUX;
        boolean hasDisplay = System.getenv("DISPLAY") != null || System.getenv("WAYLAND_DISPLAY") != null;
        return linux && !hasDisplay
                ? List.of("xvfb-run", "-a", "-s", "-screen 0 1600x1000x24 -nolisten tcp")
                : List.of();
    }

    private static void awaitExit(Process process, Path log) throws IOException {
        try {
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                throw new IOException("The training run did not end within " + TIMEOUT_MINUTES
                        + " minutes. The machine may be too busy. The run printed: [" + Files.readString(log) + "]");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted in the training run", e);
        } finally {
            // end the children too: under xvfb-run the JVM is one of them
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
