package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.MigrationStatus.Phase;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.WriteStop;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Migrations from servers before 7.0, whose streams have scripts and relative expiry times. */
@Tag("slow")
class OldServerMigrationsTest {
    private static final String TYPES =
            "SET text a; SETEX soon 9000 x; RPUSH list a b 3; SADD words a b; HSET hash f v; PEXPIRE hash 9000000; ZADD zset 0.1 a;"
                    + "SET price 1 EX 9000; PFADD visitors a b; GEOADD places 13.4 52.5 berlin";

    @TempDir
    Path folder;

    @Test
    void redis60GoesToValkeyAndComesBack() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_6);
                MigrationServers young = MigrationServers.single(TestServer.VALKEY_9)) {
            thereAndBack(old, young);
        }
    }

    @Test
    @Tag("nightly")
    void aClusterOfRedis62GoesToRedis88AndComesBack() throws Exception {
        try (MigrationServers old = MigrationServers.cluster(TestServer.REDIS_6_2, 3, true);
                MigrationServers young = MigrationServers.cluster(TestServer.REDIS_8_8, 2, false)) {
            thereAndBack(old, young);
        }
    }

    private void thereAndBack(MigrationServers old, MigrationServers young) throws Exception {
        try (Writer writer = new Writer(old, 1)) {
            old.run(TYPES);
            try (Running running = new Running(folder, old, young)) {
                running.awaitFollowing();
                writer.awaitWrites(150);
                running.switchOver();
                writer.use(young);
                assertThat(old.ask("EVAL", "return redis.call('set', KEYS[1], 1)", 1, "late"))
                        .isInstanceOf(NodeReply.Error.class);
                writer.awaitWrites(150);
                running.switchOver();
                writer.use(old);
                writer.awaitWrites(20);
                writer.close();
                running.awaitEqual(old, young);
                assertThat(running.notes())
                        .contains(Kind.SOURCE_CHECKED, Kind.TARGET_CHECKED)
                        .noneMatch(Kind::meansUnverified);
                assertThat(running.status().comparison().examples()).isEmpty();
            }
            writer.assertKeptBy(old);
        }
    }

    @Test
    void aKeyDoesNotLiveLongerByTheDelayOfTheMigration() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_6);
                MigrationServers young = MigrationServers.single(TestServer.REDIS_7);
                Running running = new Running(folder, old, young)) {
            running.awaitFollowing();
            running.migration().pause(true);
            running.await("paused", () -> running.status().phase() == Phase.PAUSED);
            old.run("SETEX a 9000 x; SET b x PX 9000000; SET c x; EXPIRE c 9000");
            running.await("two seconds have passed", () -> millisLeft(old, "c") < 8_998_000);
            running.migration().pause(false);
            running.await("they arrive", () -> Stream.of("a", "b", "c").allMatch(key -> millisLeft(young, key) > 0));
            assertThat(Stream.of("a", "b", "c").map(key -> millisLeft(young, key)))
                    .allMatch(millis -> millis < 8_998_100);
        }
    }

    private static long millisLeft(MigrationServers side, String key) {
        return ((NodeReply.Int) side.ask("PTTL", key)).value();
    }

    @Test
    void scriptsThatComeAsTextNeedTheUsersConsent() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_6, "--lua-replicate-commands", "no");
                MigrationServers young = MigrationServers.single(TestServer.REDIS_7)) {
            try (Running running = new Running(folder, old, young)) {
                running.awaitFollowing();
                old.ask("EVAL", "return redis.call('incr', KEYS[1])", 1, "count");
                assertThat(running.failure()).isEqualTo(Kind.SCRIPT_KEYS);
            }
            try (Running running = new Running(folder, old, young, Kind.SCRIPT_KEYS)) {
                running.awaitFollowing();
                old.ask("EVAL", "return redis.call('incr', KEYS[1])", 1, "count");
                old.ask("EVAL", "redis.call('select', 5) return redis.call('incr', KEYS[1])", 1, "count");
                running.awaitEqual(old, young);
                assertThat(young.ask("GET", "count")).isEqualTo(NodeReply.Text.of("2"));
                assertThat(running.status().comparison().examples()).isEmpty();
            }
        }
    }

    /** Redis 6.0 has all that these ways need, and its scripts pass min-slaves-to-write as those of older servers do. */
    @ParameterizedTest
    @EnumSource(names = {"DETACH", "UNASSIGN", "MIN_REPLICAS"})
    void aFenceWithoutUsersStopsWritersLetsUsReadAndOpensAgain(WriteStop way) throws Exception {
        try (MigrationServers old = way == WriteStop.UNASSIGN
                        ? MigrationServers.cluster(TestServer.REDIS_6, 2, false)
                        : MigrationServers.single(TestServer.REDIS_6);
                ServerGateway gateway = Client.gateway()) {
            Side side = old.side(gateway);
            old.run("SETEX kept 9000 x");
            Inventory inventory = InventoryReader.of(side);
            try (Links links = new Links(side, "INFO")) {
                OldServerFence fence = new OldServerFence(side, links, side.completeLayout(), way, Map.of());
                StoppedServers.remember(folder, side, fence.undo());
                fence.close();
                assertThat(fence.read(new Key(0, "kept"), inventory).expireAtMillis())
                        .isGreaterThan(System.currentTimeMillis());
                assertThat(old.ask("SET", "late", 1).isOk()).isFalse();
                boolean hasScriptWritten = old.ask("EVAL", "return redis.call('set', KEYS[1], 1)", 1, "late")
                        .isOk();
                assertThat(hasScriptWritten)
                        .isEqualTo(way == WriteStop.MIN_REPLICAS)
                        .isEqualTo(fence.hasMissedScripts());
                if (way != WriteStop.UNASSIGN) {
                    Commands commands = new Commands(folder);
                    commands.execute(
                            "cluster",
                            "check",
                            side.lastLayout().addresses().getFirst().hostAndPort());
                    assertThat(commands.said())
                            .contains("Read-only since the switch of a migration")
                            .doesNotContain("[ERR]", "127.0.0.1:1 ");
                }

                assertThat(MigrationService.reopen(folder, side))
                        .extracting(Notice::kind)
                        .containsExactly(Kind.REOPENED);
                assertThat(old.ask("SET", "late", 2).isOk()).isTrue();
                assertThat(StoppedServers.has(folder, side)).isFalse();
            }
        }
    }
}
