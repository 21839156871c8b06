package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What redis 7.0 does not know: users of one database, formats that others cannot read; and ports of both kinds at one server. */
@Tag("slow")
class ServersOfTodayTest {
    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    /** The slot of {@code key} goes to the first master. */
    private int reshard(TestDeployment cluster) {
        String first = cluster.addresses().get(0).hostAndPort();
        return commands.execute(
                "cluster", "reshard", first, "--slot-ranges", "12539", "--to", first, "--user", "ann", "--yes");
    }

    @Test
    void aUserOfOneDatabaseGetsTheOthersForTheMoveAlone() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.VALKEY_9, 2, 0, "--cluster-databases", "3")) {
            for (String database : new String[] {"1", "0"}) {
                cluster.send(1, "SELECT", database);
                cluster.send(1, "SET", "key", database);
            }
            cluster.everywhere("ACL", "SETUSER", "ann", "on", ">pw", "~app:*", "+@all", "-@dangerous", "db=0");
            cluster.everywhere("ACL", "SETUSER", "ann", "+cluster|nodes", "+cluster|info", "+info");
            commands.set("REDISCLI_AUTH", "pw");
            assertThat(reshard(cluster)).isEqualTo(1);
            Matcher line = Pattern.compile("\nACL SETUSER ann (.*)\n").matcher(commands.err());
            assertThat(line.find()).as(commands.said()).isTrue();
            List<String> grant = new ArrayList<>(List.of("SETUSER", "ann"));
            grant.addAll(List.of(line.group(1).split(" ")));
            cluster.everywhere("ACL", grant.toArray(String[]::new));

            assertThat(reshard(cluster)).as(commands.said()).isZero();
            assertThat(commands.out()).contains("with 2 keys moved");
            assertThat(cluster.send(0, "ACL", "DRYRUN", "ann", "get", "key").text())
                    .as("she still reads her own keys only")
                    .hasValueSatisfying(told -> assertThat(told).contains("no permissions"));
        }
    }

    /** The server would end at the first key of a database that it does not have. */
    @Test
    void aReplicaNeedsAsManyDatabasesAsItsMaster() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.VALKEY_9, 2, 0, "--cluster-databases", "3");
                RedisProcess newcomer = RedisProcess.start(TestServer.VALKEY_9, "--cluster-enabled", "yes")) {
            String seed = cluster.addresses().get(0).hostAndPort();
            String node = newcomer.address().hostAndPort();

            assertThat(commands.execute("cluster", "add-node", node, seed, "--replica", "--yes"))
                    .isEqualTo(1);

            assertThat(commands.err()).contains("has 1 databases", "would have 3");
            assertThat(commands.execute("cluster", "check", seed, "--accept", "MasterWithoutReplica"))
                    .as(commands.said())
                    .isZero();
        }
    }

    @Test
    void aMigrationThatIsRepeatedWithoutEndIsNamed() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8_6, 2, 0)) {
            String target = cluster.send(1, "CLUSTER", "MYID").text().orElseThrow();
            cluster.send(0, "CLUSTER", "SETSLOT", "3", "MIGRATING", target);
            String task = cluster.send(1, "CLUSTER", "MIGRATION", "IMPORT", "5", "6")
                    .text()
                    .orElseThrow();
            String seed = cluster.addresses().get(0).hostAndPort();
            Await.until("it is named", () -> {
                commands.execute("cluster", "check", seed);
                return commands.out().contains("CLUSTER MIGRATION CANCEL ID " + task);
            });
            assertThat(commands.out()).contains("times to take 2 slots", "all slot states must be STABLE");
        }
    }

    /** Redis would put the library of the source in the place of that of the target. */
    @Test
    void functionLibrariesThatDifferAreNamedBeforeSlotsMove() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8_6, 2, 0)) {
            for (int i = 0; i < 2; i++) {
                String code = "#!lua name=shop\nredis.register_function('tax', function() return " + i + " end)";
                cluster.send(i, "FUNCTION", "LOAD", code);
            }
            String first = cluster.addresses().get(0).hostAndPort();
            String[] reshard = {"cluster", "reshard", first, "--slot-ranges", "12539", "--to", first, "--dry-run"};
            assertThat(commands.execute(reshard)).as(commands.said()).isZero();
            assertThat(commands.out()).contains("function libraries with the same name: shop");

            cluster.send(1, "FUNCTION", "FLUSH");
            assertThat(commands.execute(reshard)).isZero();
            assertThat(commands.out()).doesNotContain("function libraries");
        }
    }

    @Test
    void slotsMoveAlthoughTheUserOfReplicasMayNotImportThem() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.VALKEY_9, 2, 0)) {
            cluster.everywhere("ACL", "SETUSER", "copier", "on", ">sesame", "+psync", "+replconf", "+ping");
            cluster.everywhere("CONFIG", "SET", "masteruser", "copier", "masterauth", "sesame");
            cluster.send(1, "SET", "key", "in slot 12539");
            String first = cluster.addresses().get(0).hostAndPort();
            assertThat(commands.execute(
                            "cluster", "reshard", first, "--slot-ranges", "12539", "--to", first, "--atomic", "--yes"))
                    .isOne();
            assertThat(commands.err()).contains("masteruser", "without --atomic");

            assertThat(commands.execute("cluster", "reshard", first, "--slot-ranges", "12539", "--to", first, "--yes"))
                    .as(commands.said())
                    .isZero();

            assertThat(cluster.server(0).ask("GET", "key")).isEqualTo("in slot 12539");
        }
    }

    @Test
    void keysThatCannotBeReadAreNotSentAtAll() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8, 1, 0);
                RedisProcess source = RedisProcess.start(TestServer.VALKEY_9)) {
            String from = source.address().hostAndPort();
            assertThat(commands.execute(
                            "cluster", "import", cluster.addresses().get(0).hostAndPort(), "--from", from, "--dry-run"))
                    .isEqualTo(1);
            assertThat(commands.err())
                    .contains(
                            "Keys of " + from + " (Valkey 9",
                            "Redis 8",
                            "cannot read their format",
                            "clusterarium migrate");
        }
    }

    /** Whoever says {@code --yes} looks at no preview, but has asked for a pace. */
    @Test
    void atomicMigrationNeitherPromisesNorCountsAPace() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.VALKEY_9, 2, 0)) {
            for (int i = 0; i < 100; i++) {
                cluster.send(1, "SET", "{key}" + i, "value");
            }
            String first = cluster.addresses().get(0).hostAndPort();
            assertThat(commands.execute(
                            "cluster",
                            "reshard",
                            first,
                            "--slot-ranges",
                            "12539",
                            "--to",
                            first,
                            "--throttle",
                            "1",
                            "--atomic",
                            "--yes"))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.out())
                    .contains("1 slot, 100 keys, about 0–3 s", "You cannot limit the speed")
                    .contains("with 100 keys moved");
        }
    }

    @Test
    void keysGoToThePortThatTheirServersSpeakTo() {
        Certificates made = Certificates.in(folder, "node");
        List<RedisProcess> nodes = new ArrayList<>();
        try (RedisProcess source = RedisProcess.start();
                ServerGateway admin =
                        new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            admin.send(source.address(), NodeCommand.of("SET", "key", "value"))
                    .toCompletableFuture()
                    .join();
            List<String> create = new ArrayList<>(List.of("cluster", "create", "--yes"));
            for (int i = 0; i < 3; i++) {
                int port = FreePorts.next(1);
                RedisProcess node = RedisProcess.startOn(
                        port,
                        "--cluster-enabled",
                        "yes",
                        "--tls-cluster",
                        "yes",
                        "--tls-port",
                        "" + (port + 50),
                        "--tls-auth-clients",
                        "no",
                        "--tls-cert-file",
                        made.certificate("node"),
                        "--tls-key-file",
                        made.key("node"),
                        "--tls-ca-cert-file",
                        made.certificate("ca"));
                nodes.add(node);
                create.add(node.address().hostAndPort());
            }
            assertThat(commands.execute(create.toArray(String[]::new)))
                    .as(commands.said())
                    .isZero();
            String seed = nodes.get(0).address().hostAndPort();
            String[] set = {
                "cluster", "import", seed, "--from", source.address().hostAndPort(), "--yes"
            };
            assertThat(commands.execute(set)).as(commands.said()).isZero();
            // with a pace, so that keys go from server to server
            assertThat(commands.execute(
                            "cluster",
                            "reshard",
                            seed,
                            "--slot-ranges",
                            "12539",
                            "--to",
                            seed,
                            "--throttle",
                            "100",
                            "--yes"))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.out()).contains("with 1 key moved");
        } finally {
            nodes.forEach(RedisProcess::close);
        }
    }
}
