package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Keys travel no faster than the person permits, by whichever step they do. */
class ThrottleCommandTest {
    static final int KEYS = 150;
    static final int KEYS_PER_SECOND = 100;
    /** A batch holds a twentieth of a second's worth. SCAN gives whole buckets, so some batches are larger. */
    private static final int MIN_BATCHES = KEYS / (KEYS_PER_SECOND / 5);

    @Test
    void importsAndMovesOfSlotsKeepTheThrottle(@TempDir Path folder) throws JacksonException {
        importAndReshard(folder);
    }

    /** Returns the seconds that each of the two commands reports. */
    static List<Double> importAndReshard(Path folder) throws JacksonException {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                RedisProcess source = RedisProcess.start()) {
            fill(source);
            String seed = cluster.server(0).address().hostAndPort();
            String[] importing = {
                "cluster", "import", seed, "--from", source.address().hostAndPort(), "--yes", "--json"
            };
            double imported = runThrottled(commands, importing);
            assertSmallBatches(source.ask("INFO", "commandstats"));

            int slot = HashSlot.of("user".getBytes(StandardCharsets.US_ASCII));
            int owner = slot < HashSlot.COUNT / 2 ? 0 : 1;
            String other = cluster.server(1 - owner).address().hostAndPort();
            String[] reshard = {"cluster", "reshard", seed, "--to", other, "--slots", "8192", "--yes", "--json"};
            double resharded = runThrottled(commands, reshard);
            assertSmallBatches(cluster.server(owner).ask("INFO", "commandstats"));
            assertThat(((NodeReply.Int) cluster.send(1 - owner, "DBSIZE")).value())
                    .isEqualTo(KEYS);
            return List.of(imported, resharded);
        }
    }

    private static void fill(RedisProcess source) {
        try (ServerGateway admin = new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            for (int i = 0; i < KEYS; i++) {
                NodeCommand set = NodeCommand.of("SET", "{user}:" + i, "value");
                assertThat(admin.send(source.address(), set)
                                .toCompletableFuture()
                                .join()
                                .answered())
                        .isTrue();
            }
        }
    }

    private static void assertSmallBatches(String commandStats) {
        Matcher calls = Pattern.compile("cmdstat_migrate:calls=(\\d+)").matcher(commandStats);
        assertThat(calls.find()).as(commandStats).isTrue();
        assertThat(Integer.parseInt(calls.group(1))).isGreaterThanOrEqualTo(MIN_BATCHES);
    }

    private static double runThrottled(Commands commands, String... words) throws JacksonException {
        String[] throttled = Arrays.copyOf(words, words.length + 2);
        throttled[words.length] = "--throttle";
        throttled[words.length + 1] = "" + KEYS_PER_SECOND;
        assertThat(commands.execute(throttled)).as(commands.said()).isZero();
        JsonNode end = new ObjectMapper().readTree(commands.out());
        assertThat(end.path("keys").asInt()).isEqualTo(KEYS);
        return end.path("seconds").asDouble();
    }
}
