package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States that real clusters get into, of which the servers themselves say that all is well: found by the check, and repaired. */
@Tag("slow")
class OddClustersTest {
    private static final int KEYS = 300;

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useFoldersOfTheTest() {
        commands = new Commands(folder);
    }

    @Test
    void nodesThatLostAnotherMeetItAgainAndSlotsOfALostMasterGetANewOwner() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(4, 0)) {
            String seed = name(cluster, 0);
            swapAddresses(cluster.server(2), cluster.server(3));
            Await.until(
                    "they have lost each other",
                    () -> nodes(cluster, 2).contains("noaddr")
                            && nodes(cluster, 3).contains("noaddr"));
            assertThat(commands.execute("cluster", "check", seed))
                    .as("clients are sent to no address")
                    .isEqualTo(1);
            assertThat(commands.out()).contains("lost the address of");
            succeed("cluster", "fix", seed, "--yes");
            succeed("cluster", "check", seed, "--accept", "MasterWithoutReplica");

            replaceByEmptyServer(cluster.server(3));
            Await.until(
                    "the old master has no address",
                    () -> nodes(cluster, 0).contains("noaddr")
                            && nodes(cluster, 1).contains("noaddr")
                            && nodes(cluster, 2).contains("noaddr"));
            assertThat(nodes(cluster, 0)).doesNotContain("fail");
            assertThat(commands.execute("cluster", "check", seed)).isEqualTo(1);
            assertThat(commands.out()).contains("No node serves 4,096 slots", "--with-unreachable-masters");
            assertThat(commands.execute("cluster", "reshard", seed, "--to", seed, "--slots", "5", "--yes"))
                    .isEqualTo(1);
            assertThat(commands.execute("cluster", "fix", seed, "--yes")).isEqualTo(1);
            assertThat(commands.out()).contains("--with-unreachable-masters");
            succeed("cluster", "fix", seed, "--with-unreachable-masters", "--yes");
            succeed("cluster", "check", seed, "--accept", "MasterWithoutReplica");
        }
    }

    @Test
    void theSettingsOfARemovedNodeThatStillRunsDoNotCount() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1)) {
            cluster.send(3, "CONFIG", "SET", "maxmemory", "200mb");
            commands.execute("cluster", "check", name(cluster, 0), name(cluster, 3));
            assertThat(commands.said()).as("while it is a member").contains("200.0");
            succeed("cluster", "remove-node", name(cluster, 0), name(cluster, 3), "--yes");

            commands.execute("cluster", "check", name(cluster, 0), name(cluster, 3));

            assertThat(commands.said()).contains(name(cluster, 1)).doesNotContain("200.0");
        }
    }

    @Test
    void aDeadReplicaBlocksNothingAndReplicasTakeOverFromALostMajority() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 4)) {
            String seed = name(cluster, 2);
            for (int i = 0; i < KEYS; i++) {
                write(cluster, "key:" + i);
            }
            deleteCopies(cluster, seed);

            cluster.server(6).kill();
            Await.until("the replica has failed", () -> nodes(cluster, 2).contains("slave,fail "));
            assertThat(commands.execute("cluster", "check", seed)).isEqualTo(4);
            succeed("cluster", "reshard", seed, "--to", seed, "--slots", "5", "--yes");
            assertThat(commands.execute("cluster", "fix", seed, "--yes")).isEqualTo(1);
            assertThat(commands.out()).contains("--forget-failed");
            succeed("cluster", "fix", seed, "--forget-failed", "--yes");
            succeed("cluster", "check", seed, "--accept", "MasterWithoutReplica");

            cluster.server(0).kill();
            cluster.server(1).kill();
            Await.until("the third master knows", () -> nodes(cluster, 2).split("master,fail", -1).length == 3);
            assertThat(commands.execute("cluster", "check", seed)).isEqualTo(1);
            assertThat(commands.out()).contains("Too many of 3 masters", "--takeover");
            commands.execute("cluster", "fix", seed, "--takeover", "--yes");
            assertThat(commands.out()).contains("[OK]");
            assertThat(nodes(cluster, 2).lines().filter(line -> line.contains("master -")))
                    .as(commands.said())
                    .hasSize(3);
            succeed("cluster", "fix", seed, "--forget-failed", "--yes");
            succeed("cluster", "check", seed, "--accept", "MasterWithoutReplica");
        }
    }

    /** The replica takes over by hand only, and one of the two masters that could vote for it does not know it. */
    @Test
    void aDeadMasterDoesNotBlockOtherRepairs() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1, "--cluster-replica-no-failover", "yes")) {
            String seed = name(cluster, 2);
            cluster.server(0).kill();
            Await.until(
                    "the master has failed",
                    () -> nodes(cluster, 1).contains("master,fail,nofailover")
                            && nodes(cluster, 2).contains("master,fail,nofailover"));
            cluster.send(2, "CLUSTER", "SETSLOT", "16000", "MIGRATING", text(cluster.send(1, "CLUSTER", "MYID")));
            assertThat(commands.execute("cluster", "fix", seed, "--yes")).isEqualTo(1);
            assertThat(commands.out()).contains("[OK]", "--takeover");
            assertThat(nodes(cluster, 2)).doesNotContain("[16000");
            succeed("cluster", "resume", seed, "--dry-run");
            assertThat(commands.out()).contains("Nothing is left to do");

            cluster.send(1, "CLUSTER", "FORGET", text(cluster.send(3, "CLUSTER", "MYID")));
            assertThat(commands.execute("cluster", "fix", seed, "--takeover", "--yes"))
                    .as("the old master is still listed as failed")
                    .isEqualTo(1);
            assertThat(commands.out()).containsSubsequence("[OK]", "Still to do", "--forget-failed");
            succeed("cluster", "fix", seed, "--forget-failed", "--yes");
            succeed("cluster", "check", seed, "--accept", "MasterWithoutReplica");
        }
    }

    /** Keys that only the wrong node has, or with a value of their own, are kept until a person has decided about each kind. */
    private void deleteCopies(TestDeployment cluster, String seed) {
        String owner = text(cluster.send(0, "CLUSTER", "MYID"));
        int slot = 7;
        String both = "{" + tag(cluster, slot) + "}both";
        String only = "{" + tag(cluster, slot) + "}only";
        String same = "{" + tag(cluster, slot) + "}same";
        cluster.send(0, "SET", both, "new");
        cluster.send(0, "SET", same, "old");
        cluster.send(1, "CLUSTER", "SETSLOT", "" + slot, "IMPORTING", owner);
        for (String key : List.of(both, only, same)) {
            cluster.send(1, "ASKING");
            cluster.send(1, "SET", key, "old");
        }
        cluster.send(1, "CLUSTER", "SETSLOT", "" + slot, "STABLE");
        succeed("cluster", "check", seed, "--accept", "MasterWithoutReplica");
        assertThat(commands.execute("cluster", "check", seed, "--deep")).isEqualTo(4);
        assertThat(commands.out()).contains("holds 3 keys of slot 7");
        for (int i = 0; i < 2; i++) {
            assertThat(commands.execute("cluster", "fix", seed, "--yes")).isEqualTo(1);
            assertThat(commands.said())
                    .contains(
                            "Done, but keys stay on wrong nodes",
                            "holds 2 keys of slot 7",
                            both,
                            "--bring-back-keys",
                            "--delete-differing-copies");
            assertThat(cluster.send(1, "CLUSTER", "COUNTKEYSINSLOT", "" + slot)).isEqualTo(new NodeReply.Int(2));
        }
        cluster.send(1, "CLUSTER", "SETSLOT", "" + slot, "IMPORTING", owner);
        cluster.send(1, "ASKING");
        cluster.send(1, "SET", same, "old");
        cluster.send(1, "CLUSTER", "SETSLOT", "" + slot, "STABLE");
        assertThat(commands.execute("cluster", "fix", seed, "--bring-back-keys", "--yes"))
                .isEqualTo(1);
        assertThat(commands.said()).contains("1 key brought, 1 key already there", "deleted meanwhile");
        assertThat(text(cluster.send(0, "GET", only))).isEqualTo("old");
        assertThat(commands.said()).contains("holds one key of slot 7");
        succeed("cluster", "fix", seed, "--delete-differing-copies", "--yes");
        assertThat(text(cluster.send(0, "GET", both))).isEqualTo("new");
        succeed("cluster", "check", seed, "--deep", "--accept", "MasterWithoutReplica");
    }

    /** Some word whose hash slot this is. */
    private static String tag(TestDeployment cluster, int slot) {
        for (int i = 0; ; i++) {
            if (cluster.send(0, "CLUSTER", "KEYSLOT", "t" + i).equals(new NodeReply.Int(slot))) {
                return "t" + i;
            }
        }
    }

    /** Since Valkey 8 masters pass SETSLOT on, so that their replicas know of open slots too. */
    @Test
    void noReplicaCopiesEverythingAgainForAnOpenSlot() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.VALKEY_9, 3, 3)) {
            String first = text(cluster.send(0, "CLUSTER", "MYID"));
            String second = text(cluster.send(1, "CLUSTER", "MYID"));
            cluster.send(1, "CLUSTER", "SETSLOT", "100", "IMPORTING", first);
            cluster.send(0, "CLUSTER", "SETSLOT", "100", "MIGRATING", second);
            cluster.send(2, "CLUSTER", "SETSLOT", "101", "IMPORTING", first);
            Await.until(
                    "the replicas have heard of it",
                    () -> nodes(cluster, 3).contains("[100")
                            && nodes(cluster, 5).contains("[101"));
            long before = copies(cluster);
            succeed("cluster", "fix", name(cluster, 0), "--yes");
            for (int i = 0; i < 6; i++) {
                int server = i;
                Await.until(
                        "no slot is open at " + server,
                        () -> !nodes(cluster, server).contains("[10"));
            }
            assertThat(copies(cluster)).isEqualTo(before);
            succeed("cluster", "check", name(cluster, 0));
        }
    }

    /** How many full synchronisations masters have given. */
    private static long copies(TestDeployment cluster) {
        long copies = 0;
        for (int i = 0; i < 6; i++) {
            copies += InfoReply.parse(text(cluster.send(i, "INFO", "stats")))
                    .number("sync_full")
                    .orElse(0);
        }
        return copies;
    }

    /** Valkey 8 follows Valkey 9, but does not understand fields of hashes that expire. */
    @Test
    void aReplicaThatLosesWritesWhileItsLinkIsUpIsNamed() {
        try (RedisProcess master = RedisProcess.start(TestServer.VALKEY_9);
                RedisProcess replica = RedisProcess.start(
                        TestServer.VALKEY_8,
                        "--replicaof",
                        "127.0.0.1 " + master.address().port());
                ServerGateway admin =
                        new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            String seed = master.address().hostAndPort();
            Await.until(
                    "the replica follows",
                    () -> commands.execute(
                                    "cluster",
                                    "check",
                                    seed,
                                    "--accept",
                                    "ReplicaTooOld",
                                    "--accept",
                                    "NoAutomaticFailover")
                            == 0);
            assertThat(commands.out()).contains("cannot read a full copy");
            assertThat(commands.out()).contains("1 replica.");
            admin.send(master.address(), NodeCommand.of("HSET", "hash", "field", "value"))
                    .toCompletableFuture()
                    .join();
            admin.send(master.address(), NodeCommand.of("HEXPIRE", "hash", "1000", "FIELDS", "1", "field"))
                    .toCompletableFuture()
                    .join();
            Await.until("the check sees it", () -> {
                commands.execute("cluster", "check", seed);
                return commands.out()
                        .contains("Replica " + replica.address().hostAndPort() + " of "
                                + master.address().hostAndPort() + " has answered 1 replication commands");
            });
        }
    }

    @Test
    void rolesAreNotChangedBehindASentinelsBack() throws IOException {
        try (RedisProcess master = RedisProcess.start();
                RedisProcess replica = RedisProcess.start(
                        "--replicaof", "127.0.0.1 " + master.address().port());
                Socket sentinel =
                        new Socket(master.address().host(), master.address().port())) {
            sentinel.getOutputStream()
                    .write("CLIENT SETNAME sentinel-0123abcd-pubsub\r\nSUBSCRIBE __sentinel__:hello\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(sentinel.getInputStream().readNBytes(20)).isNotEmpty();
            String seed = master.address().hostAndPort();
            Await.until(
                    () -> "the replica follows: " + commands.said(),
                    () -> commands.execute("cluster", "check", seed, "--accept", "SentinelSilent") == 0);
            assertThat(commands.execute(
                            "cluster", "failover", seed, replica.address().hostAndPort(), "--yes"))
                    .isEqualTo(1);
            assertThat(commands.err()).contains("Sentinel", "SENTINEL FAILOVER");
        }
    }

    private void succeed(String... words) {
        assertThat(commands.execute(words)).as(commands.said()).isZero();
    }

    private static void write(TestDeployment cluster, String key) {
        for (int master = 0; master < 3; master++) {
            cluster.send(master, "SET", key, "value");
        }
    }

    private static void swapAddresses(RedisProcess one, RedisProcess other) throws IOException {
        one.kill();
        other.kill();
        Path own = one.folder().resolve("nodes.conf");
        Path others = other.folder().resolve("nodes.conf");
        Path between = one.folder().resolve("between");
        Files.move(own, between);
        Files.move(others, own, StandardCopyOption.REPLACE_EXISTING);
        Files.move(between, others);
        one.startAgain();
        other.startAgain();
    }

    private static void replaceByEmptyServer(RedisProcess server) throws IOException {
        server.kill();
        Files.delete(server.folder().resolve("nodes.conf"));
        server.startAgain();
    }

    private static String name(TestDeployment cluster, int server) {
        return cluster.server(server).address().hostAndPort();
    }

    private static String nodes(TestDeployment cluster, int server) {
        return cluster.send(server, "CLUSTER", "NODES").text().orElse("");
    }

    private static String text(NodeReply reply) {
        return reply.text().orElseThrow();
    }

    @Test
    void aTakeoverDoesNotWaitForASecondDeadMaster() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 2)) {
            cluster.send(4, "CONFIG", "SET", "cluster-replica-no-failover", "yes");
            cluster.server(0).kill();
            cluster.server(1).kill();
            Await.until("the third master knows", () -> nodes(cluster, 2).split("master,fail", -1).length == 3);

            succeed(
                    "cluster",
                    "failover",
                    cluster.server(2).address().hostAndPort(),
                    cluster.server(3).address().hostAndPort(),
                    "--takeover",
                    "--yes");
        }
    }
}
