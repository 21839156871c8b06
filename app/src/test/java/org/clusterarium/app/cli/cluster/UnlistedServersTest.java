package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.engine.storage.KnownServers;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.support.Commands;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Outside a cluster, a change of roles leaves servers that no other lists. The commands remember them from an earlier check. */
@Tag("slow")
class UnlistedServersTest {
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

    @Test
    void theOtherReplicaOfADeadMasterIsStillFoundAndKeepsItsNewerWrites() {
        TestDeployment group = keep(TestDeployment.replicated(TestServer.REDIS_7, 2));
        RedisProcess promoted = group.server(1);
        RedisProcess newer = group.server(2);
        commands.execute("cluster", "check", name(group.server(0)));
        promoted.ask("REPLICAOF", "NO", "ONE");
        group.server(0).ask("SET", "late", "1");
        Await.until("the write has arrived", () -> newer.ask("GET", "late").equals("1"));
        group.server(0).kill();
        promoted.ask("SET", "since", "x".repeat(1_000));

        for (RedisProcess seed : List.of(promoted, newer)) {
            commands.execute("cluster", "check", name(seed));
            assertThat(commands.said())
                    .contains("Replica " + name(newer) + " is not connected")
                    .doesNotContain("are masters at the same time", "There is no master");
        }

        String replicate = "cluster replicate %1$s %2$s --master-id %1$s --yes".formatted(name(promoted), name(newer));
        assertThat(commands.execute(replicate.split(" "))).isEqualTo(1);
        assertThat(commands.said()).contains("from its old master", "--lose-writes");
        commands.execute("cluster", "failover", name(newer), name(newer), "--takeover", "--dry-run");
        assertThat(commands.said()).containsPattern(name(promoted) + " \\S+ has already taken over");
        assertThat(commands.execute("cluster", "failover", name(newer), name(newer), "--yes"))
                .isOne();
        assertThat(commands.said()).contains("has already taken over", "--lose-writes");
        assertThat(newer.ask("INFO", "replication")).contains("role:slave");
        assertThat(newer.ask("GET", "late")).isEqualTo("1");
        assertThat(commands.execute((replicate + " --lose-writes").split(" ")))
                .as(commands.said())
                .isZero();
    }

    @Test
    void aTakeoverByTheOlderReplicaNeedsConsentBeforeItWipesTheNewerOne() {
        TestDeployment group = keep(TestDeployment.replicated(TestServer.REDIS_7, 2));
        RedisProcess older = group.server(1);
        RedisProcess newer = group.server(2);
        commands.execute("cluster", "check", name(group.server(0)));
        older.ask("CONFIG", "SET", "masterauth", "wrong");
        older.ask("CLIENT", "KILL", "TYPE", "master");
        group.server(0).ask("SET", "late", "1");
        Await.until("the write has arrived", () -> newer.ask("GET", "late").equals("1"));
        group.server(0).kill();
        older.ask("CONFIG", "SET", "masterauth", "");

        String failover = "cluster failover %1$s %1$s --takeover --yes".formatted(name(older));
        assertThat(commands.execute(failover.split(" "))).isEqualTo(1);

        assertThat(commands.said()).contains(name(newer) + " has ", "--lose-writes");
        assertThat(newer.ask("GET", "late")).isEqualTo("1");
        assertThat(commands.execute((failover + " --lose-writes").split(" ")))
                .as(commands.said())
                .isZero();
    }

    @Test
    void anOldMasterThatStartsAgainIsReportedFromBothSidesUntilItFollows() {
        TestDeployment pair = keep(TestDeployment.replicated(TestServer.REDIS_7, 1));
        RedisProcess old = pair.server(0);
        RedisProcess promoted = pair.server(1);
        commands.execute("cluster", "check", name(old));
        old.kill();
        promoted.ask("REPLICAOF", "NO", "ONE");
        old.startAgain();

        commands.execute("cluster", "check", name(promoted));
        assertThat(commands.said()).contains("Server " + name(old) + " is a master, too");
        commands.execute("cluster", "check", name(promoted), name(old));
        commands.execute("cluster", "check", name(old));
        assertThat(commands.said()).contains("Server " + name(promoted) + " is a master, too");

        old.ask("REPLICAOF", "127.0.0.1", String.valueOf(promoted.address().port()));
        commands.execute("cluster", "check", name(promoted));
        assertThat(commands.said()).contains(name(old)).doesNotContain("is a master, too");
    }

    @Test
    void mastersThatWereOnlyCheckedTogetherAreNotRememberedAsOneDeployment() {
        RedisProcess one = keep(RedisProcess.start());
        RedisProcess other = keep(RedisProcess.start());
        commands.execute("cluster", "check", name(one), name(other));

        commands.execute("cluster", "check", name(one));

        assertThat(commands.said()).contains(name(one)).doesNotContain(name(other));
    }

    @Test
    void aReplicaThatASavedPlanHasRemovedIsNotReported() {
        TestDeployment group = keep(TestDeployment.replicated(TestServer.REDIS_7, 2));
        String master = name(group.server(0));
        String removed = name(group.server(2));
        String plan = folder.resolve("plan.json").toString();
        commands.execute("cluster", "check", master);
        commands.execute("cluster", "del-node", master, removed, "--dry-run", "--save", plan);
        assertThat(commands.execute("cluster", "apply", plan, master, "--yes"))
                .as(commands.said())
                .isZero();

        commands.execute("cluster", "check", master);

        assertThat(commands.said()).contains(master).doesNotContain(removed);
    }

    @Test
    void aPromotedReplicaKeepsItsOwnWritesUntilTheUserConsents() {
        TestDeployment pair = keep(TestDeployment.replicated(TestServer.REDIS_7, 1));
        RedisProcess old = pair.server(0);
        RedisProcess promoted = pair.server(1);
        commands.execute("cluster", "check", name(old));
        promoted.ask("REPLICAOF", "NO", "ONE");
        old.ask("MSET", "b", "2", "c", "3");
        promoted.ask("SET", "a", "1");

        String replicate = "cluster replicate %1$s %2$s --master-id %1$s --yes".formatted(name(old), name(promoted));
        assertThat(commands.execute(replicate.split(" "))).isOne();

        assertThat(commands.said()).contains(name(promoted), "--lose-writes");
        assertThat(promoted.ask("GET", "a")).isEqualTo("1");
        String back = "cluster replicate %1$s %1$s --master-id %2$s --yes".formatted(name(old), name(promoted));
        assertThat(commands.execute(back.split(" "))).as("it has more keys").isOne();
        assertThat(commands.said()).contains("replace those of " + name(old), "--lose-writes");
        promoted.ask("MSET", "d", "4", "e", "5");
        assertThat(commands.execute(back.split(" "))).as(commands.said()).isZero();
        assertThat(promoted.ask("INFO", "commandstats")).contains("cmdstat_config|rewrite");
    }

    @Test
    void aSentinelFailoverAsksBeforeItWipesAReplicaThatWasPromotedByHand() {
        TestDeployment group =
                keep(TestDeployment.replicated(TestServer.REDIS_7, 2).withSentinels(TestServer.REDIS_7, 1));
        RedisProcess sentinel = group.sentinels().getFirst();
        RedisProcess promoted = group.server(2);
        promoted.ask("REPLICAOF", "NO", "ONE");
        // without this right, the Sentinel cannot end the split brain before the command has seen it
        promoted.ask("ACL", "SETUSER", "default", "-slaveof");
        promoted.ask("SET", "own", "1");

        assertThat(commands.execute("sentinel", "failover", name(sentinel), "--yes"))
                .as(commands.said())
                .isOne();

        assertThat(commands.said()).contains("If clients have written to " + name(promoted), "--lose-writes");
        assertThat(promoted.ask("GET", "own")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void removingAServerThatIsOnlyRememberedEndsItsWarning(boolean isDead) {
        TestDeployment group = keep(TestDeployment.replicated(TestServer.REDIS_7, 2));
        String master = name(group.server(0));
        RedisProcess gone = group.server(2);
        commands.execute("cluster", "check", master);
        if (isDead) {
            gone.kill();
        } else {
            gone.ask("REPLICAOF", "NO", "ONE");
        }
        Await.until(
                "the master has dropped it", () -> group.server(0).ask("INFO").contains("connected_slaves:1"));
        commands.execute("cluster", "check", master);
        assertThat(commands.said()).contains("Server " + name(gone) + " is ", "cluster remove-node");

        assertThat(commands.execute("cluster", "remove-node", master, name(gone), "--yes"))
                .as(commands.said())
                .isZero();

        commands.execute("cluster", "check", master);
        assertThat(commands.said()).contains(master).doesNotContain(name(gone));
    }

    @Test
    void aRemovalDoesNotPretendToStopAMasterOfItsOwn() {
        TestDeployment group = keep(TestDeployment.replicated(TestServer.REDIS_7, 2));
        String master = name(group.server(0));
        RedisProcess promoted = group.server(2);
        commands.execute("cluster", "check", master);
        promoted.ask("REPLICAOF", "NO", "ONE");
        Await.until(
                "the master has dropped it", () -> group.server(0).ask("INFO").contains("connected_slaves:1"));

        assertThat(commands.execute("cluster", "remove-node", master, name(promoted), "--shutdown", "--yes"))
                .isNotZero();

        assertThat(commands.said()).contains("Leave out --shutdown");
        assertThat(promoted.ask("PING")).isEqualTo("PONG");
    }

    @Test
    void aServerThatWasMissedGetsThePasswordOnceTheUserNamesIt() {
        TestDeployment group = keep(TestDeployment.replicated(TestServer.REDIS_7, 1));
        String master = name(group.server(0));
        RedisProcess missed = group.server(1);
        group.everywhere("ACL", "SETUSER", "dba", "on", ">secret", "+@all", "~*", "&*");
        commands.set("REDISCLI_AUTH", "secret");
        commands.execute("cluster", "check", master, "--user", "dba");
        missed.ask("REPLICAOF", "NO", "ONE");
        Await.until(
                "the master has dropped it", () -> group.server(0).ask("INFO").contains("connected_slaves:0"));
        KnownServers.in(folder.resolve("state"), Time.REAL).note(List.of(master));
        commands.execute("cluster", "check", master, "--user", "dba");
        assertThat(commands.said()).contains("Server " + name(missed) + " is missing");

        String replicate = "cluster replicate %1$s %2$s --master-id %1$s --user dba --yes --lose-writes";
        assertThat(commands.execute(replicate.formatted(master, name(missed)).split(" ")))
                .as(commands.said())
                .isZero();

        assertThat(missed.ask("INFO", "replication")).contains("master_link_status:up");
    }

    @Test
    void theCheckListsTheReplicaOfAReplica() {
        TestDeployment group = keep(TestDeployment.replicated(TestServer.REDIS_7, 2));
        RedisProcess middle = group.server(1);
        group.server(2)
                .ask("REPLICAOF", "127.0.0.1", String.valueOf(middle.address().port()));
        Await.until("the chain stands", () -> middle.ask("INFO").contains("state=online"));

        commands.execute("cluster", "check", name(group.server(0)));

        assertThat(commands.said())
                .containsSubsequence("  replica " + name(middle), "    replica " + name(group.server(2)));
    }

    private <T extends AutoCloseable> T keep(T servers) {
        started.add(servers);
        return servers;
    }

    private static String name(RedisProcess server) {
        return server.address().hostAndPort();
    }
}
