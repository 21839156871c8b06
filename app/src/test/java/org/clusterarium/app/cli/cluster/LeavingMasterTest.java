package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A master with slots leaves while clients work that learn of each slot only by MOVED. */
@Tag("slow")
class LeavingMasterTest {
    private static final int KEYS = 400;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(
            value = TestServer.class,
            names = {"REDIS_7", "REDIS_8", "VALKEY_9"})
    void clientsWithAnOldSlotMapAreRedirectedToTheNewOwners(TestServer server) {
        try (TestDeployment cluster = TestDeployment.cluster(server, 4, 0)) {
            AtomicBoolean ends = new AtomicBoolean();
            Client client = new Client(cluster);
            CompletableFuture<Void> work = CompletableFuture.runAsync(() -> {
                while (!ends.get()) {
                    client.writeAll();
                }
            });
            Commands commands = new Commands(folder);
            String seed = cluster.addresses().get(0).hostAndPort();
            String leaving = cluster.addresses().get(3).hostAndPort();
            int end = commands.execute("cluster", "remove-node", seed, leaving, "--yes");
            ends.set(true);
            work.join();

            assertThat(end).as(commands.said()).isZero();
            assertThat(client.errors).isEmpty();
            assertThat(client.moved).as("slots of which the client has learned").isPositive();
            assertThat(commands.out()).contains("Wait until clients have left " + leaving);
        }
    }

    /** Asks the owner that it knows of each slot, and believes MOVED. */
    private static final class Client {
        private final TestDeployment cluster;
        private final List<NodeAddress> servers;
        private final Map<Integer, Integer> owners = new HashMap<>();
        private final Map<String, Integer> errors = new HashMap<>();
        private int moved;

        Client(TestDeployment cluster) {
            this.cluster = cluster;
            servers = cluster.addresses();
        }

        void writeAll() {
            for (int i = 0; i < KEYS; i++) {
                write("key:" + i);
            }
        }

        private void write(String key) {
            int slot = HashSlot.of(key.getBytes(StandardCharsets.UTF_8));
            int owner = owners.getOrDefault(slot, slot / (HashSlot.COUNT / 4));
            NodeReply reply = cluster.send(Math.min(3, owner), "SET", key, "x");
            if (reply instanceof NodeReply.Error refused) {
                String[] words = refused.message().split(" ");
                if (words[0].equals("MOVED")) {
                    moved++;
                    owners.put(slot, server(words[2]));
                } else if (!List.of("ASK", "TRYAGAIN").contains(words[0])) {
                    errors.merge(refused.message(), 1, Integer::sum);
                }
            }
        }

        private int server(String address) {
            for (int i = 0; i < servers.size(); i++) {
                if (servers.get(i).hostAndPort().equals(address)) {
                    return i;
                }
            }
            throw new AssertionError("No server is at " + address);
        }
    }
}
