package org.clusterarium.model.loss;

import java.util.OptionalLong;

/** The answer to "Did we lose writes?" for one master. A write before {@code afterMicros} is safe; where that time is empty, no write is known to be. */
public sealed interface Loss {
    /** No write was lost. */
    record None() implements Loss {}

    /** At least so many write commands were lost. The master accepted all lost writes between the two times. */
    record AtLeast(long writes, OptionalLong afterMicros, long untilMicros) implements Loss {}

    /** Writes may be lost. */
    record Possible(OptionalLong afterMicros) implements Loss {}
}
