package org.clusterarium.embeddednode.protocol.bus;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where a node says it listens, as headers and gossip entries carry it.
 *
 * @param ip address text, at most 46 bytes; empty in a header means "use the address you see on the socket"
 * @param port client port, 0 … 65535
 * @param otherPort the plaintext or TLS port beside {@code port}, 0 when there is none
 * @param busPort cluster bus port
 */
public record BusAddress(String ip, int port, int otherPort, int busPort) {
    /** The unknown address. */
    public static final BusAddress NONE = new BusAddress("", 0, 0, 0);

    /** Returns a copy with these ports at another IP address. */
    public BusAddress withIp(String newIp) {
        return newIp.equals(ip) ? this : new BusAddress(newIp, port, otherPort, busPort);
    }

    /** Hand-written, like hashCode, for speed: simulations call it for nearly every gossip entry, mostly with the same object. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || other instanceof BusAddress address
                        && port == address.port
                        && otherPort == address.otherPort
                        && busPort == address.busPort
                        && ip.equals(address.ip);
    }

    @Override
    public int hashCode() {
        return Objects.hash(ip, port, otherPort, busPort);
    }
}
