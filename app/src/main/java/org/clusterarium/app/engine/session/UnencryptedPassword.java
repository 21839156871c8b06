package org.clusterarium.app.engine.session;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;

/** Finds nodes that were sent a password unencrypted although they are in another network than the nodes that the user named. */
final class UnencryptedPassword {
    private static final int IPV4_BYTES = 4;
    /** Bytes of the network prefix, as sites usually divide them: /16 for IPv4, /48 for IPv6. */
    private static final int IPV4_NETWORK = 2;

    private static final int IPV6_NETWORK = 6;

    private UnencryptedPassword() {}

    /** A reached node outside the networks of all named nodes. Empty if there is none, or if host names hide the networks. */
    static Optional<NodeAddress> elsewhere(Collection<NodeAddress> named, Collection<NodeAddress> reached) {
        boolean isKnown = named.stream().allMatch(node -> IpText.isAddress(node.host()));
        return reached.stream()
                .filter(node -> isKnown && IpText.isAddress(node.host()))
                .filter(node -> named.stream().noneMatch(one -> isSameNetwork(one.host(), node.host())))
                .findFirst();
    }

    private static boolean isSameNetwork(String first, String second) {
        InetAddress one = InetAddress.ofLiteral(first);
        InetAddress other = InetAddress.ofLiteral(second);
        byte[] bytes = one.getAddress();
        int network = bytes.length == IPV4_BYTES ? IPV4_NETWORK : IPV6_NETWORK;
        return one.isLoopbackAddress() && other.isLoopbackAddress()
                || bytes.length == other.getAddress().length
                        && Arrays.equals(bytes, 0, network, other.getAddress(), 0, network);
    }
}
