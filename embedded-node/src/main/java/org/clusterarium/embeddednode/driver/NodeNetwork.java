package org.clusterarium.embeddednode.driver;

import java.net.InetSocketAddress;

/** A hook that lets labs delay or cut a node's incoming traffic and restrict its outgoing connections. The node calls it on its own thread, so no method may block. */
public interface NodeNetwork {
    /** The machine's real network, without faults. */
    NodeNetwork REAL = new NodeNetwork() {};

    /** The inbound direction of one connection. */
    interface Route {
        /** Delivers everything at once. */
        Route DIRECT = new Route() {};

        /** Whether delivery is interrupted for now. The data arrives later and in order, as TCP retransmits it. */
        default boolean isCut() {
            return false;
        }

        /** The delay in microseconds for data of this size that has just arrived. */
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
    default boolean allowsConnectionTo(String ip, int port) {
        return true;
    }

    /** Whether the network knows that nothing listens at this address. The bus then opens no socket: each node would try that ten times per second. */
    default boolean isClosed(InetSocketAddress server) {
        return false;
    }
}
