package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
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
    private static final int KEYS = 150;
    private static final int KEYS_PER_SECOND = 100;
    /** What may leave at once: a twentieth of a second's worth. SCAN gives whole buckets, of which the last ones may be larger. */
    private static final double MIN_SECONDS = (KEYS - KEYS_PER_SECOND / 5.0) / KEYS_PER_SECOND;

    @TempDir
    private Path folder;

    @Test
    void importsAndMovesOfSlotsKeepTheThrottle() throws JacksonException {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                RedisProcess source = RedisProcess.start()) {
            fill(source);
            String seed = cluster.server(0).address().hostAndPort();
            String[] importing = {
                "cluster", "import", seed, "--from", source.address().hostAndPort(), "--yes", "--json"
            };
            assertLasts(commands, importing);

            int slot = HashSlot.of("user".getBytes(StandardCharsets.US_ASCII));
            int owner = slot < HashSlot.COUNT / 2 ? 0 : 1;
            String other = cluster.server(1 - owner).address().hostAndPort();
            String[] reshard = {"cluster", "reshard", seed, "--to", other, "--slots", "8192", "--yes", "--json"};
            assertLasts(commands, reshard);
            assertThat(((NodeReply.Int) cluster.send(1 - owner, "DBSIZE")).value())
                    .isEqualTo(KEYS);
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

    private static void assertLasts(Commands commands, String... words) throws JacksonException {
        String[] throttled = Arrays.copyOf(words, words.length + 2);
        throttled[words.length] = "--throttle";
        throttled[words.length + 1] = "" + KEYS_PER_SECOND;
        assertThat(commands.execute(throttled)).as(commands.said()).isZero();
        JsonNode end = new ObjectMapper().readTree(commands.out());
        assertThat(end.path("keys").asInt()).isEqualTo(KEYS);
        assertThat(end.path("seconds").asDouble()).isGreaterThan(MIN_SECONDS);
    }
}
