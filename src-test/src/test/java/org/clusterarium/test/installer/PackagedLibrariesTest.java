package org.clusterarium.test.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The packages have a smaller runtime than the other tests, and module descriptors that the build has written. A library can fail only there. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the images of the other systems have other launchers")
class PackagedLibrariesTest {
    private static final Path PROGRAM =
            Repository.root().resolve("installer/target/packages/clusterarium/bin/clusterarium");

    @TempDir
    Path home;

    @BeforeEach
    void isBuilt() {
        Tools.needThat(Files.exists(PROGRAM), "there is no image: run mvn -Pinstaller package first");
    }

    @Test
    void aServerIsReachedWithTlsThroughAnSshTunnel() throws Exception {
        Certificates made = Certificates.in(home, "localhost", "client");
        KeyPair key = KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256);
        try (OutputStream file = Files.newOutputStream(
                Files.createDirectory(home.resolve(".ssh")).resolve("id_ed25519"))) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(key, "test", null, file);
        }
        try (RedisProcess server = RedisProcess.startEncrypted(made, "localhost");
                SshServer jumpHost = startJumpHost(key)) {
            String output = run(List.of(
                    PROGRAM.toString(),
                    "cluster",
                    "info",
                    "localhost:" + server.address().port(),
                    "--tls",
                    "--cacert=" + made.certificate("ca"),
                    "--cert=" + made.certificate("client"),
                    "--key=" + made.key("client"),
                    "--ssh=ann@127.0.0.1:" + jumpHost.getPort()));

            assertThat(output).contains(":" + server.address().port());
        }
    }

    /** One key serves the host and the user. */
    private SshServer startJumpHost(KeyPair key) throws IOException {
        SshServer server = SshServer.setUpDefaultServer();
        server.setHost("127.0.0.1");
        server.setKeyPairProvider(KeyPairProvider.wrap(key));
        server.setPublickeyAuthenticator((user, offered, session) -> offered.equals(key.getPublic()));
        server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
        server.start();
        Files.writeString(
                home.resolve(".ssh/known_hosts"),
                "[127.0.0.1]:" + server.getPort() + " " + PublicKeyEntry.toString(key.getPublic()) + "\n");
        return server;
    }

    private String run(List<String> words) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(words).redirectErrorStream(true);
        command.environment().put("CLUSTERARIUM_OPTS", "-Duser.home=" + home);
        command.environment()
                .put("CLUSTERARIUM_CONFIG_DIR", home.resolve("config").toString());
        command.environment()
                .put("CLUSTERARIUM_STATE_DIR", home.resolve("state").toString());
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
