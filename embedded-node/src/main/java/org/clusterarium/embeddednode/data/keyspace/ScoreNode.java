package org.clusterarium.embeddednode.data.keyspace;

import org.jspecify.annotations.Nullable;

/** A node of a {@link ScoreOrder}. */
abstract class ScoreNode {
    /** The maximum number of members in a leaf, and of children in a branch. */
    static final int CAPACITY = 128;

    /** A node with fewer entries is joined with a neighbour, if both fit into three quarters of one. */
    static final int SMALL = CAPACITY / 4;

    /** The number of members (leaf) or children (branch) in use. */
    int used;

    /** The number of members in this subtree. */
    abstract int members();

    /** Adds a new member. If the node overflows, splits it and returns the upper part; otherwise returns null. */
    abstract @Nullable ScoreNode add(ScoredMember member);

    /** Removes a member that is there. */
    abstract void remove(ScoredMember member);

    /** The number of members before the bound. */
    abstract int countBefore(ScoreBound bound);

    /** The number of members before the given score and name. */
    abstract int rank(double score, byte[] key);

    /** The leaf that holds the member of rank {@code rank[0]}. Sets {@code rank[0]} to the index within that leaf. */
    abstract ScoreLeaf leafAt(int[] rank);

    /** The first member; only when there is one. */
    abstract ScoredMember first();

    /** Merges the next sibling's contents into this node. */
    abstract void join(ScoreNode following);

    final boolean fitsWith(ScoreNode other) {
        return (used < SMALL || other.used < SMALL) && used + other.used <= CAPACITY - CAPACITY / 4;
    }
}
