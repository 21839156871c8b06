package org.clusterarium.model.parse;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Values of configuration options, as users write them and as CONFIG GET returns them. */
public final class ConfigValue {
    private static final Pattern SIZE = Pattern.compile("([0-9]+)([kmg]?)(b?)");

    private ConfigValue() {}

    /**
     * A size such as {@code 100}, {@code 1k} (1,000) or {@code 1kb} (1,024), as in redis.conf.
     *
     * @return bytes; empty if it is no size, or does not fit 63 bits
     */
    public static OptionalLong bytes(String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return OptionalLong.empty();
        }
        long unit = 1;
        for (int power = size.group(2).isEmpty() ? 0 : "kmg".indexOf(size.group(2)) + 1; power > 0; power--) {
            unit *= size.group(3).isEmpty() ? 1_000 : 1_024;
        }
        try {
            return OptionalLong.of(Math.multiplyExact(Long.parseLong(size.group(1)), unit));
        } catch (NumberFormatException | ArithmeticException tooLarge) {
            return OptionalLong.empty();
        }
    }

    /** Whether two values differ only in blanks and in the units of sizes, or in the case of a keyword such as {@code YES}. */
    public static boolean areSame(String reported, String wanted) {
        return words(reported).equals(words(wanted)) || words(reported).equals(words(wanted.toLowerCase(Locale.ROOT)));
    }

    /** Whether a server that reports this value of an option has taken the wanted one. Servers reorder event classes, and list all classes of clients. */
    public static boolean isSet(String option, String reported, String wanted) {
        return switch (option) {
            case "notify-keyspace-events" -> eventClasses(reported, reported).equals(eventClasses(wanted, reported));
            case "client-output-buffer-limit" -> outputLimits(reported).containsAll(outputLimits(wanted));
            default -> areSame(reported, wanted);
        };
    }

    /** A server reports the alias {@code A} if all its classes are set. Since 6.2 these include {@code d}, the events of modules. */
    private static List<Integer> eventClasses(String letters, String reported) {
        return (reported.contains("A") ? letters.replace("A", "g$lshzxet").replace("d", "") : letters)
                .chars()
                .distinct()
                .sorted()
                .boxed()
                .toList();
    }

    /** Returns four words for each class of clients: its name, the hard limit, the soft limit and its seconds. */
    private static List<List<String>> outputLimits(String value) {
        return Stream.of(value.toLowerCase(Locale.ROOT)
                        .replace("replica", "slave")
                        .split("\\s+(?=normal|slave|pubsub)"))
                .map(ConfigValue::words)
                .toList();
    }

    private static List<String> words(String value) {
        return Stream.of(value.strip().split("\\s+"))
                .map(word -> bytes(word).isPresent() ? Long.toString(bytes(word).getAsLong()) : word)
                .toList();
    }
}
