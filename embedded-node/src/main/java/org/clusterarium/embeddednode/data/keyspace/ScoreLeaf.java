package org.clusterarium.embeddednode.data.keyspace;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A leaf of {@link ScoreOrder}: up to {@value #CAPACITY} members with a parallel array of scores, linked to its neighbouring leaves. */
final class ScoreLeaf extends ScoreNode {
    private static final int INITIAL_CAPACITY = 4;

    private double[] scores;
    private @Nullable ScoredMember[] members;

    @Nullable
    ScoreLeaf next;

    @Nullable
    ScoreLeaf previous;

    ScoreLeaf() {
        this(INITIAL_CAPACITY);
    }

    private ScoreLeaf(int capacity) {
        scores = new double[capacity];
        members = new @Nullable ScoredMember[capacity];
    }

    ScoredMember at(int index) {
        ScoredMember member = members[index];
        if (member == null) {
            throw new IndexOutOfBoundsException(index);
        }
        return member;
    }

    /** Finds a member by name with a linear search; null if there is none. */
    @Nullable
    ScoredMember search(byte[] key) {
        for (int at = 0; at < used; at++) {
            ScoredMember candidate = at(at);
            if (Arrays.equals(candidate.key, key)) {
                return candidate;
            }
        }
        return null;
    }

    @Override
    int members() {
        return used;
    }

    @Override
    int rank(double score, byte[] key) {
        int low = 0;
        int high = used;
        while (low < high) {
            int middle = (low + high) >>> 1;
            double here = scores[middle];
            if (here < score || (here == score && Arrays.compareUnsigned(at(middle).key, key) < 0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    @Override
    int countBefore(ScoreBound bound) {
        int low = 0;
        int high = used;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (bound.isAfter(scores[middle], at(middle).key)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    @Override
    @Nullable
    ScoreNode add(ScoredMember member) {
        int at = rank(member.score, member.key);
        if (used < CAPACITY) {
            insert(at, member);
            return null;
        }
        ScoreLeaf upper = split(at == CAPACITY && next == null ? CAPACITY : CAPACITY / 2);
        if (at >= used) {
            upper.insert(at - used, member);
        } else {
            insert(at, member);
        }
        return upper;
    }

    private void insert(int at, ScoredMember member) {
        if (used == scores.length) {
            int capacity = Math.min(CAPACITY, 2 * used);
            scores = Arrays.copyOf(scores, capacity);
            members = Arrays.copyOf(members, capacity);
        }
        System.arraycopy(scores, at, scores, at + 1, used - at);
        System.arraycopy(members, at, members, at + 1, used - at);
        scores[at] = member.score;
        members[at] = member;
        used++;
    }

    private ScoreLeaf split(int kept) {
        ScoreLeaf upper = new ScoreLeaf(CAPACITY);
        upper.take(this, kept);
        Arrays.fill(members, kept, used, null);
        used = kept;
        upper.next = next;
        upper.previous = this;
        if (next != null) {
            next.previous = upper;
        }
        next = upper;
        return upper;
    }

    /** Appends the members of another leaf from an index on. */
    private void take(ScoreLeaf other, int from) {
        int count = other.used - from;
        if (used + count > scores.length) {
            scores = Arrays.copyOf(scores, CAPACITY);
            members = Arrays.copyOf(members, CAPACITY);
        }
        System.arraycopy(other.scores, from, scores, used, count);
        System.arraycopy(other.members, from, members, used, count);
        used += count;
    }

    @Override
    void remove(ScoredMember member) {
        int at = rank(member.score, member.key);
        used--;
        System.arraycopy(scores, at + 1, scores, at, used - at);
        System.arraycopy(members, at + 1, members, at, used - at);
        members[used] = null;
    }

    /** Takes this leaf out of the chain of leaves. */
    void unlink() {
        if (previous != null) {
            previous.next = next;
        }
        if (next != null) {
            next.previous = previous;
        }
    }

    @Override
    ScoreLeaf leafAt(int[] rank) {
        return this;
    }

    @Override
    ScoredMember first() {
        return at(0);
    }

    @Override
    void join(ScoreNode following) {
        ScoreLeaf leaf = (ScoreLeaf) following;
        take(leaf, 0);
        leaf.unlink();
    }
}
