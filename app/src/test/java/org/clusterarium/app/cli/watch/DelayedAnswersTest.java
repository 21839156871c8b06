package org.clusterarium.app.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.TcpProxy;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The collector reaches each server over a link with its own changing delay, so that its answers show different moments. Planned changes must raise no alarm. Each
 * test ends with a real failure, which proves that the collector was watching.
 */
@Tag("nightly")
class DelayedAnswersTest {
    private static final int MAX_DELAY_MILLIS = 800;

    @TempDir
    private Path folder;

    private final long seed = Long.getLong("delays.seed", 1);
    private final List<TcpProxy> proxies = new ArrayList<>();
    private TestWebhook webhook;
    private Commands watch;
    private Thread collector;

    @BeforeEach
    void listen() throws IOException {
        watch = new Commands(folder);
        webhook = new TestWebhook();
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (collector != null) {
            collector.interrupt();
            collector.join();
        }
        proxies.forEach(TcpProxy::close);
        webhook.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_7_4", "REDIS_8_8", "VALKEY_9"})
    void reshardsAndPlannedFailoversOfAClusterAreNoOutage(TestServer version) {
        try (TestDeployment cluster = TestDeployment.cluster(version, 3, 1, "--cluster-node-timeout", "3000")) {
            watch(cluster, cluster.server(0));
            reshard(cluster, 1);
            reshard(cluster, 0);
            for (RedisProcess replica : withRole(cluster, "slave")) {
                run("cluster", "failover", address(replica), address(replica));
            }
            assertFirstOutageIsDeathOf(withRole(cluster, "master").getFirst());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_7_4", "REDIS_8_8", "VALKEY_9"})
    void aPlannedFailoverBySentinelsIsNoOutage(TestServer version) {
        try (TestDeployment group = TestDeployment.replicated(version, 2).withSentinels(version, 3)) {
            watch(group, group.sentinels().getFirst());
            run("sentinel", "failover", address(group.sentinels().getFirst()));
            // without Sentinels the outage lasts, however late it is seen
            group.sentinels()
                    .forEach(sentinel -> sentinel.send(
                            "SENTINEL", "SET", TestDeployment.MASTER_NAME, "down-after-milliseconds", "600000"));
            assertFirstOutageIsDeathOf(withRole(group, "master").getFirst());
        }
    }

    /** Starts the collector, and slows its links down once it has a verdict. */
    private void watch(TestDeployment deployment, RedisProcess first) {
        List<String> words = new ArrayList<>(List.of("watch", "--listen=off", "orders=" + address(first)));
        for (RedisProcess server : Stream.concat(deployment.servers().stream(), deployment.sentinels().stream())
                .toList()) {
            TcpProxy proxy = TcpProxy.to(server.address());
            proxies.add(proxy);
            words.add("--address-map=" + address(server) + "=" + proxy.address().hostAndPort());
        }
        words.add("--webhook=" + webhook.url("/hook"));
        collector = Thread.ofPlatform().start(() -> watch.execute(words.toArray(String[]::new)));
        Await.until(watch::said, () -> watch.out().matches("(?s).*orders: (Healthy|At risk).*"));
        Random random = new Random(seed);
        for (TcpProxy proxy : proxies) {
            int limit = 1 + random.nextInt(MAX_DELAY_MILLIS);
            proxy.delayAnswers(() -> Duration.ofMillis(random.nextInt(limit)));
        }
    }

    private void reshard(TestDeployment cluster, int target) {
        run(
                "cluster",
                "reshard",
                address(cluster.server(0)),
                "--to",
                address(cluster.server(target)),
                "--slot-ranges",
                "0-2999");
    }

    private void run(String... words) {
        Commands commands = new Commands(folder);
        int status = commands.execute(
                Stream.concat(Stream.of(words), Stream.of("--yes")).toArray(String[]::new));
        assertThat(status).as(commands.said()).isZero();
    }

    private void assertFirstOutageIsDeathOf(RedisProcess master) {
        // an alarm for a planned change would come within a few rounds of the slowest link
        List<Integer> polls = proxies.stream().map(DelayedAnswersTest::polls).toList();
        Await.until(
                "every server was asked five more times",
                90,
                () -> IntStream.range(0, polls.size()).allMatch(at -> polls(proxies.get(at)) >= polls.get(at) + 5));
        assertThat(outages()).as("seed %d: %s", seed, watch.said()).isEmpty();

        master.kill();
        Await.until(watch::said, () -> !outages().isEmpty());
        assertThat(outages().getFirst()).contains(address(master));
    }

    private static int polls(TcpProxy proxy) {
        return proxy.sent().split("\\*1\r\n\\$4\r\nINFO|MASTERS", -1).length;
    }

    private List<String> outages() {
        return webhook.posted().stream()
                .filter(news -> news.path("worst").asString().equals("OUTAGE"))
                .map(news -> news.path("text").asString())
                .toList();
    }

    private static List<RedisProcess> withRole(TestDeployment deployment, String role) {
        return deployment.servers().stream()
                .filter(server -> server.send("ROLE").items().getFirst().text().equals(Optional.of(role)))
                .toList();
    }

    private static String address(RedisProcess server) {
        return server.address().hostAndPort();
    }
}
