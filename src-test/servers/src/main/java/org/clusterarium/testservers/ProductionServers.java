package org.clusterarium.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * Real servers as production has them: host names, the same port on each host, a certificate for each name, client certificates, an ACL user, and a load
 * balancer. Cluster nodes announce names since Redis 7.0, so older versions cannot be used.
 *
 * <p>Each server also has a plain port, on which {@link RedisProcess#send} reads it. That port is never announced, and its password is not the user's.
 */
public final class ProductionServers implements AutoCloseable {
    public static final String USER = "dba";
    public static final String PASSWORD = "secret-of-the-dba";

    private static final String TEST_PASSWORD = "secret-of-the-test";
    private static final int SENTINEL_PORT_OFFSET = 2;

    private final Path folder;
    private final TestServer version;
    private final Certificates certificates;

    /** Servers and Sentinels each have a plain port, and the TLS port after it. */
    private final int firstPort = FreePorts.next(4);

    private final Map<RedisProcess, String> names = new LinkedHashMap<>();
    private final List<RedisProcess> sentinels = new ArrayList<>();
    private @Nullable Forwarder balancer;

    /** @param folder gets the certificates and the data */
    public ProductionServers(Path folder, TestServer version) {
        Needed.address(TestNames.ip(TestNames.BALANCER));
        this.folder = folder;
        this.version = version;
        this.certificates = Certificates.in(folder, "client");
        write(hostsFile(), TestNames.hostsFile());
        write(folder.resolve("password"), PASSWORD);
    }

    /** Starts a server on a host from 1 to 99. The options override the usual ones. */
    public RedisProcess server(int host, String... options) {
        List<String> usual = List.of(
                "--masteruser",
                USER,
                "--masterauth",
                PASSWORD,
                "--replica-announce-ip",
                TestNames.host(host),
                "--repl-diskless-sync-delay",
                "0",
                "--save",
                "",
                "--bind-source-addr",
                TestNames.ip(TestNames.host(host)));
        return start(
                host,
                firstPort,
                "",
                Stream.concat(usual.stream(), Stream.of(options)).toList());
    }

    /** Starts an empty cluster node that sends clients to its host name. */
    public RedisProcess clusterNode(int host, String... options) {
        Stream<String> usual = Stream.of(
                "--cluster-enabled",
                "yes",
                "--tls-cluster",
                "yes",
                "--cluster-node-timeout",
                "3000",
                "--cluster-announce-hostname",
                TestNames.host(host),
                "--cluster-preferred-endpoint-type",
                "hostname");
        return server(host, Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }

    /** Starts a cluster on the hosts from 1 on, and waits until all nodes know all names. The masters come first. */
    public List<RedisProcess> cluster(int masters, int replicas, String... options) {
        List<RedisProcess> nodes = IntStream.rangeClosed(1, masters + replicas)
                .mapToObj(host -> clusterNode(host, options))
                .toList();
        TestDeployment.formCluster(
                nodes,
                masters,
                node -> NodeAddress.of(node.address().host(), address(node).port()));
        awaitNames(nodes);
        return nodes;
    }

    /** Waits until each of these cluster nodes lists the host name that each other announces. */
    public static void awaitNames(List<RedisProcess> nodes) {
        for (RedisProcess node : nodes) {
            String name = node.send("CONFIG", "GET", "cluster-announce-hostname")
                    .items()
                    .getLast()
                    .exact();
            String id = node.ask("CLUSTER", "MYID");
            Await.until(
                    "all nodes know " + name,
                    () -> nodes.stream()
                            .allMatch(other -> other.ask("CLUSTER", "NODES")
                                    .lines()
                                    .anyMatch(line -> line.startsWith(id) && line.contains("," + name))));
        }
    }

    /** Starts a replica of a server outside a cluster, and waits until it is in sync. */
    public RedisProcess replica(int host, RedisProcess master) {
        RedisProcess replica = server(
                host,
                "--replicaof",
                address(master).host(),
                "" + address(master).port());
        Await.until(
                "the replica is online",
                () -> master.ask("INFO", "replication")
                        .contains(address(replica).host() + ",port="
                                + address(replica).port() + ",state=online"));
        return replica;
    }

    /** Starts Sentinels on the hosts from 1 on, and waits until they know each other and the replicas. */
    public List<RedisProcess> sentinels(int count, RedisProcess master) {
        String name = TestDeployment.MASTER_NAME;
        for (int host = 1; host <= count; host++) {
            String file = String.join(
                    "\n",
                    "sentinel resolve-hostnames yes",
                    "sentinel announce-hostnames yes",
                    "sentinel announce-ip " + TestNames.host(host),
                    "sentinel sentinel-user " + USER,
                    "sentinel sentinel-pass " + PASSWORD,
                    "sentinel monitor " + name + " " + address(master).host() + " "
                            + address(master).port() + " " + (count / 2 + 1),
                    "sentinel auth-user " + name + " " + USER,
                    "sentinel auth-pass " + name + " " + PASSWORD,
                    "sentinel down-after-milliseconds " + name + " 1500",
                    "sentinel failover-timeout " + name + " 3000\n");
            sentinels.add(start(host, firstPort + SENTINEL_PORT_OFFSET, file, List.of("--sentinel")));
        }
        for (RedisProcess sentinel : sentinels) {
            Await.until(
                    "the Sentinels know each other",
                    () -> sentinel.ask("INFO", "sentinel").contains(",sentinels=" + count));
            TestDeployment.awaitLinkedReplicas(sentinel);
        }
        return List.copyOf(sentinels);
    }

    private RedisProcess start(int host, int port, String configuration, List<String> options) {
        String name = TestNames.host(host);
        Path data = folder.resolve(name + "-" + port);
        if (!Files.exists(Path.of(certificates.certificate(name)))) {
            certificates.sign(name, Certificates.DAYS, TestNames.BALANCER);
        }
        write(data.resolve("server.conf"), configuration + "user " + USER + " on >" + PASSWORD + " ~* &* +@all\n");
        List<String> command = new ArrayList<>(withNames());
        command.addAll(List.of(version.server(), data.resolve("server.conf").toString()));
        command.addAll(List.of(
                "--port",
                "" + port,
                "--tls-port",
                "" + (port + 1),
                "--bind",
                TestNames.ip(name),
                "--dir",
                data.toString()));
        command.addAll(
                List.of("--tls-cert-file", certificates.certificate(name), "--tls-key-file", certificates.key(name)));
        command.addAll(List.of(
                "--tls-ca-cert-file",
                certificates.certificate("ca"),
                "--tls-replication",
                "yes",
                "--requirepass",
                TEST_PASSWORD));
        command.addAll(options);
        RedisProcess server = RedisProcess.launch(new ServerSetup(
                command, NodeAddress.of(TestNames.ip(name), port), data, data.resolve("log"), TEST_PASSWORD));
        names.put(server, name);
        server.awaitAnswer();
        return server;
    }

    /** The words before a command with which a C program resolves the {@link TestNames}. */
    public List<String> withNames() {
        Needed.that(hasNssWrapper(), "libnss-wrapper is not installed: .ci/run has the packages that tests need");
        return List.of(
                "env",
                "LD_PRELOAD=libnss_wrapper.so",
                "NSS_WRAPPER_DISABLE_DEEPBIND=1",
                "NSS_WRAPPER_MAX_HOSTENTS=1000",
                "NSS_WRAPPER_HOSTS=" + hostsFile());
    }

    private static boolean hasNssWrapper() {
        return Stream.of("x86_64-linux-gnu", "aarch64-linux-gnu", "../lib64")
                .anyMatch(libraries -> Files.exists(Path.of("/usr/lib", libraries, "libnss_wrapper.so")));
    }

    /** For {@code -Djdk.net.hosts.file}. */
    public Path hostsFile() {
        return folder.resolve("hosts");
    }

    /** Where clients reach a server or Sentinel. */
    public NodeAddress address(RedisProcess server) {
        return new NodeAddress(
                Objects.requireNonNull(names.get(server)), server.address().port() + 1, 0);
    }

    /** Starts the load balancer, which hands each connection to the next of these servers. */
    public NodeAddress balancer(List<RedisProcess> servers) {
        int port = address(servers.getFirst()).port();
        balancer = new Forwarder(
                NodeAddress.of(TestNames.ip(TestNames.BALANCER), port),
                servers.stream().map(this::address).toList());
        return new NodeAddress(TestNames.BALANCER, port, 0);
    }

    public Certificates certificates() {
        return certificates;
    }

    /** The options with which a command of the program gets in. */
    public List<String> options() {
        return Stream.concat(
                        login().stream(),
                        Stream.of(
                                "--tls",
                                "--cacert",
                                certificates.certificate("ca"),
                                "--cert",
                                certificates.certificate("client"),
                                "--key",
                                certificates.key("client")))
                .toList();
    }

    /** The options for the user and the password alone. */
    public List<String> login() {
        return List.of("--user", USER, "--pass-file", folder.resolve("password").toString());
    }

    /** A connection to one address, which also needs the {@link #PASSWORD}. */
    public ConnectionSettings settings(NodeAddress seed) {
        return ConnectionSettings.to("shop", List.of(seed))
                .withUser(USER)
                .withTls(new TlsSettings(
                        true,
                        certificates.certificate("ca"),
                        certificates.certificate("client"),
                        certificates.key("client"),
                        "",
                        TlsSettings.Verification.FULL));
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (balancer != null) {
            balancer.close();
        }
        names.keySet().forEach(RedisProcess::close);
    }
}
