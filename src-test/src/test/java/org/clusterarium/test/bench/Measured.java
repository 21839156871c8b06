package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;

/**
 * What one run of a process has cost, by GNU {@code time}.
 *
 * @param megabytes the peak of resident memory
 */
record Measured(double seconds, double processorSeconds, double megabytes, int exitCode, String output) {
    private static final int LIMIT_SECONDS = 900;

    /** Runs a command to its end. It gets the answer "yes" to one question. */
    static Measured of(List<String> command, Path folder, Map<String, String> variables) throws IOException {
        return until("", command, folder, variables);
    }

    /** Runs a command until it prints this text, and then ends it. Without a text, it runs to its end. */
    static Measured until(String text, List<String> command, Path folder, Map<String, String> variables)
            throws IOException {
        Tools.need("time");
        Path output = folder.resolve("output");
        Path figures = folder.resolve("figures");
        List<String> timed = new ArrayList<>(List.of("time", "-q", "-o", figures.toString(), "-f", "%e %U %S %M"));
        timed.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(timed)
                .directory(folder.toFile())
                .redirectInput(Files.writeString(folder.resolve("input"), text.isEmpty() ? "yes\n" : "")
                        .toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(variables);
        builder.environment().put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
        builder.environment().put("CLUSTERARIUM_STATE_DIR", folder.toString());
        long began = System.nanoTime();
        Process process = builder.start();
        try {
            Await.until(
                    String.join(" ", command),
                    LIMIT_SECONDS,
                    () -> !process.isAlive() || (!text.isEmpty() && read(output).contains(text)),
                    () -> read(output));
            double untilText = (System.nanoTime() - began) / 1e9;
            process.children().forEach(ProcessHandle::destroy);
            Await.until("it has ended", LIMIT_SECONDS, () -> !process.isAlive());
            String[] words = read(figures).strip().split(" ", -1);
            return new Measured(
                            text.isEmpty() ? Double.parseDouble(words[0]) : untilText,
                            Double.parseDouble(words[1]) + Double.parseDouble(words[2]),
                            Double.parseDouble(words[3]) / 1024,
                            process.exitValue(),
                            read(output))
                    .saying(text);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Work of servers alone, which no process of ours does. */
    static Measured ofServers(Runnable work) {
        long began = System.nanoTime();
        work.run();
        return new Measured((System.nanoTime() - began) / 1e9, Double.NaN, Double.NaN, 0, "");
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fails unless the output has this text. */
    Measured saying(String text) {
        assertThat(output).contains(text);
        return this;
    }

    /** Fails unless the exit code is one of these. */
    Measured endingWith(Integer... codes) {
        assertThat(exitCode).as(output).isIn(List.of(codes));
        return this;
    }

    /** The same run, with another time as its result. */
    Measured lasting(double otherSeconds) {
        return new Measured(otherSeconds, processorSeconds, megabytes, exitCode, output);
    }
}
