package org.clusterarium.simulator.survival;

/**
 * The record of one played fault. Servers are {@code host:port}.
 *
 * @param server the master that the fault hit
 * @param successor the replica that replaced it; empty if none did
 */
public record Play(TestedFault fault, String server, String successor, Times times) {
    /**
     * Moments in milliseconds of the lab's clock, in this order.
     *
     * @param ready since when the servers could serve all keys again; {@code start} if they always could
     * @param done since when the lab only waited for the application
     * @param repaired when the lab began to undo the fault
     * @param healthy when all servers were back in their places
     * @param end of the observation
     */
    public record Times(long start, long ready, long done, long repaired, long healthy, long end) {}

    String deposed() {
        return successor.isEmpty() ? "" : server;
    }
}
