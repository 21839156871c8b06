package org.clusterarium.embeddednode.node;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.data.keyspace.Eviction;
import org.clusterarium.embeddednode.data.keyspace.Keyspace;

/** Enforces {@code maxmemory}: evicts keys, or reports that the limit is exceeded. Estimates the size of a large dataset at most every 10 ms. */
final class Memory {
    private static final long SAMPLE_MICROS = 10_000;
    private static final int FEW_KEYS = 100;

    private final Kernel kernel;
    private long sampledMicros = Long.MIN_VALUE / 2;
    private long used;

    Memory(Kernel kernel) {
        this.kernel = kernel;
    }

    boolean isOverLimit() {
        long maxBytes = kernel.config().get(Directives.MAXMEMORY);
        if (maxBytes == 0) {
            return false;
        }
        if (kernel.nowMicros() - sampledMicros >= SAMPLE_MICROS
                || kernel.keyspace().size() <= FEW_KEYS) {
            sampledMicros = kernel.nowMicros();
            used = Math.max(Keyspace.EMPTY_BYTES, kernel.keyspace().memoryBytes());
        }
        return used > maxBytes;
    }

    /** Evicts keys; call it between commands. A replica waits for its master's DEL instead, and a paused master must not change its keys. */
    void evict() {
        long maxBytes = kernel.config().get(Directives.MAXMEMORY);
        if (maxBytes == 0) {
            return;
        }
        String policy = kernel.config().get(Directives.MAXMEMORY_POLICY);
        if (policy.equals("noeviction")
                || kernel.replication().isReplica()
                || kernel.clients().writesPaused()
                || kernel.scripts.isRunning()
                || !isOverLimit()) {
            return;
        }
        Eviction eviction = new Eviction(kernel.keyspace(), kernel.random()::nextInt);
        long freed;
        do {
            freed = eviction.evictOne(policy);
            used -= freed;
        } while (freed > 0 && used > maxBytes);
    }
}
