package org.clusterarium.embeddednode.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.embeddednode.driver.ReloadTest.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.data.rdb.RealServerClient;
import org.clusterarium.embeddednode.driver.Main.ProgramArguments;
import org.clusterarium.embeddednode.node.ServerKind;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS as redis-cli and redis-server speak it. */
class TlsTest {
    private static Certificates certificates;
    private static Certificates strangers;

    @TempDir
    Path folder;

    private final int port = FreePorts.next(1);
    private final int tlsPort = FreePorts.next(1);
    private final List<String> log = new CopyOnWriteArrayList<>();
    private EmbeddedNode node;

    @BeforeAll
    static void sign(@TempDir Path ours, @TempDir Path theirs) {
        certificates = Certificates.in(ours, "node", "client");
        strangers = Certificates.in(theirs, "client");
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.kill();
        }
    }

    private static String options(int tlsPort) {
        return "--tls-port " + tlsPort + " --tls-cert-file " + certificates.certificate("node") + " --tls-key-file "
                + certificates.key("node") + " --tls-ca-cert-file " + certificates.certificate("ca");
    }

    private void start(String more) throws Exception {
        String words = options(tlsPort) + " --port " + port + " --dir " + folder + " " + more;
        ConfigStore config = ProgramArguments.read(List.of(words.trim().split(" ")), ServerKind.REDIS)
                .config();
        node = EmbeddedNode.start(config, new NodeTap() {
            @Override
            public void logged(LogLevel level, String text, long unixMicros) {
                log.add(text);
            }
        });
    }

    /** @param identity that signed the client's certificate; null for a client without one */
    private static String cli(int port, Certificates identity, String... command) throws IOException {
        List<String> words = new ArrayList<>(List.of(TestServer.REDIS_7.cli(), "--tls", "-p", "" + port));
        words.addAll(List.of("--cacert", certificates.certificate("ca")));
        if (identity != null) {
            words.addAll(List.of("--cert", identity.certificate("client"), "--key", identity.key("client")));
        }
        Process cli = new ProcessBuilder(
                        Stream.concat(words.stream(), Stream.of(command)).toList())
                .redirectErrorStream(true)
                .start();
        return new String(cli.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
    }

    @Test
    void onlyClientsWithATrustedCertificateAreServed() throws Exception {
        start("--port 0");
        // several records of TLS
        String value = "v".repeat(100_000);

        assertThat(cli(tlsPort, certificates, "ECHO", value)).isEqualTo(value);
        assertThat(cli(tlsPort, certificates, "INFO", "server")).contains("tcp_port:" + tlsPort);
        assertThat(cli(tlsPort, null, "PING")).doesNotContain("PONG");
        assertThat(cli(tlsPort, strangers, "PING")).doesNotContain("PONG");

        cli(tlsPort, certificates, "CONFIG", "SET", "tls-auth-clients", "optional");
        assertThat(cli(tlsPort, null, "PING")).isEqualTo("PONG");
        assertThat(cli(tlsPort, strangers, "PING")).doesNotContain("PONG");
    }

    @Test
    void aPasswordInPlainTextIsRefusedAndNotLogged() throws Exception {
        start("--loglevel debug");
        try (RespSocket plain = new RespSocket(tlsPort)) {
            assertThatThrownBy(() -> plain.call("AUTH", "secret")).isInstanceOf(IOException.class);
        }
        await(() -> log.stream().anyMatch(line -> line.contains("no valid TLS")), "not logged");
        assertThat(log).noneMatch(line -> line.contains("secret") || line.contains("736563726574"));
    }

    @Test
    void aFileThatCannotBeUsedIsNamed() throws IOException {
        Path garbage = Files.writeString(folder.resolve("garbage.key"), "no key");

        assertThatThrownBy(() -> start("--tls-key-file " + garbage)).hasMessageContainingAll("garbage.key", "PKCS#8");
        assertThatThrownBy(() -> start("--tls-cert-file gone.crt"))
                .hasMessageContainingAll("tls-cert-file", "gone.crt");
        assertThatThrownBy(() -> start("--tls-protocols SSLv3")).hasMessageContaining("tls-protocols");
    }

    @Test
    void aRealServerSharesBusReplicationAndMigrate() throws Exception {
        String cluster =
                "--cluster-enabled yes --tls-cluster yes --tls-replication yes --repl-diskless-sync-delay 0 --cluster-port ";
        int realPort = FreePorts.next(1);
        int realTlsPort = FreePorts.next(1);
        int realBusPort = FreePorts.next(1);
        start(cluster + FreePorts.next(1));
        Path files = Files.createDirectory(folder.resolve("real"));
        String[] options = (options(realTlsPort) + " " + cluster + realBusPort).split(" ");
        try (RealServerClient real = RealServerClient.start(realPort, files, options);
                RespSocket plain = new RespSocket(port)) {
            real.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            plain.call("CLUSTER", "MEET", "127.0.0.1", "" + realTlsPort, "" + realBusPort);
            await(() -> cli(realTlsPort, certificates, "SET", "k", "v").equals("OK"), "no cluster");
            await(() -> plain.call("GET", "k").equals("-MOVED 7629 127.0.0.1:" + realPort), "not the plaintext port");
            assertThat(cli(tlsPort, certificates, "GET", "k")).isEqualTo("MOVED 7629 127.0.0.1:" + realTlsPort);

            plain.call("CLUSTER", "REPLICATE", cli(realTlsPort, certificates, "CLUSTER", "MYID"));
            await(() -> plain.call("DBSIZE").equals("1"), "not replicated");
            assertThat(cli(realTlsPort, certificates, "INFO", "replication")).contains("port=" + tlsPort);

            // a takeover asks nobody for its epoch, so both must first have settled the collision of their first epochs
            await(
                    () -> cli(realTlsPort, certificates, "CLUSTER", "NODES").contains(" slave "),
                    "not known as a replica");
            String epoch = cli(realTlsPort, certificates, "CLUSTER", "INFO")
                    .lines()
                    .filter(line -> line.startsWith("cluster_current_epoch"))
                    .findFirst()
                    .orElseThrow();
            await(() -> plain.call("CLUSTER", "INFO").contains(epoch), "another epoch");
            plain.call("CLUSTER", "FAILOVER", "TAKEOVER");
            await(() -> plain.call("SET", "k", "w").equals("OK"), "no takeover");
            await(() -> cli(realTlsPort, certificates, "ROLE").contains(tlsPort + "\nconnected"), "does not follow");
            assertThat(plain.call("MIGRATE", "127.0.0.1", "" + realTlsPort, "k", "0", "20000"))
                    .contains("Target instance replied with error: MOVED");
        }
    }
}
