package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javafx.application.Platform;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The longest piece of work on the window's thread while a server invents a thousand members. */
class CrowdedWindowBenchmark {
    private static final long LONGEST_MILLIS = 400;

    private final AtomicLong longestNanos = new AtomicLong();
    private final AtomicBoolean isOver = new AtomicBoolean();

    @Test
    void theWindowStaysResponsive(@TempDir Path folder) throws IOException {
        try {
            CrowdedWindow.visit(folder, window -> window.onFx(() -> measure(threadNanos())), _ -> isOver.set(true));
        } finally {
            isOver.set(true);
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(longestNanos.get());
        System.out.println("crowded window: longest piece of work, ms: " + millis);
        assertThat(millis).isLessThan(LONGEST_MILLIS);
    }

    private void measure(long beforeNanos) {
        long now = threadNanos();
        longestNanos.accumulateAndGet(now - beforeNanos, Math::max);
        if (!isOver.get()) {
            Platform.runLater(() -> measure(now));
        }
    }

    /** Only the thread's own time counts, because the machine may run other programs. */
    private static long threadNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
