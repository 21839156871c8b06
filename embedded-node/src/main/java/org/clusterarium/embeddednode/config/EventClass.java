package org.clusterarium.embeddednode.config;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The letters of {@code notify-keyspace-events}, in the order in which CONFIG GET shows them. */
public enum EventClass {
    GENERIC('g'),
    STRING('$'),
    LIST('l'),
    SET('s'),
    HASH('h'),
    SORTED_SET('z'),
    EXPIRED('x'),
    EVICTED('e'),
    STREAM('t'),
    MODULE('d'),
    NEW('n'),
    KEYSPACE('K'),
    KEYEVENT('E'),
    KEY_MISS('m');

    /** The letters that the alias {@code A} stands for. */
    private static final String ALL = "g$lshzxetd";

    private final char letter;

    EventClass(char letter) {
        this.letter = letter;
    }

    /** Whether a value of {@code notify-keyspace-events} includes this class. */
    public boolean isIn(String letters) {
        return letters.indexOf(letter) >= 0 || (letters.indexOf('A') >= 0 && ALL.indexOf(letter) >= 0);
    }

    /** Parses and normalizes the value of {@code notify-keyspace-events}. */
    static final class Letters extends DirectiveType<String> {
        @Override
        String parse(List<String> arguments, @Nullable String earlier) throws ConfigException {
            String given = arguments.get(0);
            if (!given.matches("[A" + ALL + "nKEm]*")) {
                throw new ConfigException("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
            }
            StringBuilder letters = new StringBuilder();
            Arrays.stream(values()).filter(kind -> kind.isIn(given)).forEach(kind -> letters.append(kind.letter));
            return letters.toString().replace(ALL, "A");
        }

        @Override
        String written(String value) {
            return "\"" + value + "\"";
        }
    }
}
