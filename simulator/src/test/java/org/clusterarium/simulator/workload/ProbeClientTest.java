package org.clusterarium.simulator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.junit.jupiter.api.Test;

class ProbeClientTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MOVING = 300;

    /** The node that took it, and the value found. */
    private CompletableFuture<String> write(ProbeClient client, int slot, String value) {
        CompletableFuture<String> written = new CompletableFuture<>();
        client.send(slot, commands -> commands.setGet(ProbeKeys.key(slot), value), (node, replaced, failure) -> {
            if (failure == null) {
                written.complete(node + " " + replaced);
            } else {
                written.completeExceptionally(failure);
            }
        });
        return written;
    }

    private List<String> writeAll(ProbeClient client, String value) throws Exception {
        List<CompletableFuture<String>> written = new ArrayList<>();
        for (int slot = 0; slot < MOVING; slot++) {
            written.add(write(client, slot, value));
        }
        List<String> all = new ArrayList<>();
        for (CompletableFuture<String> one : written) {
            all.add(one.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        }
        return all;
    }

    private static String host(String node) {
        return node.substring(0, node.lastIndexOf(':'));
    }

    private static int port(String node) {
        return Integer.parseInt(node.substring(node.lastIndexOf(':') + 1));
    }

    @Test
    void slotsThatMoveTakeWritesAllTheTime() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 0, 0, 5_000));
                ProbeClient client = new ProbeClient(lab.seeds().subList(0, 1), TIMEOUT);
                RedisClient redis = RedisClient.create()) {
            while (client.owner(0) == null) {
                client.refreshRoutes();
                TimeUnit.MILLISECONDS.sleep(10);
            }
            String source = client.owner(0);
            String target = client.owner(16_383);
            assertThat(write(client, 16_383, "1").get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .as("the first write to a node waits for the connection")
                    .isEqualTo(target + " null");
            assertThat(writeAll(client, "1")).containsOnly(source + " null");
            try (StatefulRedisConnection<String, String> from = redis.connect(RedisURI.create("redis://" + source));
                    StatefulRedisConnection<String, String> to = redis.connect(RedisURI.create("redis://" + target))) {
                String sourceId = from.sync().clusterMyId();
                String targetId = to.sync().clusterMyId();
                for (int slot = 0; slot < MOVING; slot++) {
                    to.sync().clusterSetSlotImporting(slot, sourceId);
                    from.sync().clusterSetSlotMigrating(slot, targetId);
                    from.sync().migrate(host(target), port(target), ProbeKeys.key(slot), 0, TIMEOUT.toMillis());
                }
                assertThat(writeAll(client, "2")).containsOnly(target + " 1");
                assertThat(client.owner(0)).as("ASK is for once").isEqualTo(source);

                for (int slot = 0; slot < MOVING; slot++) {
                    to.sync().clusterSetSlotNode(slot, targetId);
                    from.sync().clusterSetSlotNode(slot, targetId);
                }
                assertThat(writeAll(client, "3")).containsOnly(target + " 2");
                assertThat(client.owner(0)).as("MOVED is remembered").isEqualTo(target);
            }
        }
    }

    /** Also before it has ever taken a write: nothing is out for the report then, but the slots may have a new master. */
    @Test
    void aMasterThatTakesNoWritesIsDoubted() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 0, 0, 5_000));
                ProbeClient client = new ProbeClient(lab.seeds().subList(0, 1), TIMEOUT)) {
            while (client.owner(0) == null) {
                client.refreshRoutes();
                TimeUnit.MILLISECONDS.sleep(10);
            }
            assertThat(client.isOutdated()).isFalse();
            String master = client.owner(0);
            LabNode owner = lab.nodes().stream()
                    .filter(node -> node.address().hostAndPort().equals(master))
                    .findFirst()
                    .orElseThrow();
            lab.inject(new Fault.KillNode(owner.id())).toCompletableFuture().join();

            assertThat(write(client, 0, "1")).failsWithin(TIMEOUT);
            assertThat(client.isOutdated()).isTrue();
        }
    }
}
