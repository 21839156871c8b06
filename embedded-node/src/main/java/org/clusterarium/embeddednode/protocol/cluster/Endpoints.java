package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;

/** How clients are told to reach a node ({@code cluster-preferred-endpoint-type}). */
final class Endpoints {
    static final String HOSTNAME = "hostname";
    static final String UNKNOWN = "unknown-endpoint";

    private Endpoints() {}

    static String type(ClusterState state) {
        return state.config(Directives.CLUSTER_PREFERRED_ENDPOINT_TYPE);
    }

    /** Whether the client came without TLS to a cluster that uses it. It then learns the plaintext ports. */
    static boolean isPlaintext(ClusterState state, Client client) {
        return state.config(Directives.TLS.cluster)
                && client.localAddress().endsWith(":" + state.config(Directives.PORT));
    }

    static int port(KnownNode node, boolean isPlaintext) {
        return isPlaintext && node.address.otherPort() != 0 ? node.address.otherPort() : node.address.port();
    }

    /** IP, host name ({@code ?} if it has none), or nothing. */
    static String preferred(ClusterState state, KnownNode node) {
        String type = type(state);
        if (type.equals(HOSTNAME)) {
            return node.hostname.isEmpty() ? "?" : node.hostname;
        }
        return type.equals(UNKNOWN) ? "" : node.address.ip();
    }
}
