package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that Redis 8.8 does not replicate. */
@Tag("slow")
class SilentChangesTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theyReachTheTargetAndAreNoWritesOfItsClients(boolean isComparedAgain, @TempDir Path folder) throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_8_8, "--repl-diskless-sync-delay", "0");
                MigrationServers young = MigrationServers.single(TestServer.REDIS_8_8)) {
            old.run("XADD jobs 1-1 a b; XGROUP CREATE jobs g 0; XREADGROUP GROUP g ann STREAMS jobs >; XDEL jobs 1-1;"
                    + "XGROUP CREATE idle g 0 MKSTREAM; SET bits a");
            try (Running running = new Running(folder, old, young)) {
                running.awaitFollowing();
                old.run(
                        "XDELEX jobs DELREF IDS 1 1-1; XAUTOCLAIM idle g bob 0 0; BITFIELD bits OVERFLOW FAIL SET u8 80 999");
                if (isComparedAgain) {
                    running.migration().compare();
                    running.awaitFollowing();
                }

                running.switchOver();

                assertThat(young.content()).isEqualTo(old.content());
                assertThat(young.ask("STRLEN", "bits")).isEqualTo(new NodeReply.Int(11));
                assertThat(MigrationServers.words(young.ask("XINFO", "CONSUMERS", "idle", "g")))
                        .contains("bob");
                assertThat(Notice.areVerified(running.status().notes())).isTrue();
            }
        }
    }
}
