package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers report their planned roles, but a replica copies nothing, or a restart would bring the old roles back. */
@Tag("nightly")
class UnverifiedRolesTest {
    @TempDir
    private Path folder;

    private Commands commands;
    private final List<AutoCloseable> started = new ArrayList<>();

    @BeforeEach
    void useFoldersOfTheTest() {
        commands = new Commands(folder);
    }

    @AfterEach
    void end() throws Exception {
        for (AutoCloseable one : started) {
            one.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newRolesAreVerifiedOnlyIfTheServerWithAFileHasSavedThem(boolean maySave) throws IOException {
        RedisProcess master = keep(RedisProcess.start());
        RedisProcess other = keep(RedisProcess.startWithFile(Files.writeString(folder.resolve("redis.conf"), "")));
        // the master has no file, so its refusal means nothing
        master.ask("ACL", "SETUSER", "default", "-config|rewrite");
        other.ask("ACL", "SETUSER", "default", maySave ? "+config|rewrite" : "-config|rewrite");
        String refusal = "CONFIG REWRITE has failed on " + name(other) + ". Edit the file";

        for (String[] command : List.of(
                new String[] {"cluster", "add-node", name(other), name(master), "--replica", "--yes"},
                new String[] {"cluster", "failover", name(master), name(other), "--yes"})) {
            assertThat(commands.execute(command)).as(commands.said()).isEqualTo(maySave ? 0 : 5);
            assertThat(commands.said()).contains(maySave ? "[OK]" : "Done, not verified");
            assertThat(commands.said().contains(refusal)).as(commands.said()).isEqualTo(!maySave);
            assertThat(commands.said()).doesNotContain("failed on " + name(master));
        }
        assertThat(other.ask("INFO", "replication")).contains("role:master");
    }

    @Test
    void aNewClusterWhoseMastersRefusePsyncIsNotVerified() {
        List<String> words = new ArrayList<>(List.of("cluster", "create", "--replicas", "1", "--yes"));
        for (int i = 0; i < 6; i++) {
            RedisProcess node = keep(RedisProcess.start("--cluster-enabled", "yes"));
            refuseSync(node);
            words.add(name(node));
        }

        assertThat(commands.execute(words.toArray(String[]::new))).isEqualTo(5);
        assertThat(commands.said().lines().filter(line -> line.contains("has no link to")))
                .as(commands.said())
                .hasSize(3);
        assertThat(commands.said()).doesNotContain("[OK]");
    }

    @Test
    void aSentinelFailoverIsNotVerifiedIfTheOldMasterCannotSync() {
        TestDeployment pair =
                keep(TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1));
        refuseSync(pair.server(1));

        assertThat(commands.execute(
                        "sentinel", "failover", name(pair.sentinels().getFirst()), "--yes"))
                .as(commands.said())
                .isEqualTo(5);
        assertThat(commands.said())
                .contains(name(pair.server(0)) + " has no link to " + name(pair.server(1)))
                .doesNotContain("[OK]");
    }

    @Test
    void aSentinelFailoverIsNotVerifiedIfTheNewMasterCannotWriteItsFile() throws IOException {
        String master = "127.0.0.1 " + keep(RedisProcess.start()).address().port();
        Path file = Files.writeString(folder.resolve("redis.conf"), "replicaof " + master);
        RedisProcess replica = keep(RedisProcess.startWithFile(file));
        Await.until("the replica is in sync", 30, () -> replica.ask("INFO").contains("master_link_status:up"));
        RedisProcess sentinel =
                keep(RedisProcess.startSentinel(TestServer.REDIS_7, "sentinel monitor main " + master + " 1\n"));
        Await.until(
                "the Sentinel has read the replica's INFO",
                30,
                () -> sentinel.send("SENTINEL", "SLAVES", "main").items().stream()
                        .anyMatch(fields -> fields.items().contains(NodeReply.Text.of("ok"))));
        Files.delete(file);
        Files.createDirectory(file);

        assertThat(commands.execute("sentinel", "failover", name(sentinel), "--yes"))
                .as(commands.said())
                .isEqualTo(5);
        assertThat(commands.said()).contains("Not verified: CONFIG REWRITE has failed on " + name(replica));
    }

    @Test
    void aClusterFailoverIsNotVerifiedIfAnotherReplicaCannotSync() {
        TestDeployment cluster = keep(TestDeployment.cluster(1, 2));
        cluster.everywhere("ACL", "SETUSER", "copier", "on", ">sesame", "+@all");
        cluster.server(2).ask("CONFIG", "SET", "masteruser", "copier", "masterauth", "sesame");
        cluster.server(1).ask("ACL", "SETUSER", "copier", "-psync", "-sync");
        cluster.server(1).ask("ACL", "SETUSER", "default", "-acl|list");

        assertThat(commands.execute("cluster", "failover", name(cluster.server(0)), name(cluster.server(1)), "--yes"))
                .as(commands.said())
                .isEqualTo(5);
        assertThat(commands.said()).contains("Not verified: replica " + name(cluster.server(2)) + " has no link");
    }

    @Test
    void aMaintenanceNamesServersWhoseRolesHaveChangedSinceTheirTurn() {
        TestDeployment cluster = keep(TestDeployment.cluster(2, 2));
        Operator operator = new Operator(commands::err, question -> {
            if (question.startsWith("4 of 4")) {
                RedisProcess former = cluster.server(question.contains(name(cluster.server(0))) ? 1 : 0);
                former.ask("CLUSTER", "FAILOVER", "TAKEOVER");
            }
            return "yes";
        });

        commands.execute(operator, "cluster", "maintenance", name(cluster.server(0)), "--node-by-node", "--yes");

        assertThat(commands.said())
                .contains("Done, not verified", "has changed its role")
                .doesNotContain("report the planned roles");
    }

    @Test
    void aMaintenanceNamesAServerThatHasFailedSinceItsTurn() {
        TestDeployment cluster = keep(TestDeployment.cluster(2, 2));
        Operator operator = new Operator(commands::err, question -> {
            if (question.startsWith("4 of 4")) {
                cluster.server(question.contains(name(cluster.server(0))) ? 1 : 0)
                        .kill();
            }
            return "yes";
        });

        commands.execute(operator, "cluster", "maintenance", name(cluster.server(0)), "--node-by-node", "--yes");

        assertThat(commands.said())
                .contains("Done, not verified", "does not answer")
                .doesNotContain("[OK]");
    }

    @Test
    void aMaintenanceNamesAServerWhoseShardHasLostItsKeys() {
        TestDeployment cluster = keep(TestDeployment.cluster(1, 1));
        cluster.send(0, "MSET", "{a}1", "value", "{a}2", "value");
        Await.until(
                "the replica has the keys",
                () -> cluster.server(1).ask("INFO", "keyspace").contains("keys=2"));
        Operator operator = new Operator(commands::err, question -> {
            if (question.startsWith("1 of 2")) {
                cluster.send(0, "FLUSHALL");
            }
            return "yes";
        });

        commands.execute(operator, "cluster", "maintenance", name(cluster.server(0)), "--node-by-node", "--yes");

        assertThat(commands.said())
                .contains(name(cluster.server(1)) + " has only 0 of the 2 keys")
                .doesNotContain("[OK]");
    }

    @Test
    void aSentinelIsNotToldToWatchAClusterNodeAndThePreviewNamesAMissingPassword() {
        TestDeployment pair =
                keep(TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1));
        String sentinel = name(pair.sentinels().getFirst());
        RedisProcess node = keep(RedisProcess.start("--cluster-enabled", "yes"));
        RedisProcess locked = keep(RedisProcess.start());
        locked.send("CONFIG", "SET", "requirepass", "sesame");

        assertThat(commands.execute("sentinel", "monitor", sentinel, "other", name(node), "1", "--yes"))
                .isNotZero();
        assertThat(commands.err()).contains("is a cluster node");

        assertThat(commands.execute("sentinel", "monitor", sentinel, "other", name(locked), "1", "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(commands.said()).contains("auth-pass");
    }

    @Test
    void aReplicaThatHasRefusedWritesTakesOverOnlyWithConsent() {
        RedisProcess master = keep(RedisProcess.start());
        RedisProcess replica = keep(RedisProcess.start("--rename-command", "COPY", "UNKNOWN_TO_THE_MASTER"));
        replica.send("REPLICAOF", "127.0.0.1", Integer.toString(master.address().port()));
        Await.until("the replica is in sync", 30, () -> replica.ask("INFO").contains("master_link_status:up"));
        master.send("SET", "key", "value");
        master.send("COPY", "key", "copy");
        Await.until("the replica has refused it", () -> replica.ask("INFO").contains("unexpected_error_replies:1"));

        assertThat(commands.execute("cluster", "failover", name(master), name(replica), "--yes"))
                .isOne();

        assertThat(commands.err()).contains("has refused commands of its master", "--lose-writes");
        assertThat(master.ask("INFO", "replication")).contains("role:master");
    }

    @Test
    void aReplicaThatLacksOneKeyAtTheOffsetOfItsMasterIsFound() {
        TestDeployment pair =
                keep(TestDeployment.replicated(TestServer.REDIS_7, 1, "--repl-ping-replica-period", "3600"));
        pair.send(0, "MSET", "a", "1", "b", "2", "c", "3");
        Await.until(
                "the replica has the keys", () -> pair.server(1).ask("GET", "c").equals("3"));
        pair.send(1, "CONFIG", "SET", "replica-read-only", "no");
        pair.send(1, "DEL", "c");

        commands.execute("cluster", "check", name(pair.server(0)));
        assertThat(commands.said()).contains("has only 2 of the 3 keys");

        assertThat(commands.execute("cluster", "failover", name(pair.server(0)), name(pair.server(1)), "--yes"))
                .isOne();
        assertThat(commands.err()).contains("has only 2 of the 3 keys", "--lose-writes");
    }

    @Test
    void aHangingReplicaIsNamedAsNotMoved() {
        TestDeployment servers = keep(TestDeployment.replicated(TestServer.REDIS_7, 2));
        servers.server(2).pause();
        try {
            assertThat(commands.execute(
                            "cluster",
                            "failover",
                            name(servers.server(0)),
                            name(servers.server(1)),
                            "--yes",
                            "--timeout",
                            "2000"))
                    .as(commands.said())
                    .isEqualTo(5);
        } finally {
            servers.server(2).resume();
        }
        assertThat(commands.said()).contains("Not verified: " + name(servers.server(2)) + " gave no usable answer");
    }

    @Test
    void aFailoverThatTheMasterGivesUpIsTriedOnlyThreeTimes() {
        TestDeployment pair = keep(TestDeployment.replicated(TestServer.REDIS_7, 1));
        RedisProcess master = pair.server(0);
        refuseSync(pair.server(1));

        assertThat(commands.execute("cluster", "failover", name(master), name(pair.server(1)), "--yes"))
                .isEqualTo(1);
        assertThat(commands.said()).contains(name(master) + " gave up the failover");
        assertThat(master.log().lines().filter(line -> line.contains("FAILOVER requested")))
                .hasSize(3);
        Await.until(
                "the master takes writes",
                30,
                () -> master.send("SET", "key", "value").isOk());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailoverNeedsConsentIfTheDiskOfTheReplicaWouldStopWrites(boolean stopsWrites) throws IOException {
        TestDeployment pair = keep(TestDeployment.replicated(TestServer.REDIS_6_2, 1));
        RedisProcess replica = pair.server(1);
        replica.ask("CONFIG", "SET", "stop-writes-on-bgsave-error", stopsWrites ? "yes" : "no");
        breakDisk(replica);

        int exit = commands.execute("cluster", "failover", name(pair.server(0)), name(replica), "--yes");

        assertThat(exit).as(commands.said()).isEqualTo(stopsWrites ? 1 : 0);
        assertThat(commands.said().contains("could not write its data to disk")).isEqualTo(stopsWrites);
        assertThat(pair.server(stopsWrites ? 0 : 1).ask("SET", "key", "value")).isEqualTo("OK");
    }

    @Test
    void aMoveWithYesWarnsOfUsersThatAnEmptyMasterLacks() {
        TestDeployment cluster = keep(TestDeployment.cluster(1, 0));
        RedisProcess empty = keep(RedisProcess.start("--cluster-enabled", "yes"));
        String seed = name(cluster.server(0));
        cluster.server(0).ask("ACL", "SETUSER", "app", "on", ">of-the-app", "~*", "+@all");
        assertThat(commands.execute("cluster", "add-node", name(empty), seed, "--yes"))
                .isZero();

        commands.execute("cluster", "reshard", seed, "--to", name(empty), "--slots", "5", "--yes");

        assertThat(commands.said()).containsPattern("clients may be locked out.*: app");
    }

    @Test
    void aMaintenanceAsksBeforeItGoesOnWithAServerWhoseDiskHasFailed() {
        TestDeployment pair = keep(TestDeployment.replicated(TestServer.REDIS_6_2, 1));
        RedisProcess replica = pair.server(1);
        InputStream person = new SequenceInputStream(
                new InputStream() {
                    @Override
                    public int read() throws IOException {
                        replica.kill();
                        replica.startAgain();
                        Await.until("it is in sync", () -> replica.ask("INFO").contains("master_link_status:up"));
                        breakDisk(replica);
                        return -1;
                    }
                },
                new ByteArrayInputStream("\nyes\n".getBytes(StandardCharsets.US_ASCII)));

        commands.execute(person, "cluster", "maintenance", name(pair.server(0)), "--node-by-node", "--yes");

        assertThat(commands.said())
                .contains("Please check: Node " + name(replica) + " could not write its data to disk");
        assertThat(pair.server(0).ask("SET", "key", "value")).isEqualTo("OK");
    }

    private static void breakDisk(RedisProcess server) throws IOException {
        server.ask("CONFIG", "SET", "save", "3600 1");
        Files.deleteIfExists(server.folder().resolve("dump.rdb"));
        Files.createDirectory(server.folder().resolve("dump.rdb"));
        server.ask("BGSAVE");
        Await.until("the snapshot has failed", () -> server.ask("INFO").contains("rdb_last_bgsave_status:err"));
    }

    @Test
    void aRepairWithNothingToDoNamesAReplicaWithoutALink() {
        TestDeployment cluster = keep(TestDeployment.cluster(1, 1));
        RedisProcess master = cluster.server(0);
        assertThat(commands.execute("cluster", "fix", name(master), "--yes")).isZero();
        assertThat(commands.said()).contains("Nothing to do").doesNotContain("Not repaired");

        refuseSync(master);
        master.ask("CLIENT", "KILL", "TYPE", "replica");
        Await.until("the link is down", 30, () -> cluster.server(1).ask("INFO").contains("master_link_status:down"));

        assertThat(commands.execute("cluster", "fix", name(master), "--yes")).isZero();
        assertThat(commands.said()).containsPattern("Not repaired here: .*" + name(cluster.server(1)));

        master.ask("CONFIG", "SET", "min-replicas-to-write", "1");
        assertThat(commands.execute("cluster", "fix", name(master), "--yes"))
                .as("an outage")
                .isEqualTo(1);
        assertThat(commands.execute("cluster", "fix", name(master), "--yes", "--json"))
                .isEqualTo(1);
    }

    @Test
    void aRepairEndsAsUnknownIfAMasterHidesWhetherItTakesWrites() {
        TestDeployment cluster = keep(TestDeployment.cluster(2, 0));
        cluster.server(1).ask("ACL", "SETUSER", "default", "-info");

        assertThat(commands.execute("cluster", "fix", name(cluster.server(0)), "--yes"))
                .as(commands.said())
                .isEqualTo(3);
        assertThat(commands.said()).containsPattern("INFO is denied .*" + name(cluster.server(1)));
    }

    @Test
    void anOpenSlotWaitsForTheRepairOfLostSlots() {
        TestDeployment cluster = keep(TestDeployment.cluster(3, 0));
        RedisProcess source = cluster.server(0);
        RedisProcess target = cluster.server(1);
        source.ask("SET", "bar", "1");
        String slot = Integer.toString(HashSlot.of("bar".getBytes(StandardCharsets.UTF_8)));
        target.ask("CLUSTER", "SETSLOT", slot, "IMPORTING", source.ask("CLUSTER", "MYID"));
        source.ask("CLUSTER", "SETSLOT", slot, "MIGRATING", target.ask("CLUSTER", "MYID"));
        cluster.server(2).kill();
        Await.until(
                "the cluster is down",
                60,
                () -> (source.ask("CLUSTER", "INFO") + target.ask("CLUSTER", "INFO"))
                                .split("cluster_state:fail", -1)
                                .length
                        == 3);

        assertThat(commands.execute("cluster", "fix", name(source), "--yes")).isEqualTo(1);
        assertThat(commands.said()).contains("cannot move their keys while the cluster is down");

        assertThat(commands.execute(
                        "cluster", "fix", name(source), "--with-unreachable-masters", "--forget-failed", "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(target.ask("GET", "bar")).isEqualTo("1");
    }

    @Test
    void aRepairFailsIfAnotherOutageRemains() {
        TestDeployment cluster = keep(TestDeployment.cluster(2, 0));
        RedisProcess master = cluster.server(0);
        cluster.everywhere("CLUSTER", "DELSLOTS", "7");
        master.ask("CONFIG", "SET", "min-replicas-to-write", "1");

        assertThat(commands.execute("cluster", "fix", name(master), "--yes"))
                .as(commands.said())
                .isEqualTo(1);
        assertThat(master.ask("CLUSTER", "INFO")).contains("cluster_slots_assigned:16384");
        assertThat(commands.said()).containsPattern("Not repaired here: .*" + name(master));
    }

    @Test
    void aFailoverDoesNotBeginIfTheOldMasterIsKnownToLackTheRightToPsync() {
        TestDeployment pair = keep(TestDeployment.replicated(TestServer.REDIS_7, 1));
        pair.server(1).ask("ACL", "SETUSER", "default", "-psync");

        assertThat(commands.execute("cluster", "failover", name(pair.server(0)), name(pair.server(1)), "--yes"))
                .isEqualTo(1);
        assertThat(commands.said()).contains("may not send PSYNC or REPLCONF there");
        assertThat(pair.server(0).log()).doesNotContain("FAILOVER requested");
    }

    @Test
    void aClusterFailoverStopsClientsOnlyTwiceForAReplicaThatHasConnectedWithoutPsync() {
        TestDeployment cluster = keep(TestDeployment.cluster(1, 1));
        RedisProcess master = cluster.server(0);
        RedisProcess replica = cluster.server(1);
        master.ask("SET", "key", "x".repeat(100_000));
        connectWithSync(master, replica);

        assertThat(commands.execute("cluster", "failover", name(master), name(replica), "--yes"))
                .isEqualTo(1);
        assertThat(commands.said()).contains("does not catch up with its master");
        assertThat(master.log().lines().filter(line -> line.contains("Manual failover requested")))
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCheckNamesAReplicaThatHasConnectedWithoutPsyncAndItsAdviceGivesATrueCopy(boolean isCluster) {
        TestDeployment servers =
                keep(isCluster ? TestDeployment.cluster(1, 1) : TestDeployment.replicated(TestServer.VALKEY_9, 1));
        RedisProcess master = servers.server(0);
        RedisProcess replica = servers.server(1);
        master.ask("INCRBY", "n", "9");
        connectWithSync(master, replica);
        Await.until(
                "the master misses acknowledgements",
                30,
                () -> master.ask("INFO").matches("(?s).*,lag=([5-9]|\\d\\d).*"));

        commands.execute("cluster", "check", name(master));
        assertThat(commands.said())
                .containsPattern(name(replica) + ".* has acknowledged nothing")
                .contains("Remove the replica");

        String fullSyncs = fullSyncs(master);
        assertThat(commands.execute("cluster", "remove-node", name(master), name(replica), "--yes"))
                .as(commands.said())
                .isZero();
        replica.ask("FLUSHALL");
        assertThat(commands.execute("cluster", "add-node", name(replica), name(master), "--replica", "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(fullSyncs(master)).isNotEqualTo(fullSyncs);
        commands.execute("cluster", "check", name(master));
        assertThat(commands.said()).doesNotContain("acknowledged");
    }

    private static String fullSyncs(RedisProcess master) {
        return InfoReply.parse(master.ask("INFO")).text("sync_full").orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_6_2"})
    void aCheckFindsMissingRightsOfSentinelsOnServersWithoutAclDryRun(TestServer version) {
        TestDeployment pair = keep(TestDeployment.replicated(version, 1).withSentinels(version, 1));
        String[] check = {"sentinel", "check", name(pair.sentinels().getFirst())};
        pair.server(1).ask("ACL", "SETUSER", "default", "-slaveof");

        Await.until(
                "the Sentinel has subscribed",
                30,
                () -> pair.server(1).ask("CLIENT", "LIST", "TYPE", "pubsub").contains("sentinel-"));
        commands.execute(check);
        assertThat(commands.said()).contains("Would fail over: not to " + name(pair.server(1)), "+slaveof");

        pair.server(1).ask("ACL", "SETUSER", "default", "+slaveof", "-config", "+config|get", "+config|rewrite");
        commands.execute(check);
        assertThat(commands.said()).contains("Would fail over: yes");
    }

    /** Grants the right again afterwards, so that the rules do not show what has happened. */
    private static void connectWithSync(RedisProcess master, RedisProcess replica) {
        master.ask("ACL", "SETUSER", "default", "-psync");
        master.ask("CLIENT", "KILL", "TYPE", "replica");
        Await.until(
                "the replica has used SYNC",
                30,
                () -> replica.log().contains("Retrying with SYNC")
                        && replica.ask("INFO").contains("master_link_status:up"));
        master.ask("ACL", "SETUSER", "default", "+psync");
    }

    /** Also hides the rules, so that no check before the plan can know of the refusal. */
    private static void refuseSync(RedisProcess server) {
        server.ask("ACL", "SETUSER", "default", "-psync", "-sync", "-acl|list");
    }

    private <T extends AutoCloseable> T keep(T servers) {
        started.add(servers);
        return servers;
    }

    private static String name(RedisProcess server) {
        return server.address().hostAndPort();
    }

    @Test
    void anOldMasterOfVersion62AppliesWritesAsSoonAsTheFailoverIsDone() {
        TestDeployment cluster = keep(TestDeployment.cluster(TestServer.REDIS_6_2, 1, 1));
        RedisProcess old = cluster.server(0);
        RedisProcess successor = cluster.server(1);

        assertThat(commands.execute("cluster", "failover", name(old), name(successor), "--yes"))
                .as(commands.said())
                .isZero();

        successor.ask("SET", "order", "1");
        Await.until(
                "the old master has its link",
                () -> old.ask("INFO", "replication").contains("master_link_status:up"));
        Await.until(
                "it has the write, or holds it back",
                () -> old.ask("INFO", "keyspace").contains("keys=1") || isHoldingBack(old));
        assertThat(isHoldingBack(old)).isFalse();
    }

    private static boolean isHoldingBack(RedisProcess replica) {
        return replica.ask("CLIENT", "LIST", "TYPE", "master").contains("flags=Mb");
    }
}
