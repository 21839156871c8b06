package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica follows another replica, as Redis 8 can leave it after a planned failover. */
class SubReplicaTest {
    private static final int MASTER = 0;
    private static final int REPLICA = 1;
    private static final int LAST = 2;

    private final TestDeployment cluster =
            TestDeployment.cluster(TestServer.REDIS_8_6, 1, 2, "--cluster-node-timeout", "60000");
    private Commands commands;

    /** No command makes such a chain, so it is written into the file of the node. */
    @BeforeEach
    void chain(@TempDir Path folder) throws IOException {
        commands = new Commands(folder);
        cluster.send(LAST, "CLUSTER", "SAVECONFIG");
        cluster.server(LAST).kill();
        Path file = cluster.server(LAST).folder().resolve("nodes.conf");
        Files.writeString(
                file, Files.readString(file).replace("myself,slave " + id(MASTER), "myself,slave " + id(REPLICA)));
        cluster.server(LAST).startAgain();
        Await.until("the chain exists", () -> follows(LAST, REPLICA));
    }

    @AfterEach
    void stopServers() {
        cluster.close();
    }

    @Test
    void theCheckNamesItAndFixEndsIt() {
        commands.execute("cluster", "check", address(MASTER));
        assertThat(commands.out()).contains("which is no master", "cluster fix");

        assertThat(commands.execute("cluster", "fix", address(MASTER), "--yes"))
                .as(commands.said())
                .isZero();

        assertThat(follows(LAST, MASTER)).isTrue();
    }

    @Test
    void anOperationDoesNotEndWithSuchAChain() {
        try (RedisProcess spare = RedisProcess.start(TestServer.REDIS_8_6, "--cluster-enabled", "yes")) {
            assertThat(commands.execute("cluster", "add-node", spare.address().hostAndPort(), address(MASTER), "--yes"))
                    .as(commands.said())
                    .isZero();
        }
        Await.until("it follows the master", () -> follows(LAST, MASTER));
    }

    private boolean follows(int replica, int master) {
        List<String> info = cluster.send(replica, "INFO", "replication")
                .text()
                .orElse("")
                .lines()
                .toList();
        return info.contains("master_link_status:up")
                && info.contains(
                        "master_port:" + cluster.addresses().get(master).port());
    }

    private String id(int server) {
        return cluster.send(server, "CLUSTER", "MYID").text().orElseThrow();
    }

    private String address(int server) {
        return cluster.addresses().get(server).hostAndPort();
    }
}
