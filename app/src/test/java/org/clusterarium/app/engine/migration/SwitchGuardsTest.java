package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a switch checks before it pauses writes, and how it leaves the old side. */
@Tag("slow")
class SwitchGuardsTest {
    private final Path folder;
    private final Commands commands;

    SwitchGuardsTest(@TempDir Path folder) {
        this.folder = folder;
        commands = new Commands(folder);
    }

    private int migrate(MigrationServers source, MigrationServers target, String options) {
        return commands.execute(
                ("migrate " + source.address() + " " + target.address() + " --yes " + options).split(" "));
    }

    private MigrationServers withAppendOnlyFile(TestServer version) throws Exception {
        Path users = Files.createFile(folder.resolve("users.acl"));
        return MigrationServers.single(
                version, "--appendonly", "yes", "--appendfsync", "always", "--aclfile", users.toString());
    }

    private static void restart(MigrationServers servers) {
        RedisProcess server = servers.server(servers.seed());
        server.kill();
        server.startAgain();
        server.awaitLoaded();
    }

    @ParameterizedTest
    @ValueSource(strings = {"copied", "extra"})
    void aWriteOfAClientToTheTargetIsNotUndoneUnasked(String key) throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers young = MigrationServers.single(TestServer.REDIS_7)) {
            old.run("SET copied 1");
            try (Running running = new Running(folder.resolve("state/migrations"), old, young)) {
                running.awaitFollowing();
                young.run("SET " + key + " early");
                var unused = running.migration().switchOver("", Set.of());
                assertThat(running.failure()).isEqualTo(Kind.TARGET_WRITTEN);
            }

            assertThat(migrate(old, young, "--resume --switch"))
                    .as(commands.said())
                    .isOne();
            assertThat(commands.err()).contains("the key " + key, "--replace-target");
            assertThat(MigrationServers.words(young.ask("GET", key))).isEqualTo("early");
            old.run("SET open 1");

            assertThat(migrate(old, young, "--resume --switch --replace-target"))
                    .as(commands.said())
                    .isZero();
            assertThat(young.content()).isEqualTo(old.content());
        }
    }

    @Test
    void aFieldThatHasExpiredOnlyInTheTargetIsNoWriteOfAClient() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_8, "--enable-debug-command", "yes");
                MigrationServers young = MigrationServers.single(TestServer.REDIS_8);
                Running running = new Running(folder.resolve("migrations"), old, young)) {
            running.awaitFollowing();
            old.run(
                    "DEBUG SET-ACTIVE-EXPIRE 0; HSET cart kept 1 gone 1; HPEXPIRE cart 1000 FIELDS 1 gone; SET after 1");
            running.await(
                    "the field has expired",
                    () -> young.ask("GET", "after").text().isPresent()
                            && young.ask("HLEN", "cart").equals(new NodeReply.Int(1)));

            running.migration().compare();

            running.awaitFollowing();
            assertThat(running.status().comparison().differences()).isZero();
        }
    }

    @Test
    void aLaggingReplicaOfTheTargetStopsTheSwitchBeforeThePause() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers young = MigrationServers.pair(TestServer.REDIS_7)) {
            NodeAddress replica = young.all().getLast();
            // a paused replica answers, but applies nothing of its master
            young.server(replica).ask("CLIENT", "PAUSE", "600000", "WRITE");
            old.run("SET key 1");

            assertThat(migrate(old, young, "--switch")).as(commands.said()).isOne();

            assertThat(commands.err())
                    .contains(replica.hostAndPort(), "has not caught up", "--allow-incomplete-replicas");
            assertThat(old.ask("INFO", "commandstats").text().orElseThrow()).doesNotContain("client|pause");
            old.run("SET open 1");
        }
    }

    @Test
    void aReplicaThatHasRefusedKeysStopsTheSwitchBeforeThePause() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers young = MigrationServers.pair(TestServer.REDIS_7)) {
            NodeAddress replica = young.all().getLast();
            young.server(replica).kill();
            young.server(replica)
                    .startAgainWith(
                            "--replicaof", "127.0.0.1", "" + young.seed().port(), "--rename-command", "RESTORE", "PUT");
            young.awaitWhole();
            old.run("HSET key field 1");

            assertThat(migrate(old, young, "--switch")).as(commands.said()).isOne();

            assertThat(commands.err())
                    .contains(replica.hostAndPort(), "has refused commands", "--allow-incomplete-replicas");
            assertThat(old.ask("INFO", "commandstats").text().orElseThrow()).doesNotContain("client|pause");
            old.run("SET open 1");

            migrate(old, young, "--resume --switch --allow-incomplete-replicas");
            assertThat(commands.said())
                    .contains("Switched to", "To close " + old.address() + " for good")
                    .doesNotContain("[OK]");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8", "VALKEY_8"})
    void readOnlyRightsThatAServerSavesAreTakenOutOfItsFile(TestServer version) throws Exception {
        try (MigrationServers old = withAppendOnlyFile(version);
                MigrationServers young = MigrationServers.single(version);
                Running running = new Running(folder.resolve("migrations"), old, young)) {
            running.switchOver();
            young.run("SET later 1");
            running.awaitEqual(young, old);

            old.run("ACL SAVE");

            running.await("the file is replaced", () -> running.notes().contains(Kind.FILES_KEPT_WRITABLE));
            assertThat(folder.resolve("users.acl")).content().doesNotContain("-@write", "clusterarium-migration:");
            assertThat(old.ask("SET", "late", 1).complaint()).startsWith("NOPERM");
            assertThat(MigrationServers.words(old.ask("ACL", "USERS"))).contains("clusterarium-migration:default");
            running.switchOver();
            old.run("SET open 1");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8", "VALKEY_8"})
    void rightsThatAreSavedWhileNoMigrationRunsCostNoKeys(TestServer version) throws Exception {
        try (MigrationServers old = withAppendOnlyFile(version);
                MigrationServers young = MigrationServers.single(version)) {
            old.run("MULTI; SET a 1; SET b 1; EXEC");
            assertThat(migrate(old, young, "--switch")).as(commands.said()).isZero();
            Await.until(
                    "the file is rewritten",
                    () -> old.info(old.seed(), "aof_rewrite_in_progress").equals("0"));

            old.run("ACL SAVE");
            restart(old);

            assertThat(old.content()).containsOnlyKeys("0 a", "0 b");
        }
    }

    @Test
    void restoredRightsAreSavedAlthoughTheServerHasForgottenThatItSaved() throws Exception {
        try (MigrationServers old = withAppendOnlyFile(TestServer.REDIS_7);
                MigrationServers young = MigrationServers.single(TestServer.REDIS_7)) {
            assertThat(migrate(old, young, "--switch")).as(commands.said()).isZero();
            old.run("ACL SAVE; CONFIG RESETSTAT");

            assertThat(migrate(old, young, "--finish --reopen"))
                    .as(commands.said())
                    .isZero();
            old.run("MULTI; SET a 1; SET b 1; EXEC");
            restart(old);

            assertThat(old.content()).containsOnlyKeys("0 a", "0 b");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_6", "VALKEY_9"})
    void laterReleasesKeepTheirTransactionsWithReadOnlyRights(TestServer version) throws Exception {
        try (MigrationServers old = withAppendOnlyFile(version)) {
            old.run("MULTI; SET a 1; SET b 1; EXEC; ACL SETUSER default -@write; ACL SAVE");
            restart(old);

            assertThat(old.content()).containsOnlyKeys("0 a", "0 b");
        }
    }
}
