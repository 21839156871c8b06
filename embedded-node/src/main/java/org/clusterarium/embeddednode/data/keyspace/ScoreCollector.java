package org.clusterarium.embeddednode.data.keyspace;

import java.util.function.DoubleBinaryOperator;
import org.clusterarium.embeddednode.config.Directives;

/** Collects members with scores that may still change, in no order, and makes a sorted set of them. */
public final class ScoreCollector {
    private final ValueFactory factory;
    private final MemberTable<ScoredMember> table;
    private int longest;

    ScoreCollector(ValueFactory factory) {
        this.factory = factory;
        this.table = new MemberTable<>(factory.hash);
    }

    /** Adds a member; if it exists, combines its score with the new one. */
    public void merge(byte[] member, double score, DoubleBinaryOperator aggregate) {
        ScoredMember found = table.find(member);
        if (found != null) {
            found.score = aggregate.applyAsDouble(found.score, score);
            return;
        }
        table.add(new ScoredMember(member, table.hashOf(member), score));
        longest = Math.max(longest, member.length);
    }

    /** Adds a member that is not there. */
    public void add(byte[] member, double score) {
        merge(member, score, (old, same) -> same);
    }

    /**
     * Builds the sorted set.
     *
     * @param stored whether a small set gets the listpack encoding (zsetConvertToListpackIfNeeded, t_zset.c); otherwise it always has a table
     */
    public SortedSetValue toSortedSet(boolean stored) {
        SortedSetValue result = factory.sortedSet();
        if (!stored
                || table.size() > factory.limits.get(Directives.ZSET_MAX_LISTPACK_ENTRIES)
                || longest > factory.limits.get(Directives.ZSET_MAX_LISTPACK_VALUE)) {
            result.toTable();
        }
        table.forEach(member -> result.add(member.key, member.score));
        return result;
    }
}
