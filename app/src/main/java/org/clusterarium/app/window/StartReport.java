package org.clusterarium.app.window;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.engine.storage.Json;

/**
 * Measures one start of the window, and writes the result to a file. The installer's build uses it for its figures, and to train its AOT cache.
 * Times count from the start of the process, so they include the launcher and the start of the JVM.
 */
final class StartReport {
    /** System property that names the report file. If it is set, the window closes automatically after the measurement. */
    static final String PROPERTY = "clusterarium.start.report";

    /** The delay before memory is measured. A lab and a window reach their real usage only after a while. */
    private static final long SETTLED_MILLIS = 5_000;

    /** Seconds since boot, to a hundredth. */
    private static final Path UPTIME = Path.of("/proc/uptime");

    private static final Path STATUS_LINE = Path.of("/proc/self/stat");
    /** Index of starttime in {@code /proc/self/stat}, counted from the field after the name (proc(5)). */
    private static final int START_TICKS = 19;

    private static final int MILLIS_PER_TICK = 10;
    private static final Path STATUS_OF_PROCESS = Path.of("/proc/self/status");
    private static final String RESIDENT = "VmRSS:";

    private final Path file;
    private final long startNanos;
    private final CompletableFuture<Long> firstPaintMillis = new CompletableFuture<>();

    /** @param startNanos of the process, on the clock of {@link System#nanoTime()} */
    private StartReport(Path file, long startNanos) {
        this.file = file;
        this.startNanos = startNanos;
    }

    /** The report, if this start is to be measured. */
    static Optional<StartReport> asked(Properties properties) {
        return Optional.ofNullable(properties.getProperty(PROPERTY))
                .map(Path::of)
                .map(file ->
                        new StartReport(file, System.nanoTime() - ageOfProcess().toNanos()));
    }

    /** The age of this process, from {@code /proc} on Linux. The JVM's own value is up to a second off there, because the boot time is rounded. */
    private static Duration ageOfProcess() {
        try {
            String uptime = Files.readString(UPTIME);
            String status = Files.readString(STATUS_LINE);
            String[] afterName = status.substring(status.lastIndexOf(')') + 2).split(" ");
            double seconds = Double.parseDouble(uptime.substring(0, uptime.indexOf(' ')));
            return Duration.ofMillis(
                    Math.round(seconds * 1_000) - Long.parseLong(afterName[START_TICKS]) * MILLIS_PER_TICK);
        } catch (IOException notLinux) {
            Instant now = Instant.now();
            return Duration.between(
                    ProcessHandle.current().info().startInstant().orElse(now), now);
        }
    }

    /** The first frame was drawn. */
    void painted() {
        firstPaintMillis.complete(sinceStart());
    }

    /**
     * The lab is formed: when everything has settled the report is written.
     *
     * @param written called then, whether or not it could be written
     */
    void formed(Runnable written) {
        long formedMillis = sinceStart();
        CompletableFuture.delayedExecutor(SETTLED_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    try {
                        write(formedMillis);
                    } finally {
                        written.run();
                    }
                });
    }

    private long sinceStart() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    private void write(long formedMillis) {
        OptionalLong painted =
                firstPaintMillis.isDone() ? OptionalLong.of(firstPaintMillis.join()) : OptionalLong.empty();
        try {
            Files.write(file, Json.indented(new Figures(painted, formedMillis, residentBytes())));
        } catch (IOException e) {
            throw new WindowException("The start could not be reported: " + e.getMessage(), e);
        }
    }

    record Figures(OptionalLong firstPaintMillis, long labFormedMillis, OptionalLong residentBytes) {}

    /** The resident memory of this process; empty except on Linux. */
    private static OptionalLong residentBytes() {
        try {
            return Files.readAllLines(STATUS_OF_PROCESS).stream()
                    .filter(line -> line.startsWith(RESIDENT))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
                    .findFirst();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
