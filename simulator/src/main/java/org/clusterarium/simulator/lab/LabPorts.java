package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.clusterarium.model.topology.NodeAddress;

/** Finds out which addresses and ports of this machine a lab can use at this moment. */
final class LabPorts {
    private static final int MAX_ATTEMPTS = 200;
    private static final int CONNECT_TIMEOUT_MILLIS = 200;

    private LabPorts() {}

    /** Whether this system has the IP address. */
    static boolean exists(String ip) {
        return canBind(ip, 0);
    }

    /** The client port of a node, and its bus port if it has one. */
    static IntStream of(NodeAddress node) {
        return IntStream.of(node.port(), node.busPort()).filter(port -> port != 0);
    }

    /**
     * Whether no other program listens there. macOS and Windows let a node bind a port on which another program listens for all addresses, as AirPlay does on 7000.
     * Clients of a killed node would then reach that program.
     */
    static boolean isFree(String ip, int port) {
        return canBind(ip, port) && !accepts(ip, port);
    }

    /**
     * The first free address with a higher port.
     *
     * @param hasBus whether it needs a bus port too
     * @param isReserved ports of nodes that may be down now
     * @throws IllegalStateException if the next 200 ports are in use
     */
    static NodeAddress nextFreeAfter(NodeAddress last, boolean hasBus, IntPredicate isReserved) {
        return IntStream.rangeClosed(last.port() + 1, last.port() + MAX_ATTEMPTS)
                .mapToObj(port -> hasBus ? NodeAddress.of(last.host(), port) : new NodeAddress(last.host(), port, 0))
                .filter(next -> of(next).allMatch(port -> !isReserved.test(port) && isFree(next.host(), port)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No free port was found after " + last.hostAndPort()));
    }

    private static boolean canBind(String ip, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(ip), port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    static boolean accepts(String ip, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(ip, port), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
