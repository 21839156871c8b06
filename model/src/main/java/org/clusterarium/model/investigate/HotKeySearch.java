package org.clusterarium.model.investigate;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The parameters of a search for hot keys.
 *
 * @param most how long the servers are watched; {@link HotKeys.Method#FREQUENCY} runs until it has scanned all keys
 * @param isStopped whether to end the search now with the results so far; called from any thread
 */
public record HotKeySearch(HotKeys.Method way, Duration most, BooleanSupplier isStopped) {
    /** Number of commands to sample from each server. A key with 1% of the requests appears 200 times in the sample. */
    public static final int SAMPLE_SIZE = 20_000;
}
