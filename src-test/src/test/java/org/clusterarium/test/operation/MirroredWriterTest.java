package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The judge of {@link DisturbedOperationsTest} sees losses that leave the number of keys as it is. */
class MirroredWriterTest {
    @TempDir
    Path folder;

    @Test
    void anotherValueOrExpiryIsALoss() throws IOException {
        try (CliCluster servers = new CliCluster(folder, "", "save \"\"\n")) {
            servers.start(Kind.REDIS_SERVER);
            servers.node(0).ask("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            Await.until("the cluster is up", servers.node(0)::clusterIsOk);
            try (MirroredWriter writer = new MirroredWriter(Kind.REDIS_SERVER, servers.ports(), 1, 1, folder);
                    RespClient client = new RespClient(servers.node(0).port(), "")) {
                writer.start();
                writer.allow(template -> false);
                for (String change : List.of(
                        "string APPEND x",
                        "list LSET 0 x",
                        "set EXPIRE 99000000",
                        "zset ZADD 1 x",
                        "hash HSET x x",
                        "stream XADD * x x")) {
                    writer.verify(keys -> assertThat(client.call("DBSIZE")).isEqualTo((long) keys));
                    List<String> words = new ArrayList<>(List.of(change.split(" ")));
                    List<?> page = (List<?>) client.call("SCAN", "0", "COUNT", "100000", "TYPE", words.removeFirst());
                    String key = (String) ((List<?>) page.getLast()).getFirst();
                    String spare = key + "-before";
                    client.call("COPY", key, spare);
                    words.add(1, key);
                    client.call(words);
                    assertThatThrownBy(() -> writer.verify(keys -> {}), change).hasMessageContaining("a write is lost");
                    client.call("RENAME", spare, key);
                }
            }
        }
    }
}
