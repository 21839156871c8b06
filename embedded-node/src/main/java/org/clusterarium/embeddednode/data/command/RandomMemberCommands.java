package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandError.refuseIf;
import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.embeddednode.data.keyspace.CollectionValue;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.ScoredMember;
import org.clusterarium.embeddednode.data.keyspace.SetValue;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** HRANDFIELD, SRANDMEMBER, SPOP and ZRANDMEMBER. Replicas get what SPOP took as SREM, or as DEL if it took all. */
final class RandomMemberCommands {
    private static final byte[] SREM = Arguments.bytes("SREM");
    private static final byte[] DEL = Arguments.bytes("DEL");
    private static final long MAX_REPEATS = 16L << 20;
    private static final String OUT_OF_RANGE = "ERR value is out of range";

    private final NodeRandom forHashes;
    private final NodeRandom forSets;
    private final NodeRandom forSortedSets;

    RandomMemberCommands(NodeRandom random) {
        this.forHashes = random.fork();
        this.forSets = random.fork();
        this.forSortedSets = random.fork();
    }

    List<CommandSpec> specs() {
        return List.of(
                command("hrandfield", this::ofHash),
                command("srandmember", this::ofSet),
                command("zrandmember", this::ofSortedSet),
                command("spop", this::pop));
    }

    private void ofHash(CommandCall call) {
        boolean withValues = call.args().length > 3;
        BiConsumer<byte[], byte[]> write = (field, value) -> ScoreReplies.field(call.reply(), field, value, withValues);
        pick(
                call,
                HashValue.class,
                "withvalues",
                hash -> hash.random(forHashes::nextInt, write::accept),
                (hash, count) -> {
                    List<byte[][]> pairs = new ArrayList<>(hash.size());
                    hash.forEachField((field, value) -> pairs.add(new byte[][] {field, value}));
                    distinct(forHashes, hash.size(), count, at -> write.accept(pairs.get(at)[0], pairs.get(at)[1]));
                });
    }

    private void ofSet(CommandCall call) {
        if (call.args().length > 3) {
            throw CommandError.syntax();
        }
        ReplyWriter reply = call.reply();
        pick(
                call,
                SetValue.class,
                "",
                set -> reply.bulk(set.random(forSets::nextInt)),
                (set, count) -> chosen(set, count).forEach(reply::bulk));
    }

    /** ZRANDMEMBER. If the count covers the whole set, members come in descending order, as from redis-server; otherwise in ascending order. */
    private void ofSortedSet(CommandCall call) {
        Consumer<ScoredMember> write = member -> ScoreReplies.member(call.reply(), member, call.args().length > 3);
        pick(
                call,
                SortedSetValue.class,
                "withscores",
                set -> write.accept(set.random(forSortedSets::nextInt)),
                (set, count) -> {
                    if (count == set.size()) {
                        set.walk(count - 1, count, true, write::accept);
                    } else {
                        distinct(forSortedSets, set.size(), count, rank -> write.accept(set.at(rank)));
                    }
                });
    }

    /**
     * Handles the arguments {@code key [count [option]]}. A negative count allows repeats.
     *
     * @param option the keyword that asks for values or scores too
     * @param one writes one random member
     * @param several writes the given number of distinct members
     */
    private static <T extends CollectionValue> void pick(
            CommandCall call, Class<T> type, String option, Consumer<T> one, ObjIntConsumer<T> several) {
        boolean counted = call.args().length > 2;
        boolean pairs = call.args().length > 3;
        long count = counted ? count(call.args(), option) : 1;
        T value = TypedValues.read(call, type);
        if (value == null && counted) {
            call.reply().array(0);
        } else if (value == null) {
            call.reply().nullBulk();
        } else if (!counted) {
            one.accept(value);
        } else if (count >= 0) {
            int limit = (int) Math.min(value.size(), count);
            ScoreReplies.open(call.reply(), limit, pairs);
            if (limit > 0) {
                several.accept(value, limit);
            }
        } else {
            refuseIf(count < -MAX_REPEATS, OUT_OF_RANGE);
            ScoreReplies.open(call.reply(), -count, pairs);
            for (long left = -count; left > 0; left--) {
                one.accept(value);
            }
        }
    }

    /** Parses the count. With WITHVALUES or WITHSCORES, twice the count must fit into 64 bits. */
    private static long count(byte[][] args, String option) {
        long count = Arguments.integer(args[2]);
        refuseIf(
                count == Long.MIN_VALUE,
                OUT_OF_RANGE + ", value must between -9223372036854775807 and 9223372036854775807");
        if (args.length > 4 || (args.length == 4 && !Arguments.is(args[3], option))) {
            throw CommandError.syntax();
        }
        refuseIf(args.length == 4 && Math.abs(count) > Long.MAX_VALUE / 2, OUT_OF_RANGE);
        return count;
    }

    /** Chooses {@code count <= size} distinct indexes below the size, in ascending order (Vitter's selection sampling). */
    private static void distinct(NodeRandom random, int size, int count, IntConsumer chosen) {
        int left = count;
        for (int at = 0; left > 0; at++) {
            if (random.nextInt(size - at) < left) {
                chosen.accept(at);
                left--;
            }
        }
    }

    private List<byte[]> chosen(SetValue set, int count) {
        List<byte[]> members = new ArrayList<>(set.size());
        set.forEachMember(members::add);
        if (count == members.size()) {
            return members;
        }
        List<byte[]> chosen = new ArrayList<>(count);
        distinct(forSets, members.size(), count, at -> chosen.add(members.get(at)));
        return chosen;
    }

    private void pop(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 3) {
            throw CommandError.syntax();
        }
        if (args.length == 3) {
            popSeveral(call, Arguments.count(args[2]));
            return;
        }
        SetValue set = TypedValues.find(call, SetValue.class);
        if (set == null) {
            call.reply().nullBulk();
            return;
        }
        byte[] member = set.random(forSets::nextInt);
        set.remove(member);
        TypedValues.removed(call, args[1], set, 1);
        call.propagateInstead(SREM, args[1], member);
        call.reply().bulk(member);
    }

    private void popSeveral(CommandCall call, long count) {
        byte[] key = call.args()[1];
        SetValue set = TypedValues.find(call, key, SetValue.class);
        if (set == null || count == 0) {
            call.reply().set(0);
            return;
        }
        boolean all = count >= set.size();
        List<byte[]> chosen = chosen(set, (int) Math.min(set.size(), count));
        call.reply().set(chosen, call.reply()::bulk);
        call.changed(chosen.size());
        if (all) {
            call.db().remove(key);
            call.propagateInstead(DEL, key);
            return;
        }
        List<byte[]> removal = new ArrayList<>(List.of(SREM, key));
        removal.addAll(chosen);
        chosen.forEach(set::remove);
        call.propagateInstead(removal.toArray(new byte[0][]));
    }
}
