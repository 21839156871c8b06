package org.clusterarium.app.engine.session;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;

/** Finds nodes that got a password without encryption although they are in another network than those that a person named. */
final class OpenPassword {
    private static final int IPV4_BYTES = 4;
    /** As sites usually divide: 10.1.0.0/16, and /48 of IPv6. */
    private static final int IPV4_NETWORK = 2;

    private static final int IPV6_NETWORK = 6;

    private OpenPassword() {}

    /** A node outside the networks of all that were named; empty also where host names hide it. */
    static Optional<NodeAddress> elsewhere(Collection<NodeAddress> named, Collection<NodeAddress> reached) {
        boolean isKnown = named.stream().allMatch(node -> IpText.isAddress(node.host()));
        return reached.stream()
                .filter(node -> isKnown && IpText.isAddress(node.host()))
                .filter(node -> named.stream().noneMatch(one -> isNear(one.host(), node.host())))
                .findFirst();
    }

    private static boolean isNear(String first, String second) {
        InetAddress one = InetAddress.ofLiteral(first);
        InetAddress other = InetAddress.ofLiteral(second);
        byte[] bytes = one.getAddress();
        int network = bytes.length == IPV4_BYTES ? IPV4_NETWORK : IPV6_NETWORK;
        return one.isLoopbackAddress() && other.isLoopbackAddress()
                || bytes.length == other.getAddress().length
                        && Arrays.equals(bytes, 0, network, other.getAddress(), 0, network);
    }
}
