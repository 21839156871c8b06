package org.clusterarium.simulator.workload;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits the time that a node spends on CLUSTER SLOTS. The reply is large while many slots move, and writes wait behind it. Each write that times out asks for the
 * slots again, so without a limit the client would cause an outage itself. Thread-safe.
 */
final class LookupThrottle {
    /** After a lookup, a node rests this many times as long as the lookup took. */
    private static final int REST_FACTOR = 3;

    private final LongSupplier nanos;
    private final Map<String, Long> dueNanos = new HashMap<>();
    private final Set<String> underWay = new HashSet<>();

    LookupThrottle(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Begins a lookup, unless one is under way at this node, or the node rests. */
    void askIfDue(String node, Supplier<CompletionStage<?>> lookup) {
        long beganNanos = nanos.getAsLong();
        if (begin(node, beganNanos)) {
            var unused = lookup.get().whenComplete((reply, failure) -> end(node, beganNanos));
        }
    }

    private synchronized boolean begin(String node, long nowNanos) {
        return nowNanos - dueNanos.getOrDefault(node, nowNanos) >= 0 && underWay.add(node);
    }

    private synchronized void end(String node, long beganNanos) {
        long nowNanos = nanos.getAsLong();
        dueNanos.put(node, nowNanos + REST_FACTOR * (nowNanos - beganNanos));
        underWay.remove(node);
    }
}
