package org.clusterarium.embeddednode.driver;

import java.net.InetSocketAddress;

/**
 * The network of one node in a lab: what it does to arriving data, and where it leads. The node calls it on its own thread, so no method may wait.
 */
public interface NodeNetwork {
    /** The machine's own. */
    NodeNetwork AS_IT_IS = new NodeNetwork() {};

    /** The direction of a connection that leads to the node. */
    interface Route {
        /** Delivers everything at once. */
        Route DIRECT = new Route() {};

        /** Whether nothing arrives for now. What was sent arrives afterwards, in its order, as TCP repeats what was not confirmed. */
        default boolean isCut() {
            return false;
        }

        /** By how many microseconds data of this size are late that have just arrived. */
        default long delayMicros(int bytes) {
            return 0;
        }
    }

    /** The node connects to a server from this local address. Called before the first packet leaves. */
    default Route connects(InetSocketAddress local, InetSocketAddress server) {
        return Route.DIRECT;
    }

    /** The connection of {@link #connects} failed, so its server will never accept it. */
    default void connectFailed(InetSocketAddress local, InetSocketAddress server) {}

    /** The node has accepted a connection at its listening address. */
    default Route accepts(InetSocketAddress client, InetSocketAddress listening) {
        return Route.DIRECT;
    }

    /** Whether the node may connect to another server. Asked each time, just before the socket is opened. */
    default boolean leadsTo(String ip, int port) {
        return true;
    }
}
