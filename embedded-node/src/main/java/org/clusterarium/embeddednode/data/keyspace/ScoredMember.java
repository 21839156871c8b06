package org.clusterarium.embeddednode.data.keyspace;

/** A member of a sorted set with its score. */
public final class ScoredMember extends Member {
    double score;

    ScoredMember(byte[] member, int hash, double score) {
        super(member, hash);
        this.score = score;
    }

    /** The score; never NaN. */
    public double score() {
        return score;
    }
}
