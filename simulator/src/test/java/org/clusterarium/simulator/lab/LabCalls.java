package org.clusterarium.simulator.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Looks at labs from outside, as a client does. */
final class LabCalls {
    private LabCalls() {}

    /** The text of the reply, errors included; empty if there was none. */
    static String call(NodeAddress node, String... command) {
        try (OperatorConnection connection = new OperatorConnection(node)) {
            return switch (connection.call(command)) {
                case NodeReply.Text text -> text.exact();
                case NodeReply.Error failure -> failure.message();
                default -> "";
            };
        } catch (IOException unreachable) {
            return "";
        }
    }

    static NodeAddress address(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        return NodeAddress.of(hostAndPort.substring(0, colon), Integer.parseInt(hostAndPort.substring(colon + 1)));
    }

    static void await(String what, BooleanSupplier condition) throws InterruptedException {
        // two Sentinels that ask for votes at the same time both lose, and try again after 20 s
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("still no " + what).isLessThan(deadline);
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    /** Whether a replica confirms the writes of this connection within 100 ms. */
    static boolean isConfirmed(OperatorConnection client) {
        try {
            return client.call("WAIT", "1", "100").equals(new NodeReply.Int(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
