package org.clusterarium.model.investigate;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * How hot keys are searched for.
 *
 * @param most how long the servers are watched; {@link HotKeys.Method#FREQUENCY} takes as long as it takes to look at all keys
 * @param isStopped whether the search shall end now, with what was found until then; asked by any thread
 */
public record HotKeySearch(HotKeys.Method way, Duration most, BooleanSupplier isStopped) {
    /** Commands that each server shows. A key with a hundredth of the requests is among them 200 times. */
    public static final int ENOUGH = 20_000;
}
