package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a preview costs production: the servers count each command. */
class PreviewLoadTest {
    private static final int SLOTS = 900;
    /** Each master keeps the keys of its own slots. */
    private static final String FILL =
            "for i = 1, 60000 do redis.pcall('set', 'key:' .. i, string.rep('x', 100)) end return 1";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(
            value = TestServer.class,
            names = {"REDIS_7", "VALKEY_9"})
    void onlyTheSlotsThatMoveAreQueried(TestServer server) {
        try (TestDeployment cluster = TestDeployment.cluster(server, 3, 0)) {
            for (int master = 0; master < 3; master++) {
                assertThat(cluster.send(master, "EVAL", FILL, "0")).isEqualTo(new NodeReply.Int(1));
            }
            long moved = IntStream.range(0, SLOTS)
                    .mapToObj(slot -> cluster.send(0, "CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)))
                    .mapToLong(keys -> ((NodeReply.Int) keys).value())
                    .sum();
            cluster.everywhere("CONFIG", "RESETSTAT");
            Commands commands = new Commands(folder);
            String seed = cluster.addresses().get(0).hostAndPort();
            String target = cluster.addresses().get(1).hostAndPort();
            commands.execute("cluster", "reshard", seed, "--slot-ranges", "0-899", "--to", target, "--dry-run");

            assertThat(commands.out()).contains("900 slots, " + moved + " keys, ", " bytes, about 0–3 s");
            Map<String, Long> source = calls(cluster, 0);
            assertThat(source).as(source.toString()).satisfies(calls -> {
                assertThat(calls.get("memory|usage")).isBetween((long) SLOTS, moved);
                assertThat(calls.get("cluster|countkeysinslot")).isBetween((long) SLOTS, SLOTS + 10L);
                assertThat(calls.get("cluster|getkeysinslot")).isLessThanOrEqualTo(SLOTS);
            });
            for (int other = 1; other < 3; other++) {
                assertThat(calls(cluster, other))
                        .doesNotContainKeys("memory|usage", "cluster|getkeysinslot", "cluster|countkeysinslot");
            }
        }
    }

    private static Map<String, Long> calls(TestDeployment cluster, int server) {
        return cluster.send(server, "INFO", "commandstats")
                .text()
                .orElseThrow()
                .lines()
                .filter(line -> line.startsWith("cmdstat_"))
                .collect(Collectors.toMap(
                        line -> line.substring("cmdstat_".length(), line.indexOf(':')),
                        line -> Long.parseLong(line.substring(line.indexOf("calls=") + 6, line.indexOf(','))),
                        Long::sum,
                        TreeMap::new));
    }
}
