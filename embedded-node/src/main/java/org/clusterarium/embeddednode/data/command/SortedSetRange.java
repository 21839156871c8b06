package org.clusterarium.embeddednode.data.command;

import java.util.Arrays;
import org.clusterarium.embeddednode.data.keyspace.ScoreBound;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.resp.DoubleText;

/** A range of sorted set members: by rank, by score or lexicographical (zslParseRange and zslParseLexRange, t_zset.c). */
interface SortedSetRange {
    /** How the two arguments of a range are read. */
    enum Kind {
        RANK {
            @Override
            SortedSetRange of(byte[] first, byte[] last) {
                return ranks(Arguments.integer(first), Arguments.integer(last));
            }
        },
        SCORE {
            @Override
            SortedSetRange of(byte[] minArg, byte[] maxArg) {
                double min = score(minArg);
                double max = score(maxArg);
                boolean above = isExclusive(minArg);
                boolean below = isExclusive(maxArg);
                return between(
                        (score, member) -> above ? score <= min : score < min,
                        (score, member) -> below ? score < max : score <= max);
            }
        },
        LEX {
            @Override
            SortedSetRange of(byte[] minArg, byte[] maxArg) {
                checkName(minArg);
                checkName(maxArg);
                return between(limit(minArg, isExclusive(minArg)), limit(maxArg, !isExclusive(maxArg)));
            }
        };

        /** The range; an error reply for bad arguments. */
        abstract SortedSetRange of(byte[] minArg, byte[] maxArg);
    }

    /** Ranks {@code from <= rank < to}. */
    record Ranks(int from, int to) {
        /** The number of ranks; 0 if the range is empty or inverted. */
        int count() {
            return Math.max(0, to - from);
        }
    }

    /** The ranks that this range covers in the set. */
    Ranks in(SortedSetValue set);

    private static SortedSetRange between(ScoreBound min, ScoreBound max) {
        return set -> new Ranks(set.countBefore(min), set.countBefore(max));
    }

    private static SortedSetRange ranks(long first, long last) {
        return set -> {
            long size = set.size();
            long from = Math.max(0, first < 0 ? first + size : first);
            long to = Math.min(size - 1, last < 0 ? last + size : last) + 1;
            return from < to ? new Ranks((int) from, (int) to) : new Ranks(0, 0);
        };
    }

    private static boolean isExclusive(byte[] argument) {
        return argument.length > 0 && argument[0] == '(';
    }

    private static double score(byte[] argument) {
        double score = DoubleText.lenient(argument, isExclusive(argument) ? 1 : 0);
        if (Double.isNaN(score)) {
            throw new CommandError("ERR min or max is not a float");
        }
        return score;
    }

    private static void checkName(byte[] argument) {
        int first = argument.length == 0 ? 0 : argument[0];
        boolean endless = first == '-' || first == '+';
        if (!(first == '[' || first == '(' || (endless && argument.length == 1))) {
            throw new CommandError("ERR min or max not valid string range item");
        }
    }

    /** A lexicographical bound just before or just after the given member name. */
    private static ScoreBound limit(byte[] argument, boolean after) {
        if (argument[0] == '-' || argument[0] == '+') {
            boolean all = argument[0] == '+';
            return (score, member) -> all;
        }
        byte[] name = Arrays.copyOfRange(argument, 1, argument.length);
        return (score, member) -> Arrays.compareUnsigned(member, name) < (after ? 1 : 0);
    }
}
