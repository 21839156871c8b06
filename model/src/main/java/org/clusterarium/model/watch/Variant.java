package org.clusterarium.model.watch;

import java.util.OptionalLong;

/**
 * A what-if change, to be simulated on a copy of a deployment.
 *
 * @param timeoutMillis the node timeout, or {@code down-after-milliseconds} of Sentinels; empty if it is the same
 * @param moreReplicas additional replicas for each master
 * @param isSpread whether to move each replica that shares a host with its master, or with a sibling, to another host
 */
public record Variant(OptionalLong timeoutMillis, int moreReplicas, boolean isSpread) {
    public static final Variant SAME = new Variant(OptionalLong.empty(), 0, false);

    /** Returns a copy with another timeout. */
    public Variant withTimeout(long millis) {
        return new Variant(OptionalLong.of(millis), moreReplicas, isSpread);
    }

    /** Returns a copy with more replicas. */
    public Variant withMoreReplicas(int number) {
        return new Variant(timeoutMillis, number, isSpread);
    }

    /** Returns a copy with replicas on other hosts than their masters. */
    public Variant spread() {
        return new Variant(timeoutMillis, moreReplicas, true);
    }

    /** Whether the variant adds or relocates nodes. */
    public boolean isRebuilt() {
        return moreReplicas > 0 || isSpread;
    }
}
