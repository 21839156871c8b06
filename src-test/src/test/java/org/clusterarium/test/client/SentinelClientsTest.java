package org.clusterarium.test.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.config.ConfigFile;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.driver.EmbeddedNode;
import org.clusterarium.embeddednode.driver.NodeStartException;
import org.clusterarium.embeddednode.driver.NodeTap;
import org.clusterarium.embeddednode.node.ServerKind;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisException;

/** The usual clients ask Java Sentinels for the master, and find the next one after it died. */
class SentinelClientsTest {
    private static final int COPIES = 3;
    private static final int TIMEOUT_SECONDS = 60;
    private static final String NAME = "mymaster";

    private final List<EmbeddedNode> nodes = new ArrayList<>();

    @AfterEach
    void end() {
        nodes.forEach(EmbeddedNode::kill);
    }

    @Test
    void clientsFollowTheMaster(@TempDir Path folder) throws Exception {
        int first = FreePorts.next(2 * COPIES);
        for (int copy = 0; copy < COPIES; copy++) {
            start(folder, first + copy, ServerKind.REDIS, copy == 0 ? "" : "replicaof 127.0.0.1 " + first + "\n");
        }
        Set<HostAndPort> sentinels = new TreeSet<>((one, other) -> one.getPort() - other.getPort());
        for (int copy = 0; copy < COPIES; copy++) {
            int port = first + COPIES + copy;
            sentinels.add(new HostAndPort("127.0.0.1", port));
            start(folder, port, ServerKind.SENTINEL, """
                    sentinel monitor %1$s 127.0.0.1 %2$d 2
                    sentinel down-after-milliseconds %1$s 1500
                    sentinel failover-timeout %1$s 10000
                    """.formatted(NAME, first));
        }
        await("all Sentinels know all", () -> sentinels.stream().allMatch(SentinelClientsTest::knowsAll));

        try (RedisClient lettuce = RedisClient.create(uri(sentinels));
                StatefulRedisConnection<String, String> connection = lettuce.connect();
                RedisSentinelClient jedis = RedisSentinelClient.builder()
                        .masterName(NAME)
                        .sentinels(sentinels)
                        .build()) {
            assertThat(connection.sync().set("before", "1")).isEqualTo("OK");
            assertThat(jedis.get("before")).isEqualTo("1");
            assertThat(address(sentinels.iterator().next())).isEqualTo("[127.0.0.1, " + first + "]");
            await("replicas have it", () -> has(first + 1) && has(first + 2));

            nodes.getFirst().kill();

            await("lettuce writes again", () -> succeeds(() -> connection.sync().set("lettuce", "2")));
            await("Jedis writes again", () -> succeeds(() -> jedis.set("jedis", "3")));
            assertThat(jedis.mget("before", "lettuce", "jedis")).containsExactly("1", "2", "3");
            Set<String> addresses =
                    sentinels.stream().map(SentinelClientsTest::address).collect(Collectors.toSet());
            assertThat(addresses).hasSize(1).doesNotContain("[127.0.0.1, " + first + "]");
        }
    }

    private void start(Path parent, int port, ServerKind kind, String lines)
            throws IOException, ConfigException, NodeStartException {
        Path folder = Files.createDirectories(parent.resolve(Integer.toString(port)));
        String text = "port " + port + "\nbind 127.0.0.1\nsave \"\"\nrepl-diskless-sync-delay 0\n" + lines;
        Path file = Files.writeString(folder.resolve("server.conf"), text);
        ConfigStore config = kind == ServerKind.SENTINEL ? ConfigStore.forSentinel() : new ConfigStore();
        ConfigFile.read(text, config, path -> null);
        config.startedFrom(text);
        config.set(Directives.DIR, folder.toString());
        nodes.add(EmbeddedNode.start(new EmbeddedNode.Start(config, file, NodeTap.NONE, port, kind)));
    }

    private static RedisURI uri(Set<HostAndPort> sentinels) {
        RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId(NAME).withTimeout(Duration.ofSeconds(2));
        sentinels.forEach(sentinel -> uri.withSentinel(sentinel.getHost(), sentinel.getPort()));
        return uri.build();
    }

    private static boolean knowsAll(HostAndPort sentinel) {
        return ask(sentinel.getPort(), "INFO", "sentinel").contains("slaves=2,sentinels=3");
    }

    private static boolean has(int port) {
        return ask(port, "GET", "before").equals("1");
    }

    private static String address(HostAndPort sentinel) {
        return ask(sentinel.getPort(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", NAME);
    }

    private static String ask(int port, String... command) {
        try (RespClient client = RespClient.impatient("127.0.0.1", port, "")) {
            return String.valueOf(client.call(command));
        } catch (IOException e) {
            return "";
        }
    }

    private static boolean succeeds(Runnable write) {
        try {
            write.run();
            return true;
        } catch (RedisException | JedisException e) {
            return false;
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        Await.until(what, TIMEOUT_SECONDS, condition);
    }
}
