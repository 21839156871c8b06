package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwitchLockTest {
    @Test
    void aMigrationNeedsTheLockOnlyForItsSwitch(@TempDir Path folder) throws Exception {
        LockClaim other = new LockClaim("add-node", "ann", "desk", 4711, "0");
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers young = MigrationServers.single(TestServer.REDIS_7);
                ServerGateway gateway = Client.gateway();
                Running running = new Running(folder, old, young)) {
            running.awaitFollowing();
            try (ClusterLock _ = gateway.lock(young.all(), other, false)) {
                assertThatThrownBy(running::switchOver).hasMessageContainingAll("SWITCH_LOCKED", "4711, ann, desk");
                assertThat(old.ask("SET", "still", "written").isOk()).isTrue();
                running.awaitEqual(old, young);
            }
            running.switchOver();
            assertThat(old.ask("SET", "late", "write").complaint()).startsWith("NOPERM");
            Await.until(
                    "the lock is free",
                    () -> !young.ask("CLIENT", "LIST").exact().contains("clusterarium-lock"));
        }
    }
}
