package org.clusterarium.embeddednode.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a directive's value is written in redis.conf (the typed configurations of config.c). */
abstract class DirectiveType<T> {
    /** Parses the arguments. {@code earlier} is the value from earlier lines of the same file; null for the first line. */
    abstract T parse(List<String> arguments, @Nullable T earlier) throws ConfigException;

    /** Formats a value as CONFIG GET shows it. */
    String show(T value) {
        return value.toString();
    }

    /** The arguments as CONFIG REWRITE writes them; null to leave the line out. */
    @Nullable
    String written(T value) {
        return show(value);
    }

    /** Whether several arguments are one value. */
    boolean takesSeveral() {
        return false;
    }
}
