package org.clusterarium.embeddednode.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.embeddednode.driver.ReloadTest.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.data.rdb.BytesClient;
import org.clusterarium.embeddednode.data.rdb.RandomKeyspace;
import org.clusterarium.embeddednode.data.rdb.RealServerClient;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** INFO and DEBUG of a Java master, compared with those of its replica, a redis-server 7.0. */
class InspectionTest {
    /** They describe the build, the allocator and the buffers of redis-server. The README lists them. */
    private static final String LEFT_OUT = "redis_build_id|monotonic_clock|multiplexing_api|atomicvar_api|gcc_version"
            + "|allocator_.*|rss_overhead_.*|mem_fragmentation_.*|used_memory_startup|mem_cluster_links|mem_aof_buffer"
            + "|reply_buffer_.*|slave_expires_tracked_keys|dump_payload_sanitizations";

    private EmbeddedNode node;
    private BytesClient java;
    private RealServerClient real;
    private int port;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        Path files = Files.createDirectory(folder.resolve("real"));
        real = RealServerClient.start(TestServer.REDIS_7, FreePorts.next(1), files, "--enable-debug-command", "yes");
        port = FreePorts.next(1);
        ConfigStore config = new ConfigStore();
        config.set(Directives.PORT, (long) port);
        config.set(Directives.DIR, folder.toString());
        config.set(Directives.APPENDONLY, true);
        config.set(Directives.ENABLE_DEBUG_COMMAND, "yes");
        node = EmbeddedNode.start(config, NodeTap.NONE);
        java = new BytesClient(port);
    }

    @AfterEach
    void stop() throws IOException {
        if (node != null) {
            java.close();
            node.kill();
            real.close();
        }
    }

    private static Map<String, String> info(BytesClient server) throws IOException {
        return new String((byte[]) server.call("INFO"), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.contains(":"))
                .map(line -> line.split(":", 2))
                .collect(Collectors.toMap(field -> field[0], field -> field[1]));
    }

    private void replicate() throws IOException {
        real.call("REPLICAOF", "127.0.0.1", "" + port);
        await(() -> "up".equals(info(real).get("master_link_status")), "no replication");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void infoHasEveryFieldThatHasAMeaningHere() throws IOException {
        Map<String, String> theirs = info(real);
        java.call("SET", "k", "x".repeat(5000), "EX", "1000");
        java.call("EVAL", "return 1", "0");
        replicate();
        Map<String, String> ours = info(java);

        assertThat(theirs.keySet())
                .filteredOn(name -> !ours.containsKey(name))
                .allMatch(name -> name.matches(LEFT_OUT));
        assertThat(ours.get("total_system_memory")).isEqualTo(theirs.get("total_system_memory"));
        assertThat(ours.get("db0")).matches("keys=1,expires=1,avg_ttl=(9\\d{5}|1000000)");
        assertThat(ours.get("used_memory_lua")).isNotEqualTo("0");
        assertThat(Long.parseLong(ours.get("total_net_repl_output_bytes"))).isBetween(100L, 6000L);
    }

    @Test
    void theDigestIsThatOfRedisAndSurvivesBothReloads() throws IOException {
        new RandomKeyspace(1).change(java, 400);
        replicate();
        Object digest = real.call("DEBUG", "DIGEST");

        assertThat(java.call("DEBUG", "DIGEST")).isEqualTo(digest).isNotEqualTo("0".repeat(40));
        assertThat(java.call("DEBUG", "RELOAD")).isEqualTo("OK");
        assertThat(java.call("DEBUG", "DIGEST")).isEqualTo(digest);
        // the AOF never gets these keys
        java.call("DEBUG", "POPULATE", "3");
        assertThat(java.call("DEBUG", "DIGEST")).isNotEqualTo(digest);
        assertThat(java.call("DEBUG", "LOADAOF")).isEqualTo("OK");
        assertThat(java.call("DEBUG", "DIGEST")).isEqualTo(digest);
    }
}
