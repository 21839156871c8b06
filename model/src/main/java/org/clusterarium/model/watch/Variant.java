package org.clusterarium.model.watch;

import java.util.OptionalLong;

/**
 * How a copy of a deployment differs from the deployment.
 *
 * @param timeoutMillis the node timeout, or {@code down-after-milliseconds} of Sentinels; empty if it is the same
 * @param moreReplicas of every master, 0 if there are as many
 * @param isSpread whether a replica that shares its host with its master, or with another replica of it, is on another host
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
