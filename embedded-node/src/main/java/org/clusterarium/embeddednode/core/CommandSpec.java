package org.clusterarium.embeddednode.core;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A row of the command table. {@code CommandList} makes them.
 *
 * @param name lower case; {@code container|sub} for a sub-command, whose arity counts the container's name too
 * @param arity number of arguments including the name; negative: at least that many
 * @param keys where the keys are among the arguments
 * @param doc what COMMAND DOCS returns
 */
public record CommandSpec(String name, int arity, Set<CommandFlag> flags, Keys keys, Doc doc, CommandHandler handler) {
    /**
     * Positions of keys.
     *
     * @param first position of the first key, 0 if none
     * @param last position of the last key, negative counts from the end
     * @param step distance between keys
     * @param finder finds the keys if some have no fixed position; otherwise null
     */
    public record Keys(
            int first, int last, int step, @Nullable KeyFinder finder) {
        public static final Keys NONE = new Keys(0, 0, 0, null);
    }

    /** Finds the keys of one call, e.g. of {@code OBJECT ENCODING key} or {@code MIGRATE … KEYS a b}. */
    @FunctionalInterface
    public interface KeyFinder {
        List<byte[]> keys(byte[][] args);
    }

    /** Documentation: group of the command, version of redis-server that brought it, one sentence. */
    public record Doc(String group, String since, String summary) {}

    public boolean is(CommandFlag flag) {
        return flags.contains(flag);
    }

    /** Returns a copy of the command with other flags. */
    public CommandSpec withFlags(Set<CommandFlag> others) {
        return new CommandSpec(name, arity, others, keys, doc, handler);
    }
}
