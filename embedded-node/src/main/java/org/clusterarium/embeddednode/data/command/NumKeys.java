package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandError.refuseIf;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandSpec;

/** Finds the keys of commands of the form {@code numkeys key [key …]} (genericGetKeys, db.c). */
public final class NumKeys {
    private NumKeys() {}

    /** A key finder for commands that have numkeys at the given index. */
    public static CommandSpec.KeyFinder at(int index) {
        return args -> new ArrayList<>(found(args, index));
    }

    /** Finds the keys after a count, and the destination key in the first argument. It finds none if the count is invalid. */
    static CommandSpec.KeyFinder withDestination(int index) {
        return args -> {
            List<byte[]> found = found(args, index);
            List<byte[]> keys = new ArrayList<>();
            if (!found.isEmpty()) {
                keys.add(args[1]);
                keys.addAll(found);
            }
            return keys;
        };
    }

    private static List<byte[]> found(byte[][] args, int index) {
        long count = index < args.length ? Arguments.integerOr(args[index], 0) : 0;
        return count < 1 || count > args.length - index - 1
                ? List.of()
                : Arrays.asList(args).subList(index + 1, index + 1 + (int) count);
    }

    /** The keys after numkeys, which must be at least 1. Fails with the given error if numkeys exceeds the remaining arguments. */
    static List<byte[]> read(byte[][] args, int index, String tooMany) {
        long count = Arguments.atLeast(args[index], 1, "ERR numkeys should be greater than 0");
        refuseIf(count > args.length - index - 1, tooMany);
        return found(args, index);
    }
}
