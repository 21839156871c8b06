package org.clusterarium.model.incident;

import java.util.OptionalLong;

/** Tells a gap from the usual time between polls. That is a second, or much more for a deployment that no window shows. */
final class PollRhythm {
    /** A pause counts as usual for this long after its end. In the background, the next one begins within that time. */
    private static final long MEMORY_MICROS = 6_000_000;

    private OptionalLong lastMicros = OptionalLong.empty();
    private long longestPauseMicros;
    private long longestPauseEndMicros;

    /** Takes the time of the next poll. Returns whether the pause before it was longer than the minimum, and twice as long as any recent one. */
    boolean isBrokenBy(long nowMicros, long minMicros) {
        long pause = nowMicros - lastMicros.orElse(nowMicros);
        boolean isForgotten = lastMicros.orElse(nowMicros) - longestPauseEndMicros > MEMORY_MICROS;
        boolean isGap = pause > minMicros && (isForgotten || pause > 2 * longestPauseMicros);
        if (isForgotten || 2 * pause >= longestPauseMicros) {
            longestPauseMicros = pause;
            longestPauseEndMicros = nowMicros;
        }
        lastMicros = OptionalLong.of(nowMicros);
        return isGap;
    }
}
