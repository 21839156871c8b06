package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.LyingProxy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proxy makes Redis 7.0 look like a later release. */
@Tag("slow")
class NewerSourceTest {
    private final Commands commands;

    NewerSourceTest(@TempDir Path folder) {
        commands = new Commands(folder);
    }

    /** @param map the option that ends with the address of the proxy */
    private int migrate(String map, MigrationServers target) {
        return commands.execute(
                "migrate", map.substring(map.lastIndexOf('=') + 1), target.address(), "--yes", "--switch");
    }

    @Test
    void theKeysBehindAnUnknownTypeTravelByDump() throws Exception {
        AtomicBoolean isChanged = new AtomicBoolean();
        try (MigrationServers old = MigrationServers.single(
                        TestServer.REDIS_7, "--rdbchecksum", "no", "--repl-diskless-sync-delay", "0");
                MigrationServers young = MigrationServers.single(TestServer.REDIS_7);
                LyingProxy proxy = new LyingProxy("NONE")) {
            // a snapshot has the databases in their order
            old.run("SET before 1; SELECT 1; SET novel 2; SELECT 2; RPUSH behind a b; SET timed 3 EX 9000");
            String map = proxy.before(old.seed(), reply -> {
                isChanged.compareAndSet(false, reply.contains("\0\5novel"));
                return reply.replace("REDIS0010", "REDIS0040").replace("\0\5novel", "\77\5novel");
            });

            assertThat(migrate(map, young)).as(commands.said()).isZero();

            assertThat(isChanged).isTrue();
            assertThat(young.content()).hasSize(4).isEqualTo(old.content());
        }
    }

    @Test
    void aMarkThatTheTargetCannotStoreIsRefusedBeforeTheCopy() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers young = MigrationServers.single(TestServer.REDIS_7);
                LyingProxy proxy = new LyingProxy("BLESS", any -> NodeCommand.of("SCAN", 0, "MATCH", "vip"))) {
            old.run("SET vip 1; SET other 2");

            assertThat(migrate(proxy.before(old.seed(), reply -> reply), young))
                    .as(commands.said())
                    .isOne();

            assertThat(commands.said()).contains("cannot store the key vip (BLESS)");
            assertThat(young.content()).isEmpty();
        }
    }
}
