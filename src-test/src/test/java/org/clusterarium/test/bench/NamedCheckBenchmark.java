package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.DelayProxy;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.ProductionServers;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestNames;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cluster check} with TLS by name: beside commit 6f1bef2b by address, and with ten times the nodes at a distance. */
class NamedCheckBenchmark {
    private static final int RUNS = 5;
    private static final Duration DELAY = Duration.ofMillis(20);

    @TempDir
    private Path folder;

    @Test
    void sixNodesByNameBesideTheEarlierBuildByAddress() throws Exception {
        Path earlier = EarlierBuild.of("6f1bef2b").resolve("bin/clusterarium");
        try (ProductionServers servers = new ProductionServers(folder, TestServer.REDIS_7_4)) {
            RedisProcess first = servers.cluster(6, 0).getFirst();
            NodeAddress name = servers.address(first);
            double[] now = new double[RUNS];
            double[] before = new double[RUNS];
            for (int run = 0; run < RUNS; run++) {
                now[run] = seconds(BuiltProgram.path(), servers, 6, name.hostAndPort(), servers.options());
                before[run] = seconds(
                        earlier,
                        servers,
                        6,
                        first.address().host() + ":" + name.port(),
                        Stream.concat(servers.options().stream(), Stream.of("--sni", TestNames.BALANCER))
                                .toList());
            }
            report("check-by-name", now, before);
        }
    }

    @Test
    void sixtyNodesBesideSixWithTwentyMillisecondsOfDelay() throws Exception {
        Far sixty = fromAfar(60);
        Far six = fromAfar(6);
        report("check-from-afar", sixty.plain(), six.plain());
        report("check-from-afar-tls", sixty.encrypted(), six.encrypted());
    }

    private record Far(double[] plain, double[] encrypted) {}

    private Far fromAfar(int count) throws Exception {
        List<DelayProxy> proxies = new ArrayList<>();
        try (ProductionServers servers =
                new ProductionServers(Files.createDirectory(folder.resolve("of" + count)), TestServer.REDIS_7_4)) {
            int port = FreePorts.next(2);
            List<RedisProcess> nodes = servers.cluster(
                    count,
                    0,
                    "--cluster-announce-tls-port",
                    "" + port,
                    "--cluster-announce-port",
                    "" + (port + 1),
                    "--cluster-node-timeout",
                    "15000");
            for (RedisProcess node : nodes) {
                proxies.add(new DelayProxy(NodeAddress.of(node.address().host(), port), servers.address(node), DELAY));
                proxies.add(new DelayProxy(NodeAddress.of(node.address().host(), port + 1), node.address(), DELAY));
            }
            Far far = new Far(new double[RUNS], new double[RUNS]);
            for (int run = 0; run < RUNS; run++) {
                far.encrypted()[run] =
                        seconds(BuiltProgram.path(), servers, count, TestNames.host(1) + ":" + port, servers.options());
                far.plain()[run] = seconds(
                        BuiltProgram.path(), servers, count, TestNames.host(1) + ":" + (port + 1), servers.login());
            }
            return far;
        } finally {
            proxies.forEach(DelayProxy::close);
        }
    }

    private double seconds(Path program, ProductionServers servers, int masters, String seed, List<String> options)
            throws Exception {
        ProcessBuilder check = new ProcessBuilder(Stream.of(
                                List.of(program.toString(), "cluster", "check", "--accept", "MasterWithoutReplica"),
                                List.of(seed),
                                options)
                        .flatMap(List::stream)
                        .toList())
                .redirectErrorStream(true);
        check.environment().put("CLUSTERARIUM_OPTS", "-Djdk.net.hosts.file=" + servers.hostsFile());
        check.environment().put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
        check.environment().put("CLUSTERARIUM_STATE_DIR", folder.toString());
        long began = System.nanoTime();
        Process process = check.start();
        String said = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(said).isZero();
        double seconds = (System.nanoTime() - began) / 1e9;
        assertThat(said).contains("keys in " + masters + " masters");
        return seconds;
    }

    private static void report(String name, double[] measured, double[] base) throws IOException {
        BenchReport report = new BenchReport(name);
        report.put("seconds", BenchReport.median(measured));
        report.put("baseSeconds", BenchReport.median(base));
        report.put("ratio", BenchReport.median(measured) / BenchReport.median(base));
        report.write();
    }
}
