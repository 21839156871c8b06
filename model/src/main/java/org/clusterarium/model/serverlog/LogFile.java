package org.clusterarium.model.serverlog;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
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

    /** A signal handler writes a line of its own kind, whose time has no fraction of a second. */
    private static final Pattern SIGNAL = Pattern.compile("signal-handler[ \\]]+\\(\\d+\\) (.*)");

    /** A server that shows its logo names its port only there. */
    private static final Pattern LOGO_PORT = Pattern.compile("[|'] +Port: (\\d{1,5})$");

    /** "tail" names each file before its lines. */
    private static final Pattern SECTION = Pattern.compile("==> (?:.*[/\\\\])?([^/\\\\]+) <==");

    private static final int MAX_NODES = 10_000;

    /** A time zone changes its offset only at a full quarter of an hour. */
    private static final long OFFSET_PERIOD_SECONDS = 900;

    private final String name;
    private String nameWithoutRotation;
    private final ZoneId zone;
    private final LogLineReader reader;
    private final Map<Source, Process> processes = new LinkedHashMap<>();
    private final List<String> nodes = new ArrayList<>();
    /** The server process that wrote last on each host or in each container. Lines of its child processes are added to it. */
    private final Map<String, Process> parents = new HashMap<>();

    /** A message without a usable time. It gets the time and the process of the next line of a server. */
    private Optional<LogQuote> pending = Optional.empty();

    private long lines;
    private long serverLines;
    private long offsetPeriod = Long.MIN_VALUE;
    private long offsetMicros;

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
     * @param written when the file was last written; it gives the year to times that have none
     */
    public LogFile(String name, ZoneId zone, Instant written) {
        this.name = name;
        this.nameWithoutRotation = ROTATED.matcher(name).replaceFirst("");
        this.zone = zone;
        reader = new LogLineReader(written.toEpochMilli() * 1_000);
    }

    public void add(String line) {
        lines++;
        Optional<LogLine> found = reader.read(line);
        // treat the line of a signal handler as one without a time, even if syslog has added one
        if (found.isPresent() && found.get().role() == LogLine.NO_ROLE && line.contains("signal-handler")) {
            found = Optional.empty();
        }
        if (found.isPresent()) {
            serverLines++;
            Optional<Remark> remark = RemarkReader.read(found.get(), name, lines);
            boolean isOfChild = found.get().role() == 'C' && mayBeChild(found.get(), remark);
            if (pending.isPresent() && !isOfChild) {
                addPending(pending.get(), found.get());
            }
            add(found.get(), remark);
        } else if (nodes.size() < MAX_NODES && NODE.matcher(line).matches()) {
            nodes.add(line);
        } else if (line.contains("signal-handler") || line.contains(" Port: ")) {
            keepPending(line);
        } else if (line.contains("==> ")) {
            SECTION.matcher(line).results().findFirst().ifPresent(section -> {
                nameWithoutRotation = ROTATED.matcher(section.group(1)).replaceFirst("");
                parents.clear();
            });
        }
    }

    private void keepPending(String line) {
        Matcher signal = SIGNAL.matcher(line);
        Matcher port = LOGO_PORT.matcher(line);
        if (signal.find()) {
            pending = Optional.of(new LogQuote(name, lines, signal.group(1)));
        } else if (port.find()) {
            pending = Optional.of(new LogQuote(name, lines, "Running mode=unknown, port=" + port.group(1) + "."));
        }
    }

    private void addPending(LogQuote quote, LogLine next) {
        pending = Optional.empty();
        LogLine timed = new LogLine(
                next.place(), next.process(), next.role(), next.micros(), next.isUniversal(), false, quote.text());
        add(timed, RemarkReader.read(timed, name, quote.line()));
    }

    private void add(LogLine line, Optional<Remark> remark) {
        // Skip irrelevant lines of children, and irrelevant WARNING lines.
        // Valkey writes those about system settings with the id of a process that only starts it.
        if (remark.isEmpty() && (line.role() == 'C' || line.message().startsWith("WARNING"))) {
            return;
        }
        Process process = parents.get(line.place());
        boolean isParent = process != null && process.source.process() == line.process();
        if (process == null || !isParent && !mayBeChild(line, remark)) {
            process = processes.computeIfAbsent(
                    new Source(nameWithoutRotation, line.place(), line.process()), Process::new);
            parents.put(line.place(), process);
        }
        long micros = line.isUniversal() ? line.micros() : universal(line.micros());
        process.add(line, micros);
        if (remark.isPresent()) {
            process.remarks.add(remark.get().at(micros));
        }
    }

    /** Whether a process that saves a snapshot may have written the line. Such a child has its own process id, but is no server. */
    private static boolean mayBeChild(LogLine line, Optional<Remark> remark) {
        return (line.role() == 'C' || line.role() == LogLine.NO_ROLE)
                && remark.map(Remark::kind)
                        .filter(kind -> kind != RemarkKind.DISK_FULL
                                && kind != RemarkKind.SAVE_FAILED
                                && kind != RemarkKind.NOT_UNDERSTOOD)
                        .isEmpty();
    }

    private long universal(long localMicros) {
        long period = Math.floorDiv(localMicros, OFFSET_PERIOD_SECONDS * 1_000_000L);
        if (period != offsetPeriod) {
            LocalDateTime local = LocalDateTime.ofEpochSecond(period * OFFSET_PERIOD_SECONDS, 0, ZoneOffset.UTC);
            offsetMicros = zone.getRules().getOffset(local).getTotalSeconds() * 1_000_000L;
            offsetPeriod = period;
        }
        return localMicros - offsetMicros;
    }

    public String name() {
        return name;
    }

    /** Lines of any kind. */
    public long lines() {
        return lines;
    }

    /** Whether the file has neither server log lines nor CLUSTER NODES lines. */
    public boolean isForeign() {
        return serverLines == 0 && nodes.isEmpty();
    }

    /** Whether the year of some lines was taken from the date of the file. */
    boolean hasGuessedYear() {
        return reader.hasGuessedYear();
    }

    List<Process> processes() {
        return List.copyOf(processes.values());
    }

    /** Lines of CLUSTER NODES. */
    String nodes() {
        return String.join("\n", nodes);
    }
}
