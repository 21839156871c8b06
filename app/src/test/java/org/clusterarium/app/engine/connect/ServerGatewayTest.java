package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.Test;

class ServerGatewayTest {
    private static final GatewayLimits IMPATIENT = new GatewayLimits(
            Duration.ofMillis(300), Duration.ofMillis(300), Duration.ofMillis(20), Duration.ofMillis(100));

    @Test
    void everyShapeOfReplyArrives() {
        try (RedisProcess server = RedisProcess.start();
                ServerGateway gateway = gateway(ConnectionMode.LAB, SecretSupplier.NONE)) {
            NodeAddress node = server.address();
            assertThat(send(gateway, node, "SET", "key", "value")).isEqualTo(NodeReply.Text.of("OK"));
            assertThat(send(gateway, node, "GET", "key")).isEqualTo(NodeReply.Text.of("value"));
            assertThat(send(gateway, node, "GET", "nothing")).isEqualTo(new NodeReply.Nil());
            assertThat(send(gateway, node, "INCRBY", "number", "-7")).isEqualTo(new NodeReply.Int(-7));
            assertThat(send(gateway, node, "MGET", "key", "nothing"))
                    .isEqualTo(new NodeReply.Array(List.of(NodeReply.Text.of("value"), new NodeReply.Nil())));
            assertThat(send(gateway, node, "EVAL", "return {1, {'a', {}}, {err='NO way'}}", "0"))
                    .isEqualTo(new NodeReply.Array(List.of(
                            new NodeReply.Int(1),
                            new NodeReply.Array(List.of(NodeReply.Text.of("a"), new NodeReply.Array(List.of()))),
                            new NodeReply.Error("NO way"))));
            assertThat(send(gateway, node, "INCR", "key"))
                    .isEqualTo(new NodeReply.Error("ERR value is not an integer or out of range"));
        }
    }

    /** The search for Sentinels does this to each seed, while other commands are on their way. */
    @Test
    void aLoginThatChangesNothingKeepsTheConnection() {
        try (RedisProcess server = RedisProcess.start();
                ServerGateway gateway = gateway(ConnectionMode.LAB, SecretSupplier.NONE)) {
            NodeReply id = send(gateway, server.address(), "CLIENT", "ID");

            gateway.logIn(server.address(), Optional.empty());
            gateway.logInAsUsual(server.address());

            assertThat(send(gateway, server.address(), "CLIENT", "ID"))
                    .isInstanceOf(NodeReply.Int.class)
                    .isEqualTo(id);
        }
    }

    @Test
    void anObservingConnectionSendsNothingButItsList() {
        try (RedisProcess server = RedisProcess.start();
                ServerGateway gateway = gateway(ConnectionMode.OBSERVE, SecretSupplier.NONE)) {
            assertThat(send(gateway, server.address(), "DBSIZE")).isEqualTo(new NodeReply.Int(0));
            assertThatThrownBy(() -> send(gateway, server.address(), "SET", "key", "value"))
                    .hasCauseInstanceOf(CommandRefusedException.class)
                    .hasMessageContaining("SET is not permitted");
            assertThat(send(gateway, server.address(), "DBSIZE")).isEqualTo(new NodeReply.Int(0));
            assertThat(text(gateway, server.address(), "INFO", "commandstats")).doesNotContain("cmdstat_set:");
        }
    }

    @Test
    void thePasswordComesFromTheSupplierAndItsLackIsAnAnswer() {
        SecretSupplier known = node -> Optional.of(new NodeSecret(Optional.empty(), "sesame".toCharArray()));
        SecretSupplier wrong = node -> Optional.of(new NodeSecret(Optional.empty(), "wrong".toCharArray()));
        try (RedisProcess server = RedisProcess.start("--requirepass", "sesame");
                ServerGateway with = gateway(ConnectionMode.OBSERVE, known);
                ServerGateway without = gateway(ConnectionMode.OBSERVE, SecretSupplier.NONE);
                ServerGateway mistaken = gateway(ConnectionMode.OBSERVE, wrong)) {
            assertThat(send(with, server.address(), "PING")).isEqualTo(NodeReply.Text.of("PONG"));
            assertThat(send(without, server.address(), "PING"))
                    .isInstanceOfSatisfying(
                            NodeReply.Error.class,
                            failure -> assertThat(failure.code()).isEqualTo("NOAUTH"));
            assertThat(send(mistaken, server.address(), "PING"))
                    .isInstanceOfSatisfying(
                            NodeReply.Error.class,
                            failure -> assertThat(failure.code()).isEqualTo("WRONGPASS"));
        }
    }

    @Test
    void aDeadNodeIsAnAnswerAndItsReturnIsNoticed() {
        try (ServerGateway gateway = gateway(ConnectionMode.LAB, SecretSupplier.NONE)) {
            int port = FreePorts.next(1);
            NodeAddress node = NodeAddress.of("127.0.0.1", port);
            assertThat(send(gateway, node, "PING"))
                    .isEqualTo(new NodeReply.Unreachable("connection refused", TroubleKind.REFUSED));
            try (RedisProcess server = RedisProcess.startOn(port)) {
                Await.until(
                        "the node answers", () -> send(gateway, node, "PING").answered());
                server.kill();
                Await.until(
                        "the node is missed", () -> !send(gateway, node, "PING").answered());
            }
            try (RedisProcess again = RedisProcess.startOn(port)) {
                Await.until(
                        "the node answers again",
                        () -> send(gateway, again.address(), "PING").answered());
            }
        }
    }

    @Test
    void aNodeThatAcceptsButNeverAnswersTimesOut() throws IOException {
        try (ServerSocket mute = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                ServerGateway gateway = gateway(ConnectionMode.OBSERVE, SecretSupplier.NONE)) {
            NodeAddress node = NodeAddress.of("127.0.0.1", mute.getLocalPort());
            assertThat(send(gateway, node, "PING"))
                    .isInstanceOfSatisfying(
                            NodeReply.Unreachable.class,
                            unreachable -> assertThat(unreachable.reason()).endsWith("no answer in time"));
        }
    }

    @Test
    void aClosedGatewayRefuses() {
        ServerGateway gateway = gateway(ConnectionMode.LAB, SecretSupplier.NONE);
        gateway.close();
        assertThatThrownBy(() -> send(gateway, NodeAddress.of("127.0.0.1", 1), "PING"))
                .hasMessageContaining("closed");
    }

    private ServerGateway gateway(ConnectionMode mode, SecretSupplier secrets) {
        return gateway(GatewayOptions.plain(mode, secrets, IMPATIENT));
    }

    ServerGateway gateway(GatewayOptions options) {
        return new ServerGateway(options);
    }

    private static String text(ServerGateway gateway, NodeAddress node, String name, String... arguments) {
        return send(gateway, node, name, arguments).text().orElseThrow();
    }

    private static NodeReply send(ServerGateway gateway, NodeAddress node, String name, String... arguments) {
        return gateway.send(node, NodeCommand.of(name, arguments))
                .toCompletableFuture()
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }
}
