package org.clusterarium.embeddednode.config;

import java.util.List;

/**
 * A {@code sentinel …} line of a configuration file.
 *
 * @param number in the file, from 1
 * @param text the whole line
 * @param words the words after {@code sentinel}
 */
public record SentinelLine(int number, String text, List<String> words) {
    /** The fatal configuration error for this line, as redis-server reports it. */
    public ConfigException error(String problem) {
        return ConfigFile.report(number, text, problem);
    }
}
