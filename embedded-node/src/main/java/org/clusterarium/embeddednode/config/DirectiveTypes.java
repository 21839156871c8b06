package org.clusterarium.embeddednode.config;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.clusterarium.model.parse.ConfigValue;
import org.jspecify.annotations.Nullable;

/** The kinds of values (createBoolConfig, createIntConfig, createEnumConfig, createStringConfig of config.c). */
final class DirectiveTypes {
    private DirectiveTypes() {}

    /** {@code yes} or {@code no}. */
    static final class YesNo extends DirectiveType<Boolean> {
        @Override
        Boolean parse(List<String> arguments, @Nullable Boolean earlier) throws ConfigException {
            String word = arguments.get(0);
            if (!word.equalsIgnoreCase("yes") && !word.equalsIgnoreCase("no")) {
                throw new ConfigException("argument must be 'yes' or 'no'");
            }
            return word.equalsIgnoreCase("yes");
        }

        @Override
        String show(Boolean value) {
            return value ? "yes" : "no";
        }
    }

    /** A decimal number within a range. */
    static final class Number extends DirectiveType<Long> {
        private final long min;
        private final long max;

        Number(long min, long max) {
            this.min = min;
            this.max = max;
        }

        @Override
        Long parse(List<String> arguments, @Nullable Long earlier) throws ConfigException {
            try {
                return inRange(Long.parseLong(arguments.get(0)), min, max);
            } catch (NumberFormatException e) {
                throw new ConfigException("argument couldn't be parsed into an integer");
            }
        }
    }

    private static long inRange(long value, long min, long max) throws ConfigException {
        if (value < min || value > max) {
            throw new ConfigException("argument must be between " + min + " and " + max + " inclusive");
        }
        return value;
    }

    /** Bytes, with units b, k, kb, m, mb, g and gb. */
    static final class Memory extends DirectiveType<Long> {
        private final long min;
        private final long max;

        Memory(long min, long max) {
            this.min = min;
            this.max = max;
        }

        @Override
        Long parse(List<String> arguments, @Nullable Long earlier) throws ConfigException {
            String text = arguments.get(0).toLowerCase(Locale.ROOT);
            OptionalLong bytes = ConfigValue.bytes(text);
            if (bytes.isEmpty()) {
                throw new ConfigException("argument must be a memory value");
            }
            return inRange(bytes.getAsLong(), min, max);
        }

        @Override
        String written(Long value) {
            String[] units = {"gb", "mb", "kb"};
            for (String unit : units) {
                long factor = ConfigValue.bytes("1" + unit).orElseThrow();
                if (value >= factor && value % factor == 0) {
                    return value / factor + unit;
                }
            }
            return Long.toString(value);
        }
    }

    /** One word from a fixed list of choices. */
    static final class Word extends DirectiveType<String> {
        private final List<String> choices;

        Word(List<String> choices) {
            this.choices = choices;
        }

        @Override
        String parse(List<String> arguments, @Nullable String earlier) throws ConfigException {
            String word = arguments.get(0).toLowerCase(Locale.ROOT);
            if (!choices.contains(word)) {
                throw new ConfigException("argument(s) must be one of the following: " + String.join(", ", choices));
            }
            return word;
        }
    }

    /** Any text. */
    static final class Text extends DirectiveType<String> {
        @Override
        String parse(List<String> arguments, @Nullable String earlier) {
            return arguments.get(0);
        }

        @Override
        @Nullable
        String written(String value) {
            return value.isEmpty() ? null : Quoting.quoted(value);
        }
    }

    /** The name of a file in {@code dir}: no path. */
    static final class FileName extends DirectiveType<String> {
        private final String directive;

        FileName(String directive) {
            this.directive = directive;
        }

        @Override
        String parse(List<String> arguments, @Nullable String earlier) throws ConfigException {
            String name = arguments.get(0);
            if (name.indexOf('/') >= 0 || name.indexOf('\\') >= 0) {
                throw new ConfigException(directive + " can't be a path, just a filename");
            }
            if (name.isEmpty()) {
                throw new ConfigException(directive + " can't be empty");
            }
            return name;
        }

        @Override
        String written(String value) {
            return Quoting.quoted(value);
        }
    }

    /** Several words, kept as one text with blanks between. */
    static class Words extends DirectiveType<String> {
        private final int max;

        Words(int max) {
            this.max = max;
        }

        @Override
        String parse(List<String> arguments, @Nullable String earlier) throws ConfigException {
            if (arguments.size() > max) {
                throw new ConfigException("wrong number of arguments");
            }
            return String.join(" ", arguments).trim();
        }

        @Override
        String written(String value) {
            return value.isEmpty() ? "\"\"" : value;
        }

        @Override
        boolean takesSeveral() {
            return true;
        }
    }
}
