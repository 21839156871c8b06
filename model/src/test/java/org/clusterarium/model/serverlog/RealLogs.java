package org.clusterarium.model.serverlog;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Logs of real servers, in {@code src/test/resources/server-logs}: six nodes of a cluster, or three servers and three Sentinels. The master on the first port was killed, and started again
 * some seconds later. Lines that say nothing of that are left out.
 */
final class RealLogs {
    static final List<String> CLUSTERS = List.of("redis-7.0", "redis-8.0", "redis-8.6", "valkey-8.1", "valkey-9.1");

    private RealLogs() {}

    /** @param change of each line, for the name of its file */
    static List<LogFile> of(String deployment, ZoneId zone, BiFunction<String, String, String> change) {
        return of(deployment, zone, change, name -> name);
    }

    /** @param rename gives each file another name */
    static List<LogFile> of(
            String deployment, ZoneId zone, BiFunction<String, String, String> change, UnaryOperator<String> rename) {
        Path folder = Path.of("src/test/resources/server-logs", deployment);
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().map(path -> read(path, zone, change, rename)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<LogFile> of(String deployment) {
        return of(deployment, ZoneOffset.UTC, (name, line) -> line);
    }

    /** Without the file that says who owns which slots. */
    static List<LogFile> withoutSlots(String deployment) {
        return of(deployment).stream()
                .filter(file -> !file.name().equals("nodes.conf"))
                .toList();
    }

    private static LogFile read(
            Path path, ZoneId zone, BiFunction<String, String, String> change, UnaryOperator<String> rename) {
        String name = path.getFileName().toString();
        LogFile file = new LogFile(rename.apply(name), zone, Instant.parse("2026-12-27T00:00:00Z"));
        try {
            Files.readAllLines(path).forEach(line -> file.add(change.apply(name, line)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file;
    }
}
