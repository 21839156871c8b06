package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.testservers.DelayProxy;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that carry many keys wait for few round trips if their servers are far away. */
@Tag("slow")
class FarServersTest {
    private static final Duration ROUND_TRIP = Duration.ofMillis(40);
    private static final int KEYS = 40_000;

    @TempDir
    private Path folder;

    @Test
    void anImportListsAndChecksLargeRounds() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                RedisProcess source = RedisProcess.start();
                DelayProxy far = DelayProxy.to(source.address().port(), ROUND_TRIP)) {
            fill(source);
            String from = source.address().hostAndPort();
            String seed = cluster.server(0).address().hostAndPort();
            String[] words =
                    ("cluster import " + seed + " --copy --yes --from " + from + " " + map(source, far)).split(" ");
            assertThat(commands.execute(words)).as(commands.said()).isZero();
            assertThat(cluster.send(0, "DBSIZE")).isEqualTo(new NodeReply.Int(KEYS));
            assertThat(calls(source, "scan")).as("a near source gets 80").isLessThan(50);
            assertThat(calls(source, "migrate"))
                    .as("each blocks the source briefly")
                    .isGreaterThanOrEqualTo(KEYS / 1_000);
        }
    }

    @Test
    void aMigrationCopiesAndComparesLargeBatches() {
        Commands commands = new Commands(folder);
        try (RedisProcess source = RedisProcess.start();
                RedisProcess target = RedisProcess.start();
                DelayProxy far = DelayProxy.to(target.address().port(), ROUND_TRIP);
                DelayProxy alsoFar = DelayProxy.to(source.address().port(), ROUND_TRIP)) {
            fill(source);
            source.send("EVAL", "for i = 1, 10000 do redis.call('HSET', 'hash:' .. i, 'field', i) end", "0");
            String from = alsoFar.address().hostAndPort();
            assertThat(commands.execute("migrate", from, far.address().hostAndPort(), "--switch", "--yes"))
                    .as(commands.said())
                    .isZero();
            assertThat(target.send("HGET", "hash:10000", "field").text()).contains("10000");
            assertThat(calls(target, "dump")).as("hashes are compared").isGreaterThanOrEqualTo(10_000);
            assertThat(calls(source, "scan")).as("a near source gets 500").isLessThan(100);
            assertThat(far.roundTrips()).as("small batches need over 1,500").isLessThan(600);
        }
    }

    private static void fill(RedisProcess server) {
        server.send("EVAL", "for i = 1, ARGV[1] do redis.call('SET', 'key:' .. i, i) end", "0", "" + KEYS);
    }

    private static String map(RedisProcess server, DelayProxy far) {
        return "--address-map=" + server.address().hostAndPort() + "="
                + far.address().hostAndPort();
    }

    private static long calls(RedisProcess server, String command) {
        return InfoReply.of(server.send("INFO", "commandstats"))
                .part("cmdstat_" + command, "calls")
                .orElseThrow();
    }
}
