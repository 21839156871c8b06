package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.clusterarium.app.support.TcpProxy;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.MigrationStatus.Difference;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Migrations between real servers. A difference that the comparison must repair is a fault here, unless the test made it. */
class MigrationRunTest {
    private static final String ALL_TYPES =
            "SET text a; SET number 12; SET soon x EX 9000; RPUSH list a b 3; SADD words a b; SADD numbers 1 2; HSET hash f v;"
                    + "ZADD zset 0.1 a -3 b; XADD stream 1-1 f v; XADD stream 2-1 f w; XGROUP CREATE stream g 0; XREADGROUP GROUP g c COUNT 1 STREAMS stream >;"
                    + "PFADD visitors a b; SETBIT bits 70000 1; GEOADD places 13.4 52.5 berlin; PEXPIRE hash 9000000";
    private static final String LIBRARY =
            "#!lua name=greetings\nredis.register_function('hello', function() return 'hi' end)";

    @TempDir
    Path folder;

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"VALKEY_9", "REDIS_8_6"})
    void allTypesGoToANewerServerAndComeBack(TestServer newer) throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers young = MigrationServers.single(newer);
                Writer writer = new Writer(old, 1)) {
            old.run(ALL_TYPES + "; SELECT 5;" + ALL_TYPES);
            old.ask("FUNCTION", "LOAD", LIBRARY);
            try (Running running = new Running(folder, old, young)) {
                running.awaitFollowing();
                writer.awaitWrites(100);
                running.switchOver();
                writer.use(young);
                assertThat(old.ask("SET", "late", "write").complaint()).startsWith("NOPERM");
                assertThat(MigrationServers.words(young.ask("FCALL", "hello", 0)))
                        .isEqualTo("hi");
                // in the formats of the newer server, and by commands that copy whole values
                young.run(
                        "SELECT 7;" + ALL_TYPES + "; COPY words copied DB 8; MOVE stream 8; SORT numbers STORE sorted");
                writer.awaitWrites(100);
                running.switchOver();
                writer.use(old);
                writer.awaitWrites(20);
                writer.close();
                running.awaitEqual(old, young);
                assertThat(running.notes()).doesNotContain(Kind.FULL_COPY);
                assertThat(running.status().comparison().examples()).isEmpty();
            }
            writer.assertKeptBy(old);
            assertThat(old.content()).containsKeys("5 stream", "8 copied", "8 stream", "7 sorted");
        }
    }

    @Test
    @Tag("slow")
    void aClusterGoesToOneOfAnotherSizeWhileSlotsMoveOnBothSides() throws Exception {
        try (MigrationServers source = MigrationServers.cluster(TestServer.VALKEY_9, 2, false);
                MigrationServers target = MigrationServers.cluster(TestServer.REDIS_7, 3, false);
                Writer writer = new Writer(source, 2)) {
            source.run(ALL_TYPES);
            try (Running running = new Running(folder, source, target)) {
                running.awaitFollowing();
                for (int i = 0; i < 4; i++) {
                    source.moveSlotOf(Writer.list(i / 2), i % 2 == 0);
                    target.moveSlotOf(Writer.list(i), false);
                    writer.awaitWrites(40);
                }
                running.switchOver();
                writer.use(target);
                writer.awaitWrites(20);
                writer.close();
                running.migration().compare();
                running.awaitEqual(target, source);
                // MIGRATE sends the time that is left, so the expiry of a moved key changes by some milliseconds
                assertThat(running.status().comparison().examples())
                        .allMatch(found -> found.kind() == Difference.Kind.EXPIRY);
            }
            writer.assertKeptBy(target);
        }
    }

    @Test
    @Tag("slow")
    void aTargetThatLosesItsLastWritesInAFailoverGetsThemAgain() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.withSentinel(TestServer.REDIS_7);
                Writer writer = new Writer(source, 3);
                Running running = new Running(folder, source, target)) {
            running.awaitFollowing();
            writer.awaitWrites(300);
            // the replica cannot log in again, so it misses what follows
            NodeAddress master = target.masters().getFirst();
            target.at(master, "ACL", "SETUSER", "default", "-psync", "-sync");
            target.at(master, "CLIENT", "KILL", "TYPE", "replica");
            writer.awaitWrites(300);
            target.killMaster(new Random(0));
            writer.close();
            running.awaitFollowing();
            running.awaitEqual(source, target);
            writer.assertKeptBy(target);
            assertThat(running.notes()).isEmpty();
            assertThat(running.status().comparison().examples()).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void itResumesWithoutANewCopyUnlessTheBacklogIsTooShort() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7, "--repl-backlog-size", "64kb");
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            source.run("RPUSH list a; SET gone 1");
            try (Running first = new Running(folder, source, target)) {
                first.awaitFollowing();
                source.run("RPUSH list b");
            }
            source.run("RPUSH list c; DEL gone");
            try (Running second = new Running(folder, source, target)) {
                second.awaitEqual(source, target);
                assertThat(source.info(source.seed(), "sync_full")).isEqualTo("1");
            }
            source.run("DEL list;" + ("SET long " + "x".repeat(10_000) + ";").repeat(200) + "SET last 1");
            try (Running third = new Running(folder, source, target)) {
                third.awaitEqual(source, target);
                assertThat(third.notes()).contains(Kind.FULL_COPY);
                assertThat(third.status().comparison().differences()).isZero();
            }
        }
    }

    @Test
    void differencesAreListedAndRepaired() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            source.run(ALL_TYPES);
            try (Running running = new Running(folder, source, target, Kind.TARGET_NOT_EMPTY)) {
                running.awaitFollowing();
                target.run("DEL text; SET stray 1; RPUSH list more; PERSIST soon; XACK stream g 1-1");
                running.migration().compare();
                running.awaitEqual(source, target);
                assertThat(running.status().comparison().examples())
                        .extracting(difference -> difference.key().name(), Difference::kind)
                        .containsExactlyInAnyOrder(
                                tuple("text", Difference.Kind.MISSING),
                                tuple("stray", Difference.Kind.EXTRA),
                                tuple("list", Difference.Kind.VALUE),
                                tuple("stream", Difference.Kind.VALUE),
                                tuple("soon", Difference.Kind.EXPIRY));
            }
        }
    }

    @Test
    @Tag("slow")
    void flushesSwapsAndFunctionsAreFollowed() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7);
                Running running = new Running(folder, source, target)) {
            running.awaitFollowing();
            source.run("INCR a; SELECT 1; INCR a; INCR b; FLUSHDB; INCR a");
            running.awaitEqual(source, target);
            source.run("INCR a; SWAPDB 0 1; INCR a");
            running.awaitEqual(source, target);
            source.run("FLUSHALL; INCR a");
            source.ask("FUNCTION", "LOAD", LIBRARY);
            running.await("the function", () -> target.ask("FCALL", "hello", 0).isOk());
            source.ask("FUNCTION", "DELETE", "greetings");
            running.await("no function", () -> !target.ask("FCALL", "hello", 0).isOk());
            running.awaitEqual(source, target);
            assertThat(running.status().comparison().examples()).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void aKeyThatExpiresInTheTargetBeforeItsExtensionArrivesIsRestored() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7);
                Running running = new Running(folder, source, target)) {
            running.awaitFollowing();
            source.run("HSET session user anna; EXPIRE session 9000");
            running.awaitEqual(source, target);
            running.migration().pause(true);
            running.await("the pause", () -> running.status().delayMillis() > 200);
            source.run("HSET session page 2; EXPIRE session 18000");
            // as its expiry would
            target.run("DEL session");
            running.migration().pause(false);
            running.awaitEqual(source, target);
        }
    }

    @Test
    @Tag("slow")
    void fieldsKeepTheirExpiryBetweenRedisAndValkey() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_8_6);
                MigrationServers target = MigrationServers.single(TestServer.VALKEY_9)) {
            source.run("HSET early a 1 b 2; HPEXPIREAT early 4000000000000 FIELDS 1 a");
            try (Running running = new Running(folder, source, target)) {
                running.awaitFollowing();
                running.switchOver();
                target.run("HSET late a 1 b 2; HPEXPIREAT late 4000000000001 FIELDS 1 a; COPY late copied");
                running.awaitEqual(target, source);
                assertThat(MigrationServers.words(target.ask("HPEXPIRETIME", "early", "FIELDS", 2, "a", "b")))
                        .isEqualTo("(4000000000000 -1)");
                assertThat(MigrationServers.words(source.ask("HPEXPIRETIME", "copied", "FIELDS", 2, "a", "b")))
                        .isEqualTo("(4000000000001 -1)");
                assertThat(running.status().comparison().examples()).isEmpty();
            }
        }
    }

    @Test
    @Tag("slow")
    void anOlderTargetStopsAtFieldsThatExpireUnlessTheUserAcceptsThat() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.VALKEY_9);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            try (Running running = new Running(folder, source, target)) {
                running.awaitFollowing();
                source.run("HSET hash a 1 b 2; HEXPIRE hash 9000 FIELDS 1 a");
                assertThat(running.failure()).isEqualTo(Kind.FIELD_EXPIRY);
            }
            try (Running running = new Running(folder, source, target, Kind.FIELD_EXPIRY)) {
                running.awaitFollowing();
                running.awaitEqual(source, target);
            }
        }
    }

    @Test
    @Tag("slow")
    void aSourceThatRestartsEmptyDoesNotEmptyTheTarget() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            source.run(ALL_TYPES);
            Map<String, String> before = source.content();
            try (Running running = new Running(folder, source, target)) {
                running.awaitFollowing();
                source.server(source.seed()).kill();
                source.server(source.seed()).startAgain();
                assertThat(running.failure()).isEqualTo(Kind.SOURCE_EMPTY);
            }
            assertThat(target.content()).isEqualTo(before);

            source.run(ALL_TYPES + "; SET restored 1");
            try (Running running = new Running(folder, source, target)) {
                running.awaitEqual(source, target);
            }
        }
    }

    /** The connection to a host that has lost its power stays open. */
    @Test
    @Tag("slow")
    void anotherProcessAtTheAddressOfTheSourceIsFollowedAtOnce() throws Exception {
        try (MigrationServers old = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers next = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7);
                TcpProxy door = TcpProxy.to(old.seed())) {
            old.run("SET early 1");
            // a successor that lacks the last write; an unrelated server would be refused
            next.ask("REPLICAOF", old.seed().host(), "" + old.seed().port());
            Await.until(
                    "it is in sync",
                    () -> next.ask("INFO", "replication").exact().contains("master_link_status:up"));
            next.ask("REPLICAOF", "NO", "ONE");
            next.ask("SET", "late", "1");
            old.run("SET lost 1");
            List<NodeAddress> seeds = List.of(door.address());
            try (Running running = new Running(
                    folder, gateway -> new Side("source", "", gateway, seeds, seeds, Optional::empty), target)) {
                running.awaitFollowing();

                door.leadTo(next.seed());
                old.ask("CLIENT", "KILL", "TYPE", "normal");

                running.await("a new snapshot is sent", () -> running.notes().contains(Kind.FULL_COPY));
                running.awaitEqual(next, target);
            }
        }
    }

    @Test
    @Tag("slow")
    void aSuccessorThatContinuesTheStreamIsComparedToo() throws Exception {
        try (MigrationServers source = MigrationServers.withSentinel(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7);
                Running running = new Running(folder, source, target)) {
            NodeAddress successor = source.all().getLast();
            running.awaitFollowing();
            source.at(successor, "CONFIG", "SET", "replica-read-only", "no");
            assertThat(source.at(successor, "SET", "local", "1").isOk()).isTrue();

            source.server(source.all().getFirst()).kill();

            running.await(
                    "the key that no stream has arrives",
                    () -> target.ask("GET", "local").text().isPresent());
            assertThat(running.notes()).doesNotContain(Kind.FULL_COPY);
        }
    }

    @Test
    @Tag("slow")
    void theSuccessorOfAHangingSourceContinuesItsStream() throws Exception {
        try (MigrationServers source = MigrationServers.withSentinel(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7);
                Running running = new Running(folder, source, target)) {
            running.awaitFollowing();
            NodeAddress successor = source.all().getLast();

            source.server(source.all().getFirst()).pause();
            Await.until(
                    "the replica takes writes",
                    () -> source.at(successor, "SET", "late", "1").isOk());

            running.await(
                    "the write arrives", () -> target.ask("GET", "late").text().isPresent());
            assertThat(running.notes()).doesNotContain(Kind.FULL_COPY);
        }
    }

    @Test
    @Tag("slow")
    void aFullTargetAndALargeValueStopItAndItResumes() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7, "--proto-max-bulk-len", "1mb")) {
            try (Running running = new Running(folder, source, target)) {
                running.awaitFollowing();
                target.run("CONFIG SET maxmemory 1");
                source.run("INCR count; INCR count");
                assertThat(running.failure()).isEqualTo(Kind.OUT_OF_MEMORY);
            }
            target.run("CONFIG SET maxmemory 0");
            source.run("INCR count; SET large " + "x".repeat(2 << 20) + "; INCR count");
            try (Running running = new Running(folder, source, target)) {
                assertThat(running.failure()).isEqualTo(Kind.VALUE_TOO_LARGE);
            }
            target.run("CONFIG SET proto-max-bulk-len 512mb");
            try (Running running = new Running(folder, source, target)) {
                running.awaitEqual(source, target);
                assertThat(source.info(source.seed(), "sync_full")).isEqualTo("1");
                assertThat(running.status().comparison().examples()).isEmpty();
            }
        }
    }

    @Test
    @Tag("slow")
    void aTargetThatEvictsKeysStopsIt() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(
                        TestServer.REDIS_7, "--maxmemory", "4mb", "--maxmemory-policy", "volatile-lru");
                Running running = new Running(folder, source, target)) {
            running.awaitFollowing();
            for (int i = 0; i < 100; i++) {
                source.run("SETRANGE " + i + " 50000 x; EXPIRE " + i + " 9000");
            }
            assertThat(running.failure()).isIn(Kind.EVICTED, Kind.OUT_OF_MEMORY);
        }
    }

    @Test
    @Tag("slow")
    void sentinelsDoNotListTheMigrationAsAReplica() throws Exception {
        try (MigrationServers source = MigrationServers.withSentinel(TestServer.VALKEY_9);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7);
                Running running = new Running(folder, source, target)) {
            running.awaitFollowing();
            // after a reset it asks the master at once
            source.at(source.seed(), "SENTINEL", "RESET", "main");
            source.awaitWhole();
            assertThat(source.info(source.masters().getFirst(), "connected_slaves"))
                    .isEqualTo("2");
            assertThat(source.at(source.seed(), "SENTINEL", "REPLICAS", "main").items())
                    .hasSize(1);
        }
    }

    @Test
    @Tag("slow")
    void theSourceNeverCountsTheMigrationAsAReplicaThatHasAWrite() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7);
                Running running = new Running(folder, source, target)) {
            running.awaitFollowing();
            source.run("SET a 1");
            assertThat(source.ask("WAIT", 1, 1_200)).isEqualTo(new NodeReply.Int(0));
        }
    }

    @Test
    void aRepeatedCopyCountsEachKeyOnce() throws Exception {
        try (MigrationServers source = MigrationServers.single(TestServer.REDIS_7);
                MigrationServers target = MigrationServers.single(TestServer.REDIS_7)) {
            source.run("MSET a 1 b 2 c 3");
            try (Running running = new Running(folder, source, target)) {
                running.awaitFollowing();

                // a stream cannot replay this command, so each one causes a new copy
                source.run("SWAPDB 5 6");
                running.await(
                        "the second copy",
                        () -> source.info(source.seed(), "sync_full").equals("2"));
                source.run("SET after 4");
                running.await(
                        "the last write",
                        () -> target.ask("GET", "after").text().isPresent());
                running.awaitFollowing();

                assertThat(running.status().copiedKeys()).isBetween(3L, 4L);
            }
        }
    }
}
