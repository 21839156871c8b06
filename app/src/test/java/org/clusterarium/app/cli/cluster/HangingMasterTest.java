package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code sentinel failover} for a real master that has just begun to hang. */
@Tag("slow")
class HangingMasterTest {
    @TempDir
    private Path folder;

    @AutoClose
    private final TestDeployment group =
            TestDeployment.replicated(TestServer.REDIS_7, 2).withSentinels(TestServer.REDIS_7, 1);

    private final RedisProcess sentinel = group.sentinels().getFirst();

    @Test
    void aFailoverThatTheSentinelMakesMeanwhileIsTheOnlyOne() {
        Commands commands = new Commands(folder);
        setDownAfter(600_000);
        // a command that begins after the Sentinel's failover would rightly make a second one
        CompletableFuture<Void> noticed = CompletableFuture.runAsync(
                () -> {
                    Await.until(
                            "the command has connected",
                            () -> sentinel.ask("CLIENT", "LIST").contains(" name=clusterarium"));
                    setDownAfter(1_000);
                },
                Thread::startVirtualThread);

        failOver(commands);
        noticed.join();

        assertThat(commands.said()).doesNotContain("Not a master", "no longer a replica");
        Await.until("a replica has taken over", () -> epoch() > 0);
        assertThat(epoch()).as(commands.said()).isOne();
    }

    @Test
    void itIsReplacedBeforeTheSentinelHasNoticed() {
        Commands commands = new Commands(folder);
        setDownAfter(600_000);

        assertThat(failOver(commands)).as(commands.said()).isZero();

        assertThat(group.server(1).ask("INFO") + group.server(2).ask("INFO")).contains("role:master");
    }

    private void setDownAfter(int millis) {
        sentinel.ask(
                "SENTINEL", "SET", TestDeployment.MASTER_NAME, "down-after-milliseconds", Integer.toString(millis));
    }

    private int epoch() {
        List<String> fields = sentinel.send("SENTINEL", "MASTER", TestDeployment.MASTER_NAME).items().stream()
                .map(field -> field.text().orElse(""))
                .toList();
        return Integer.parseInt(fields.get(fields.indexOf("config-epoch") + 1));
    }

    private int failOver(Commands commands) {
        group.server(0).pause();
        try {
            return commands.execute("sentinel", "failover", sentinel.address().hostAndPort(), "--yes");
        } finally {
            group.server(0).kill();
        }
    }
}
