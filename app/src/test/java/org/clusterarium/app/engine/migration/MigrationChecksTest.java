package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.connect.DirectSocket;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a migration checks before it says [OK], and how the source gets its rights back. With real servers. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MigrationChecksTest {
    private MigrationServers old;
    private MigrationServers young;
    private Path folder;
    private Path migrations;
    private Commands commands;

    @BeforeAll
    void start() {
        old = MigrationServers.single(TestServer.REDIS_7);
        young = MigrationServers.single(TestServer.REDIS_7);
    }

    @AfterAll
    void end() throws Exception {
        for (MigrationServers side : new MigrationServers[] {old, young}) {
            if (side != null) {
                side.close();
            }
        }
    }

    @BeforeEach
    void reset(@TempDir Path temporary) {
        folder = temporary;
        migrations = folder.resolve("state/migrations");
        commands = new Commands(folder);
        for (MigrationServers side : List.of(old, young)) {
            side.ask("ACL", "USERS").items().stream()
                    .map(MigrationServers::words)
                    .filter(user -> !user.equals("default"))
                    .forEach(user -> side.ask("ACL", "DELUSER", user));
            side.ask("REPLICAOF", "NO", "ONE");
            side.run("ACL SETUSER default +@all; FLUSHALL");
        }
        old.run(IntStream.range(0, 300).mapToObj(i -> "SET key:" + i + " 1").collect(Collectors.joining(";")));
    }

    private void migrate(int status, String line, String... words) {
        String all = "migrate " + line.replace("OLD", old.address()).replace("NEW", young.address()) + " --yes";
        assertThat(commands.execute(all.split(" "))).as(commands.said()).isEqualTo(status);
        assertThat(commands.said()).contains(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL", "SET key:7 other", "FLUSHALL; CONFIG RESETSTAT"})
    void aTargetThatChangesAfterTheComparisonIsComparedAgain(String change) {
        try (Running running = new Running(migrations, old, young, Kind.TARGET_NOT_EMPTY)) {
            running.awaitFollowing();
            young.run(change);
            running.switchOver();
            assertThat(young.content()).hasSize(300).isEqualTo(old.content());
            assertThat(running.notes()).containsSubsequence(Kind.TARGET_CHANGED, Kind.TARGET_CHECKED);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET key:7 2",
                "DEL empty",
                "SETRANGE long 2000 b",
                "EXPIRE key:7 9000",
                "DEL key:7; RPUSH key:7 1",
                "SET extra 1"
            })
    void theShortcutForStringsMissesNoDifference(String change) {
        old.run("SETRANGE long 2000 a");
        old.ask("SET", "empty", "");
        try (Running running = new Running(migrations, old, young, Kind.TARGET_NOT_EMPTY)) {
            running.awaitFollowing();
            assertThat(running.status().comparison().keys()).isEqualTo(302);
            young.run(change);
            running.migration().compare();
            running.awaitFollowing();
            assertThat(running.status().comparison().differences()).isOne();
            assertThat(young.content()).isEqualTo(old.content());
        }
    }

    @Test
    void aSwitchIsNotVerifiedIfAReplicaOfTheTargetHasRefusedKeys() {
        old.run("HSET hash field value");
        String port = Integer.toString(young.seed().port());
        try (RedisProcess replica =
                RedisProcess.start("--replicaof", "127.0.0.1", port, "--rename-command", "RESTORE", "PUT")) {
            Await.until(
                    "the replica follows",
                    () -> young.info(replica.address(), "master_link_status").equals("up"));

            migrate(
                    1,
                    "OLD NEW --switch --allow-incomplete-replicas",
                    "Done, but a check has failed",
                    replica.address().hostAndPort() + " has refused");

            assertThat(commands.said()).doesNotContain("[OK]");
        }
    }

    @Test
    void aRepairThatDoesNotLastStopsTheMigration() throws Exception {
        old.run("RPUSH jobs one");
        try (ServerGateway gateway = Client.gateway();
                DirectSocket worker = gateway.forMigration(young.seed(), NodeCommand.of("PING"))) {
            worker.write(Collections.nCopies(20, NodeCommand.of("BLPOP", "jobs", 0)));
            try (Running running = new Running(migrations, old, young)) {
                assertThat(running.failure()).isEqualTo(Kind.NOT_REPAIRED);
                assertThat(running.status().comparison().differences()).isOne();
            }
        }
    }

    @Test
    void theComparisonDoesNotDeleteTheLastCopyOfMostKeys() {
        try (Running running = new Running(migrations, old, young)) {
            running.awaitFollowing();
            young.run(
                    IntStream.range(0, 400).mapToObj(i -> "SET own:" + i + " 1").collect(Collectors.joining(";")));
            running.migration().compare();
            assertThat(running.failure()).isEqualTo(Kind.SOURCE_EMPTY);
        }
        assertThat(young.content()).hasSize(700);
        try (Running running = new Running(migrations, old, young, Kind.SOURCE_EMPTY, Kind.TARGET_NOT_EMPTY)) {
            running.awaitFollowing();
            assertThat(young.content()).isEqualTo(old.content());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"VALKEY_9", "REDIS_8_6"})
    void fieldsThatExpireInTheTargetWhileWritesArePendingAreRestored(TestServer version) throws Exception {
        try (MigrationServers source = MigrationServers.single(version);
                MigrationServers target = MigrationServers.single(version);
                Running running = new Running(migrations, source, target)) {
            running.awaitFollowing();
            source.run("HSET counted name a n 100; HEXPIRE counted 9000 FIELDS 1 n; COPY counted kept");
            running.awaitEqual(source, target);
            running.migration().pause(true);
            running.await("the pause", () -> running.status().delayMillis() > 200);
            source.run("HINCRBY counted n 1; HEXPIRE counted 18000 FIELDS 1 n; HSETEX kept FXX KEEPTTL FIELDS 1 n 5");
            // as their expiry would
            target.run("HDEL counted n; HDEL kept n");
            running.migration().pause(false);
            running.awaitEqual(source, target);
            Object[] expiry = {"HPEXPIRETIME", "kept", "FIELDS", 1, "n"};
            running.await("the same expiry", () -> target.ask(expiry).equals(source.ask(expiry)));
        }
    }

    @Test
    void theMasterOfATargetIsNotEmptied() throws Exception {
        try (MigrationServers other = MigrationServers.single(TestServer.REDIS_7)) {
            other.run("SET order 1");
            try (Running running = new Running(migrations, old, young, Kind.TARGET_NOT_EMPTY)) {
                running.awaitFollowing();
                young.run("REPLICAOF 127.0.0.1 " + other.seed().port());
                assertThat(running.failure()).isEqualTo(Kind.TARGET_IS_REPLICA);
            }
            Await.until(
                    "it replicates",
                    () -> young.info(young.seed(), "master_link_status").equals("up"));
            migrate(1, "OLD NEW --resume --replace-target", "is a replica of " + other.address());
            Folders.delete(migrations);
            migrate(1, "OLD NEW --replace-target", "is a replica of " + other.address(), "Nothing was changed");
            assertThat(other.content()).containsOnlyKeys("0 order");
        }
    }

    @Test
    void usersThatCanWriteByASelectorAreNamed() {
        old.ask("ACL", "SETUSER", "orders", "on", "nopass", "(+set ~*)");
        old.ask("ACL", "SETUSER", "reports", "on", "nopass", "(+get ~*)");
        migrate(1, "OLD NEW --switch", "by an ACL selector: orders.", "--writes-stopped");
        migrate(5, "OLD NEW --switch --writes-stopped", "Done, not verified");
        assertThat(commands.said()).doesNotContain("[OK]");
    }

    @Test
    void theRightsComeBackWithoutTheStateFolder() {
        old.run("ACL SETUSER shop on >secret ~shop:* +@read +@write -del +select|0");
        String rights = MigrationServers.words(old.ask("ACL", "LIST"));
        migrate(0, "OLD NEW --switch", "[OK]", "Checked: 300 keys were compared", "ACL SETUSER default +@all");
        assertThat(old.ask("ACL", "LIST").items().stream().map(MigrationServers::words))
                .filteredOn(user -> user.contains("clusterarium-migration:"))
                .hasSize(2)
                .allMatch(user -> user.contains(" off ") && !user.contains("#"));
        Folders.delete(migrations);

        migrate(1, "OLD NEW --resume", "--finish --reopen");
        migrate(1, "NEW OLD --replace-target", "--finish --reopen");
        migrate(0, "OLD --finish --reopen", "[OK]");
        assertThat(MigrationServers.words(old.ask("ACL", "LIST"))).isEqualTo(rights);
        assertThat(migrations).isEmptyDirectory();
        migrate(1, "OLD --finish --reopen", "Nothing was changed");
    }

    @Test
    void theRightsComeBackAfterACrashInTheSwitchWithoutTheTarget() {
        // the steps of a switch up to the one that makes the source read-only
        try (ServerGateway gateway = Client.gateway()) {
            Side side = old.side(gateway);
            side.completeLayout();
            MigrationRecord record = MigrationRecord.of("old", "new").withServers(side.places(), List.of("gone:6379"));
            try (MigrationFolder state =
                            MigrationFolder.take(migrations.resolve("killed"), none -> Optional.of(record));
                    WriteAccess access = new WriteAccess(side, "old", state)) {
                access.saveRights(side.lastLayout());
                access.close(side.lastLayout());
            }
        }
        assertThat(old.ask("SET", "a", 1).complaint()).startsWith("NOPERM");
        migrate(0, "OLD --finish --reopen", "[OK]");
        old.run("SET a 1");
        assertThat(migrations).isEmptyDirectory();
    }

    @Test
    void rightsThatWereSavedInAFileAreAnnouncedAndComeBackAfterARestart() throws Exception {
        Path users = Files.createFile(folder.resolve("users.acl"));
        try (MigrationServers saving = MigrationServers.single(TestServer.REDIS_7, "--aclfile", users.toString())) {
            migrate(0, saving.address() + " NEW --switch", "[OK]");
            saving.run("ACL SAVE; CONFIG RESETSTAT");
            migrate(0, saving.address() + " NEW --finish --reopen", "in a file: " + saving.address(), "CONFIG REWRITE");
            saving.server(saving.seed()).kill();
            saving.server(saving.seed()).startAgain();
            saving.server(saving.seed()).awaitLoaded();
            assertThat(saving.ask("SET", "a", 1).complaint()).startsWith("NOPERM");
            migrate(0, saving.address() + " --finish --reopen", "[OK]");
            saving.run("SET a 1");
        }
    }

    @Test
    void aConfigurationFileIsRewrittenOnlyIfItsServerHasDoneThatBefore() throws Exception {
        Path file = Files.writeString(folder.resolve("redis.conf"), "# kept by hand\n");
        try (RedisProcess server = RedisProcess.startWithFile(file)) {
            String sides = server.address().hostAndPort() + " NEW ";
            migrate(0, sides + "--switch", "[OK]");
            migrate(0, sides + "--finish --reopen", "may have saved");
            assertThat(file).hasContent("# kept by hand");

            migrate(0, sides + "--switch", "[OK]");
            server.send("CONFIG", "REWRITE");
            assertThat(file).content().contains("user clusterarium-migration:default");
            migrate(0, sides + "--finish --reopen", "have now saved");
            assertThat(file)
                    .content()
                    .containsPattern("user default .*[+]@all\\R")
                    .doesNotContain("clusterarium-migration");
        }
    }

    @Test
    void aServerThatSavedItsReadOnlyRightsKeepsTheWritesOfTheWayBackAtARestart() throws Exception {
        Path users = Files.createFile(folder.resolve("users.acl"));
        try (MigrationServers saving = MigrationServers.single(
                TestServer.REDIS_7, "--appendonly", "yes", "--appendfsync", "always", "--aclfile", users.toString())) {
            try (Running running = new Running(migrations, saving, young)) {
                running.switchOver();
                saving.run("ACL SAVE");
                young.run("SET later 1");
                running.switchOver();
                running.await("the file is updated", () -> running.notes().contains(Kind.FILES_UPDATED));
                assertThat(running.notes()).doesNotContain(Kind.SAVED_RIGHTS);
            }
            saving.server(saving.seed()).kill();
            saving.server(saving.seed()).startAgain();
            saving.server(saving.seed()).awaitLoaded();

            assertThat(saving.ask("GET", "later").text()).contains("1");
            saving.run("SET a 1");
            assertThat(saving.ask("ACL", "USERS").items()).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET order:1 paid", "SET key:7 paid"})
    void theWayBackDoesNotUndoWritesToTheOldSideWithoutConsent(String write) {
        migrate(0, "OLD NEW --switch", "[OK]");
        old.run("ACL SETUSER default +@all; " + write);
        String key = write.split(" ")[1];

        for (int attempt = 0; attempt < 2; attempt++) {
            migrate(1, "NEW OLD --resume --switch", "such as the key " + key, "--replace-target");
            assertThat(old.ask("GET", key).text()).contains("paid");
        }

        migrate(0, "NEW OLD --resume --switch --replace-target", "[OK]");
        assertThat(old.content()).hasSize(300).isEqualTo(young.content());
    }

    @Test
    void aRestartedOldSideNeedsConsentOnlyIfItHasTakenWrites() throws Exception {
        try (MigrationServers restarted = MigrationServers.single(TestServer.REDIS_7)) {
            String wayBack = "NEW " + restarted.address() + " --resume --switch";
            restarted.run("SET a 1; SET b 1");
            migrate(0, restarted.address() + " NEW --switch", "[OK]");
            restarted.server(restarted.seed()).kill();
            restarted.server(restarted.seed()).startAgain();
            migrate(0, wayBack + " --dry-run", restarted.address());

            restarted.run("SET order:1 paid");
            migrate(1, wayBack, "no longer read-only", "--replace-target");
            assertThat(restarted.ask("GET", "order:1").text()).contains("paid");

            migrate(0, wayBack + " --replace-target", "[OK]");
            assertThat(restarted.content()).hasSize(2).isEqualTo(young.content());
        }
    }

    @Test
    void aSwitchNamesTheMasterIfTheNamedServerHasBecomeItsReplica() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            String named = pair.server(0).address().hostAndPort();
            NodeAddress successor = pair.server(1).address();
            migrate(0, named + " NEW --switch", "[OK]");
            pair.send(1, "REPLICAOF", "NO", "ONE");
            pair.send(0, "REPLICAOF", successor.host(), Integer.toString(successor.port()));
            Await.until("it follows", () -> pair.server(0).ask("INFO").contains("master_link_status:up"));

            migrate(0, "NEW " + named + " --resume --switch", "Switched to " + successor.hostAndPort());

            assertThat(commands.said())
                    .contains("You send the applications to " + successor.hostAndPort())
                    .doesNotContain("must use " + named);
        }
    }

    @Test
    void anOldMasterThatStartsAgainIsNamedButGetsNoApplications() throws Exception {
        try (MigrationServers pair = MigrationServers.pair(TestServer.REDIS_7);
                Running running = new Running(migrations, pair, young)) {
            RedisProcess first = pair.server(pair.all().getFirst());
            NodeAddress promoted = pair.all().getLast();
            running.awaitFollowing();
            first.kill();
            pair.at(promoted, "REPLICAOF", "NO", "ONE");
            pair.at(promoted, "SET", "late", 1);
            running.await("the write of the successor", () -> young.content().size() == 1);

            first.startAgain();

            running.await(
                    "both masters are named",
                    () -> running.status().trouble().map(Notice::kind).equals(Optional.of(Kind.SEVERAL_MASTERS)));
            running.migration().stop();
            running.migration().ended().toCompletableFuture().join();
            assertThat(running.status().address()).isEqualTo(promoted.hostAndPort());
        }
    }

    @Test
    void aResumptionLooksForASecondMasterAmongTheRecordedServers() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            String master = pair.server(0).address().hostAndPort();
            migrate(0, master + " NEW --switch", "[OK]");
            migrate(0, "NEW " + master + " --resume --switch", "[OK]");
            pair.send(1, "REPLICAOF", "NO", "ONE");
            Await.until("it is not listed", () -> pair.server(0).ask("INFO").contains("connected_slaves:0"));

            migrate(
                    1,
                    master + " NEW --resume --switch",
                    "has several masters",
                    pair.server(1).address().hostAndPort());

            pair.server(1).kill();
            migrate(0, master + " NEW --resume --switch", "[OK]");
        }
    }

    @Test
    void aReplicaGetsItsRightsBackAlsoIfItsMasterHasThemAlready() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            String master = pair.server(0).address().hostAndPort();
            migrate(0, master + " NEW --switch", "[OK]");
            migrate(0, master + " NEW --finish", "read-only");
            pair.send(0, "ACL", "SETUSER", "default", "+@all");
            pair.send(0, "ACL", "DELUSER", MigrationUsers.backupOf("default"));

            migrate(0, master + " --finish --reopen", "[OK]");

            assertThat(pair.server(1).ask("ACL", "DRYRUN", "default", "SET", "a", "1"))
                    .isEqualTo("OK");
        }
    }

    @Test
    void aClientThatStaysOnTheOldSideIsReported() {
        try (Running running = new Running(migrations, old, young)) {
            running.switchOver();
            running.awaitFollowing();
            assertThat(running.status().trouble()).isEmpty();
            old.ask("SET", "late", 1);
            running.await("the warning", () -> running.status().trouble().isPresent());
            assertThat(running.status().trouble().map(Notice::kind)).contains(Kind.WRITES_REFUSED);
        }
    }

    @Test
    void applicationsAreSentToTheMasterAfterEachFailoverSinceTheSwitch() throws Exception {
        try (MigrationServers pair = MigrationServers.pair(TestServer.REDIS_7);
                Running running = new Running(migrations, old, pair)) {
            running.switchOver();
            running.awaitFollowing();
            List<NodeAddress> both = pair.all();
            for (List<NodeAddress> roles : List.of(both, both.reversed())) {
                Await.until(
                        "the failover begins",
                        () -> pair.at(roles.getFirst(), "FAILOVER").isOk());
                String successor = roles.getLast().hostAndPort();
                running.await(
                        "the address " + successor,
                        () -> running.status().address().equals(successor));
            }
        }
    }
}
