package org.clusterarium.test.architecture.sample.waiting;

import java.util.concurrent.CompletableFuture;

/** Blocks where no simulation can let time pass. */
final class Joiner {
    String await(CompletableFuture<String> reply) {
        return reply.join();
    }
}
