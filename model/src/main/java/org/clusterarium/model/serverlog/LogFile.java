package org.clusterarium.model.serverlog;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What one file holds: the logs of one or more servers, or the answer of CLUSTER NODES, which is also the content of {@code nodes.conf}. Lines are added one after the other, in any order. Not
 * thread-safe.
 */
public final class LogFile {
    private static final Pattern NODE =
            Pattern.compile("[0-9a-f]{40} \\S+ \\S+ (?:[0-9a-f]{40}|-) \\d+ \\d+ \\d+ \\w+.*");
    /** What rotation and compression add to a name. */
    private static final Pattern ROTATED = Pattern.compile("(?:[-.]\\d+|\\.gz)+$");

    private static final int MAX_NODES = 10_000;

    private final String name;
    private final String unrotated;
    private final ZoneId zone;
    private final LogLineReader reader = new LogLineReader();
    private final Map<Source, Process> processes = new LinkedHashMap<>();
    private final List<String> nodes = new ArrayList<>();
    private long lines;
    private long serverLines;

    /** Identifies a process in the logs by file, host or container, and process id. */
    record Source(String file, String place, int process) {}

    /** The relevant log lines of one process. */
    static final class Process {
        final Source source;
        final List<Remark> remarks = new ArrayList<>();
        long fromMicros = Long.MAX_VALUE;
        long toMicros = Long.MIN_VALUE;
        /** {@code M}, {@code S} or {@code X}, as in the first line; a space while it is unknown. */
        char firstRole = ' ';

        boolean isUniversal = true;

        Process(Source source) {
            this.source = source;
        }

        private void add(LogLine line, long micros) {
            if (line.role() != 'C' && (micros < fromMicros || firstRole == ' ')) {
                firstRole = line.role();
            }
            fromMicros = Math.min(fromMicros, micros);
            toMicros = Math.max(toMicros, micros);
            isUniversal &= line.isUniversal();
        }
    }

    /**
     * Creates an empty log file.
     *
     * @param zone the time zone of servers that do not log theirs
     */
    public LogFile(String name, ZoneId zone) {
        this.name = name;
        this.unrotated = ROTATED.matcher(name).replaceFirst("");
        this.zone = zone;
    }

    public void add(String line) {
        lines++;
        Optional<LogLine> found = reader.read(line);
        if (found.isPresent()) {
            serverLines++;
            add(found.get());
        } else if (nodes.size() < MAX_NODES && NODE.matcher(line).matches()) {
            nodes.add(line);
        }
    }

    private void add(LogLine line) {
        Optional<Remark> remark = RemarkKind.read(line);
        if (line.role() == 'C' && remark.isEmpty()) {
            return;
        }
        Source source = new Source(unrotated, line.place(), line.process());
        Process process = processes.computeIfAbsent(source, Process::new);
        long micros = line.isUniversal() ? line.micros() : universal(line.micros());
        process.add(line, micros);
        remark.ifPresent(one -> process.remarks.add(one.at(micros)));
    }

    private long universal(long localMicros) {
        LocalDateTime local = LocalDateTime.ofEpochSecond(Math.floorDiv(localMicros, 1_000_000L), 0, ZoneOffset.UTC);
        return localMicros - zone.getRules().getOffset(local).getTotalSeconds() * 1_000_000L;
    }

    public String name() {
        return name;
    }

    /** Lines of any kind. */
    public long lines() {
        return lines;
    }

    /** Lines that a server wrote. */
    public long serverLines() {
        return serverLines;
    }

    /** Whether the file has neither server log lines nor CLUSTER NODES lines. */
    public boolean isForeign() {
        return serverLines == 0 && nodes.isEmpty();
    }

    List<Process> processes() {
        return List.copyOf(processes.values());
    }

    /** Lines of CLUSTER NODES. */
    String nodes() {
        return String.join("\n", nodes);
    }
}
