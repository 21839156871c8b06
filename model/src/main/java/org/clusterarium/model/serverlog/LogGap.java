package org.clusterarium.model.serverlog;

import java.util.List;

/** Information that is missing from the logs, or had to be corrected. Servers are named by address, or by file where the address is unknown. */
public sealed interface LogGap {
    /** A file or folder that was named does not exist. */
    record FileMissing(String file) implements LogGap {}

    /** @param reason in the words of the operating system */
    record FileUnreadable(String file, String reason) implements LogGap {}

    /** A compressed file is damaged or ends too early. Its lines up to there were read. */
    record FileDamaged(String file) implements LogGap {}

    /** This is the first line of a file that is too long to be one of a log. Such lines are left out. */
    record LineTooLong(String file, long line) implements LogGap {}

    /** A file has no line that a server wrote. */
    record FileForeign(String file) implements LogGap {}

    /** A file has the logs of several servers with the same process id, and no names. Only their times tell them apart. */
    record ServersUnnamed(String file) implements LogGap {}

    /** This line of CLUSTER NODES lacks fields, as after wrapping. Such lines are left out. */
    record NodeLineBroken(LogQuote line) implements LogGap {}

    /** These nodes are mentioned, but their logs are missing: what only they know stays unknown. */
    record NoLog(List<String> servers) implements LogGap {
        public NoLog {
            servers = List.copyOf(servers);
        }
    }

    /** This number of warnings have no known meaning, and may show more than the story tells. */
    record NotUnderstood(long count, LogQuote first) implements LogGap {}

    /** This node alone called the cluster down in this line, and no other missed it. That and its shutdown count as a removal. */
    record RemovalAssumed(String server, LogQuote line) implements LogGap {}

    /** Some lines have no year. They got the year of their file. */
    record YearAssumed() implements LogGap {}

    /** The files do not show which nodes own which slots. */
    record NoSlots() implements LogGap {}

    /** Times of these servers were read in a zone that their logs do not confirm. */
    record ZoneAssumed(List<String> servers) implements LogGap {
        public ZoneAssumed {
            servers = List.copyOf(servers);
        }
    }

    /** The clock of a server differed from the others, and was corrected. Negative if it was behind. */
    record ClockAhead(String server, long micros) implements LogGap {}

    /** The clocks of these servers could not be compared with others: they share no message. */
    record ClockUnknown(List<String> servers) implements LogGap {
        public ClockUnknown {
            servers = List.copyOf(servers);
        }
    }
}
