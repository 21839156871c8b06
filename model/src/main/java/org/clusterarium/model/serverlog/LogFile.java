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
import org.clusterarium.model.text.PastedLine;

/**
 * What one file holds: the logs of one or more servers, or the answer of CLUSTER NODES, which is also the content of {@code nodes.conf}. Lines are added in the order of the file. Not
 * thread-safe.
 */
public final class LogFile {
    /** What rotation and compression add to a name. */
    private static final Pattern ROTATED = Pattern.compile("(?:[-.]\\d+|\\.gz)++$");

    /** A signal handler writes a line of its own kind, whose time has no fraction of a second. */
    private static final Pattern SIGNAL = Pattern.compile("signal-handler[ \\]]+\\(\\d+\\) (.*)");

    /** A server that shows its logo names its port only there. */
    private static final Pattern LOGO_PORT = Pattern.compile("[|'] +Port: (\\d{1,5})$");

    /** "tail" names each file before its lines. */
    private static final Pattern SECTION = Pattern.compile("==> (?:.*[/\\\\])?([^/\\\\]+) <==");

    /** A time zone changes its offset only at a full quarter of an hour. */
    private static final long OFFSET_PERIOD_SECONDS = 900;

    /** Servers cut their messages at 1,024 bytes. Only CLUSTER NODES has lines that are much longer. */
    private static final int LONGEST_SERVER_LINE = 8_192;

    private final String name;
    private String nameWithoutRotation;
    private final ZoneId zone;
    private final LogLineReader reader;
    private final RemarkReader messages = new RemarkReader();
    private final Map<Source, ProcessParts> processes = new LinkedHashMap<>();
    private final NodeLines nodes = new NodeLines();
    private final OomKills kills;
    /** The server process that wrote last on each host or in each container. Lines of its child processes are added to it. */
    private final Map<String, Parent> parents = new HashMap<>();

    /** A message without a usable time. It gets the time and the process of the next line of a server. */
    private Optional<LogQuote> pending = Optional.empty();

    private long lines;
    private long serverLines;
    private long remarks;
    private long offsetPeriod = Long.MIN_VALUE;
    private long offsetMicros;

    /** Identifies a process in the logs by file, host or container, and process id. */
    record Source(String file, String place, int process) {}

    private record Parent(ProcessParts parts, Process part) {}

    /** The relevant log lines of one process. */
    static final class Process {
        Source source;
        final List<Remark> remarks = new ArrayList<>();
        private final Retries retries = new Retries(remarks);
        long fromMicros = Long.MAX_VALUE;
        long toMicros = Long.MIN_VALUE;
        /** {@code M}, {@code S} or {@code X}, as in the first line; a space while it is unknown. */
        char firstRole = ' ';

        boolean isUniversal = true;

        /** The line that was added last, as it stands in the file, and its time. */
        String lastText = "";

        long lastMicros;
        private final long firstMicros;
        private char latestRole = LogLine.NO_ROLE;

        Process(Source source, long firstMicros) {
            this.source = source;
            this.firstMicros = firstMicros;
        }

        /** Whether this moment is earlier than lines that came before, in a log that runs forward. Some tools print the newest line first. */
        boolean stepsBack(long micros) {
            return toMicros > firstMicros && micros < toMicros;
        }

        boolean isSentinel() {
            return firstRole == 'X' || remarks.stream().anyMatch(one -> one.kind() == RemarkKind.EVENT);
        }

        /** The port that it named at its start; 0 if the log lacks that. */
        int port() {
            return Remark.portIn(remarks);
        }

        /** Adds what another program has logged about its end. */
        void end(RemarkKind kind, long micros, LogQuote quote) {
            toMicros = Math.max(toMicros, micros);
            remarks.add(new Remark(latestRole, toMicros, kind, "", "", 0, quote));
        }

        private void add(LogLine line, long micros, String text) {
            if (line.role() != 'C' && (micros < fromMicros || firstRole == ' ')) {
                firstRole = line.role();
            }
            if (line.role() != 'C' && micros >= toMicros) {
                latestRole = line.role();
            }
            lastText = text;
            lastMicros = micros;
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
        kills = new OomKills(written.toEpochMilli() * 1_000);
    }

    public void add(String written) {
        lines++;
        String line = PastedLine.bare(written).replace('\u00a0', ' ');
        if (line.length() > LONGEST_SERVER_LINE) {
            nodes.read(line, name, lines);
            return;
        }
        Optional<LogLine> found = reader.read(line);
        // treat the line of a signal handler as one without a time, even if syslog has added one
        if (found.isPresent() && found.get().role() == LogLine.NO_ROLE && line.contains("signal-handler")) {
            found = Optional.empty();
        }
        if (found.isPresent()) {
            serverLines++;
            Optional<Remark> remark = messages.read(found.get(), name, lines);
            boolean isOfChild = found.get().role() == 'C' && mayBeChild(found.get(), remark);
            if (pending.isPresent() && !isOfChild) {
                addPending(pending.get(), found.get(), line);
            }
            add(found.get(), remark, line);

        } else if (line.contains("signal-handler") || line.contains(" Port: ")) {
            keepPending(line);
        } else if (line.contains("==> ")) {
            SECTION.matcher(line).results().findFirst().ifPresent(section -> {
                nameWithoutRotation = ROTATED.matcher(section.group(1)).replaceFirst("");
                parents.clear();
            });
        } else {
            nodes.read(line, name, lines);
            kills.read(line, name, lines);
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

    private void addPending(LogQuote quote, LogLine next, String text) {
        pending = Optional.empty();
        LogLine timed = new LogLine(
                next.place(), next.process(), next.role(), next.micros(), next.isUniversal(), false, quote.text());
        add(timed, messages.read(timed, name, quote.line()), text);
    }

    private void add(LogLine line, Optional<Remark> remark, String text) {
        // Skip irrelevant lines of children, and irrelevant WARNING lines.
        // Valkey writes those about system settings with the id of a process that only starts it.
        if (remark.isEmpty() && (line.role() == 'C' || line.message().startsWith("WARNING"))) {
            return;
        }
        long micros = line.isUniversal() ? line.micros() : universal(line.micros());
        Parent parent = parents.get(line.place());
        boolean isParent = parent != null && parent.parts().process() == line.process();
        if (parent == null || isParent || !mayBeChild(line, remark)) {
            ProcessParts parts = parent != null && isParent
                    ? parent.parts()
                    : processes.computeIfAbsent(
                            new Source(nameWithoutRotation, line.place(), line.process()), ProcessParts::new);
            Process part = parts.partOf(
                    line, micros, remark.isPresent() && remark.get().kind() == RemarkKind.STARTING);
            if (parent == null || parent.part() != part) {
                parent = new Parent(parts, part);
                parents.put(line.place(), parent);
            }
        }
        Process process = parent.part();
        process.add(line, micros, text);
        if (remark.isPresent()) {
            int before = process.remarks.size();
            process.retries.add(remark.get().at(micros));
            remarks += process.remarks.size() - before;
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

    /** How many lines it holds in memory: those about events, or one for each process if that is more. */
    public long keptLines() {
        return Math.max(remarks, processes.size());
    }

    /** Whether the file has neither server log lines nor CLUSTER NODES lines. */
    public boolean isForeign() {
        return serverLines == 0 && nodes.isEmpty();
    }

    /** Whether the year of some lines was taken from the date of the file. */
    boolean hasGuessedYear() {
        return reader.hasGuessedYear();
    }

    /** The processes, once all lines are added. Servers that nothing in the file tells apart get a number behind its name. */
    List<Process> processes() {
        List<Process> all = new ArrayList<>();
        for (ProcessParts parts : processes.values()) {
            boolean areSeveral = parts.areSeveralServers();
            for (Process part : parts.parts()) {
                all.add(part);
                if (areSeveral) {
                    part.source = parts.numbered(all.size());
                }
            }
        }
        kills.moveTo(all);
        return all;
    }

    /** What is uncertain about the content of this file. */
    List<LogGap> gaps() {
        List<LogGap> gaps = new ArrayList<>();
        if (processes.values().stream().anyMatch(ProcessParts::areSeveralServers)) {
            gaps.add(new LogGap.ServersUnnamed(name));
        }
        nodes.firstBroken().ifPresent(line -> gaps.add(new LogGap.NodeLineBroken(line)));
        return gaps;
    }

    /** Lines of CLUSTER NODES. */
    String nodes() {
        return nodes.reply();
    }
}
