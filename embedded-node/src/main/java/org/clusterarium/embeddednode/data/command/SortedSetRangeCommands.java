package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.ScoredMember;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.jspecify.annotations.Nullable;

/** ZRANGE with its older forms, ZRANGESTORE and ZREMRANGEBY… (zrangeGenericCommand and zremrangeGenericCommand, t_zset.c). */
final class SortedSetRangeCommands {

    private SortedSetRangeCommands() {}

    static List<CommandSpec> specs() {
        return List.of(
                show("zrange", null, null),
                show("zrevrange", SortedSetRange.Kind.RANK, true),
                show("zrangebyscore", SortedSetRange.Kind.SCORE, false),
                show("zrevrangebyscore", SortedSetRange.Kind.SCORE, true),
                show("zrangebylex", SortedSetRange.Kind.LEX, false),
                show("zrevrangebylex", SortedSetRange.Kind.LEX, true),
                command("zrangestore", SortedSetRangeCommands::store),
                command("zremrangebyrank", call -> remove(call, SortedSetRange.Kind.RANK)),
                command("zremrangebyscore", call -> remove(call, SortedSetRange.Kind.SCORE)),
                command("zremrangebylex", call -> remove(call, SortedSetRange.Kind.LEX)));
    }

    private static CommandSpec show(String name, SortedSetRange.@Nullable Kind kind, @Nullable Boolean descending) {
        return command(name, call -> show(call, new RangeOptions(kind, descending, true)));
    }

    private static void show(CommandCall call, RangeOptions options) {
        byte[][] args = call.args();
        SortedSetRange range = options.read(args, 2);
        SortedSetValue set = TypedValues.read(call, SortedSetValue.class);
        boolean withScores = options.withScores();
        RangeOptions.Walk walk = set == null ? RangeOptions.NOTHING : options.walk(range.in(set), set.size());
        ScoreReplies.open(call.reply(), walk.count(), withScores);
        if (set != null && walk.count() > 0) {
            set.walk(
                    walk.from(),
                    walk.count(),
                    walk.descending(),
                    member -> ScoreReplies.member(call.reply(), member, withScores));
        }
    }

    private static void store(CommandCall call) {
        byte[][] args = call.args();
        RangeOptions options = new RangeOptions(null, null, false);
        SortedSetRange range = options.read(args, 3);
        SortedSetValue set = TypedValues.read(call, args[2], SortedSetValue.class);
        RangeOptions.Walk walk = set == null ? RangeOptions.NOTHING : options.walk(range.in(set), set.size());
        SortedSetValue stored = call.keyspace().values().sortedSet();
        if (set != null && walk.count() > 0) {
            stored.prepareFor(walk.count());
            set.walk(walk.from(), walk.count(), walk.descending(), member -> stored.add(member.key(), member.score()));
        }
        TypedValues.store(call, args[1], stored);
    }

    private static void remove(CommandCall call, SortedSetRange.Kind kind) {
        byte[][] args = call.args();
        SortedSetRange range = kind.of(args[2], args[3]);
        Database db = call.db();
        SortedSetValue set = TypedValues.find(call, SortedSetValue.class);
        int removed = 0;
        if (set != null) {
            SortedSetRange.Ranks ranks = range.in(set);
            removed = ranks.count();
            if (removed == set.size()) {
                db.remove(args[1]);
            } else {
                for (ScoredMember member : set.range(ranks.from(), ranks.to())) {
                    set.remove(member);
                }
            }
        }
        call.changed(removed);
        call.reply().integer(removed);
    }
}
