package org.clusterarium.embeddednode.driver;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.LogLevel;
import org.jspecify.annotations.Nullable;

/** Writes a node's log file in redis-server's format ({@code serverLogRaw}), and passes every line to the {@link NodeTap}. */
final class NodeLog implements Closeable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "dd MMM yyyy HH:mm:ss.SSS", Locale.ENGLISH)
            .withZone(ZoneId.systemDefault());

    private final NodeConfig config;
    private final NodeTap tap;
    private final NodeClock clock;
    private final @Nullable OutputStream file;

    /**
     * Opens the log file, if one is configured.
     *
     * @throws NodeStartException if it cannot be written
     */
    NodeLog(NodeConfig config, NodeTap tap, NodeClock clock) throws NodeStartException {
        this.config = config;
        this.tap = tap;
        this.clock = clock;
        String name = config.get(Directives.LOGFILE);
        try {
            this.file = name.isEmpty()
                    ? null
                    : Files.newOutputStream(
                            Path.of(config.get(Directives.DIR)).resolve(name),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new NodeStartException("Can't open the log file " + name + ": " + e, e);
        }
    }

    void write(LogLevel level, String text) {
        long micros = clock.micros();
        tap.logged(level, text, micros);
        if (file != null && level.isWanted(config)) {
            try {
                file.write(format(config, level, text, micros).getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                tap.logged(LogLevel.WARNING, "The log file cannot be written: " + e.getMessage(), micros);
            }
        }
    }

    /** {@code pid:M dd Mon yyyy hh:mm:ss.mmm * text} with a line end; {@code X} in place of {@code M} for a Sentinel. */
    static String format(NodeConfig config, LogLevel level, String text, long unixMicros) {
        String time = TIME.format(Instant.ofEpochMilli(unixMicros / 1000));
        return ProcessHandle.current().pid() + (config.isForSentinel() ? ":X " : ":M ") + time + " " + level.mark()
                + " " + text + "\n";
    }

    @Override
    public void close() {
        if (file != null) {
            try {
                file.close();
            } catch (IOException e) {
                tap.logged(LogLevel.WARNING, "The log file cannot be closed: " + e.getMessage(), clock.micros());
            }
        }
    }
}
