package org.clusterarium.model.serverlog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeId;

/** Finds the kind of a log message. Most lines of a log are routine, so a message is first compared with the beginnings that share its first letter. Not thread-safe. */
final class RemarkReader {
    private record Beginning(String text, RemarkKind kind) {}

    private static final Map<Character, List<Beginning>> BY_FIRST_LETTER = Stream.of(RemarkKind.values())
            .flatMap(kind -> kind.beginnings.stream().map(text -> new Beginning(text, kind)))
            .collect(Collectors.groupingBy(beginning -> beginning.text().charAt(0)));

    /** The beginnings of warnings that healthy servers write, and of those that only accompany a line which is understood. */
    private static final List<String> ROUTINE = List.of(
            "WARNING overcommit_memory",
            "WARNING Memory overcommit",
            "WARNING you have Transparent",
            "WARNING You have Transparent",
            "WARNING: The TCP backlog",
            "WARNING: Redis does not require auth",
            "Warning: no config file",
            "WARNING supervised by",
            "WARNING: Changing databases number",
            "WARNING: the cluster bus port is not authenticated",
            "Event loop cycle off-CPU",
            "Slow command off-CPU",
            "Configuration loaded",
            "Server initialized",
            "Server started",
            "systemd supervision",
            "You requested maxclients",
            "Server can't set maximum open files",
            "Current maximum open files",
            "configEpoch set to",
            "New configEpoch set",
            "configEpoch updated after importing",
            "CONFIG REWRITE executed",
            "Next failover delay",
            "Received replication offset",
            "All master replication stream",
            "Currently unable to failover: Waiting",
            "Cluster is currently down: At least one",
            "Connection with replica client id",
            "Connection with slave client id",
            "Diskless rdb transfer, done",
            "Failover target",
            "Background SLOT MIGRATION transfer terminated by signal 10",
            "Master did not respond to command during SYNC",
            "Failed to read response from the server",
            "Error reply to PING from",
            "Error condition on socket for SYNC: Connection reset",
            "Removing the pid file",
            "DB saved on disk");

    private static final int MAX_RECENT = 256;

    /** By their messages. During an outage a server writes the same few again and again, and a pattern takes longer than the rest of a line. */
    private final Map<String, Remark> recent = new HashMap<>();

    /**
     * Parses a log line; empty if it is routine.
     *
     * @param number of the line in its file
     */
    Optional<Remark> read(LogLine line, String file, long number) {
        String message = line.message();
        if (message.isEmpty()) {
            return Optional.empty();
        }
        for (Beginning beginning : BY_FIRST_LETTER.getOrDefault(message.charAt(0), List.of())) {
            if (message.startsWith(beginning.text())) {
                Optional<Remark> remark = parse(beginning, line, file, number);
                if (remark.isPresent()) {
                    return remark;
                }
            }
        }
        if (!line.isWarning() || isRoutineWarning(message)) {
            return Optional.empty();
        }
        // the server itself takes a short write for a full disk (aof.c, flushAppendOnlyFile)
        boolean isDiskFull = message.startsWith("Short write while writing to the AOF")
                || message.contains("No space left on device")
                || message.contains("Disk quota exceeded");
        RemarkKind kind = isDiskFull ? RemarkKind.DISK_FULL : RemarkKind.NOT_UNDERSTOOD;
        return Optional.of(
                new Remark(line.role(), line.micros(), kind, "", "", 0, new LogQuote(file, number, message)));
    }

    private Optional<Remark> parse(Beginning beginning, LogLine line, String file, long number) {
        Remark known = recent.get(line.message());
        if (known != null) {
            return Optional.of(new Remark(
                    line.role(),
                    line.micros(),
                    known.kind(),
                    known.subject(),
                    known.other(),
                    known.number(),
                    new LogQuote(file, number, known.quote().text())));
        }
        if (recent.size() == MAX_RECENT) {
            recent.clear();
        }
        Optional<Remark> parsed = beginning.kind().parse(line, beginning.text().length(), file, number);
        parsed.ifPresent(remark -> recent.put(line.message(), remark));
        return parsed;
    }

    private static boolean isRoutineWarning(String message) {
        boolean isSentinelVote = message.startsWith(" voted for ", NodeId.LENGTH);
        return isSentinelVote || ROUTINE.stream().anyMatch(message::startsWith);
    }
}
