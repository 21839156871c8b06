package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.LyingProxy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MIGRATE drops the BLESS marks of Redis 8.12. A proxy makes Redis 7.0 report that version, and answers BLESS SCAN by a script. */
@Tag("slow")
class BlessMarksTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "return {'0', {}}; [OK]; Not verified; 0",
                "return {'0', {'{bar}'}}; [OK]; Not verified; 0",
                "if ARGV[1] == '0' then return {'7', {'{bar}'}} end return {'0', {'{b}1'}}; had a BLESS mark, which MIGRATE drops. Set; [OK]; 1",
                "return {'7', {}}; did not show whether; [OK]; 5",
                "return redis.error_reply('NOPERM no permissions'); did not show whether; [OK]; 5"
            })
    void aMoveIsVerifiedOnlyIfNoMovedKeyHadAMark(
            String scan, String said, String unsaid, int exit, @TempDir Path folder) throws Exception {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                LyingProxy proxy = new LyingProxy(
                        "BLESS SCAN \\d+ NO-EVICT", command -> NodeCommand.of("EVAL", scan, "0", command.text(2)))) {
            cluster.send(0, "SET", "{b}1", "value");
            String target = cluster.addresses().get(1).hostAndPort();
            List<String> reshard = new ArrayList<>(
                    List.of("cluster", "reshard", target, "--to", target, "--slot-ranges", "3300", "--yes"));
            for (NodeAddress server : cluster.addresses()) {
                reshard.add(proxy.before(server, BlessMarksTest::asRedis812));
            }

            assertThat(commands.execute(reshard.toArray(String[]::new)))
                    .as(commands.said())
                    .isEqualTo(exit);

            assertThat(proxy.dropped()).isPositive();
            assertThat(commands.said()).contains(said).doesNotContain(unsaid);
            assertThat(cluster.server(1).ask("GET", "{b}1")).isEqualTo("value");
        }
    }

    /** The reply must keep its length. */
    private static String asRedis812(String reply) {
        return reply.replaceAll("redis_version:7\\.0\\.\\d\\d", "redis_version:8.12.2");
    }
}
