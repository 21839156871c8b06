package org.clusterarium.app.engine.monitor.fleet;

import java.util.concurrent.TimeUnit;

/**
 * Keeps the heap of a long-running process small. The serial collector of JDK 25 lets the old generation grow towards the maximum heap size before it collects
 * there. With eight deployments, 360 MB were in use after a quarter of an hour, and only 67 MB of them were live.
 */
final class HeapTrimmer {
    private static final long MIN_GROWTH_BYTES = 32 << 20;
    /** Minimum time between collections, because each one freezes the window for a moment. */
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long aliveBytes;
    private long trimmedNanos = System.nanoTime();

    /** Collects all garbage if the heap has grown by half since the last time. */
    void consider() {
        if (System.nanoTime() - trimmedNanos >= PAUSE_NANOS
                && usedBytes() - aliveBytes >= Math.max(MIN_GROWTH_BYTES, aliveBytes / 2)) {
            System.gc();
            aliveBytes = usedBytes();
            trimmedNanos = System.nanoTime();
        }
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
