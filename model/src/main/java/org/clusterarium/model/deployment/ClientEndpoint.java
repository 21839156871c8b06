package org.clusterarium.model.deployment;

/**
 * Where a cluster sends the clients of one node, and what a client on this computer finds there.
 *
 * @param address as {@code host:port}
 * @param detail why it does not work, untranslated; empty if it works
 */
public record ClientEndpoint(String address, Outcome outcome, String detail) {
    /** What a client finds at an endpoint. */
    public enum Outcome {
        WORKS,
        /** The name does not resolve, or no connection can be made. */
        UNREACHED,
        /** Another server answers there. */
        OTHER_SERVER,
        /** A loopback address of another computer. */
        LOOPBACK
    }
}
