package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.CollectionValue;
import org.clusterarium.embeddednode.data.keyspace.ListValue;
import org.clusterarium.embeddednode.data.keyspace.ScoredMember;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.clusterarium.embeddednode.data.keyspace.ValueType;
import org.jspecify.annotations.Nullable;

/** Blocking and non-blocking commands that pop from one end of a list or sorted set (t_list.c, t_zset.c). */
final class PopCommands {
    private static final byte[] LMOVE = Arguments.bytes("LMOVE");
    private static final byte[] RPOPLPUSH = Arguments.bytes("RPOPLPUSH");

    /** An end of a value. Its name is the word in LMOVE, LMPOP and ZMPOP. */
    private enum End {
        LEFT("LPOP"),
        RIGHT("RPOP"),
        MIN("ZPOPMIN"),
        MAX("ZPOPMAX");

        /** What replicas get in place of a pop from several keys. */
        private final String command;

        End(String command) {
            this.command = command;
        }

        ValueType type() {
            return this == LEFT || this == RIGHT ? ValueType.LIST : ValueType.ZSET;
        }

        @Nullable
        CollectionValue find(CommandCall call, byte[] key) {
            return type() == ValueType.LIST
                    ? TypedValues.find(call, key, ListValue.class)
                    : TypedValues.find(call, key, SortedSetValue.class);
        }

        /** The end that a word names; a syntax error for a word that the type does not have. */
        static End of(byte[] word, ValueType type) {
            if (type == ValueType.LIST) {
                return Arguments.either(word, "left", "right") ? LEFT : RIGHT;
            }
            return Arguments.either(word, "min", "max") ? MIN : MAX;
        }
    }

    /** {@code numkeys key [key …] end [COUNT count]}. */
    private record MultiPop(List<byte[]> keys, End end, long count) {
        static MultiPop of(byte[][] args, int index, ValueType type) {
            List<byte[]> keys = NumKeys.read(args, index, "ERR syntax error");
            List<byte[]> rest = Arguments.from(args, index + 1 + keys.size());
            if (rest.isEmpty()) {
                throw CommandError.syntax();
            }
            End end = End.of(rest.get(0), type);
            boolean counted = rest.size() >= 3 && Arguments.is(rest.get(1), "count");
            long count = counted ? Arguments.atLeast(rest.get(2), 1, "ERR count should be greater than 0") : 1;
            if (rest.size() != (counted ? 3 : 1)) {
                throw CommandError.syntax();
            }
            return new MultiPop(keys, end, count);
        }
    }

    private final NodeEnvironment node;
    private final BlockedClients blocked;

    PopCommands(NodeEnvironment node, BlockedClients blocked) {
        this.node = node;
        this.blocked = blocked;
    }

    List<CommandSpec> specs() {
        return List.of(
                command("lpop", call -> popList(call, "lpop", End.LEFT)),
                command("rpop", call -> popList(call, "rpop", End.RIGHT)),
                command("zpopmin", call -> popSortedSet(call, End.MIN)),
                command("zpopmax", call -> popSortedSet(call, End.MAX)),
                command("blpop", call -> blockingPop(call, End.LEFT)),
                command("brpop", call -> blockingPop(call, End.RIGHT)),
                command("bzpopmin", call -> blockingPop(call, End.MIN)),
                command("bzpopmax", call -> blockingPop(call, End.MAX)),
                command("lmpop", NumKeys.at(1), call -> multiPop(call, ValueType.LIST)),
                command("zmpop", NumKeys.at(1), call -> multiPop(call, ValueType.ZSET)),
                command("blmpop", NumKeys.at(2), this::blmpop),
                command("bzmpop", NumKeys.at(2), this::bzmpop),
                command("lmove", call -> call.reply().bulkOrNull(move(call, listEnd(call, 3), listEnd(call, 4)))),
                command("rpoplpush", call -> call.reply().bulkOrNull(move(call, End.RIGHT, End.LEFT))),
                command("blmove", this::blmove),
                command("brpoplpush", this::brpoplpush));
    }

    private static End listEnd(CommandCall call, int at) {
        return End.of(call.args()[at], ValueType.LIST);
    }

    private long timeoutMillis(CommandCall call, int at) {
        return BlockTime.ofSeconds(call.args()[at], node.nowMillis());
    }

    /**
     * Pops {@code count} elements, which must exist, and writes them to the reply.
     *
     * @param nested whether each member of a sorted set is an array with its score
     */
    private static void take(CommandCall call, byte[] key, CollectionValue value, End end, int count, boolean nested) {
        for (int left = count; left > 0; left--) {
            if (value instanceof SortedSetValue set) {
                ScoredMember member = set.at(end == End.MIN ? 0 : set.size() - 1);
                set.remove(member);
                if (nested) {
                    call.reply().array(2);
                }
                call.reply().bulk(member.key());
                call.reply().floating(member.score());
            } else {
                call.reply().bulk(((ListValue) value).pop(end == End.LEFT));
            }
        }
        TypedValues.removed(call, key, value, count);
    }

    private static void popList(CommandCall call, String name, End end) {
        byte[][] args = call.args();
        if (args.length > 3) {
            throw CommandError.arity(name);
        }
        boolean counted = args.length == 3;
        long max = counted ? Arguments.count(args[2]) : 1;
        ListValue list = TypedValues.find(call, ListValue.class);
        if (list != null) {
            int count = (int) Math.min(max, list.size());
            if (counted) {
                call.reply().array(count);
            }
            take(call, args[1], list, end, count, false);
        } else if (counted) {
            call.reply().nullArray();
        } else {
            call.reply().nullBulk();
        }
    }

    private static void popSortedSet(CommandCall call, End end) {
        byte[][] args = call.args();
        if (args.length > 3) {
            throw CommandError.syntax();
        }
        boolean counted = args.length == 3;
        long max = counted ? Arguments.count(args[2]) : 1;
        SortedSetValue set = TypedValues.find(call, SortedSetValue.class);
        if (set == null) {
            call.reply().array(0);
            return;
        }
        int count = (int) Math.min(max, set.size());
        boolean nested = counted && call.reply().protocol() > 2;
        call.reply().array(nested ? count : 2 * count);
        take(call, args[1], set, end, count, nested);
    }

    private void blockingPop(CommandCall call, End end) {
        int last = call.args().length - 1;
        long timeout = timeoutMillis(call, last);
        List<byte[]> keys = Arrays.asList(call.args()).subList(1, last);
        for (byte[] key : keys) {
            CollectionValue value = end.find(call, key);
            if (value != null) {
                call.reply().array(end.type() == ValueType.LIST ? 2 : 3);
                call.reply().bulk(key);
                take(call, key, value, end, 1, false);
                call.propagateInstead(Arguments.bytes(end.command), key);
                return;
            }
        }
        blocked.await(call, keys, end.type(), timeout);
    }

    private static void multiPop(CommandCall call, ValueType type) {
        if (!popSeveral(call, MultiPop.of(call.args(), 1, type))) {
            call.reply().nullArray();
        }
    }

    /** BLMPOP refuses a bad timeout before bad options, BZMPOP after them. */
    private void blmpop(CommandCall call) {
        long timeout = timeoutMillis(call, 1);
        popOrWait(call, MultiPop.of(call.args(), 2, ValueType.LIST), timeout);
    }

    private void bzmpop(CommandCall call) {
        popOrWait(call, MultiPop.of(call.args(), 2, ValueType.ZSET), timeoutMillis(call, 1));
    }

    private void popOrWait(CommandCall call, MultiPop pop, long timeoutMillis) {
        if (!popSeveral(call, pop)) {
            blocked.await(call, pop.keys(), pop.end().type(), timeoutMillis);
        }
    }

    private static boolean popSeveral(CommandCall call, MultiPop pop) {
        for (byte[] key : pop.keys()) {
            CollectionValue value = pop.end().find(call, key);
            if (value != null) {
                int count = (int) Math.min(pop.count(), value.size());
                call.reply().array(2);
                call.reply().bulk(key);
                call.reply().array(count);
                take(call, key, value, pop.end(), count, true);
                call.propagateInstead(Arguments.bytes(pop.end().command), key, Arguments.bytes(count));
                return true;
            }
        }
        return false;
    }

    private void blmove(CommandCall call) {
        End from = listEnd(call, 3);
        End to = listEnd(call, 4);
        if (moveOrWait(call, from, to, timeoutMillis(call, 5))) {
            byte[][] args = call.args();
            call.propagateInstead(LMOVE, args[1], args[2], Arguments.bytes(from.name()), Arguments.bytes(to.name()));
        }
    }

    private void brpoplpush(CommandCall call) {
        if (moveOrWait(call, End.RIGHT, End.LEFT, timeoutMillis(call, 3))) {
            call.propagateInstead(RPOPLPUSH, call.args()[1], call.args()[2]);
        }
    }

    private boolean moveOrWait(CommandCall call, End from, End to, long timeoutMillis) {
        byte[] moved = move(call, from, to);
        if (moved == null) {
            blocked.await(call, List.of(call.args()[1]), ValueType.LIST, timeoutMillis);
            return false;
        }
        call.reply().bulk(moved);
        return true;
    }

    /** Moves from the first key to the second; null when there is nothing to move. */
    private static byte @Nullable [] move(CommandCall call, End from, End to) {
        byte[][] args = call.args();
        ListValue source = TypedValues.find(call, ListValue.class);
        if (source == null) {
            return null;
        }
        ListValue target = TypedValues.find(call, args[2], ListValue.class);
        byte[] element = source.pop(from == End.LEFT);
        if (target == null) {
            target = TypedValues.create(call, args[2], ValueFactory::list);
        }
        target.push(element, to == End.LEFT);
        TypedValues.removed(call, args[1], source, 1);
        return element;
    }
}
