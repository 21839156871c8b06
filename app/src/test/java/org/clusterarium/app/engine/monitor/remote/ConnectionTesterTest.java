package org.clusterarium.app.engine.monitor.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.app.support.TcpProxy;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.NodeTestResult;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ConnectionTesterTest {
    @Test
    void passwordsAndRightsAreDistinguished() {
        try (RedisProcess open = RedisProcess.start();
                RedisProcess closed = RedisProcess.start("--requirepass", "sesame")) {
            closedUser(closed);
            assertThat(trouble(settings(closed), SecretSupplier.NONE)).contains(TroubleKind.PASSWORD_NEEDED);
            assertThat(trouble(settings(closed), password("", "wrong"))).contains(TroubleKind.WRONG_PASSWORD);
            assertThat(trouble(settings(closed), password("", "sesame"))).isEmpty();
            assertThat(trouble(settings(closed), password("nobody", "x"))).contains(TroubleKind.NO_PERMISSION);
            assertThat(trouble(settings(open), password("", "sesame"))).contains(TroubleKind.PASSWORD_NOT_WANTED);
            assertThat(trouble(settings(open), SecretSupplier.NONE)).isEmpty();
        }
    }

    @Test
    void aNodeBehindTheSeedHasItsOwnResult() {
        try (RedisProcess master = RedisProcess.start();
                RedisProcess replica = RedisProcess.start(
                        "--requirepass",
                        "sesame",
                        "--replicaof",
                        master.address().host(),
                        "" + master.address().port())) {
            Await.until(
                    "the replica is online",
                    () -> master.ask("INFO", "replication").contains("online"));

            assertThat(test(settings(master), SecretSupplier.NONE).results())
                    .extracting(NodeTestResult::address, result -> result.outcome(NodeTestResult.Stage.LOGIN))
                    .containsExactly(
                            tuple(master.address().withoutBus(), NodeTestResult.Outcome.PASSED),
                            tuple(replica.address().withoutBus(), NodeTestResult.Outcome.FAILED));
        }
    }

    @Test
    void theOtherKnownServersAreAskedIfTheSeedIsDown() {
        try (RedisProcess seed = RedisProcess.start();
                RedisProcess other = RedisProcess.start("--requirepass", "sesame")) {
            ConnectionSettings saved = settings(seed).withLastKnown(List.of(other.address()));
            seed.kill();

            assertThat(test(saved, password("", "sesame")).usable()).isTrue();
            assertThat(test(saved, password("", "wrong")).seeds())
                    .extracting(answer -> answer.trouble().orElseThrow().kind())
                    .contains(TroubleKind.WRONG_PASSWORD);
        }
    }

    @Test
    void aLoginThatTheServersOfASentinelRefuseIsReportedWithItsReason(@TempDir Path folder) throws IOException {
        try (RedisProcess open = RedisProcess.start()) {
            Path configuration = Files.writeString(
                    folder.resolve("sentinel.conf"),
                    "sentinel monitor mymaster 127.0.0.1 " + open.address().port() + " 1\n");
            try (RedisProcess sentinel = RedisProcess.startSentinel(configuration)) {
                assertThat(trouble(settings(sentinel), SecretSupplier.NONE)).isEmpty();
                assertThat(trouble(settings(sentinel), password("", "sesame")))
                        .contains(TroubleKind.PASSWORD_NOT_WANTED);
            }
        }
    }

    @Test
    void aHostNameLeadsToAServerThatOthersKnowByItsIpAddress() {
        try (RedisProcess master = RedisProcess.start();
                RedisProcess replica = RedisProcess.start(
                        "--replicaof", "127.0.0.1", "" + master.address().port());
                RedisProcess first = sentinelOf(master);
                RedisProcess second = sentinelOf(master)) {
            Await.until(
                    "all know each other",
                    () -> master.ask("INFO").contains("state=online")
                            && first.ask("INFO").contains("sentinels=2")
                            && second.ask("INFO").contains("sentinels=2"));

            assertThat(List.of(master, replica, first)).allSatisfy(server -> {
                NodeAddress named =
                        new NodeAddress("localhost", server.address().port(), 0);
                assertThat(trouble(ConnectionSettings.to("t", List.of(named)), SecretSupplier.NONE))
                        .isEmpty();
            });
        }
    }

    private static RedisProcess sentinelOf(RedisProcess master) {
        return RedisProcess.startSentinel(
                TestServer.REDIS_7,
                "sentinel monitor shop 127.0.0.1 " + master.address().port() + " 2\n");
    }

    @Test
    void anAddressThatIsNoServerIsNamed() throws IOException {
        NodeAddress nowhere = new NodeAddress("127.0.0.1", FreePorts.next(1), 0);
        assertThat(trouble(ConnectionSettings.to("t", List.of(nowhere)), SecretSupplier.NONE))
                .contains(TroubleKind.REFUSED);
        NodeAddress unknown = new NodeAddress("no-such-host.invalid", 6379, 0);
        assertThat(trouble(ConnectionSettings.to("t", List.of(unknown)), SecretSupplier.NONE))
                .contains(TroubleKind.UNKNOWN_HOST);
        try (ServerSocket mute = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            NodeAddress address = new NodeAddress("127.0.0.1", mute.getLocalPort(), 0);
            assertThat(trouble(ConnectionSettings.to("t", List.of(address)), SecretSupplier.NONE))
                    .contains(TroubleKind.NO_ANSWER);
        }
    }

    /** A name server does not know this short form of 127.0.0.1. */
    @Test
    void hostsAreResolvedAsOtherProgramsResolveThem() {
        try (RedisProcess server = RedisProcess.start();
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.REMOTE)) {
            NodeAddress shortForm = NodeAddress.of("127.1", server.address().port());

            assertThat(gateway.forPolling()
                            .ask(shortForm, NodeCommand.of("PING"))
                            .text())
                    .contains("PONG");
        }
    }

    @Test
    void encryptionWorksAndEachMistakeWithItHasItsName(@TempDir Path folder) throws IOException {
        Certificates made = Certificates.in(folder, "redis.example", "client");
        try (RedisProcess server = RedisProcess.startEncrypted(made, "redis.example");
                RedisProcess plain = RedisProcess.start()) {
            TlsSettings right = new TlsSettings(
                    true,
                    made.certificate("ca"),
                    made.certificate("client"),
                    made.key("client"),
                    "redis.example",
                    TlsSettings.Verification.FULL);
            assertThat(trouble(settings(server).withTls(right), SecretSupplier.NONE))
                    .isEmpty();
            assertThat(trouble(settings(plain).withTls(right), SecretSupplier.NONE))
                    .contains(TroubleKind.TLS_NOT_SPOKEN);
            assertThat(trouble(settings(server), SecretSupplier.NONE)).contains(TroubleKind.TLS_EXPECTED);
            assertThat(trouble(
                            settings(server).withTls(with(right, "", "client", "redis.example", made)),
                            SecretSupplier.NONE))
                    .contains(TroubleKind.TLS_UNTRUSTED);
            assertThat(trouble(
                            settings(server).withTls(with(right, "ca", "client", "other.example", made)),
                            SecretSupplier.NONE))
                    .contains(TroubleKind.TLS_WRONG_NAME);
            assertThat(trouble(
                            settings(server).withTls(with(right, "ca", "", "redis.example", made)),
                            SecretSupplier.NONE))
                    .contains(TroubleKind.TLS_CLIENT_CERTIFICATE);
            assertThat(trouble(
                            settings(server).withTls(with(right, "nothing", "client", "redis.example", made)),
                            SecretSupplier.NONE))
                    .contains(TroubleKind.TLS_FILE);
            Path key = Path.of(made.key("client"));
            Files.writeString(key, Files.readString(key).replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"));
            assertThat(trouble(settings(server).withTls(right), SecretSupplier.NONE))
                    .contains(TroubleKind.TLS_FILE);
        }
    }

    @Test
    void nodesThatAnnounceUnreachableAddressesAreFoundByTheirIds() {
        List<TcpProxy> doors = new ArrayList<>();
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            for (int i = 0; i < 3; i++) {
                doors.add(TcpProxy.to(cluster.server(i).address()));
                cluster.send(i, "CONFIG", "SET", "cluster-announce-port", "" + (1 + i));
            }
            Await.until("nobody knows a reachable address", () -> allAnnounce(cluster));
            List<NodeAddress> seeds = doors.stream().map(TcpProxy::address).toList();
            ConnectionSettings settings = ConnectionSettings.to("containers", seeds);

            ConnectReport report = test(settings, SecretSupplier.NONE);
            assertThat(report.shape()).isEqualTo(Shape.CLUSTER);
            assertThat(report.unreached()).isEmpty();
            assertThat(report.proposal().asText())
                    .hasSize(3)
                    .containsEntry("127.0.0.1:1", seeds.get(0).hostAndPort());

            ConnectionSettings mapped =
                    ConnectionSettings.to("containers", seeds.subList(2, 3)).withAddressMap(report.proposal());
            try (RemoteSession session =
                    Sessions.watch(mapped, SecretSupplier.NONE, Tunnel.NONE, Audits.inTemporaryFolder(mapped))) {
                Await.until(
                        "all nodes are reached through their doors",
                        () -> session.latest().health().ok()
                                && session.latest()
                                        .health()
                                        .coveredSlots()
                                        .equals(session.latest().topology().assignedSlots())
                                && session.latest().nodes().size() == 3);
                for (ClusterNode node : session.latest().topology().nodes()) {
                    NodeReply id = session.gateway()
                            .send(node.address(), NodeCommand.of("CLUSTER", "MYID"))
                            .toCompletableFuture()
                            .join();
                    assertThat(id.text()).contains(node.id().value());
                }
            }
            assertThat(test(ConnectionSettings.to("one seed", seeds.subList(0, 1)), SecretSupplier.NONE)
                            .unreached())
                    .extracting(NodeRoute::announced)
                    .allMatch(address -> address.port() != 1);
        } finally {
            doors.forEach(TcpProxy::close);
        }
    }

    @Test
    void containersBesideTheSeedAreGuessedAndVerifiedById() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            for (int i = 0; i < 3; i++) {
                cluster.send(i, "CONFIG", "SET", "cluster-announce-port", "" + (1 + i));
            }
            Await.until("nobody knows a reachable address", () -> allAnnounce(cluster));
            AddressMap proposal = test(
                            ConnectionSettings.to("t", List.of(cluster.server(0).address())), SecretSupplier.NONE)
                    .proposal();
            assertThat(proposal.asText().values())
                    .containsExactlyInAnyOrderElementsOf(cluster.addresses().stream()
                            .map(NodeAddress::hostAndPort)
                            .toList());
        }
    }

    private static boolean allAnnounce(TestDeployment cluster) {
        return cluster.addresses().stream().allMatch(asked -> {
            String nodes = cluster.send(cluster.addresses().indexOf(asked), "CLUSTER", "NODES")
                    .text()
                    .orElse("");
            return nodes.contains(":1@") && nodes.contains(":2@") && nodes.contains(":3@");
        });
    }

    private static void closedUser(RedisProcess server) {
        try (RemoteGateway admin = new RemoteGateway("sesame")) {
            admin.send(server.address(), "ACL", "SETUSER", "nobody", "on", ">x");
        }
    }

    private static TlsSettings with(TlsSettings right, String ca, String client, String name, Certificates made) {
        return new TlsSettings(
                true,
                ca.isEmpty() ? "" : made.certificate(ca),
                client.isEmpty() ? "" : made.certificate(client),
                client.isEmpty() ? "" : made.key(client),
                name,
                right.verification());
    }

    private static ConnectionSettings settings(RedisProcess server) {
        return ConnectionSettings.to("test", List.of(server.address()));
    }

    private static SecretSupplier password(String user, String password) {
        return node -> Optional.of(
                new NodeSecret(user.isEmpty() ? Optional.empty() : Optional.of(user), password.toCharArray()));
    }

    private static Optional<TroubleKind> trouble(ConnectionSettings settings, SecretSupplier secrets) {
        return test(settings, secrets).seeds().get(0).trouble().map(trouble -> trouble.kind());
    }

    private static ConnectReport test(ConnectionSettings settings, SecretSupplier secrets) {
        return ConnectionTester.test(settings, secrets, Optional.empty(), Tunnel.NONE, ExchangeListener.NONE);
    }

    /** A connection of somebody who may do everything. */
    private static final class RemoteGateway implements AutoCloseable {
        private final org.clusterarium.app.engine.connect.ServerGateway gateway;

        RemoteGateway(String password) {
            gateway = new org.clusterarium.app.engine.connect.ServerGateway(
                    org.clusterarium.model.deployment.ConnectionMode.LAB,
                    password("", password),
                    org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits.DEFAULT);
        }

        void send(NodeAddress node, String name, String... arguments) {
            NodeReply reply = gateway.send(node, NodeCommand.of(name, arguments))
                    .toCompletableFuture()
                    .join();
            assertThat(reply).isEqualTo(NodeReply.Text.of("OK"));
        }

        @Override
        public void close() {
            gateway.close();
        }
    }
}
