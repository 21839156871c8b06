package org.clusterarium.model.serverlog;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses server log lines: {@code <pid>:<role> <time> <level> <message>}, {@code [<pid>] <time> …} of the Windows ports, {@code logfmt} and {@code json} of Valkey,
 * and what a server gives to syslog. A line may have a prefix from journald, syslog, Docker, kubectl or another collector. Not thread-safe.
 */
final class LogLineReader {
    private static final String ROLES = "MSXC";

    /** Local time of a server differs from universal time by a multiple of this. */
    private static final long ZONE_MICROS = 900_000_000L;

    private static final int MAX_PREFIX = 400;

    /** The names of the fields in one of Valkey's structured formats: the process id, the role, the time, the level of a warning, and the message. */
    private record Fields(String process, String role, String time, String warning, String message) {}

    private static final List<Fields> STRUCTURED = List.of(
            new Fields("pid=", " role=", " timestamp=\"", " level=warning", " message=\""),
            new Fields("{\"pid\":", ",\"role\":\"", ",\"timestamp\":\"", ",\"level\":\"warning", ",\"message\":\""));

    /** Matches what follows the time in a syslog line: host, program, process id and message, as RFC 3164 or RFC 5424 orders them. */
    private static final Pattern SYSLOG = Pattern.compile(
            " (\\S+) ([^\\s\\[]*(?i:redis|valkey|sentinel)[^\\s\\[]*)(?:\\[(\\d{1,9})]:| (\\d{1,9}) - -) +(.*)");

    private static final Pattern SYSLOG_PRIORITY = Pattern.compile("<\\d{1,3}>(?:1 )?");

    /** Syslog files do not keep the level of a message. */
    private static final Pattern SOUNDS_BAD = Pattern.compile("(?i)error|fail|unable|can't|cannot|denied|no space");

    private final TimestampParser time;
    private final LinePrefix prefixes = new LinePrefix();

    /** @param writtenMicros when the file was last written; it gives the year to times that have none */
    LogLineReader(long writtenMicros) {
        time = new TimestampParser(writtenMicros);
    }

    /** Whether a line so far had no year. */
    boolean hasGuessedYear() {
        return time.hasGuessedYear();
    }

    /** Parses a line; empty if it is not a server log line. */
    Optional<LogLine> read(String line) {
        int limit = Math.min(line.length(), MAX_PREFIX);
        for (int colon = line.indexOf(':'); colon > 0 && colon < limit; colon = line.indexOf(':', colon + 1)) {
            if (isDigit(line, colon - 1)
                    && colon + 3 < line.length()
                    && ROLES.indexOf(line.charAt(colon + 1)) >= 0
                    && line.charAt(colon + 2) == ' '
                    && time.read(line, colon + 3)) {
                return Optional.of(parsePlain(line, colon, line.charAt(colon + 1)));
            }
        }
        for (int bracket = line.indexOf("] ");
                bracket > 0 && bracket < limit;
                bracket = line.indexOf("] ", bracket + 1)) {
            if (isDigit(line, bracket - 1) && time.read(line, bracket + 2) && hasLevel(line, time.end())) {
                return Optional.of(parsePlain(line, bracket, LogLine.NO_ROLE));
            }
        }
        for (Fields fields : STRUCTURED) {
            int start = line.indexOf(fields.process());
            Optional<LogLine> parsed =
                    start >= 0 && start < limit ? parseStructured(line, start, fields) : Optional.empty();
            if (parsed.isPresent()) {
                return parsed;
            }
        }
        return parseSyslog(line);
    }

    private static boolean hasLevel(String line, int timeEnd) {
        return line.startsWith(" # ", timeEnd) || line.startsWith(" * ", timeEnd) || line.startsWith(" - ", timeEnd);
    }

    /** @param processEnd the index after the process id */
    private LogLine parsePlain(String line, int processEnd, char role) {
        int start = processEnd;
        while (isDigit(line, start - 1)) {
            start--;
        }
        boolean isWarning = line.startsWith(" #", time.end());
        // a space, the level and a space
        String message = line.substring(Math.min(line.length(), time.end() + 3));
        return afterPrefix(
                line,
                start,
                new LogLine("", number(line, start), role, time.micros(), time.isUniversal(), isWarning, message));
    }

    private Optional<LogLine> parseStructured(String line, int start, Fields fields) {
        int role = line.indexOf(fields.role(), start);
        int written = line.indexOf(fields.time(), start);
        int message = line.indexOf(fields.message(), start);
        if (role < 0
                || written < role
                || message < written
                || !time.read(line, written + fields.time().length())) {
            return Optional.empty();
        }
        int textStart = message + fields.message().length();
        int roleStart = role + fields.role().length();
        char letter = switch (line.substring(roleStart, roleStart + 3)) {
            case "pri" -> 'M';
            case "rep" -> 'S';
            case "sen" -> 'X';
            default -> 'C';
        };
        String text = line.substring(textStart, Math.max(textStart, line.lastIndexOf('"')));
        boolean isWarning = line.lastIndexOf(fields.warning(), message) >= 0;
        int process = number(line, start + fields.process().length());
        return Optional.of(afterPrefix(
                line, start, new LogLine("", process, letter, time.micros(), time.isUniversal(), isWarning, text)));
    }

    private Optional<LogLine> parseSyslog(String line) {
        Matcher priority = SYSLOG_PRIORITY.matcher(line);
        if (!time.read(line, priority.lookingAt() ? priority.end() : 0) || time.end() > line.length()) {
            return Optional.empty();
        }
        Matcher parts = SYSLOG.matcher(line).region(time.end(), line.length());
        if (!parts.matches()) {
            return Optional.empty();
        }
        int process = Integer.parseInt(parts.group(3) == null ? parts.group(4) : parts.group(3));
        String message = parts.group(5);
        return Optional.of(new LogLine(
                parts.group(1),
                process,
                LogLine.NO_ROLE,
                time.micros(),
                time.isUniversal(),
                SOUNDS_BAD.matcher(message).find(),
                message));
    }

    /** Adds what the text before {@code start} tells: the place, and the time zone if a collector has written universal time. */
    private LogLine afterPrefix(String line, int start, LogLine bare) {
        if (start == 0) {
            return bare;
        }
        String prefix = line.substring(0, start);
        long micros = bare.micros();
        int collected = collectedAt(line, start);
        boolean isCollected =
                collected < start && time.read(line, collected) && time.isUniversal() && time.end() <= start;
        if (isCollected) {
            prefix = line.substring(0, collected) + line.substring(time.end(), start);
            micros -= bare.isUniversal() ? 0 : inWholeZones(micros - time.micros());
        }
        return new LogLine(
                prefixes.names(prefix),
                bare.process(),
                bare.role(),
                micros,
                bare.isUniversal() || isCollected,
                bare.isWarning(),
                bare.message());
    }

    /** Of the difference between two stamps of one line, the part that comes from their time zones. */
    static long inWholeZones(long micros) {
        return Math.round(micros / (double) ZONE_MICROS) * ZONE_MICROS;
    }

    /** The index of a log collector's timestamp, such as {@code 2026-12-22T17:06:03Z}, in the prefix; {@code end} if there is none. */
    private static int collectedAt(String line, int end) {
        for (int at = 0; at < end; at = line.indexOf(' ', at) + 1) {
            if (isDigit(line, at) && at + 10 < end && line.charAt(at + 10) == 'T') {
                return at;
            }
            if (line.indexOf(' ', at) < 0) {
                return end;
            }
        }
        return end;
    }

    private static int number(String line, int from) {
        int value = 0;
        for (int i = from; isDigit(line, i); i++) {
            value = value * 10 + line.charAt(i) - '0';
        }
        return value;
    }

    private static boolean isDigit(String line, int index) {
        return index >= 0 && index < line.length() && line.charAt(index) >= '0' && line.charAt(index) <= '9';
    }
}
