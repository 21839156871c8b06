package org.clusterarium.simulator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class LookupThrottleTest {
    private long nanos;
    private final LookupThrottle throttle = new LookupThrottle(() -> nanos);
    private final List<CompletableFuture<Void>> lookups = new ArrayList<>();

    private void ask(String node, long atNanos) {
        nanos = atNanos;
        throttle.askIfDue(node, () -> {
            lookups.add(new CompletableFuture<>());
            return lookups.getLast();
        });
    }

    @Test
    void aSlowNodeGetsOneLookupAtATimeAndThenRests() {
        ask("a", 0);
        ask("a", 100);
        lookups.getFirst().completeExceptionally(new TimeoutException());
        ask("a", 399);
        assertThat(lookups).hasSize(1);

        ask("a", 400);
        assertThat(lookups).hasSize(2);
    }

    @Test
    void aNodeThatHangsDoesNotDelayTheOthers() {
        ask("a", 0);
        ask("b", 1);

        assertThat(lookups).hasSize(2);
    }
}
