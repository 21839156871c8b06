package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyEncryptionContext;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.apache.sshd.server.forward.RejectAllForwardingFilter;
import org.apache.sshd.server.shell.ProcessShellCommandFactory;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.remote.ConnectionTester;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

public class SshTunnelTest {
    @Test
    void everyNodeIsReachedThroughTheTunnelAndItIsBuiltAgainWhenItBreaks(@TempDir Path folder) throws Exception {
        KeyPair hostKey = keyPair();
        KeyPair userKey = keyPair();
        Path keyFile = folder.resolve("id");
        try (java.io.OutputStream out = Files.newOutputStream(keyFile)) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(userKey, "test", null, out);
        }
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                SshServer server = server(0, hostKey, userKey)) {
            Path known = knownHosts(folder, server.getPort(), hostKey);
            ConnectionSettings settings =
                    ConnectionSettings.to("test", List.of(cluster.server(0).address()));
            SshSettings byKey =
                    new SshSettings("127.0.0.1", server.getPort(), "ann", keyFile.toString(), known.toString());
            try (RemoteSession session = Sessions.watch(
                    settings.withSsh(byKey),
                    SecretSupplier.NONE,
                    new SshTunnel(byKey, Optional::empty),
                    Audits.inTemporaryFolder(settings))) {
                Await.until("both nodes answer", () -> reachable(session) == 2);
                assertThat(server.getActiveSessions()).hasSize(1);
                Await.until(
                        "no connection stays unused",
                        () -> !cluster.server(0).ask("CLIENT", "LIST").contains("cmd=NULL"));

                server.getActiveSessions().forEach(open -> open.close(true));
                long before = session.latest().timeMicros();
                Await.until(
                        "both nodes answer again",
                        () -> session.latest().timeMicros() > before + 1_000_000
                                && reachable(session) == 2
                                && !server.getActiveSessions().isEmpty());

                cluster.server(1).kill();
                Await.until(
                        "the dead node is named as the cause",
                        () -> session.troubles().stream()
                                .anyMatch(trouble -> trouble.kind() == TroubleKind.SSH_NO_CONNECTION));
            }
        }
    }

    @Test
    void anUnknownHostGetsNoPasswordAndAWrongPasswordIsNamed(@TempDir Path folder) throws Exception {
        KeyPair hostKey = keyPair();
        try (SshServer server = server(0, hostKey, keyPair())) {
            Path known = knownHosts(folder, server.getPort(), hostKey);
            Path empty = Files.createFile(folder.resolve("empty"));
            Path other = knownHosts(Files.createDirectory(folder.resolve("other")), server.getPort(), keyPair());
            assertThat(trouble(server.getPort(), known, "wrong")).isEqualTo(TroubleKind.SSH_LOGIN);
            assertThat(trouble(server.getPort(), empty, "sesame")).isEqualTo(TroubleKind.SSH_HOST_UNKNOWN);
            assertThat(trouble(server.getPort(), other, "sesame")).isEqualTo(TroubleKind.SSH_HOST_CHANGED);
            String revoked = "@revoked * " + PublicKeyEntry.toString(hostKey.getPublic()) + " stolen\n";
            Path before = Files.writeString(folder.resolve("before"), revoked + Files.readString(known));
            Path behind = Files.writeString(folder.resolve("behind"), Files.readString(known) + revoked);
            assertThat(trouble(server.getPort(), before, "sesame")).isEqualTo(TroubleKind.SSH_HOST_REVOKED);
            assertThat(trouble(server.getPort(), behind, "sesame")).isEqualTo(TroubleKind.SSH_HOST_REVOKED);
            assertThat(trouble(1, known, "sesame")).isEqualTo(TroubleKind.SSH_FAILED);
            assertThat(trouble(server.getPort(), known, "sesame"))
                    .as("logged in, but nobody listens behind the tunnel")
                    .isEqualTo(TroubleKind.SSH_NO_CONNECTION);
            server.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
            assertThat(trouble(server.getPort(), known, "sesame")).isEqualTo(TroubleKind.SSH_FAILED);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the SSH server of the test runs cat")
    void aFileIsCopied(@TempDir Path folder) throws Exception {
        KeyPair hostKey = keyPair();
        Path file = Files.writeString(folder.resolve("it's a file"), "content");
        try (SshServer server = server(0, hostKey, keyPair())) {
            server.setCommandFactory(ProcessShellCommandFactory.INSTANCE);
            Path known = knownHosts(folder, server.getPort(), hostKey);
            SshSettings ssh = new SshSettings("127.0.0.1", server.getPort(), "ann", "", known.toString());
            try (SshTunnel tunnel = new SshTunnel(ssh, () -> Optional.of("sesame".toCharArray()))) {
                ByteArrayOutputStream copy = new ByteArrayOutputStream();
                tunnel.copy(file.toString(), copy);
                assertThat(copy).hasToString("content");
                assertThatThrownBy(() -> tunnel.copy(folder + "/missing", copy))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("No such file");
            }
        }
    }

    @Test
    void aKeyThatCannotBeReadIsNoRefusedLogin(@TempDir Path folder) throws Exception {
        KeyPair hostKey = keyPair();
        KeyPair stranger = keyPair();
        Path refused = folder.resolve("id");
        try (java.io.OutputStream out = Files.newOutputStream(refused)) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(stranger, "test", null, out);
        }
        Path publicKey = Files.writeString(folder.resolve("id.pub"), PublicKeyEntry.toString(stranger.getPublic()));
        try (SshServer server = server(0, hostKey, keyPair())) {
            String known = knownHosts(folder, server.getPort(), hostKey).toString();

            assertThat(List.of(folder.resolve("missing"), publicKey, refused))
                    .map(key ->
                            trouble(new SshSettings("127.0.0.1", server.getPort(), "ann", key.toString(), known), ""))
                    .containsExactly(TroubleKind.SSH_KEY_FILE, TroubleKind.SSH_KEY_FILE, TroubleKind.SSH_LOGIN);
        }
    }

    @Test
    void thePassphraseOfARefusedKeyIsNotSentAsAPassword(@TempDir Path folder) throws Exception {
        KeyPair hostKey = keyPair();
        OpenSSHKeyEncryptionContext encryption = new OpenSSHKeyEncryptionContext();
        encryption.setPassword("my passphrase");
        encryption.setCipherType("256");
        try (java.io.OutputStream out = Files.newOutputStream(folder.resolve("id_ed25519"))) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(keyPair(), "test", encryption, out);
        }
        List<String> received = new CopyOnWriteArrayList<>();

        try (SshServer server = server(0, hostKey, keyPair())) {
            server.setPasswordAuthenticator((user, password, session) -> received.add(password));
            String known = knownHosts(folder, server.getPort(), hostKey).toString();
            SshSettings ssh = new SshSettings("127.0.0.1", server.getPort(), "ann", "", known);
            NodeAddress target = NodeAddress.of("127.0.0.1", server.getPort());

            try (SshTunnel tunnel = new SshTunnel(ssh, () -> Optional.of("my passphrase".toCharArray()), folder)) {
                assertThatThrownBy(
                                () -> tunnel.route(target).toCompletableFuture().join())
                        .cause()
                        .isInstanceOfSatisfying(
                                TroubleException.class,
                                trouble -> assertThat(trouble.kind()).isEqualTo(TroubleKind.SSH_LOGIN));
            }
            assertThat(received).isEmpty();

            try (SshTunnel tunnel = new SshTunnel(ssh, () -> Optional.of("sesame".toCharArray()), folder)) {
                assertThat(tunnel.route(target).toCompletableFuture().join()).isNotNull();
            }
            assertThat(received).containsExactly("sesame");
        }
    }

    private static TroubleKind trouble(int port, Path knownHosts, String password) {
        return trouble(new SshSettings("127.0.0.1", port, "ann", "", knownHosts.toString()), password);
    }

    private static TroubleKind trouble(SshSettings ssh, String password) {
        ConnectionSettings settings = ConnectionSettings.to("test", List.of(new NodeAddress("127.0.0.1", 1, 0)));
        return ConnectionTester.test(
                        settings.withSsh(ssh),
                        SecretSupplier.NONE,
                        Optional.empty(),
                        new SshTunnel(ssh, () -> Optional.of(password.toCharArray())),
                        ExchangeListener.NONE)
                .seeds()
                .get(0)
                .trouble()
                .orElseThrow()
                .kind();
    }

    public static SshServer server(int port, KeyPair hostKey, KeyPair userKey) throws IOException {
        SshServer server = SshServer.setUpDefaultServer();
        server.setHost("127.0.0.1");
        server.setPort(port);
        server.setKeyPairProvider(KeyPairProvider.wrap(hostKey));
        server.setPasswordAuthenticator((user, password, session) -> user.equals("ann") && password.equals("sesame"));
        server.setPublickeyAuthenticator((user, key, session) -> key.equals(userKey.getPublic()));
        server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
        server.start();
        return server;
    }

    public static Path knownHosts(Path folder, int port, KeyPair hostKey) throws IOException {
        return Files.writeString(
                folder.resolve("known_hosts"),
                "[127.0.0.1]:" + port + " " + PublicKeyEntry.toString(hostKey.getPublic()) + "\n");
    }

    /** Of the kind that ssh-keygen makes. */
    public static KeyPair keyPair() throws GeneralSecurityException {
        return KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256);
    }

    private static long reachable(RemoteSession session) {
        return session.latest().nodes().values().stream()
                .filter(NodeStatus::reachable)
                .count();
    }
}
