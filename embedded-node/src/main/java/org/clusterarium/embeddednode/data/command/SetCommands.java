package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.SetValue;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.jspecify.annotations.Nullable;

/** Commands on sets (t_set.c). Random members are in {@link RandomMemberCommands}. */
final class SetCommands {

    private SetCommands() {}

    static List<CommandSpec> specs() {
        return List.of(
                command("sadd", SetCommands::add),
                command("srem", call -> TypedValues.removeMembers(call, SetValue.class, SetValue::remove)),
                command("smove", SetCommands::move),
                command("sismember", SetCommands::isMember),
                command("smismember", SetCommands::areMembers),
                command("scard", call -> TypedValues.size(call, SetValue.class)),
                command("smembers", SetCommands::members),
                show("sinter", SetCommands::intersection),
                show("sunion", SetCommands::union),
                show("sdiff", SetCommands::difference),
                store("sinterstore", SetCommands::intersection),
                store("sunionstore", SetCommands::union),
                store("sdiffstore", SetCommands::difference),
                command("sintercard", NumKeys.at(1), SetCommands::intercard));
    }

    private static void add(CommandCall call) {
        byte[][] args = call.args();
        SetValue set = TypedValues.find(call, SetValue.class);
        if (set == null) {
            set = TypedValues.create(call, args[1], ValueFactory::set);
        }
        int added = 0;
        for (int at = 2; at < args.length; at++) {
            added += set.add(args[at]) ? 1 : 0;
        }
        call.changed(added);
        call.reply().integer(added);
    }

    private static void move(CommandCall call) {
        byte[][] args = call.args();
        SetValue source = TypedValues.find(call, SetValue.class);
        if (source == null) {
            call.reply().integer(0);
            return;
        }
        SetValue target = TypedValues.find(call, args[2], SetValue.class);
        if (source == target) {
            call.reply().integer(source.contains(args[3]) ? 1 : 0);
            return;
        }
        if (!source.remove(args[3])) {
            call.reply().integer(0);
            return;
        }
        TypedValues.removed(call, args[1], source, 1);
        new CommandEvents(call.keyspace(), call.client().db).removed(EventClass.SET, "srem", args[1]);
        if (target == null) {
            target = TypedValues.create(call, args[2], ValueFactory::set);
        }
        if (target.add(args[3])) {
            call.db().event(EventClass.SET, "sadd", args[2]);
        } else {
            call.keepWatchers(args[2]);
        }
        call.reply().integer(1);
    }

    private static void isMember(CommandCall call) {
        SetValue set = TypedValues.read(call, SetValue.class);
        call.reply().integer(set != null && set.contains(call.args()[2]) ? 1 : 0);
    }

    private static void areMembers(CommandCall call) {
        byte[][] args = call.args();
        SetValue set = TypedValues.read(call, SetValue.class);
        call.reply().array(args.length - 2);
        for (int at = 2; at < args.length; at++) {
            call.reply().integer(set != null && set.contains(args[at]) ? 1 : 0);
        }
    }

    private static void members(CommandCall call) {
        SetValue set = TypedValues.read(call, SetValue.class);
        call.reply().set(set == null ? 0 : set.size());
        if (set != null) {
            set.forEachMember(call.reply()::bulk);
        }
    }

    private static CommandSpec show(String name, Operation operation) {
        return command(name, call -> {
            SetValue result = result(call, operation, Arguments.from(call.args(), 1));
            call.reply().set(result.size());
            result.forEachMember(call.reply()::bulk);
        });
    }

    private static CommandSpec store(String name, Operation operation) {
        return command(
                name,
                call -> TypedValues.store(
                        call, call.args()[1], result(call, operation, Arguments.from(call.args(), 2))));
    }

    /** Union, intersection or difference. Null stands for a missing key. */
    private interface Operation {
        void collect(List<@Nullable SetValue> sets, SetValue result);
    }

    private static SetValue result(CommandCall call, Operation operation, List<byte[]> keys) {
        List<@Nullable SetValue> sets = new ArrayList<>();
        for (byte[] key : keys) {
            sets.add(TypedValues.read(call, key, SetValue.class));
        }
        SetValue result = call.keyspace().values().set();
        operation.collect(sets, result);
        return result;
    }

    private static void union(List<@Nullable SetValue> sets, SetValue result) {
        for (SetValue set : sets) {
            if (set != null) {
                set.forEachMember(result::add);
            }
        }
    }

    private static void difference(List<@Nullable SetValue> sets, SetValue result) {
        SetValue first = sets.get(0);
        if (first != null) {
            first.forEachMember(member -> {
                if (sets.stream().skip(1).noneMatch(other -> other != null && other.contains(member))) {
                    result.add(member);
                }
            });
        }
    }

    private static void intersection(List<@Nullable SetValue> sets, SetValue result) {
        List<SetValue> present = new ArrayList<>();
        for (SetValue set : sets) {
            if (set == null) {
                return;
            }
            present.add(set);
        }
        present.sort(Comparator.comparingInt(SetValue::size));
        present.get(0).forEachMember(member -> {
            if (present.stream().skip(1).allMatch(other -> other.contains(member))) {
                result.add(member);
            }
        });
    }

    private static void intercard(CommandCall call) {
        byte[][] args = call.args();
        List<byte[]> keys = NumKeys.read(args, 1, "ERR Number of keys can't be greater than number of args");
        long limit = limit(args, 2 + keys.size());
        int size = result(call, SetCommands::intersection, keys).size();
        call.reply().integer(limit == 0 ? size : Math.min(limit, size));
    }

    /** Parses {@code LIMIT n} from the given index on; 0 if there is no limit. */
    static long limit(byte[][] args, int index) {
        long limit = 0;
        for (int at = index; at < args.length; at += 2) {
            if (!Arguments.is(args[at], "limit") || at + 1 == args.length) {
                throw CommandError.syntax();
            }
            limit = Arguments.atLeast(args[at + 1], 0, "ERR LIMIT can't be negative");
        }
        return limit;
    }
}
