package org.clusterarium.simulator.sentinel;

import java.util.Optional;

/**
 * How a simulated group of Sentinels ended.
 *
 * @param failure what went wrong, empty if nothing did
 * @param violatedInvariant name of the invariant that was broken, empty if none was
 * @param promotions of replicas
 * @param traceHash 32 hexadecimal digits for everything that happened
 */
public record SentinelVerdict(
        SentinelGroupOptions options,
        Optional<String> failure,
        Optional<String> violatedInvariant,
        int promotions,
        String traceHash) {
    /**
     * Returns this verdict if the run succeeded.
     *
     * @throws IllegalStateException otherwise, with the options that repeat the run
     */
    public SentinelVerdict orThrow() {
        if (failure.isPresent()) {
            throw new IllegalStateException(failure.get() + " in " + options);
        }
        return this;
    }
}
