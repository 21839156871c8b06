package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.testservers.TestNames.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.Forwarder;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.ProductionServers;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.SshServer;
import org.clusterarium.testservers.TestNames;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program connects where clients are sent, and says when clients cannot follow. */
@Tag("slow")
class AnnouncedEndpointsTest {
    @TempDir
    private Path folder;

    private ProductionServers servers;
    private Commands commands;

    @BeforeEach
    void prepare() {
        servers = new ProductionServers(folder, TestServer.REDIS_7_4);
        commands = new Commands(folder);
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private int check(NodeAddress seed, List<String> options) {
        return commands.execute(Stream.concat(
                        Stream.of(
                                "cluster",
                                "check",
                                seed.hostAndPort(),
                                "--accept",
                                "MasterWithoutReplica",
                                "--accept",
                                "RestartsEmpty"),
                        options.stream())
                .toArray(String[]::new));
    }

    private static void announce(List<RedisProcess> nodes, String... names) {
        for (int i = 0; i < names.length; i++) {
            nodes.get(i).send("CONFIG", "SET", "cluster-announce-hostname", names[i]);
        }
        ProductionServers.awaitNames(nodes);
    }

    @Test
    void eachCertificateIsCheckedAgainstTheAnnouncedNameWhicheverEndpointClientsGet() {
        List<RedisProcess> nodes = servers.cluster(3, 0);
        NodeAddress seed = servers.balancer(nodes);

        assertThat(check(seed, servers.options())).as(commands.said()).isZero();
        assertThat(commands.out()).contains("keys in 3 masters").doesNotContain("host names for clients");

        nodes.forEach(node -> node.send("CONFIG", "SET", "cluster-preferred-endpoint-type", "ip"));
        assertThat(check(seed, servers.options())).as(commands.said()).isZero();

        announce(nodes, host(1), host(2), host(50));
        assertThat(check(servers.address(nodes.getFirst()), servers.options())).isNotZero();
        assertThat(commands.said()).contains("certificate").doesNotContain("keys in 3 masters");
    }

    @Test
    void namesAreUsedWhereTheIpAddressesCannotBeReached() {
        List<RedisProcess> nodes = servers.cluster(3, 0);
        for (int i = 0; i < nodes.size(); i++) {
            // nothing listens there, but the links between the nodes stay
            nodes.get(i).send("CONFIG", "SET", "cluster-announce-ip", "127.0.8." + (i + 1));
        }

        check(servers.address(nodes.getFirst()), servers.options());

        assertThat(commands.said()).contains("keys in 3 masters");
    }

    @Test
    void aNameThatFailsIsAFindingUnlessNoNameWorksFromHere() {
        List<RedisProcess> nodes = servers.cluster(3, 0);
        NodeAddress seed = servers.address(nodes.getFirst());
        List<String> options = Stream.concat(servers.options().stream(), Stream.of("--sni", TestNames.BALANCER))
                .toList();

        announce(nodes, host(1), host(2), "redis-3.shpo.test");
        assertThat(check(seed, options)).as(commands.said()).isEqualTo(4);
        assertThat(commands.out()).contains("keys in 3 masters", "are sent to redis-3.shpo.test:", "unknown host name");

        announce(nodes, host(1), host(3), host(2));
        assertThat(check(seed, options)).as(commands.said()).isEqualTo(4);
        assertThat(commands.out())
                .contains("keys in 3 masters", "node " + nodes.get(2).ask("CLUSTER", "MYID") + " answers there");

        announce(nodes, "a.inner.test", "b.inner.test", "c.inner.test");
        assertThat(check(seed, options)).as(commands.said()).isZero();
        assertThat(commands.out()).contains("keys in 3 masters", "host names for clients were not checked");
    }

    @Test
    void pastedPemFilesAndOlderKeysWorkAndABrokenFileIsNamed() throws IOException, InterruptedException {
        NodeAddress server = servers.address(servers.server(1));
        Certificates made = servers.certificates();
        Path authority = Path.of(made.certificate("ca"));
        Path key = Path.of(made.key("client"));
        String pem = Files.readString(authority);
        List<String> info = Stream.concat(
                        Stream.of("cluster", "info", server.hostAndPort()), servers.options().stream())
                .toList();

        for (String algorithm : List.of("rsa:2048", "ec")) {
            List<String> request = new ArrayList<>(
                    List.of("openssl", "req", "-x509", "-nodes", "-subj", "/CN=client", "-newkey", algorithm));
            request.addAll(algorithm.equals("ec") ? List.of("-pkeyopt", "ec_paramgen_curve:P-256") : List.of());
            request.addAll(List.of(
                    "-CA",
                    authority.toString(),
                    "-CAkey",
                    made.key("ca"),
                    "-keyout",
                    key + "8",
                    "-out",
                    made.certificate("client")));
            Files.writeString(authority, pem);
            run(request);
            run(List.of("openssl", "pkey", "-traditional", "-in", key + "8", "-out", key.toString()));
            assertThat(Files.readString(key)).doesNotContain("BEGIN PRIVATE KEY");
            Files.writeString(key, Files.readString(key).replace("\n", " \r\n\r\n"), StandardCharsets.UTF_16);
            Files.writeString(authority, "\uFEFF" + pem.indent(4).replace("\n", " \n"));

            assertThat(commands.execute(info.toArray(String[]::new)))
                    .as(commands.said())
                    .isZero();
        }

        run(List.of(
                "openssl",
                "pkey",
                "-traditional",
                "-aes128",
                "-passout",
                "pass:1234",
                "-in",
                key + "8",
                "-out",
                key.toString()));
        assertThat(commands.execute(info.toArray(String[]::new))).isNotZero();
        assertThat(commands.said()).contains(key + " has a password");

        run(List.of("openssl", "pkey", "-in", key + "8", "-out", key.toString()));
        Files.writeString(authority, pem.substring(0, pem.length() / 2));
        assertThat(commands.execute(info.toArray(String[]::new))).isNotZero();
        assertThat(commands.said()).contains(authority + " cannot be read as PEM");

        assertThat(commands.execute("cluster", "info", server.hostAndPort())).isNotZero();
        assertThat(commands.said()).contains("expects TLS");
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(said).isZero();
    }

    @Test
    void valkeyNodesMeetAndMoveKeysAtTheirOwnAddresses() {
        List<RedisProcess> nodes = IntStream.rangeClosed(1, 4)
                .mapToObj(host -> RedisProcess.startAt(
                        TestServer.VALKEY_9,
                        "127.0.9." + host,
                        FreePorts.next(1),
                        "--cluster-enabled",
                        "yes",
                        "--bind-source-addr",
                        "127.0.9." + host,
                        "--cluster-announce-client-ipv4",
                        "127.0.8." + host))
                .toList();
        try {
            // only the program knows the way from an address for clients to its node
            List<String> map = nodes.stream()
                    .flatMap(node -> Stream.of("--address-map", at(node).replace(".9.", ".8.") + "=" + at(node)))
                    .toList();
            execute(map, "create", at(nodes.get(0)), at(nodes.get(1)), at(nodes.get(2)));
            nodes.getFirst().send("SET", "b", "value");
            execute(map, "add-node", at(nodes.get(3)), at(nodes.get(0)));
            execute(
                    map,
                    "reshard",
                    at(nodes.get(0)),
                    "--from",
                    at(nodes.get(0)),
                    "--to",
                    at(nodes.get(3)),
                    "--slots",
                    "5461");

            assertThat(nodes.get(3).ask("GET", "b")).isEqualTo("value");
        } finally {
            nodes.forEach(RedisProcess::close);
        }
    }

    @Test
    void nodesMeetByIpAddressIfOnlyTheSshServerKnowsTheirNames() throws IOException {
        List<String> names = List.of("a.far.test", "b.far.test", "c.far.test");
        List<RedisProcess> nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(host -> servers.clusterNode(host))
                .toList();
        Files.writeString(
                servers.hostsFile(),
                IntStream.range(0, 3)
                        .mapToObj(i -> nodes.get(i).address().host() + " " + names.get(i) + "\n")
                        .collect(Collectors.joining()));
        String home = System.setProperty("user.home", folder.toString());
        try (SshServer _ = SshServer.start(folder, "outer");
                SshServer _ = SshServer.startBehind(
                        "outer", folder, "inner", servers.withNames().toArray(String[]::new))) {

            nodes.forEach(
                    node -> node.send("CONFIG", "SET", "cluster-announce-hostname", names.get(nodes.indexOf(node))));
            int port = servers.address(nodes.getFirst()).port();
            execute(
                    Stream.concat(servers.options().stream(), Stream.of("--ssh", "inner", "--sni", TestNames.BALANCER))
                            .toList(),
                    "create",
                    names.get(0) + ":" + port,
                    names.get(1) + ":" + port,
                    names.get(2) + ":" + port);

            assertThat(nodes.getFirst().ask("CLUSTER", "INFO")).contains("cluster_state:ok");
        } finally {
            System.setProperty("user.home", home);
        }
    }

    private void execute(List<String> options, String... words) {
        String[] line = Stream.of(List.of("cluster"), List.of(words), options, List.of("--yes"))
                .flatMap(List::stream)
                .toArray(String[]::new);
        assertThat(commands.execute(line)).as(commands.said()).isZero();
    }

    private static String at(RedisProcess node) {
        return node.address().hostAndPort();
    }

    @Test
    void protectedModeIsNamedInTheWordsOfTheServer() {
        // Redis 7.0 takes only 127.0.0.1 for its own machine
        try (RedisProcess server = RedisProcess.start(TestServer.REDIS_7, "--protected-mode", "yes");
                Forwarder outside = new Forwarder(List.of(server.address())).from("127.0.9.1")) {
            assertThat(commands.execute("cluster", "check", outside.address().hostAndPort()))
                    .isNotZero();

            assertThat(commands.said()).contains("is in protected mode", "DENIED Redis is running");
        }
    }
}
