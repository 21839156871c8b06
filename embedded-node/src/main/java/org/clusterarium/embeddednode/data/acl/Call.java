package org.clusterarium.embeddednode.data.acl;

import java.util.List;
import java.util.Set;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.KeyAccess;

/** A call to be judged: the command and its keys. Its channels are the arguments from 1 to {@code lastChannel}. */
record Call(Command command, byte[][] args, List<byte[]> keys, int lastChannel) {
    private static final Set<String> SUBSCRIBING = Set.of("subscribe", "psubscribe", "ssubscribe");
    private static final Set<String> PUBLISHING = Set.of("publish", "spublish");

    static Call of(Command command, byte[][] args) {
        String name = command.spec().name();
        List<byte[]> keys = command.namesKeys() ? command.keys(args) : List.of();
        int last = SUBSCRIBING.contains(name) ? args.length - 1 : PUBLISHING.contains(name) ? 1 : 0;
        return new Call(command, args, keys, last);
    }

    /** What the call does to a key, flags of {@link KeyAccess}. */
    int access(int key) {
        return KeyAccess.of(command, args, key);
    }

    /** Whether the channels are patterns to subscribe to. */
    boolean hasPatterns() {
        return command.spec().name().equals("psubscribe");
    }

    /** Whether the first argument, after any subcommand name, equals this word, ignoring case. */
    boolean beginsWith(String argument) {
        int at = command.spec().name().indexOf('|') < 0 ? 1 : 2;
        return at < args.length && argument.equalsIgnoreCase(Arguments.text(args[at]));
    }
}
