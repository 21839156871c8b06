package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.ServerIdentity;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndlessReplyTest {
    private static final GatewayLimits LIMITS = new GatewayLimits(
            Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofMillis(10), Duration.ofMillis(10));
    private static final int CHUNK_BYTES = 64 << 10;

    /** Begins a reply to the greeting, or to the first command after it, and goes on until the client hangs up. */
    private record Server(
            ServerSocket socket, String begin, String rest, long pauseNanos, boolean greets, AtomicLong sent)
            implements AutoCloseable {
        static Server start(String begin, String rest, long pauseNanos, boolean greets) throws IOException {
            Server server = new Server(
                    new ServerSocket(0, 10, InetAddress.getLoopbackAddress()),
                    begin,
                    rest,
                    pauseNanos,
                    greets,
                    new AtomicLong());
            Thread.ofVirtual().start(server::serve);
            return server;
        }

        private void serve() {
            try (Socket client = socket.accept()) {
                OutputStream out = client.getOutputStream();
                for (NodeCommand greeting : greets
                        ? ClusterGateway.flat(List.of(ClientName.COMMANDS, ServerIdentity.QUESTIONS))
                        : List.<NodeCommand>of()) {
                    client.getInputStream().skipNBytes(greeting.encoded().length);
                    out.write("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
                }
                client.getInputStream().read();
                out.write(begin.getBytes(StandardCharsets.US_ASCII));
                byte[] chunk = rest.getBytes(StandardCharsets.US_ASCII);
                while (true) {
                    out.write(chunk);
                    sent.addAndGet(chunk.length);
                    LockSupport.parkNanos(pauseNanos);
                }
            } catch (IOException hungUp) {
                // as it should be
            }
        }

        NodeAddress address() {
            return NodeAddress.of("127.0.0.1", socket.getLocalPort());
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    /** A text of 600 MB for a question; lists of numbers, of empty lists, and within each other. */
    @ParameterizedTest
    @CsvSource({
        "true, '$600000000\r\n', x",
        "false, '$600000000\r\n', x",
        "true, '*2000000000\r\n', ':1\r\n'",
        "false, '*2000000000\r\n', ':1\r\n'",
        "true, '*2000000000\r\n', '*0\r\n'",
        "false, '*2000000000\r\n', '*0\r\n'",
        "true, '*2000000000\r\n', '$20\r\n12345678901234567890\r\n'",
        "false, '*2000000000\r\n', '$20\r\n12345678901234567890\r\n'"
    })
    void anEndlessReplyClosesTheConnection(boolean isBrief, String begin, String part) throws IOException {
        assertHungUpOn(isBrief, begin, part, false);
        assertHungUpOn(isBrief, begin, part, true);
    }

    private static void assertHungUpOn(boolean isBrief, String begin, String part, boolean greets) throws IOException {
        try (Server server = Server.start(begin, part.repeat(CHUNK_BYTES / part.length()), 0, greets);
                ServerGateway gateway = gateway(isBrief, LIMITS)) {
            assertThat(ask(gateway, server))
                    .isInstanceOfSatisfying(
                            NodeReply.Unreachable.class,
                            lost -> assertThat(lost.kind()).isEqualTo(TroubleKind.REPLY_TOO_LONG));
            assertThat(server.sent().get())
                    .as("taken before, buffers of the system included")
                    .isLessThan(2 * ReplyBound.QUESTION.bytes());
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aReplyThatTricklesCountsAsATimeout(boolean isBrief, boolean greets) throws IOException {
        GatewayLimits impatient = LIMITS.withCommandTimeout(Duration.ofMillis(200));
        try (Server server = Server.start("$1000000\r\n", "x", 10_000_000, greets);
                ServerGateway gateway = gateway(isBrief, impatient)) {
            assertThat(ask(gateway, server))
                    .isInstanceOfSatisfying(
                            NodeReply.Unreachable.class,
                            lost -> assertThat(lost.kind()).isEqualTo(TroubleKind.NO_ANSWER));
        }
    }

    private static ServerGateway gateway(boolean isBrief, GatewayLimits limits) {
        GatewayOptions options = GatewayOptions.plain(ConnectionMode.OBSERVE, SecretSupplier.NONE, limits);
        return isBrief ? ServerGateway.forCommandLine(options) : new ServerGateway(options);
    }

    private static NodeReply ask(ServerGateway gateway, Server server) {
        return gateway.send(server.address(), NodeCommand.of("CLUSTER", "NODES"))
                .toCompletableFuture()
                .join();
    }
}
