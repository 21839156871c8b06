package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongBiFunction;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.SetValue;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** SCAN, HSCAN, SSCAN and ZSCAN (scanGenericCommand, db.c). */
final class ScanCommands {
    /** How many empty buckets a call may visit for each element that COUNT asks for. */
    private static final long EMPTY_BUCKETS_PER_ELEMENT = 10;

    private ScanCommands() {}

    static List<CommandSpec> specs() {
        return List.of(
                command("scan", ScanCommands::keys),
                command("hscan", ScanCommands::hash),
                command("sscan", ScanCommands::set),
                command("zscan", ScanCommands::sortedSet));
    }

    private static void keys(CommandCall call) {
        Scan scan = new Scan(call.args(), 1, true);
        Database db = call.db();
        long bucketsLeft = Math.min(Integer.MAX_VALUE, scan.count * EMPTY_BUCKETS_PER_ELEMENT);
        do {
            scan.cursor = db.scan(scan.cursor, entry -> scan.found.add(entry.key()));
        } while (scan.cursor != 0 && --bucketsLeft > 0 && scan.found.size() < scan.count);
        scan.found.removeIf(key -> {
            Entry entry = db.peek(key);
            return entry == null || !scan.matches(entry);
        });
        answer(call.reply(), scan.cursor, scan.found);
    }

    private static void hash(CommandCall call) {
        members(
                call,
                HashValue.class,
                (hash, scan) -> hash.scan(scan.cursor, (field, value) -> {
                    if (scan.matches(field)) {
                        scan.found.add(field);
                        scan.found.add(value);
                    }
                }));
    }

    private static void set(CommandCall call) {
        members(
                call,
                SetValue.class,
                (set, scan) -> set.scan(scan.cursor, member -> {
                    if (scan.matches(member)) {
                        scan.found.add(member);
                    }
                }));
    }

    private static void sortedSet(CommandCall call) {
        members(
                call,
                SortedSetValue.class,
                (set, scan) -> set.scan(scan.cursor, member -> {
                    if (scan.matches(member.key())) {
                        scan.found.add(member.key());
                        scan.found.add(Arguments.bytes(set.storedText(member, call.reply()::text)));
                    }
                }));
    }

    /**
     * Runs HSCAN, SSCAN or ZSCAN.
     *
     * @param step visits one bucket of the value and returns the next cursor
     */
    private static <T extends Value> void members(CommandCall call, Class<T> type, ToLongBiFunction<T, Scan> step) {
        Scan.cursor(call.args()[2]); // a bad cursor is refused before the key is looked up, bad options after it
        T value = TypedValues.read(call, type);
        if (value == null) {
            answer(call.reply(), 0, List.of());
            return;
        }
        Scan scan = new Scan(call.args(), 2, false);
        long bucketsLeft = scan.count * EMPTY_BUCKETS_PER_ELEMENT;
        do {
            scan.cursor = step.applyAsLong(value, scan);
        } while (scan.cursor != 0 && bucketsLeft-- > 0 && scan.found.size() < scan.count);
        answer(call.reply(), scan.cursor, scan.found);
    }

    private static void answer(ReplyWriter reply, long cursor, List<byte[]> found) {
        reply.array(2);
        reply.bulk(Long.toUnsignedString(cursor));
        reply.array(found, reply::bulk);
    }

    /** The arguments of one scan call, {@code cursor [MATCH pattern] [COUNT n] [TYPE t]}, and its results. */
    private static final class Scan {
        private static final int DEFAULT_COUNT = 10;

        long cursor;
        final List<byte[]> found = new ArrayList<>();
        int count = DEFAULT_COUNT;
        private @Nullable Glob pattern;
        private @Nullable String type;

        /** Reads the cursor at that place and the options after it; TYPE only where keys are scanned. */
        Scan(byte[][] args, int cursorAt, boolean ofKeys) {
            cursor = cursor(args[cursorAt]);
            for (int at = cursorAt + 1; at < args.length; at += 2) {
                if (at + 1 == args.length) {
                    throw CommandError.syntax();
                }
                parseOption(args[at], args[at + 1], ofKeys);
            }
        }

        /** A cursor as strtoul reads it: with a sign or empty too; anything else is an error reply. */
        static long cursor(byte[] argument) {
            String text = Arguments.text(argument);
            boolean negative = text.startsWith("-");
            try {
                if (text.isEmpty()) {
                    return 0;
                }
                long number = Long.parseUnsignedLong(negative ? text.substring(1) : text);
                return negative ? -number : number;
            } catch (NumberFormatException e) {
                throw new CommandError("ERR invalid cursor");
            }
        }

        private void parseOption(byte[] word, byte[] value, boolean ofKeys) {
            if (Arguments.is(word, "count")) {
                long wanted = Arguments.integer(value);
                if (wanted < 1) {
                    throw CommandError.syntax();
                }
                count = (int) Math.min(Integer.MAX_VALUE, wanted);
            } else if (Arguments.is(word, "match")) {
                pattern = new Glob(value);
            } else if (ofKeys && Arguments.is(word, "type")) {
                type = Arguments.lowerCase(value);
            } else {
                throw CommandError.syntax();
            }
        }

        boolean matches(byte[] name) {
            return pattern == null || pattern.matchesAll() || pattern.matches(name);
        }

        boolean matches(Entry entry) {
            return matches(entry.key())
                    && (type == null || type.equals(entry.value().type().wireName()));
        }
    }
}
