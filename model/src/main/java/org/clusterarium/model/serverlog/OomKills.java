package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines of a journal or syslog in which the kernel or systemd says that a server was killed for lack of memory. The server itself cannot log that.
 * Not thread-safe.
 */
final class OomKills {
    private static final Pattern HOST = Pattern.compile(" (\\S+) (.*)");

    /** Of {@code mm/oom_kill.c}. */
    private static final Pattern KERNEL = Pattern.compile("Killed process (\\d{1,9}) \\((?:redis|valkey)");

    /** {@code journalctl -u} shows only this line, which names no process. */
    private static final Pattern SYSTEMD =
            Pattern.compile("(?:redis|valkey)\\S*\\.service: Failed with result 'oom-kill'");

    /** @param stamp the time before the line, which may lack zone, year and fraction of a second */
    private record Kill(long stamp, String host, LogQuote quote) {}

    private final TimestampParser time;
    private final List<Kill> kills = new ArrayList<>();

    /** @param writtenMicros when the file was last written */
    OomKills(long writtenMicros) {
        time = new TimestampParser(writtenMicros);
    }

    /** Keeps the line if it may tell of a kill. */
    void read(String line, String file, long number) {
        if ((line.contains("Killed process ") || line.contains("'oom-kill'"))
                && time.read(line, 0)
                && time.end() <= line.length()) {
            Matcher rest = HOST.matcher(line).region(time.end(), line.length());
            if (rest.matches()) {
                kills.add(new Kill(time.micros(), rest.group(1), new LogQuote(file, number, rest.group(2))));
            }
        }
    }

    /** Makes each kill the last remark of its victim. A kill that fits no process, or several, is dropped. */
    void moveTo(List<LogFile.Process> processes) {
        for (Kill kill : kills) {
            List<LogFile.Process> started = processes.stream()
                    .filter(process -> process.source.place().equals(kill.host()) && isNamed(process, kill))
                    .filter(process -> moment(kill, process)
                            .filter(micros -> hasBegun(process, micros))
                            .isPresent())
                    .toList();
            List<LogFile.Process> running = started.stream()
                    .filter(process -> started.stream().noneMatch(other -> succeeds(other, process)))
                    .toList();
            if (running.size() == 1) {
                LogFile.Process victim = running.getFirst();
                moment(kill, victim)
                        .filter(micros -> victim.toMicros < micros + Entries.SECOND)
                        .ifPresent(micros -> victim.end(RemarkKind.OOM_KILLED, micros, kill.quote()));
            }
        }
        kills.clear();
    }

    /** A process that began in the second of the kill is the one that systemd has started in place of the victim. */
    private static boolean hasBegun(LogFile.Process process, long micros) {
        return process.fromMicros < micros;
    }

    private static boolean isNamed(LogFile.Process process, Kill kill) {
        Matcher kernel = KERNEL.matcher(kill.quote().text());
        if (kernel.find()) {
            return process.source.process() == Integer.parseInt(kernel.group(1));
        }
        Matcher unit = SYSTEMD.matcher(kill.quote().text());
        return unit.find() && unit.group().contains("sentinel") == process.isSentinel();
    }

    /** Whether a process is the next start of the same server, and not one beside it. */
    private static boolean succeeds(LogFile.Process later, LogFile.Process earlier) {
        return later.fromMicros > earlier.toMicros
                && later.port() != 0
                && (earlier.port() == 0 || earlier.port() == later.port());
    }

    /** The time of the kill by the clock of a process. Its last line has both the journal's stamp and its own time, which gives zone and year. */
    private Optional<Long> moment(Kill kill, LogFile.Process process) {
        return time.read(process.lastText, 0)
                ? Optional.of(kill.stamp() + LogLineReader.inWholeZones(process.lastMicros - time.micros()))
                : Optional.empty();
    }
}
