package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.run.PastOperations;
import org.clusterarium.app.engine.storage.Settings;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code clusterarium migrate} with real servers. */
@Tag("slow")
class MigrateJobTest {
    @TempDir
    Path folder;

    private Commands commands;

    @BeforeEach
    void prepare() {
        commands = new Commands(folder);
    }

    private int migrate(MigrationServers source, MigrationServers target, String options) {
        return commands.execute(("migrate " + source.address() + " " + target.address() + " " + options)
                .strip()
                .split(" "));
    }

    private void refused(MigrationServers source, MigrationServers target, String options, String... words) {
        assertThat(migrate(source, target, options)).as(commands.said()).isOne();
        assertThat(commands.err()).contains(words);
    }

    private void doneInDoubt(MigrationServers source, MigrationServers target, String options) {
        assertThat(migrate(source, target, options)).as(commands.said()).isEqualTo(5);
    }

    private void done(MigrationServers source, MigrationServers target, String options) {
        assertThat(migrate(source, target, options)).as(commands.said()).isZero();
    }

    @Test
    void fromSentinelsToAClusterAndBack() throws Exception {
        try (MigrationServers old = MigrationServers.withSentinel(TestServer.REDIS_7);
                MigrationServers cluster = MigrationServers.cluster(TestServer.VALKEY_9, 2, false)) {
            old.run("RPUSH list a b; SET text x EX 9000; SELECT 3; SET other 1");
            refused(
                    old,
                    cluster,
                    "--yes --switch",
                    "does not have database 3",
                    "--skip-databases",
                    "Nothing was changed");
            refused(old, cluster, "--skip-databases", "--yes");
            old.run("SELECT 3; FLUSHDB");

            done(old, cluster, "--yes --switch");
            assertThat(commands.out())
                    .contains("Switched to", "Writes were stopped for")
                    .doesNotContain("did not reach");
            assertThat(cluster.content()).hasSize(2).isEqualTo(old.content());
            assertThat(cluster.masters().stream()
                            .map(master -> MigrationServers.words(cluster.at(master, "DBSIZE")))
                            .mapToInt(Integer::parseInt)
                            .sum())
                    .isEqualTo(2);
            assertThat(old.ask("SET", "late", 1).complaint()).startsWith("NOPERM");

            cluster.run("RPUSH list c; SADD set a");
            refused(old, cluster, "--yes", "already begun", "--resume");
            done(old, cluster, "--yes --resume --switch");
            assertThat(commands.out()).contains("nothing to switch");
            done(cluster, old, "--yes --resume --switch --json");
            assertThat(commands.out()).contains("\"switches\":2", "\"copiedKeys\":0", "\"differences\":0");
            assertThat(old.content()).hasSize(3).isEqualTo(cluster.content());
            old.run("SET again 1");

            done(old, cluster, "--yes --finish --reopen");
            cluster.run("SET open 1");
            assertThat(MigrationServers.words(old.ask("ACL", "USERS"))
                            + MigrationServers.words(cluster.ask("ACL", "USERS")))
                    .isEqualTo("(default)(default)");
            assertThat(folder.resolve("state/migrations")).isEmptyDirectory();
            assertThat(new PastOperations(folder.resolve("state/operations"))
                            .find(Set.of(AddressId.of(old.masters().getFirst())), 0, Long.MAX_VALUE))
                    .extracting(Change.Operated::kind)
                    .containsExactly(PlanKind.MIGRATION, PlanKind.MIGRATION);
        }
    }

    @Test
    void aSwitchThatMissesAReplicaOfTheSourceIsNotVerified() throws Exception {
        try (MigrationServers source = MigrationServers.cluster(TestServer.REDIS_7, 3, true);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            source.run("SET key value");
            NodeAddress replica = source.all().getLast();
            source.server(replica).kill();

            refused(
                    source,
                    target,
                    "--yes --switch",
                    "do not answer: " + replica.hostAndPort(),
                    "--skip-silent-servers");
            source.run("SET open 1");
            doneInDoubt(source, target, "--yes --resume --switch --skip-silent-servers");

            assertThat(commands.said())
                    .contains("did not reach these servers: " + replica.hostAndPort() + ".")
                    .doesNotContain("[OK]");
        }
    }

    @Test
    void aSwitchThatMissesAFormerServerOfTheSentinelsIsNotVerified() throws Exception {
        try (MigrationServers source = MigrationServers.withSentinel(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7);
                Running running = new Running(folder, source, target)) {
            running.awaitFollowing();
            source.server(source.all().getLast()).kill();

            running.switchOver(Notice.Kind.SOURCE_SILENT);

            assertThat(running.notes()).contains(Notice.Kind.SERVERS_MISSED);
        }
    }

    @Test
    void aSwitchNamesAServerThatOnlyTheSentinelsList() throws Exception {
        try (MigrationServers source = MigrationServers.withSentinel(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            NodeAddress replica = source.all().getLast();
            source.server(replica).kill();
            Await.until(
                    "the Sentinel has lost it",
                    () -> MigrationServers.words(
                                    source.at(source.seed(), "SENTINEL", "REPLICAS", TestDeployment.MASTER_NAME))
                            .contains("s_down"));

            refused(
                    source,
                    target,
                    "--yes --switch",
                    "do not answer: " + replica.hostAndPort(),
                    "--skip-silent-servers");
            source.run("SET open 1");
            doneInDoubt(source, target, "--yes --resume --switch --skip-silent-servers");

            assertThat(commands.said())
                    .contains("did not reach these servers: " + replica.hostAndPort() + ".")
                    .doesNotContain("[OK]");
        }
    }

    @Test
    void aSwitchClosesASecondMasterThatOnlyTheSentinelsList() throws Exception {
        try (MigrationServers source = MigrationServers.withSentinel(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            NodeAddress stray = source.all().getLast();
            source.at(stray, "REPLICAOF", "NO", "ONE");
            // the Sentinel cannot make it a replica again
            source.at(stray, "ACL", "SETUSER", "default", "-slaveof", "-replicaof");

            done(source, target, "--yes --switch");

            assertThat(source.at(stray, "SET", "late", 1).complaint())
                    .as(commands.said())
                    .startsWith("NOPERM");
        }
    }

    @Test
    void itRefusesWhatWouldLoseDataAndChangesNothing() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            source.run("SETRANGE large 8000000 x");
            target.run("SET mine 1");
            refused(source, source, "--yes", "the same deployment");
            refused(source, target, "--yes --resume", "no migration");
            refused(source, target, "--yes", "is not empty", "--replace-target");
            target.run("CONFIG SET maxmemory 4mb");
            refused(source, target, "--yes --replace-target", "not have enough memory", "--allow-low-memory");
            target.run("CONFIG SET maxmemory 0");
            done(source, target, "--replace-target --dry-run");
            assertThat(target.content()).containsOnlyKeys("0 mine");

            done(source, target, "--yes --replace-target --switch");
            assertThat(target.content()).containsOnlyKeys("0 large");
        }
    }

    @Test
    void passwordsAndRightsAreNamed() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            source.run("HSET hash a 1");
            target.run("ACL SETUSER default -restore; CONFIG SET requirepass right-secret");
            commands.set("REDISCLI_AUTH", "wrong-secret");
            refused(source, target, "--yes", "password");
            commands.set("REDISCLI_AUTH", "right-secret");
            refused(source, target, "--yes", "does not permit RESTORE");
            target.run("ACL SETUSER default +restore");
            done(source, target, "--yes --resume --switch");
            try (Stream<Path> files = Files.walk(folder)) {
                assertThat(files.filter(Files::isRegularFile))
                        .allSatisfy(file -> assertThat(file)
                                .content(StandardCharsets.ISO_8859_1)
                                .doesNotContain("-secret"));
            }
        }
    }

    @Test
    void aSourceWithoutReplicationIsScannedAndNeedsStoppedWrites() throws Exception {
        try (MigrationServers source = MigrationServers.single(
                        TestServer.REDIS_7, "--rename-command", "PSYNC", "", "--rename-command", "ACL", "");
                MigrationServers target = MigrationServers.single(TestServer.VALKEY_9)) {
            source.run("RPUSH list a b; SET text x EX 9000; SELECT 3; SET other 1");
            refused(source, target, "--yes --switch", "--writes-stopped");
            assertThat(commands.out()).contains("scans and compares");
            doneInDoubt(source, target, "--yes --switch --writes-stopped");
            assertThat(target.content()).hasSize(3).isEqualTo(source.content());
        }
    }

    @Test
    void thePreviewSaysWhichKeysOfTheTargetStay() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_7, "--databases", "1");
                MigrationServers young = MigrationServers.single(TestServer.REDIS_7)) {
            old.run("SET copied 1");
            young.run("SET replaced 1; SELECT 3; SET a 1; SET b 1");
            refused(old, young, "--yes --switch", "it has 1 key");

            done(old, young, "--yes --switch --replace-target");
            assertThat(commands.said()).contains("keeps its keys in database 3");
            assertThat(young.content()).containsOnlyKeys("0 copied", "3 a", "3 b");
        }
    }

    @Test
    void theOldSideKeepsWhatWasLeftOutAndReopensWithoutTheNewOne() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers young = MigrationServers.single(TestServer.REDIS_7, "--databases", "1")) {
            old.run("SET copied 1; SELECT 3; SET skipped 1");
            done(old, young, "--yes --switch --skip-databases");
            young.run("FLUSHALL; SET later 1");
            done(young, old, "--yes --resume --switch");
            assertThat(old.content()).containsOnlyKeys("0 later", "3 skipped");

            done(old, young, "--yes --resume --switch");
            young.server(young.seed()).kill();
            young.server(young.seed()).startAgain();
            refused(young, old, "--yes --resume --switch", "restarted without its data", "--allow-source-loss");
            young.server(young.seed()).kill();
            assertThat(commands.execute("migrate", old.address(), "--finish", "--reopen", "--yes"))
                    .as(commands.said())
                    .isZero();
            old.run("SET open 1");
            assertThat(old.content()).containsOnlyKeys("0 later", "0 open", "3 skipped");
        }
    }

    @Test
    void valuesOfModulesNeedTheModuleOrAreLeftWhereTheyAre() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_8_6);
                MigrationServers same = MigrationServers.single(TestServer.REDIS_8_6);
                MigrationServers older = MigrationServers.single(TestServer.REDIS_7)) {
            source.run("VADD vectors VALUES 2 1 2 a; VADD vectors VALUES 2 3 1 b; SET text a");
            refused(source, older, "--yes --switch", "does not have the module", "vectors", "--skip-modules");
            done(source, older, "--yes --resume --switch --skip-modules");
            assertThat(older.content()).containsOnlyKeys("0 text");
            done(older, source, "--yes --resume --switch");
            done(source, same, "--yes --switch");
            assertThat(MigrationServers.words(same.ask("VCARD", "vectors"))).isEqualTo("2");
        }
    }

    @Test
    void streamsOfRedis88GoAnywhereAndArraysOnlyToServersThatHaveThem() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_8_8);
                MigrationServers same = MigrationServers.single(TestServer.REDIS_8_8, "--rdbcompression", "no");
                MigrationServers older = MigrationServers.single(TestServer.VALKEY_9)) {
            source.run("XADD orders 1-1 item tea; XGROUP CREATE orders g 0; XREADGROUP GROUP g c STREAMS orders >;"
                    + "XNACK orders g FAIL IDS 1 1-1; SELECT 3; ARINSERT seats ann 12 1.5 " + "long".repeat(50));
            refused(source, older, "--dry-run", "cannot store the key seats (array)");
            done(source, same, "--yes --switch");
            assertThat(commands.said()).doesNotContain("another value");
            same.run("SELECT 3; MOVE seats 0");
            assertThat(MigrationServers.words(same.ask("ARGET", "seats", 2))).isEqualTo("1.5");

            same.run("DEL seats");
            done(same, older, "--yes --switch");
            assertThat(commands.said()).doesNotContain("another value");
            assertThat(MigrationServers.words(older.ask("XAUTOCLAIM", "orders", "g", "bob", 0, 0)))
                    .contains("1-1 (item tea)");
        }
    }

    @Test
    void resumingDoesNotEmptyAnotherServerAtTheSameAddress() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            try (Running running = new Running(folder.resolve("state/migrations"), source, target)) {
                running.awaitFollowing();
            }
            target.run("FLUSHALL; SET mine 1");
            refused(source, target, "--resume", "is not empty");
            assertThat(target.content()).containsOnlyKeys("0 mine");
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aSwitchCanBeUndoneAfterAFailedRedirect() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            refused(
                    source,
                    target,
                    "--yes --switch --redirect ./no-such.sh",
                    "./no-such.sh of your command does not exist");
            source.run("SET open 0");
            refused(
                    source,
                    target,
                    "--yes --switch --redirect false",
                    "your command failed",
                    "Applications must use " + target.address());
            Path told = folder.resolve("told");
            assertThat(commands.execute(
                            "migrate",
                            target.address(),
                            source.address(),
                            "--yes",
                            "--resume",
                            "--switch",
                            "--redirect",
                            "echo $CLUSTERARIUM_MASTERS > " + told))
                    .as(commands.said())
                    .isZero();
            assertThat(told).hasContent(source.address());
            source.run("SET open 1");
        }
    }

    /** As Memorystore, which has no COMMAND. */
    @Test
    void aServerThatCannotListItsCommandsIsATargetAndAScannedSource() throws Exception {
        try (MigrationServers first = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers managed = MigrationServers.single(
                        TestServer.REDIS_7,
                        "--rename-command",
                        "COMMAND",
                        "",
                        "--rename-command",
                        "ACL",
                        "",
                        "--rename-command",
                        "CLIENT",
                        "");
                MigrationServers last = MigrationServers.single(TestServer.REDIS_7)) {
            first.run("RPUSH list a b; SET text x");
            done(first, managed, "--yes --switch");
            assertThat(commands.out()).doesNotContain("you can switch back");

            refused(managed, last, "--yes --switch", "does not permit COMMAND");
            doneInDoubt(managed, last, "--yes --switch --writes-stopped");
            assertThat(last.content()).hasSize(2).isEqualTo(first.content());
        }
    }

    @Test
    void aSavedSourceWithoutAKeptPasswordGetsTheOneThatIsGiven() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            ConnectionSettings saved = ConnectionSettings.to(source.address(), List.copyOf(source.masters()));
            new SettingsFile(folder.resolve("settings.json"))
                    .save(new Settings(Settings.DEFAULT.window(), Settings.DEFAULT.lastDeployment(), List.of(saved)));
            source.run("SET a 1; CONFIG SET requirepass right-secret");
            target.run("CONFIG SET requirepass right-secret");
            Path file = Files.writeString(folder.resolve("password"), "right-secret");

            done(source, target, "--dry-run --pass-file " + file);
            commands.set("REDISCLI_AUTH", "right-secret");
            done(source, target, "--dry-run");
        }
    }
}
