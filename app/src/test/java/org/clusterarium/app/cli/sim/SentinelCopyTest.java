package org.clusterarium.app.cli.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A deployment with Sentinels is asked on the command line what the death of a host would cost. */
class SentinelCopyTest {
    private static final LabOptions QUICK = new LabOptions(3, 1, 2, 0, 2_000, "redis-7.0", 3);

    @TempDir
    private Path folder;

    @Test
    void theMasterIsReplacedInTheCopyAsItsSentinelsWouldDoIt() throws LabStartException, IOException {
        try (EmbeddedLab lab = EmbeddedLab.start(QUICK)) {
            Commands commands = new Commands(folder);
            NodeAddress master = lab.seeds().getFirst();
            JsonNode asked = forecast(commands, master, "--kill", master.host());
            assertThat(asked.path("runs").intValue()).isEqualTo(4);
            assertThat(asked.path("notRecovered").intValue()).isZero();
            assertThat(asked.at("/outageMillis/median").doubleValue()).isBetween(2_000.0, 7_000.0);
            assertThat(asked.at("/promotedMillis/median").doubleValue())
                    .isGreaterThan(asked.at("/agreedMillis/median").doubleValue());

            JsonNode slower = forecast(commands, master, "--kill", master.hostAndPort(), "--with-node-timeout", "9000");
            assertThat(slower.at("/outageMillis/median").doubleValue()).isGreaterThan(9_000);
        }
    }

    private static JsonNode forecast(Commands commands, NodeAddress from, String... more) throws IOException {
        String[] words = java.util.stream.Stream.concat(
                        java.util.stream.Stream.of(
                                "sim", "forecast", "--from", from.hostAndPort(), "--runs", "4", "--json"),
                        java.util.Arrays.stream(more))
                .toArray(String[]::new);
        assertThat(commands.execute(words)).as(commands.said()).isZero();
        return new ObjectMapper().readTree(commands.out());
    }
}
