package org.clusterarium.embeddednode.data.command;

import org.jspecify.annotations.Nullable;

/** {@code min max [BYSCORE|BYLEX] [REV] [LIMIT offset count] [WITHSCORES]} (zrangeGenericCommand, t_zset.c). */
final class RangeOptions {
    static final Walk NOTHING = new Walk(0, 0, false);

    private final boolean scoresAllowed;
    private SortedSetRange.@Nullable Kind kind;
    private @Nullable Boolean descending;
    private boolean withScores;
    private long offset;
    private long limit = -1;

    /**
     * Consecutive members to visit, in ascending or descending order.
     *
     * @param from the rank of the first member
     * @param count the number of members
     */
    record Walk(int from, int count, boolean descending) {}

    /**
     * Creates the options of one command.
     *
     * @param kind how the bounds are parsed; null if BYSCORE or BYLEX decides
     * @param descending the direction; null if REV decides
     * @param scoresAllowed whether WITHSCORES is allowed
     */
    RangeOptions(SortedSetRange.@Nullable Kind kind, @Nullable Boolean descending, boolean scoresAllowed) {
        this.kind = kind;
        this.descending = descending;
        this.scoresAllowed = scoresAllowed;
    }

    /** Parses the two bounds at the given index and the options after them; fails with an error reply if they are invalid. */
    SortedSetRange read(byte[][] args, int index) {
        for (int at = index + 2; at < args.length; at++) {
            if (Arguments.is(args[at], "limit") && at + 2 < args.length) {
                offset = Arguments.integer(args[at + 1]);
                limit = Arguments.integer(args[at + 2]);
                at += 2;
            } else {
                parseFlag(args[at]);
            }
        }
        SortedSetRange.Kind chosen = kind == null ? SortedSetRange.Kind.RANK : kind;
        if (limit != -1 && chosen == SortedSetRange.Kind.RANK) {
            throw new CommandError(
                    "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
        }
        if (withScores && chosen == SortedSetRange.Kind.LEX) {
            throw new CommandError("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
        }
        if (chosen == SortedSetRange.Kind.RANK) {
            offset = 0;
        }
        boolean maxFirst = isDescending() && chosen != SortedSetRange.Kind.RANK;
        return maxFirst ? chosen.of(args[index + 1], args[index]) : chosen.of(args[index], args[index + 1]);
    }

    private void parseFlag(byte[] word) {
        if (scoresAllowed && Arguments.is(word, "withscores")) {
            withScores = true;
        } else if (descending == null && Arguments.is(word, "rev")) {
            descending = true;
        } else if (kind == null && Arguments.is(word, "bylex")) {
            kind = SortedSetRange.Kind.LEX;
        } else if (kind == null && Arguments.is(word, "byscore")) {
            kind = SortedSetRange.Kind.SCORE;
        } else {
            throw CommandError.syntax();
        }
    }

    boolean withScores() {
        return withScores;
    }

    private boolean isDescending() {
        return descending != null && descending;
    }

    /**
     * Applies direction and LIMIT to a range. The ranks of ZRANGE REV count from the end.
     *
     * @param ranks the ranks that the range from {@link #read} covers in the set
     */
    Walk walk(SortedSetRange.Ranks ranks, int size) {
        int all = ranks.count();
        if (offset < 0 || offset >= all) {
            return NOTHING;
        }
        int count = (int) (limit < 0 ? all - offset : Math.min(limit, all - offset));
        boolean fromEnd = isDescending();
        boolean ranksCountFromEnd = fromEnd && (kind == null || kind == SortedSetRange.Kind.RANK);
        int endRank = ranksCountFromEnd ? size - ranks.from() : ranks.to();
        return new Walk((int) (fromEnd ? endRank - 1 - offset : ranks.from() + offset), count, fromEnd);
    }
}
