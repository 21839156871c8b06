package org.clusterarium.testservers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

/**
 * Hands out free ports below the ephemeral range. Each parallel test process has its own part of the range. A port is reused only after all others, so a killed
 * server can restart on it. {@code -Dtest.port=} moves the range, for two runs at the same time.
 */
public final class FreePorts {
    private static final int BUS_PORT_OFFSET = 10_000;
    private static final int PORTS_OF_A_LAB = 50;
    private static final int PROCESSES = 4;
    private static final int PART = 10_000 / PROCESSES;
    private static final int LOWEST =
            Integer.getInteger("test.port", 11_000) + PART * (Integer.getInteger("test.fork", 1) % PROCESSES);

    private static int handedOut;

    private FreePorts() {}

    /** The first of {@code count} consecutive ports that are free, together with their cluster bus ports. */
    public static synchronized int next(int count) {
        for (int attempt = 0; attempt < PART; attempt++) {
            int offset = handedOut + count <= PART ? handedOut : 0;
            int first = LOWEST + offset;
            handedOut = offset + count;
            if (!isOfDefaultLab(first, count) && areFree(first, count) && areFree(first + BUS_PORT_OFFSET, count)) {
                return first;
            }
        }
        throw new IllegalStateException("no " + count + " free ports in a row from " + LOWEST + " on");
    }

    /** Labs on the default ports 6379 and 7000 have their cluster bus in this range, and can start at any time in another test process. */
    private static boolean isOfDefaultLab(int first, int count) {
        return IntStream.of(6379, 7000)
                .map(port -> port + BUS_PORT_OFFSET)
                .anyMatch(bus -> first + count > bus && first < bus + PORTS_OF_A_LAB);
    }

    private static boolean areFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                if (!probe.isBound()) {
                    return false;
                }
            } catch (IOException inUse) {
                return false;
            }
        }
        return true;
    }
}
