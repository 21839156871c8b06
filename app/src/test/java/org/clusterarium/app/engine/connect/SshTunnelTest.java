package org.clusterarium.app.engine.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.SshServer;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
public class SshTunnelTest {
    private static final NodeAddress NOBODY = NodeAddress.of("127.0.0.1", FreePorts.next(1));

    @TempDir
    Path home;

    /** A tunnel to an alias of an {@link SshServer}. */
    public static SshTunnel tunnel(Path home, String alias) {
        return new SshTunnel(settings(alias, ""), Optional::empty, home);
    }

    @Test
    void everyNodeIsReachedThroughTwoJumpHostsAlsoAfterOneHasEndedTheSession() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                SshServer outer = SshServer.start(home, "outer");
                SshServer inner = SshServer.startBehind("outer", home, "inner")) {
            ConnectionSettings settings = ConnectionSettings.to(
                            "test", List.of(cluster.server(0).address()))
                    .withSsh(settings("inner", ""));
            try (RemoteSession session = Sessions.watch(
                    settings, SecretSupplier.NONE, tunnel(home, "inner"), Audits.inTemporaryFolder(settings))) {
                Await.until("both nodes answer", () -> reachable(session) == 2);
                assertThat(List.of(outer.logins(), inner.logins())).containsExactly(1L, 1L);
                Await.until(
                        "no connection stays unused",
                        () -> !cluster.server(0).ask("CLIENT", "LIST").contains("cmd=NULL"));
                outer.endSessions();
                long before = session.latest().timeMicros();
                Await.until(
                        "both nodes answer again",
                        () -> session.latest().timeMicros() > before + 1_000_000
                                && reachable(session) == 2
                                && inner.logins() == 2);

                cluster.server(1).kill();
                Await.until(
                        "the dead node is named as the cause",
                        () -> session.troubles().stream().anyMatch(trouble -> trouble.kind() == TroubleKind.REFUSED));
            }
            Await.until(
                    "ssh has ended",
                    () -> inner.log().matches("(?s).*Accepted publickey.*Accepted publickey.*(Disconnected|closed).*"));
        }
    }

    @Test
    void sixtyRoutesShareOneLoginAndEachGetsItsOwnResult() throws IOException {
        try (RedisProcess redis = RedisProcess.start();
                SshServer server = SshServer.start(home, "jump", "PermitOpen localhost:* 127.0.0.1:* no..name:*");
                Tunnel tunnel = tunnel(home, "jump")) {
            // the resolver refuses an empty label without asking a name server
            List<NodeAddress> nodes = List.of(
                    NodeAddress.of("localhost", redis.address().port()),
                    NOBODY,
                    NodeAddress.of("no..name", 6379),
                    NodeAddress.of("127.0.0.9", NOBODY.port()));
            List<TroubleKind> kinds =
                    List.of(TroubleKind.REFUSED, TroubleKind.SSH_NO_CONNECTION, TroubleKind.SSH_FAILED);
            List<CompletionStage<InetSocketAddress>> routes = IntStream.range(0, 60)
                    .mapToObj(i -> tunnel.route(nodes.get(i % 4)))
                    .toList();

            for (int i = 0; i < routes.size(); i++) {
                if (i % 4 == 0) {
                    assertThat(answers(routes.get(i))).isTrue();
                } else {
                    assertThat(trouble(routes.get(i)).kind()).isEqualTo(kinds.get(i % 4 - 1));
                }
            }
            assertThat(trouble(routes.get(3))).hasMessageContaining("administratively prohibited");
            assertThat(server.logins()).isOne();
        }
    }

    @Test
    void anyKeyOfKnownHostsIsEnoughAndOtherKeysAreNamed() throws IOException {
        Path known = home.resolve(".ssh/known_hosts");
        try (SshServer server = SshServer.start(home, "jump");
                SshServer inner = SshServer.startBehind("jump", home, "inner")) {
            for (String type : List.of("ed25519", "ecdsa")) {
                Files.writeString(known, server.knownHost(type));
                assertThat(trouble("jump", "", "").kind()).isEqualTo(TroubleKind.REFUSED);
            }
            Files.writeString(known, inner.knownHost("ed25519"));
            for (String alias : List.of("jump", "inner")) {
                assertThat(trouble(alias, "", "sesame"))
                        .returns(TroubleKind.SSH_HOST_UNKNOWN, TroubleException::kind)
                        .hasMessageContaining("SHA256:");
            }
            Files.writeString(known, inner.knownHost("ed25519").replace(":" + inner.port(), ":" + server.port()));
            assertThat(trouble("jump", "", "").kind()).isEqualTo(TroubleKind.SSH_HOST_CHANGED);
            Files.writeString(known, server.knownHost("ed25519") + "@revoked " + server.knownHost("ed25519"));
            assertThat(trouble("jump", "", "").kind()).isEqualTo(TroubleKind.SSH_HOST_REVOKED);
            assertThat(trouble(NOBODY.hostAndPort(), "", ""))
                    .returns(TroubleKind.SSH_FAILED, TroubleException::kind)
                    .hasMessageContaining("Connection refused");

            Path named = Files.writeString(home.resolve("other hosts"), server.knownHost("ecdsa"));
            try (Tunnel tunnel = new SshTunnel(
                    new SshSettings("jump", server.port(), "", "", named.toString()), Optional::empty, home)) {
                assertThat(trouble(tunnel.route(NOBODY)).kind()).isEqualTo(TroubleKind.REFUSED);
            }
        }
    }

    @Test
    void aKeyThatCannotBeReadIsNoRefusedLogin() throws IOException {
        try (SshServer server = SshServer.start(home, "jump")) {
            String address = "127.0.0.1:" + server.port();
            Path locked = SshServer.newKey(home.resolve("locked"), "ed25519", "it's $ecret");
            server.authorize(locked);
            Path stranger = SshServer.newKey(home.resolve("stranger"), "ed25519", "");

            assertThat(List.of(home + "/missing", locked + ".pub", locked.toString(), stranger.toString()))
                    .map(key -> trouble(address, key, "").kind())
                    .containsExactly(
                            TroubleKind.SSH_KEY_FILE,
                            TroubleKind.SSH_KEY_FILE,
                            TroubleKind.SSH_KEY_FILE,
                            TroubleKind.SSH_LOGIN);
            assertThat(trouble(address, locked.toString(), "wrong").kind()).isEqualTo(TroubleKind.SSH_KEY_FILE);
            assertThat(trouble(address, locked.toString(), "it's $ecret").kind())
                    .isEqualTo(TroubleKind.REFUSED);
        }
    }

    @Test
    void onlyAPasswordIsSentAndOnlyToTheNamedServer() throws IOException {
        try (SshServer server = SshServer.start(
                        home, "jump", "PasswordAuthentication yes", "PubkeyAuthentication no", "UsePAM no");
                SshServer inner = SshServer.startBehind("jump", home, "inner")) {
            SshServer.newKey(home.resolve(".ssh/id_ed25519"), "ed25519", "my passphrase");

            assertThat(List.of(
                            trouble("jump", "", "my passphrase"),
                            trouble("jump", "", ""),
                            trouble("inner", "", "sesame")))
                    .map(TroubleException::kind)
                    .containsOnly(TroubleKind.SSH_LOGIN);
            assertThat(server.log() + inner.log()).doesNotContain("Failed password", "Failed none");

            try (Tunnel tunnel = new SshTunnel(settings("jump", ""), () -> Optional.of("sesame".toCharArray()), home)) {
                assertThat(trouble(tunnel.route(NOBODY)).kind()).isEqualTo(TroubleKind.SSH_LOGIN);
                assertThat(trouble(tunnel.route(NOBODY)).kind()).isEqualTo(TroubleKind.SSH_LOGIN);
            }
            assertThat(server.log()).containsOnlyOnce("Failed password");
        }
    }

    @Test
    void theAgentLogsIn() throws IOException {
        try (SshServer server = SshServer.start(home, "jump")) {
            Path socket = home.resolve("agent");
            Process agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString()).start();
            try {
                assertThat(agent.inputReader().readLine()).contains("SSH_AUTH_SOCK");
                ProcessBuilder add = new ProcessBuilder("ssh-add", home + "/.ssh/jump");
                add.environment().put("SSH_AUTH_SOCK", socket.toString());
                assertThat(add.start().onExit().join().exitValue()).isZero();
                Files.writeString(home.resolve(".ssh/config"), "IdentityAgent " + socket + "\n");

                assertThat(trouble("127.0.0.1:" + server.port(), "", "").kind()).isEqualTo(TroubleKind.REFUSED);
            } finally {
                agent.destroy();
            }
        }
    }

    @Test
    void aFileIsCopied() throws IOException {
        Path file = Files.writeString(home.resolve("it's a file"), "content");
        try (SshServer server = SshServer.start(home, "jump");
                SshTunnel tunnel = tunnel(home, "jump")) {
            ByteArrayOutputStream copy = new ByteArrayOutputStream();
            tunnel.copy(file.toString(), copy);

            assertThat(copy.toString(UTF_8)).isEqualTo("content");
            assertThatThrownBy(() -> tunnel.copy(home + "/missing", copy))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContaining("No such file");
            assertThat(server.logins()).isEqualTo(2);
        }
    }

    @Test
    void aSocksProxyReachesNodesAndIsToldFromThem() throws IOException {
        int port = FreePorts.next(1);
        try (RedisProcess redis = RedisProcess.start();
                SshServer server = SshServer.start(home, "jump");
                Tunnel tunnel = SshTunnel.of(
                        SshSettings.parseProxy("socks5://localhost:" + port).orElseThrow(), Optional::empty)) {
            NodeAddress node = NodeAddress.of("localhost", redis.address().port());
            assertThat(trouble(tunnel.route(node)).kind()).isEqualTo(TroubleKind.SSH_FAILED);

            try (SshProcess proxy = new SshCommand(settings("jump", ""), Optional::empty, home)
                    .start(List.of("-N", "-D", "127.0.0.1:" + port), List.of())) {
                proxy.awaitForward(port);
                assertThat(answers(tunnel.route(node))).isTrue();
                assertThat(trouble(tunnel.route(NodeAddress.of("no..name", 6379)))
                                .kind())
                        .isEqualTo(TroubleKind.SSH_NO_CONNECTION);
                assertThat(server.log()).contains("no..name");
            }
        }
    }

    @Test
    @Tag("nightly")
    void aSilentSessionEndsWithinThirtySeconds() throws IOException {
        try (RedisProcess redis = RedisProcess.start();
                SshServer server = SshServer.start(home, "jump");
                Tunnel tunnel = tunnel(home, "jump")) {
            InetSocketAddress entrance =
                    tunnel.route(redis.address()).toCompletableFuture().join();
            try (Socket client = new Socket(entrance.getAddress(), entrance.getPort())) {
                server.suspendSessions();
                client.setSoTimeout(30_000);
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
            Await.until(
                    "a new session works",
                    () -> tunnel.route(redis.address())
                            .handle((route, failure) -> failure == null)
                            .toCompletableFuture()
                            .join());
            assertThat(server.logins()).isEqualTo(2);
        }
    }

    private static SshSettings settings(String server, String key) {
        return SshSettings.parse(server, key).orElseThrow();
    }

    /** After a login, the trouble is that of the node: REFUSED. */
    private TroubleException trouble(String server, String key, String password) {
        try (Tunnel tunnel = new SshTunnel(settings(server, key), () -> Optional.of(password.toCharArray()), home)) {
            return trouble(tunnel.route(NOBODY));
        }
    }

    private static TroubleException trouble(CompletionStage<InetSocketAddress> route) {
        return (TroubleException) route.handle((address, failure) -> failure.getCause())
                .toCompletableFuture()
                .join();
    }

    private static boolean answers(CompletionStage<InetSocketAddress> route) {
        InetSocketAddress local = route.toCompletableFuture().join();
        try (DirectSocket socket = DirectSocket.open(
                GatewayOptions.plain(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayOptions.GatewayLimits.REMOTE),
                NodeAddress.of(local.getHostString(), local.getPort()))) {
            return socket.ask(NodeCommand.of("PING")).answered();
        } catch (IOException e) {
            return false;
        }
    }

    private static long reachable(RemoteSession session) {
        return session.latest().nodes().values().stream()
                .filter(NodeStatus::reachable)
                .count();
    }
}
