package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** At a server that answers when the test says so. */
class SocketTransportTest {
    private static final Pacing NEAR = Pacing.of(0, 1_000, 15_000);

    private static final NodeReply OK = NodeReply.Text.of("OK");

    private static final class Visit implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader in;

        Visit(ServerSocket server) throws IOException {
            socket = server.accept();
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            for (String greeting : List.of(
                    "HELLO 2 SETNAME clusterarium",
                    "CLIENT SETINFO LIB-NAME clusterarium",
                    "INFO server",
                    "CLUSTER MYID",
                    "INFO replication")) {
                assertThat(heard()).isEqualTo(greeting);
                say("+OK");
            }
        }

        /** The next command in words. */
        String heard() throws IOException {
            int words = Integer.parseInt(in.readLine().substring(1));
            StringBuilder command = new StringBuilder();
            for (int i = 0; i < words; i++) {
                in.readLine();
                command.append(i == 0 ? "" : " ").append(in.readLine());
            }
            return command.toString();
        }

        void say(String line) throws IOException {
            socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
        }

        boolean hasMore() throws IOException {
            return in.ready();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private static SocketTransport transport() {
        return new SocketTransport(
                GatewayOptions.plain(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.DEFAULT));
    }

    private static CompletableFuture<List<NodeReply>> inTurn(SocketTransport transport, NodeAddress node, int groups) {
        return transport.sendInTurn(node, echoes(groups), NEAR).toCompletableFuture();
    }

    private static List<List<NodeCommand>> echoes(int groups) {
        return IntStream.range(0, groups)
                .mapToObj(group -> List.of(NodeCommand.of("ECHO", Integer.toString(group))))
                .toList();
    }

    private static MigratePipeline pipeline(ServerSocket server) {
        return new MigratePipeline(
                GatewayOptions.plain(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.DEFAULT),
                NodeAddress.of("127.0.0.1", server.getLocalPort()));
    }

    @Test
    void blockingCommandsAreSentOneByOneAndStopAtAnError() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                MigratePipeline pipeline = pipeline(server)) {
            CompletableFuture<List<NodeReply>> answers =
                    pipeline.send(echoes(4), NEAR).toCompletableFuture();
            try (Visit visit = new Visit(server)) {
                assertThat(visit.heard()).isEqualTo("ECHO 0");
                assertThat(visit.hasMore()).isFalse();
                visit.say("+OK");
                assertThat(visit.heard()).isEqualTo("ECHO 1");
                visit.say("-ERR no");
                assertThat(answers.join()).containsExactly(OK, new NodeReply.Error("ERR no"));
                CompletableFuture<List<NodeReply>> next =
                        pipeline.send(echoes(1), NEAR).toCompletableFuture();
                assertThat(visit.heard()).isEqualTo("ECHO 0");
                visit.say("+OK");
                assertThat(next.join()).containsExactly(OK);
            }
        }
    }

    @Test
    void aFullHeapIsAnAnswerAndNoHang() {
        GatewayOptions options =
                GatewayOptions.plain(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.DEFAULT);
        try (SocketTransport.DirectLink link =
                new SocketTransport.DirectLink(options, NodeAddress.of("127.0.0.1", 1), () -> {
                    throw new OutOfMemoryError("Java heap space");
                })) {
            assertThat(link.send(List.of(NodeCommand.of("PING")), 0).toCompletableFuture())
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isEqualTo(List.of(new NodeReply.Unreachable("Java heap space", TroubleKind.LOST)));
        }
    }

    @Test
    void groupsOverlapIfTheServerIsFarAway() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                MigratePipeline pipeline = pipeline(server)) {
            CompletableFuture<List<NodeReply>> answers =
                    pipeline.send(echoes(2), Pacing.of(20_000, 1_000, 15_000)).toCompletableFuture();
            try (Visit visit = new Visit(server)) {
                assertThat(List.of(visit.heard(), visit.heard())).containsExactly("ECHO 0", "ECHO 1");
                visit.say("+OK");
                visit.say("+OK");
                assertThat(answers.join()).containsExactly(OK, OK);
            }
        }
    }

    @Test
    void aLostConnectionIsAnAnswerToWhatWasSentAndIsMadeAnew() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                SocketTransport transport = transport()) {
            NodeAddress node = NodeAddress.of("127.0.0.1", server.getLocalPort());
            List<NodeCommand> commands = List.of(NodeCommand.of("ECHO", "a"), NodeCommand.of("ECHO", "b"));
            CompletableFuture<List<NodeReply>> lost =
                    transport.send(node, commands).toCompletableFuture();
            try (Visit visit = new Visit(server)) {
                assertThat(visit.heard()).isEqualTo("ECHO a");
                visit.say("+OK");
            }
            assertThat(lost.join()).hasSize(2).last().isInstanceOf(NodeReply.Unreachable.class);
            CompletableFuture<List<NodeReply>> again =
                    transport.send(node, commands).toCompletableFuture();
            try (Visit visit = new Visit(server)) {
                visit.say(":7");
                visit.say("*2\r\n$1\r\nx\r\n$-1");
                assertThat(again.join())
                        .containsExactly(
                                new NodeReply.Int(7),
                                new NodeReply.Array(List.of(NodeReply.Text.of("x"), new NodeReply.Nil())));
            }
        }
    }

    @Test
    void whyAServerEndsTheConnectionAnswersEverythingThatWasSent() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                SocketTransport transport = transport()) {
            NodeAddress node = NodeAddress.of("127.0.0.1", server.getLocalPort());
            List<NodeCommand> two = List.of(NodeCommand.of("INFO"), NodeCommand.of("CLUSTER", "NODES"));
            CompletableFuture<List<NodeReply>> answers =
                    transport.send(node, two).toCompletableFuture();
            try (Visit visit = new Visit(server)) {
                visit.heard();
                visit.heard();
                visit.say("-ERR max number of clients reached");
            }
            NodeReply full = new NodeReply.Error("ERR max number of clients reached");
            assertThat(answers.join()).containsExactly(full, full);
        }
    }

    @Test
    void encryptedServersAreReachedAndThoseWithoutTlsAreNamed(@TempDir Path folder) {
        Certificates made = Certificates.in(folder, "redis.example", "client");
        GatewayOptions options = new GatewayOptions(
                ConnectionMode.OPERATE,
                SecretSupplier.NONE,
                GatewayLimits.DEFAULT,
                new TlsSettings(
                        true,
                        made.certificate("ca"),
                        made.certificate("client"),
                        made.key("client"),
                        "redis.example",
                        TlsSettings.Verification.FULL),
                AddressMap.EMPTY,
                Tunnel.NONE,
                ExchangeListener.NONE);
        try (RedisProcess server = RedisProcess.startEncrypted(made, "redis.example");
                RedisProcess plain = RedisProcess.start();
                SocketTransport transport = new SocketTransport(options)) {
            assertThat(inTurn(transport, server.address(), 2).join())
                    .containsExactly(NodeReply.Text.of("0"), NodeReply.Text.of("1"));
            assertThat(transport
                            .send(plain.address(), List.of(NodeCommand.of("PING")))
                            .toCompletableFuture()
                            .join())
                    .singleElement()
                    .isInstanceOfSatisfying(
                            NodeReply.Unreachable.class,
                            lost -> assertThat(lost.kind()).isEqualTo(TroubleKind.TLS_NOT_SPOKEN));
        }
    }

    @Test
    void anAnswerThatNestsWithoutEndIsALostConnection() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                SocketTransport transport = transport()) {
            CompletableFuture<List<NodeReply>> answer = transport
                    .send(NodeAddress.of("127.0.0.1", server.getLocalPort()), List.of(NodeCommand.of("PING")))
                    .toCompletableFuture();
            try (Visit visit = new Visit(server)) {
                visit.heard();
                visit.say("*1\r\n".repeat(100) + ":1");
                assertThat(answer.join()).singleElement().isInstanceOf(NodeReply.Unreachable.class);
            }
        }
    }
}
