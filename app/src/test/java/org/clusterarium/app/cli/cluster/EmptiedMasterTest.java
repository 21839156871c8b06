package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A master whose last slot leaves becomes a replica of whoever got it: an end, not a fault. */
@Tag("slow")
class EmptiedMasterTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8_6", "VALKEY_9"})
    void allThatItHadMayLeave(TestServer server) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(server, 3, 0, "--cluster-node-timeout", "5000")) {
            String seed = cluster.addresses().get(0).hostAndPort();
            succeed(commands, "reshard", seed, "--slot-ranges", "10922-16383", "--to", seed, "--yes");
            Await.until(
                    () -> "it follows",
                    () -> cluster.send(2, "INFO", "replication")
                            .text()
                            .orElse("")
                            .contains("role:slave"));
            succeed(commands, "resume", seed);
            succeed(commands, "del-node", seed, cluster.addresses().get(1).hostAndPort(), "--yes");
            succeed(commands, "resume", seed);
            succeed(commands, "check", seed, "--accept", "FewMasters");
            assertThat(commands.out()).contains("1 replica.");
        }
    }

    private static void succeed(Commands commands, String... words) {
        String[] all = new String[words.length + 1];
        all[0] = "cluster";
        System.arraycopy(words, 0, all, 1, words.length);
        assertThat(commands.execute(all)).as(commands.said()).isZero();
    }
}
