package org.clusterarium.simulator.labtest;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** What a {@link LabTest} tests. The test starts it again after it has ended or did not recover, so that one fault does not spoil the next. */
public interface Application {
    /**
     * Starts it and returns. The callbacks may be called from any thread.
     *
     * @param output takes each line that it prints
     * @param exit takes its exit code, if it ends before {@link #stop}
     * @throws LabTestException if it cannot be started
     */
    void start(Consumer<String> output, IntConsumer exit);

    /** Ends it, if it runs. Safe from any thread. */
    void stop();

    /** How long the lab watches the normal traffic after a start. Commands that come less than three times in it are not missed later. */
    default Duration firstBaseline() {
        return Duration.ofSeconds(1);
    }
}
