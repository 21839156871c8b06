package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real servers that imitate managed services: they lack the commands that the documents of the services list as blocked. */
@Tag("slow")
class ManagedServicesTest {
    private static final int AT_RISK = 4;

    @TempDir
    private Path folder;

    private static String[] without(String commands, String... more) {
        return Stream.concat(
                        Stream.of(commands.split(" ")).flatMap(command -> Stream.of("--rename-command", command, "")),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    /** As ElastiCache and Azure Cache outside a cluster. */
    @Test
    void oneAddressWithAReplicaThatOnlyItsMasterReachesIsHealthy() {
        Commands commands = new Commands(folder);
        try (RedisProcess master =
                RedisProcess.start(TestServer.REDIS_7, without("CONFIG MIGRATE SAVE BGSAVE DEBUG MONITOR"))) {
            String address = master.address().hostAndPort();
            // no server listens on port 1
            try (RedisProcess replica = RedisProcess.start(
                    TestServer.REDIS_7,
                    "--replica-announce-port",
                    "1",
                    "--replicaof",
                    master.address().host() + " " + master.address().port())) {
                Await.until(
                        "the replica is online",
                        () -> master.ask("INFO", "replication").contains("state=online") && replica.isAlive());

                assertThat(commands.execute("cluster", "check", address))
                        .as(commands.said())
                        .isZero();
                assertThat(commands.out())
                        .contains("The provider manages failover. Not checked: settings, hosts, and replicas")
                        .doesNotContain("Add a replica", "[ERR]", "[WARNING]");
                assertThat(commands.execute("cluster", "slowlog", address))
                        .as(commands.said())
                        .isZero();
                commands.execute("cluster", "hotkeys", address, "--yes");
                assertThat(commands.said()).contains("does not offer the command MONITOR", "allkeys-lfu");
                assertThat(commands.execute("cluster", "config", address)).isEqualTo(1);
                assertThat(commands.said())
                        .contains("does not offer the command CONFIG")
                        .doesNotContain("ERR");
                assertThat(commands.execute("cluster", "maintenance", address, "--node-by-node", "--yes"))
                        .isEqualTo(1);
                assertThat(commands.said()).contains("Use the provider's console");
            }
            Await.until(
                    "the replica is gone",
                    () -> master.ask("INFO", "replication").contains("connected_slaves:0"));

            assertThat(commands.execute("cluster", "check", address))
                    .as(commands.said())
                    .isEqualTo(AT_RISK);
        }
    }

    /** Some services leave CONFIG in place, and deny it to their customers. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestrictedUserMeansAProviderOnlyIfThereIsNoWayToTheReplica(boolean isHidden) {
        Commands commands = new Commands(folder);
        try (RedisProcess master = RedisProcess.start(TestServer.REDIS_7);
                RedisProcess replica = RedisProcess.start(
                        TestServer.REDIS_7,
                        "--replica-announce-port",
                        isHidden ? "1" : "0",
                        "--replicaof",
                        master.address().host() + " " + master.address().port())) {
            Await.until(
                    "the replica is online",
                    () -> master.ask("INFO", "replication").contains("state=online"));
            replica.send("CONFIG", "SET", "requirepass", "only-here");
            // without REPLCONF, the master would drop the replica at its next acknowledgement
            master.send("ACL", "SETUSER", "default", "-@admin", "+replconf");

            int code = commands.execute("cluster", "check", master.address().hostAndPort());

            assertThat(code == 0).as(commands.said()).isEqualTo(isHidden);
            assertThat(commands.out().contains("The provider manages failover"))
                    .as(commands.said())
                    .isEqualTo(isHidden);
        }
    }

    @Test
    void aRestrictedUserLearnsWhatWasNotCheckedAndThatNothingFailsOver() {
        Commands commands = new Commands(folder);
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            Stream.of(0, 1).forEach(server -> pair.server(server).send("ACL", "SETUSER", "default", "-config"));

            assertThat(commands.execute(
                            "cluster", "check", pair.addresses().getFirst().hostAndPort()))
                    .as(commands.said())
                    .isEqualTo(AT_RISK);

            assertThat(commands.out()).contains("no Sentinel was found", "Not checked: the settings of");
        }
    }

    @Test
    void aReplicaThatHangsIsNoSignOfAProvider() {
        Commands commands = new Commands(folder);
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1, without("CONFIG"))) {
            pair.server(1).pause();

            assertThat(commands.execute(
                            "cluster", "check", pair.addresses().getFirst().hostAndPort()))
                    .as(commands.said())
                    .isNotZero();

            assertThat(commands.out()).doesNotContain("The provider manages failover");
        }
    }

    /** Redis 6.0 has neither ACL DRYRUN nor FAILOVER. */
    @Test
    void anOldPairWithoutTheCommandsRefusesABackupAndAFailoverBeforeTheyBegin() {
        Commands commands = new Commands(folder);
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_6, 1, without("SYNC"))) {
            String master = pair.addresses().get(0).hostAndPort();
            String replica = pair.addresses().get(1).hostAndPort();

            assertThat(commands.execute(
                            "cluster",
                            "backup",
                            master,
                            folder.resolve("backup").toString(),
                            "--yes"))
                    .isEqualTo(1);
            assertThat(commands.said())
                    .contains("Nothing was changed", "does not have the command sync", "rename-command");

            pair.server(1).kill();
            pair.server(1)
                    .startAgainWith(without(
                            "REPLICAOF SLAVEOF",
                            "--replicaof",
                            pair.addresses().get(0).host(),
                            "" + pair.addresses().get(0).port()));
            Await.until(
                    "the replica is linked", () -> pair.server(1).ask("INFO").contains("master_link_status:up"));
            assertThat(commands.execute("cluster", "failover", master, replica, "--yes"))
                    .isEqualTo(1);
            assertThat(commands.said())
                    .contains("Nothing was changed", replica + " does not have the command replicaof");
            assertThat(pair.server(0).ask("INFO", "replication"))
                    .as("the master never gave up its role")
                    .contains("role:master", "second_repl_offset:-1");
        }
    }

    /** As Memorystore. */
    @Test
    void aServerWithoutClusterAclAndCommandCanBeUsed() {
        Commands commands = new Commands(folder);
        try (RedisProcess server = RedisProcess.start(
                TestServer.REDIS_7, without("CLUSTER CONFIG ACL COMMAND MONITOR OBJECT MIGRATE REPLICAOF SLAVEOF"))) {
            server.send("SET", "cart:7", "lamp");
            String address = server.address().hostAndPort();

            assertThat(commands.execute("cluster", "check", "valkey://" + address, "--accept", "MasterWithoutReplica"))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.execute("cluster", "key", address, "cart:7", "--show"))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.out()).contains("lamp");

            assertThat(commands.execute("cluster", "key", "redis://" + address + "/3", "cart:7"))
                    .as("the key is in database 0")
                    .isEqualTo(1);
            assertThat(commands.execute("cluster", "key", "redis://" + address + "/3", "cart:7", "--database", "0"))
                    .isZero();
            commands.execute("cluster", "check", "redis://" + address + "/3");
            assertThat(commands.said()).contains("ignores the database 3");
        }
    }

    /** As a cluster of Azure Cache, whose shards share one address. */
    @Test
    void aClusterWithoutMigrateIsHealthyAndRefusesAReshardBeforeItBegins() {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(
                TestServer.REDIS_7, 3, 3, without("CONFIG MIGRATE REPLICAOF SLAVEOF SAVE BGSAVE DEBUG"))) {
            String first = cluster.addresses().get(0).hostAndPort();
            String second = cluster.addresses().get(1).hostAndPort();
            Await.until(commands::said, () -> commands.execute("cluster", "check", first) == 0);
            assertThat(commands.out()).contains("The provider manages failover").doesNotContain("Move a replica");

            assertThat(commands.execute(
                            "cluster", "reshard", first, "--from", first, "--to", second, "--slots", "10", "--yes"))
                    .isEqualTo(1);

            assertThat(commands.said()).contains("Nothing was changed", "does not have the command migrate");
            assertThat(commands.execute("cluster", "check", first))
                    .as(commands.said())
                    .isZero();

            cluster.server(5).kill();
            Await.until(commands::said, () -> commands.execute("cluster", "check", first) == AT_RISK);
            assertThat(commands.out())
                    .contains("The provider or the controller of these servers replaces failed nodes")
                    .doesNotContain("Start it again", "Add a replica", "cluster fix");
        }
    }

    @Test
    void aServerWithoutHelloStillLearnsTheNameOfTheProgram() {
        try (RedisProcess server = RedisProcess.start(TestServer.REDIS_6, without("HELLO"));
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.REMOTE)) {
            gateway.forPolling().ask(server.address(), NodeCommand.of("PING"));

            assertThat(server.ask("CLIENT", "LIST")).contains(" name=clusterarium ");
        }
    }

    @Test
    void anOldMasterTakesWritesAgainIfItsReplicaRefusesThePromotion() {
        Commands commands = new Commands(folder);
        try (RedisProcess master = RedisProcess.start(TestServer.REDIS_6);
                RedisProcess replica = RedisProcess.start(
                        TestServer.REDIS_6,
                        without(
                                "SLAVEOF REPLICAOF",
                                // the command exists, so the failover begins, but it answers with an error
                                "--rename-command",
                                "GETBIT",
                                "REPLICAOF",
                                "--replicaof",
                                master.address().host(),
                                "" + master.address().port()))) {
            Await.until(
                    "the replica is online",
                    () -> master.ask("INFO", "replication").contains("state=online"));

            int code = commands.execute(
                    "cluster",
                    "failover",
                    master.address().hostAndPort(),
                    replica.address().hostAndPort(),
                    "--yes");

            assertThat(code).as(commands.said()).isNotZero();
            assertThat(commands.said()).contains("does not take over");
            assertThat(master.ask("SET", "order", "1")).isEqualTo("OK");
        }
    }

    @Test
    void aServerThatCannotListItsCommandsStillRefusesBeforeItBegins() {
        Commands commands = new Commands(folder);
        try (TestDeployment server =
                TestDeployment.replicated(TestServer.REDIS_7, 0, without("SYNC COMMAND ACL CONFIG"))) {
            String address = server.addresses().getFirst().hostAndPort();

            assertThat(commands.execute(
                            "cluster",
                            "backup",
                            address,
                            folder.resolve("backup").toString(),
                            "--yes"))
                    .isEqualTo(1);
            assertThat(commands.said())
                    .contains("does not have the command sync")
                    .doesNotContain("STOPPED");

            assertThat(commands.execute("cluster", "set-config", address, "maxmemory=1gb", "--yes"))
                    .isEqualTo(1);
            assertThat(commands.said()).contains("does not have the command config");
        }
    }
}
