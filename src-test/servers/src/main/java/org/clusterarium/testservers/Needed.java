package org.clusterarium.testservers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/** Checks a test's requirements on the machine. If one is missing the test is skipped with a clear message, except in CI on Linux, where it fails. */
public final class Needed {
    private Needed() {}

    /** @param message what is missing, and what to do */
    public static void that(boolean isPresent, String message) {
        if (!isPresent && OS.LINUX.isCurrentOs() && "true".equals(System.getenv("CI"))) {
            Assertions.fail(message);
        }
        Assumptions.assumeTrue(isPresent, message);
    }

    /** Real servers on different hosts need further loopback addresses, which macOS lacks. */
    public static void address(String ip) {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getByName(ip))) {
            that(probe.isBound(), "This system cannot listen on " + ip);
        } catch (IOException missing) {
            that(false, "This system lacks the loopback address " + ip);
        }
    }
}
