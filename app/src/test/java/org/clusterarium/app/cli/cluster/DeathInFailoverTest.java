package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The master of a planned cluster failover fails while its replica is behind. That replica then wins an ordinary election. */
@Tag("slow")
class DeathInFailoverTest {
    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8_8"})
    void theResultIsNotVerified(TestServer version, @TempDir Path folder) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(version, 3, 3)) {
            // the replica applies nothing while its clients are paused
            cluster.send(3, "CLIENT", "PAUSE", "600000", "WRITE");
            cluster.send(0, "SET", "{06S}", "acknowledged");
            CompletableFuture<Void> death = CompletableFuture.runAsync(
                    () -> {
                        Await.until(
                                "the failover has begun",
                                () -> cluster.server(3)
                                        .ask("INFO", "commandstats")
                                        .contains("cluster|failover"));
                        cluster.server(0).kill();
                        cluster.send(3, "CLIENT", "UNPAUSE");
                        Await.until(
                                "the replica has won",
                                () -> cluster.server(3).ask("CLUSTER", "NODES").contains("myself,master"));
                        cluster.server(0).startAgain();
                    },
                    Thread::startVirtualThread);

            commands.execute("cluster", "failover", cluster.addresses().get(3).hostAndPort(), "--yes");
            death.join();

            assertThat(commands.said()).contains("failed during the failover").doesNotContain("[OK]");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "REDIS_8_8"})
    void aMasterThatHangsDoesNotKeepTheOperationOpen(TestServer version, @TempDir Path folder) {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(version, 3, 3)) {
            cluster.send(3, "CLIENT", "PAUSE", "600000", "WRITE");
            cluster.send(0, "SET", "{06S}", "acknowledged");
            CompletableFuture<Void> hang = CompletableFuture.runAsync(
                    () -> {
                        Await.until(
                                "the failover has begun",
                                () -> cluster.server(3).ask("CLUSTER", "INFO").contains("mfstart_sent"));
                        cluster.server(0).pause();
                        cluster.send(3, "CLIENT", "UNPAUSE");
                    },
                    Thread::startVirtualThread);

            int exit = commands.execute(
                    "cluster", "failover", cluster.addresses().get(3).hostAndPort(), "--yes");
            hang.join();

            assertThat(exit).as(commands.said()).isEqualTo(5);
            assertThat(commands.said()).contains("Done, not verified", "has taken over, but the former master");
        }
    }
}
