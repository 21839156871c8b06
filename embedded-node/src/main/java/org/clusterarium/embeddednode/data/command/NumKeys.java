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
    public static CommandSpec.KeyFinder at(int place) {
        return args -> new ArrayList<>(found(args, place));
    }

    /** As {@link #at}, with a key to store the result in as first argument; no keys at all when their number is bad. */
    static CommandSpec.KeyFinder withDestination(int place) {
        return args -> {
            List<byte[]> found = found(args, place);
            List<byte[]> keys = new ArrayList<>();
            if (!found.isEmpty()) {
                keys.add(args[1]);
                keys.addAll(found);
            }
            return keys;
        };
    }

    private static List<byte[]> found(byte[][] args, int place) {
        long count = place < args.length ? Arguments.integerOr(args[place], 0) : 0;
        return count < 1 || count > args.length - place - 1
                ? List.of()
                : Arrays.asList(args).subList(place + 1, place + 1 + (int) count);
    }

    /** The keys after numkeys, which must be at least 1. Fails with the given error if numkeys exceeds the remaining arguments. */
    static List<byte[]> read(byte[][] args, int place, String tooMany) {
        long count = Arguments.atLeast(args[place], 1, "ERR numkeys should be greater than 0");
        refuseIf(count > args.length - place - 1, tooMany);
        return found(args, place);
    }
}
