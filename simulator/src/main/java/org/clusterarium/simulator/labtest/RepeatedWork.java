package org.clusterarium.simulator.labtest;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** An application in this process: a thread repeats a piece of work. Exceptions count as its output. */
public final class RepeatedWork implements Application {
    private static final long PAUSE_MILLIS = 20;

    private final Work work;
    private @Nullable ScheduledExecutorService worker;

    /** One round, such as a call of your service. */
    @FunctionalInterface
    public interface Work {
        void run() throws Exception;
    }

    public RepeatedWork(Work work) {
        this.work = work;
    }

    @Override
    public synchronized void start(Consumer<String> output, IntConsumer exit) {
        worker = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("lab-test-work").factory());
        var unused = worker.scheduleWithFixedDelay(() -> round(output), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void round(Consumer<String> output) {
        try {
            work.run();
        } catch (Exception | AssertionError e) {
            output.accept(e.toString());
        }
    }

    @Override
    public synchronized void stop() {
        if (worker != null) {
            worker.shutdownNow();
        }
    }
}
