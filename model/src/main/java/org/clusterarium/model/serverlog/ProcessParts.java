package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lines of one file that have the same place and process id. In containers many servers have the same id, and {@code kubectl logs} writes their logs one
 * after the other, without names. Where the next log begins, the time steps back. Not thread-safe.
 */
final class ProcessParts {
    /** Linux keeps the ids up to this one for what starts with the system, or with a container. */
    private static final int HIGHEST_EARLY_ID = 300;

    private final LogFile.Source source;
    private final List<LogFile.Process> parts = new ArrayList<>();
    private LogFile.@Nullable Process server;
    private LogFile.@Nullable Process sentinel;

    ProcessParts(LogFile.Source source) {
        this.source = source;
    }

    int process() {
        return source.process();
    }

    /** The part that this line continues or begins. */
    LogFile.Process partOf(LogLine line, long micros, boolean isStart) {
        boolean isSentinel = line.role() == 'X';
        LogFile.Process part = isSentinel ? sentinel : server;
        // threads write their lines slightly out of order, but none writes before the start
        if (part == null || process() <= HIGHEST_EARLY_ID && part.stepsBack(micros + (isStart ? 0 : Entries.SECOND))) {
            part = new LogFile.Process(source, micros);
            parts.add(part);
            sentinel = isSentinel ? part : sentinel;
            server = isSentinel ? server : part;
        }
        return part;
    }

    /** Whether the parts cannot be of one server. Rotated logs that were joined in the wrong order also step back, but do not overlap. */
    boolean areSeveralServers() {
        List<LogFile.Process> byTime = new ArrayList<>(parts);
        byTime.sort(Comparator.comparingLong(part -> part.fromMicros));
        for (int i = 1; i < byTime.size(); i++) {
            if (byTime.get(i).fromMicros < byTime.get(i - 1).toMicros) {
                return true;
            }
        }
        return server != null && sentinel != null;
    }

    /** The source of a part that is a server of its own. */
    LogFile.Source numbered(int number) {
        return new LogFile.Source(source.file() + "#" + number, source.place(), source.process());
    }

    List<LogFile.Process> parts() {
        return parts;
    }
}
