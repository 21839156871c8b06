package org.clusterarium.model.serverlog;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Parses server log lines: {@code <pid>:<role> <time> <level> <message>}, or {@code logfmt} of Valkey. A line may have a prefix from journald, syslog, Docker or
 * kubectl. Not thread-safe.
 */
final class LogLineReader {
    private static final String ROLES = "MSXC";
    /** Local time of a server differs from universal time by a multiple of this. */
    private static final long ZONE_MICROS = 900_000_000L;

    private static final int LONGEST_PREFIX = 400;
    private static final int MAX_PLACES = 10_000;
    private static final String MESSAGE = " message=\"";

    private final TimestampParser time = new TimestampParser();
    private final Map<String, String> places = new HashMap<>();

    /** Parses a line; empty if it is not a server log line. */
    Optional<LogLine> read(String line) {
        int limit = Math.min(line.length(), LONGEST_PREFIX);
        for (int colon = line.indexOf(':'); colon > 0 && colon < limit; colon = line.indexOf(':', colon + 1)) {
            if (isDigit(line, colon - 1)
                    && colon + 3 < line.length()
                    && ROLES.indexOf(line.charAt(colon + 1)) >= 0
                    && line.charAt(colon + 2) == ' '
                    && time.read(line, colon + 3)) {
                return Optional.of(parsePlain(line, colon));
            }
        }
        int logfmt = line.indexOf("pid=");
        return logfmt >= 0 && logfmt < limit ? parseLogfmt(line, logfmt) : Optional.empty();
    }

    private LogLine parsePlain(String line, int colon) {
        int start = colon;
        while (isDigit(line, start - 1)) {
            start--;
        }
        // a space, the level and a space
        String message = line.substring(Math.min(line.length(), time.end() + 3));
        return line(line, start, (int) number(line, start, colon), line.charAt(colon + 1), message);
    }

    private Optional<LogLine> parseLogfmt(String line, int start) {
        int role = line.indexOf(" role=", start);
        int written = line.indexOf(" timestamp=\"", start);
        int message = line.indexOf(MESSAGE, start);
        if (role < 0 || written < role || message < written || !time.read(line, written + 12)) {
            return Optional.empty();
        }
        int end = Math.max(message + MESSAGE.length(), line.lastIndexOf('"'));
        char letter = switch (line.substring(role + 6, Math.min(line.length(), role + 9))) {
            case "pri" -> 'M';
            case "rep" -> 'S';
            case "sen" -> 'X';
            default -> 'C';
        };
        String text = line.substring(message + MESSAGE.length(), end);
        return Optional.of(line(line, start, (int) number(line, start + 4, role), letter, text));
    }

    private LogLine line(String line, int start, int process, char role, String message) {
        long micros = time.micros();
        boolean isUniversal = time.isUniversal();
        String place = "";
        if (start > 0) {
            int collected = collectedAt(line, start);
            if (collected < start && time.read(line, collected) && time.isUniversal()) {
                place = place(line.substring(0, collected) + line.substring(time.end(), start));
                if (!isUniversal) {
                    micros -= Math.round((micros - time.micros()) / (double) ZONE_MICROS) * ZONE_MICROS;
                    isUniversal = true;
                }
            } else {
                place = place(line.substring(0, start));
            }
        }
        return new LogLine(place, process, role, micros, isUniversal, message);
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

    private String place(String prefix) {
        if (places.size() > MAX_PLACES) {
            places.clear();
        }
        return places.computeIfAbsent(prefix, LogLineReader::names);
    }

    /** Reduces a prefix to its host or container names by removing the syslog time, the stream and the process id. */
    private static String names(String prefix) {
        return prefix.replaceAll("\\b[A-Z][a-z]{2} +\\d{1,2} \\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?\\b", " ")
                .replaceAll("\\S+\\[\\d+]:", " ")
                .replaceAll("\\b(?:stdout|stderr) [FP]\\b", " ")
                .replaceAll("[\\[\\]|]", " ")
                .strip()
                .replaceAll("\\s+", " ");
    }

    private static long number(String line, int from, int to) {
        long value = 0;
        for (int i = from; i < to && isDigit(line, i); i++) {
            value = value * 10 + line.charAt(i) - '0';
        }
        return value;
    }

    private static boolean isDigit(String line, int index) {
        return index >= 0 && line.charAt(index) >= '0' && line.charAt(index) <= '9';
    }
}
