package org.clusterarium.app.logs;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.function.LongConsumer;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogGap;
import org.clusterarium.model.text.InputLimit;

/**
 * Log files of servers, read from disk: plain or compressed, single, in folders or in ZIP files.
 *
 * @param files the files that have at least one line from a server
 * @param complaints the files that are damaged, unreadable or left out
 */
public record LogFiles(List<LogFile> files, List<LogGap> complaints) {
    public LogFiles {
        files = List.copyOf(files);
        complaints = List.copyOf(complaints);
    }

    /**
     * Reads these files, and all files in these folders.
     *
     * @param zone the time zone for servers that do not log theirs
     * @throws InputLimit.ExceededException if they are too many or too large
     */
    public static LogFiles read(List<Path> paths, ZoneId zone) {
        return read(paths, zone, _ -> {});
    }

    /**
     * As {@link #read(List, ZoneId)}.
     *
     * @param progress gets the number of lines that were read so far, on any thread. It ends the reading if it throws
     */
    public static LogFiles read(List<Path> paths, ZoneId zone, LongConsumer progress) {
        return new LogFileReader(zone, progress).read(paths);
    }
}
