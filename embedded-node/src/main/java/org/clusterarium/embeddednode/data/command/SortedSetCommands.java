package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.ScoredMember;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.data.keyspace.ValueFactory;
import org.jspecify.annotations.Nullable;

/** Sorted set commands that add, remove, look up or count members (t_zset.c). */
final class SortedSetCommands {
    private static final int NX = 1;
    private static final int XX = 2;
    private static final int GT = 4;
    private static final int LT = 8;
    private static final int CH = 16;
    private static final int INCR = 32;

    private SortedSetCommands() {}

    static List<CommandSpec> specs() {
        return List.of(
                command("zcard", call -> TypedValues.size(call, SortedSetValue.class)),
                command("zscore", SortedSetCommands::score),
                command("zmscore", SortedSetCommands::scores),
                command("zrank", call -> rank(call, false)),
                command("zrevrank", call -> rank(call, true)),
                command("zcount", call -> count(call, SortedSetRange.Kind.SCORE)),
                command("zlexcount", call -> count(call, SortedSetRange.Kind.LEX)),
                command(
                        "zrem",
                        call -> TypedValues.removeMembers(call, SortedSetValue.class, SortedSetCommands::remove)),
                command("zadd", call -> add(call, call.args(), 0)),
                command("zincrby", call -> add(call, call.args(), INCR)));
    }

    private static void score(CommandCall call) {
        SortedSetValue set = TypedValues.read(call, SortedSetValue.class);
        scoreOf(call, set, call.args()[2]);
    }

    private static void scoreOf(CommandCall call, @Nullable SortedSetValue set, byte[] member) {
        ScoredMember found = set == null ? null : set.find(member);
        if (found == null) {
            call.reply().nullBulk();
        } else {
            call.reply().floating(found.score());
        }
    }

    private static void scores(CommandCall call) {
        SortedSetValue set = TypedValues.read(call, SortedSetValue.class);
        byte[][] args = call.args();
        call.reply().array(args.length - 2);
        for (int at = 2; at < args.length; at++) {
            scoreOf(call, set, args[at]);
        }
    }

    private static void rank(CommandCall call, boolean fromEnd) {
        SortedSetValue set = TypedValues.read(call, SortedSetValue.class);
        ScoredMember found = set == null ? null : set.find(call.args()[2]);
        if (set == null || found == null) {
            call.reply().nullBulk();
        } else {
            int rank = set.rank(found);
            call.reply().integer(fromEnd ? set.size() - 1 - rank : rank);
        }
    }

    private static void count(CommandCall call, SortedSetRange.Kind kind) {
        SortedSetRange range = kind.of(call.args()[2], call.args()[3]);
        SortedSetValue set = TypedValues.read(call, SortedSetValue.class);
        call.reply().integer(set == null ? 0 : range.in(set).count());
    }

    private static boolean remove(SortedSetValue set, byte[] member) {
        ScoredMember found = set.find(member);
        if (found != null) {
            set.remove(found);
        }
        return found != null;
    }

    /**
     * Runs ZADD or ZINCRBY.
     *
     * @param args the arguments in ZADD's syntax; GEOADD converts its own to it
     */
    static void add(CommandCall call, byte[][] args, int initialOptions) {
        int options = initialOptions;
        int at = 2;
        for (int option; at < args.length && (option = optionBit(args[at])) != 0; at++) {
            options |= option;
        }
        checkOptions(options, args.length - at);
        double[] scores = scores(args, at);
        Database db = call.db();
        SortedSetValue set = TypedValues.find(call, SortedSetValue.class);
        if (set == null && (options & XX) == 0) {
            set = TypedValues.create(call, args[1], ValueFactory::sortedSet);
        }
        Result result = new Result();
        for (int pair = 0; set != null && pair < scores.length; pair++) {
            result.put(set, args[at + 2 * pair + 1], scores[pair], options);
        }
        call.changed(result.added + result.updated);
        if (result.added + result.updated > 0) {
            db.event(EventClass.SORTED_SET, (options & INCR) == 0 ? "zadd" : "zincr", args[1]);
        }
        if ((options & INCR) == 0) {
            call.reply().integer((options & CH) == 0 ? result.added : result.added + result.updated);
        } else if (result.applied) {
            call.reply().floating(result.score);
        } else {
            call.reply().nullBulk();
        }
    }

    /** The bit of a ZADD option; 0 if the word is not an option. */
    private static int optionBit(byte[] word) {
        if (word.length == 2) {
            return Arguments.is(word, "nx")
                    ? NX
                    : Arguments.is(word, "xx")
                            ? XX
                            : Arguments.is(word, "gt")
                                    ? GT
                                    : Arguments.is(word, "lt") ? LT : Arguments.is(word, "ch") ? CH : 0;
        }
        return Arguments.is(word, "incr") ? INCR : 0;
    }

    private static void checkOptions(int options, int left) {
        if (left == 0 || left % 2 != 0) {
            throw CommandError.syntax();
        }
        if ((options & (NX | XX)) == (NX | XX)) {
            throw new CommandError("ERR XX and NX options at the same time are not compatible");
        }
        if (Integer.bitCount(options & (NX | GT | LT)) > 1) {
            throw new CommandError("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if ((options & INCR) != 0 && left > 2) {
            throw new CommandError("ERR INCR option supports a single increment-element pair");
        }
    }

    private static double[] scores(byte[][] args, int from) {
        double[] scores = new double[(args.length - from) / 2];
        for (int pair = 0; pair < scores.length; pair++) {
            scores[pair] = Arguments.parseDouble(args[from + 2 * pair], "ERR value is not a valid float");
        }
        return scores;
    }

    /** Applies the score and member pairs of one ZADD and counts the outcomes. */
    private static final class Result {
        private int added;
        private int updated;
        /** Whether a pair passed the NX, XX, GT and LT conditions. If so, INCR replies with {@code score}. */
        private boolean applied;

        private double score;

        void put(SortedSetValue set, byte[] member, double wanted, int options) {
            ScoredMember found = set.find(member);
            if (found == null) {
                if ((options & XX) == 0) {
                    set.add(member, wanted);
                    added++;
                    recordScore(wanted);
                }
            } else if ((options & NX) == 0) {
                update(set, found, wanted, options);
            }
        }

        private void update(SortedSetValue set, ScoredMember found, double wanted, int options) {
            double old = found.score();
            double newScore = (options & INCR) == 0 ? wanted : old + wanted;
            if (Double.isNaN(newScore)) {
                throw new CommandError("ERR resulting score is not a number (NaN)");
            }
            if (((options & GT) != 0 && newScore <= old) || ((options & LT) != 0 && newScore >= old)) {
                return;
            }
            if (newScore != old) {
                set.updateScore(found, newScore);
                updated++;
            }
            recordScore(newScore);
        }

        private void recordScore(double newScore) {
            applied = true;
            score = newScore;
        }
    }
}
