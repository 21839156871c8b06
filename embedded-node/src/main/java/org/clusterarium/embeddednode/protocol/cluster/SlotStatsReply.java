package org.clusterarium.embeddednode.protocol.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.SlotUsage;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.clusterarium.model.topology.HashSlot;

/** CLUSTER SLOT-STATS ({@code clusterSlotStatsCommand} of Valkey 8). */
final class SlotStatsReply {
    private static final int FIRST_OPTION_INDEX = 4;
    private static final int WITH_RANGE = 5;

    private final ClusterState state;
    private final SlotUsage usage;

    SlotStatsReply(ClusterState state, SlotUsage usage) {
        this.state = state;
        this.usage = usage;
    }

    void write(CommandCall call) {
        byte[][] args = call.args();
        if (args.length == WITH_RANGE && Arguments.is(args[2], "slotsrange")) {
            int first = ClusterArguments.slot(args[3]);
            int last = ClusterArguments.slot(args[4]);
            if (first > last) {
                throw new CommandError("ERR Start slot number " + first + " is greater than end slot number " + last);
            }
            write(
                    call.reply(),
                    shardSlots().stream()
                            .filter(slot -> slot >= first && slot <= last)
                            .toList());
        } else if (Arguments.is(args[2], "orderby")) {
            write(call.reply(), ordered(args));
        } else {
            throw CommandError.subcommandSyntax("cluster", args[1]);
        }
    }

    /** Slots of our shard. */
    private List<Integer> shardSlots() {
        KnownNode master = state.myself.master == null ? state.myself : state.myself.master;
        return master.slots().stream().boxed().toList();
    }

    private List<Integer> ordered(byte[][] args) {
        IntToLongFunction metric = metric(args[3]);
        long limit = HashSlot.COUNT;
        boolean descending = true;
        int limits = 0;
        int directions = 0;
        for (int at = FIRST_OPTION_INDEX; at < args.length; at++) {
            if (Arguments.is(args[at], "limit") && at + 1 < args.length) {
                limit = limit(args[++at]);
                limits++;
            } else if (Arguments.is(args[at], "asc") || Arguments.is(args[at], "desc")) {
                descending = Arguments.is(args[at], "desc");
                directions++;
            } else {
                throw CommandError.syntax();
            }
            if (limits > 1 || directions > 1) {
                throw new CommandError("ERR Multiple filters of the same type are disallowed.");
            }
        }
        Comparator<Integer> order = Comparator.comparingLong(metric::applyAsLong);
        return shardSlots().stream()
                .sorted((descending ? order.reversed() : order).thenComparing(Comparator.naturalOrder()))
                .limit(limit)
                .toList();
    }

    private static long limit(byte[] argument) {
        long limit = Arguments.integerOr(argument, 0);
        if (limit < 1 || limit > HashSlot.COUNT) {
            throw new CommandError("ERR Limit has to lie in between 1 and 16384 (maximum number of slots).");
        }
        return limit;
    }

    private IntToLongFunction metric(byte[] name) {
        if (Arguments.is(name, "key-count")) {
            return state.env.keyspace()::countKeysInSlot;
        } else if (usage.isOn() && Arguments.is(name, "cpu-usec")) {
            return usage::micros;
        } else if (usage.isOn() && Arguments.is(name, "network-bytes-in")) {
            return usage::bytesIn;
        } else if (usage.isOn() && Arguments.is(name, "network-bytes-out")) {
            return usage::bytesOut;
        }
        throw new CommandError("ERR Unrecognized sort metric for ORDERBY.");
    }

    private void write(ReplyWriter reply, List<Integer> slots) {
        reply.array(slots.size());
        for (int slot : slots) {
            reply.array(2);
            reply.integer(slot);
            reply.map(usage.isOn() ? 4 : 1);
            number(reply, "key-count", state.env.keyspace().countKeysInSlot(slot));
            if (usage.isOn()) {
                number(reply, "cpu-usec", usage.micros(slot));
                number(reply, "network-bytes-in", usage.bytesIn(slot));
                number(reply, "network-bytes-out", usage.bytesOut(slot));
            }
        }
    }

    private static void number(ReplyWriter reply, String name, long value) {
        reply.bulk(name);
        reply.integer(value);
    }
}
