package org.clusterarium.embeddednode.core;

import java.util.Locale;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;

/** Log levels of redis-server with the mark each line carries. */
public enum LogLevel {
    DEBUG('.'),
    VERBOSE('-'),
    NOTICE('*'),
    WARNING('#');

    private final char mark;

    LogLevel(char mark) {
        this.mark = mark;
    }

    /** Whether the configured {@code loglevel} includes this level. */
    public boolean isWanted(NodeConfig config) {
        return switch (config.get(Directives.LOGLEVEL).toLowerCase(Locale.ROOT)) {
            case "debug" -> true;
            case "verbose" -> this != DEBUG;
            case "warning" -> this == WARNING;
            default -> this == NOTICE || this == WARNING;
        };
    }

    public char mark() {
        return mark;
    }
}
