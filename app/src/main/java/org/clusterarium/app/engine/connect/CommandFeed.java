package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Runs MONITOR on a server for a limited time and passes on its output. Closing the connection then ends the monitoring. Blocks. */
final class CommandFeed {
    static final NodeCommand MONITOR = NodeCommand.of("MONITOR");
    private static final int BUFFER_BYTES = 256 << 10;

    private CommandFeed() {}

    /** Returns what the server answers to MONITOR. */
    static NodeReply of(GatewayOptions options, NodeAddress node, Duration maxDuration, WorkGateway.ByteReceiver taker)
            throws IOException {
        try (DirectSocket socket = DirectSocket.open(options, node)) {
            NodeReply reply = socket.ask(MONITOR);
            if (reply.isOk()) {
                readOutput(socket, System.nanoTime() + maxDuration.toNanos(), taker);
            }
            return reply;
        }
    }

    private static void readOutput(DirectSocket socket, long untilNanos, WorkGateway.ByteReceiver taker)
            throws IOException {

        byte[] buffer = new byte[BUFFER_BYTES];
        int read = 0;
        long left = untilNanos - System.nanoTime();
        while (read >= 0 && taker.take(buffer, read) && left > 0) {
            socket.timeout(1 + TimeUnit.NANOSECONDS.toMillis(left));
            try {
                read = socket.read(buffer, 0, buffer.length);
            } catch (SocketTimeoutException silence) {
                return;
            }
            left = untilNanos - System.nanoTime();
        }
    }
}
