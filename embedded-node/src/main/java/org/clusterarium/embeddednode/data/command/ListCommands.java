package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.ListValue;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;

/** Commands on one list (t_list.c). The pops are in {@link PopCommands}. */
final class ListCommands {

    private ListCommands() {}

    static List<CommandSpec> specs() {
        return List.of(
                command("lpush", call -> push(call, true, false)),
                command("rpush", call -> push(call, false, false)),
                command("lpushx", call -> push(call, true, true)),
                command("rpushx", call -> push(call, false, true)),
                command("llen", call -> TypedValues.size(call, ListValue.class)),
                command("lindex", ListCommands::index),
                command("lrange", ListCommands::range),
                command("lset", ListCommands::set),
                command("linsert", ListCommands::insert),
                command("lrem", ListCommands::rem),
                command("ltrim", ListCommands::trim),
                command("lpos", ListCommands::pos));
    }

    private static void push(CommandCall call, boolean left, boolean onlyExisting) {
        byte[][] args = call.args();
        ListValue list = TypedValues.find(call, ListValue.class);
        if (list == null && onlyExisting) {
            call.reply().integer(0);
            return;
        }
        if (list == null) {
            list = TypedValues.create(call, args[1], ValueFactory::list);
        }
        for (int at = 2; at < args.length; at++) {
            list.push(args[at], left);
        }
        call.changed(args.length - 2);
        call.reply().integer(list.size());
    }

    private static void index(CommandCall call) {
        ListValue list = TypedValues.read(call, ListValue.class);
        if (list == null) {
            call.reply().nullBulk();
            return;
        }
        long index = Arguments.integer(call.args()[2]);
        long position = index < 0 ? list.size() + index : index;
        if (position < 0 || position >= list.size()) {
            call.reply().nullBulk();
        } else {
            call.reply().bulk(list.get((int) position));
        }
    }

    private static void range(CommandCall call) {
        long from = Arguments.integer(call.args()[2]);
        long to = Arguments.integer(call.args()[3]);
        ListValue list = TypedValues.read(call, ListValue.class);
        int size = list == null ? 0 : list.size();
        int first = startIndex(from, size);
        int end = exclusiveEndIndex(to, size);
        call.reply().array(Math.max(0, end - first));
        for (int at = first; list != null && at < end; at++) {
            call.reply().bulk(list.get(at));
        }
    }

    private static int startIndex(long from, int size) {
        return (int) Math.min(size, Math.max(0, from < 0 ? size + from : from));
    }

    private static int exclusiveEndIndex(long to, int size) {
        return (int) Math.max(0, Math.min(size, (to < 0 ? size + to : Math.min(to, size)) + 1));
    }

    private static void set(CommandCall call) {
        ListValue list = TypedValues.find(call, ListValue.class);
        if (list == null) {
            throw new CommandError("ERR no such key");
        }
        long index = Arguments.integer(call.args()[2]);
        long position = index < 0 ? list.size() + index : index;
        if (position < 0 || position >= list.size()) {
            throw new CommandError("ERR index out of range");
        }
        list.set((int) position, call.args()[3]);
        call.changed(1);
        call.reply().ok();
    }

    private static void insert(CommandCall call) {
        byte[][] args = call.args();
        boolean after = Arguments.either(args[2], "after", "before");
        ListValue list = TypedValues.find(call, ListValue.class);
        if (list == null) {
            call.reply().integer(0);
            return;
        }
        for (int at = 0; at < list.size(); at++) {
            if (Arrays.equals(list.get(at), args[3])) {
                list.insert(after ? at + 1 : at, args[4]);
                call.changed(1);
                call.reply().integer(list.size());
                return;
            }
        }
        call.reply().integer(-1);
    }

    private static void rem(CommandCall call) {
        long count = Arguments.integer(call.args()[2]);
        ListValue list = TypedValues.find(call, ListValue.class);
        if (list == null) {
            call.reply().integer(0);
            return;
        }
        int max = count == 0 ? Integer.MAX_VALUE : (int) Math.min(Integer.MAX_VALUE, Math.abs(count));
        int removed = list.removeEqual(call.args()[3], count == Long.MIN_VALUE ? Integer.MAX_VALUE : max, count < 0);
        TypedValues.removed(call, call.args()[1], list, removed);
        call.reply().integer(removed);
    }

    private static void trim(CommandCall call) {
        long from = Arguments.integer(call.args()[2]);
        long to = Arguments.integer(call.args()[3]);
        ListValue list = TypedValues.find(call, ListValue.class);
        if (list != null) {
            int first = startIndex(from, list.size());
            int end = exclusiveEndIndex(to, list.size());
            int before = list.size();
            list.keep(first, Math.max(first, end));
            TypedValues.removed(call, call.args()[1], list, before - list.size());
            // Sends the event even if nothing was removed, as Redis does.
            if (before == list.size()) {
                call.db().event(EventClass.LIST, "ltrim", call.args()[1]);
            }
        }
        call.reply().ok();
    }

    private static void pos(CommandCall call) {
        byte[][] args = call.args();
        long rank = 1;
        long count = -1;
        long maxLen = 0;
        for (int at = 3; at < args.length; at += 2) {
            boolean hasValue = at + 1 < args.length;
            if (hasValue && Arguments.is(args[at], "rank")) {
                rank = rank(args[at + 1]);
            } else if (hasValue && Arguments.is(args[at], "count")) {
                count = Arguments.atLeast(args[at + 1], 0, "ERR COUNT can't be negative");
            } else if (hasValue && Arguments.is(args[at], "maxlen")) {
                maxLen = Arguments.atLeast(args[at + 1], 0, "ERR MAXLEN can't be negative");
            } else {
                throw CommandError.syntax();
            }
        }
        ListValue list = TypedValues.read(call, ListValue.class);
        List<Integer> found = list == null ? List.of() : search(list, args[2], new Search(rank, count, maxLen));
        if (count >= 0) {
            call.reply().array(found, position -> call.reply().integer(position));
        } else if (found.isEmpty()) {
            call.reply().nullBulk();
        } else {
            call.reply().integer(found.get(0));
        }
    }

    private static long rank(byte[] argument) {
        long rank = Arguments.integer(argument);
        if (rank == 0) {
            throw new CommandError("ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... "
                    + "or use negative to start from the end of the list");
        }
        return rank;
    }

    /**
     * The options of LPOS.
     *
     * @param rank which match to return first; negative searches from the end
     * @param count the maximum number of matches; 0 for all, -1 for one
     * @param maxLen the maximum number of elements to compare; 0 for all
     */
    private record Search(long rank, long count, long maxLen) {}

    private static List<Integer> search(ListValue list, byte[] element, Search search) {
        List<Integer> found = new ArrayList<>();
        boolean fromEnd = search.rank() < 0;
        long skip = search.rank() == Long.MIN_VALUE ? 0 : Math.abs(search.rank()) - 1;
        long wanted = search.count() < 0 ? 1 : search.count();
        long compared = search.maxLen() == 0 ? list.size() : Math.min(list.size(), search.maxLen());
        for (int at = 0; at < compared; at++) {
            int position = fromEnd ? list.size() - 1 - at : at;
            if (!Arrays.equals(list.get(position), element)) {
                continue;
            }
            if (skip > 0) {
                skip--;
                continue;
            }
            found.add(position);
            if (found.size() == wanted) {
                break;
            }
        }
        return found;
    }
}
