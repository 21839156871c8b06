package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rolling upgrades of a master with two replicas, by operators who make mistakes. */
@Tag("slow")
class UpgradeTest {
    private static final TestServer OLD = TestServer.REDIS_7;
    private static final TestServer NEW = TestServer.REDIS_8;
    private static final int KEYS = 300;

    private final ServerGateway admin =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);
    private final List<RedisProcess> servers = new ArrayList<>();
    private Commands commands;

    @TempDir
    private Path folder;

    @BeforeEach
    void startServers() {
        NEW.server();
        commands = new Commands(folder);
        for (int i = 0; i < 3; i++) {
            servers.add(RedisProcess.start("--save", "3600 1"));
        }
        // on a busy machine, the first connection can time out
        servers.forEach(
                server -> Await.until("it answers", () -> send(server, "PING").isOk()));
        for (int i = 0; i < KEYS; i++) {
            send(servers.get(0), "SET", "key:" + i, "value");
        }
        for (RedisProcess replica : servers.subList(1, 3)) {
            send(
                    replica,
                    "REPLICAOF",
                    "127.0.0.1",
                    "" + servers.get(0).address().port());
        }
        awaitKeys();
    }

    @AfterEach
    void stopServers() {
        admin.close();
        servers.forEach(RedisProcess::close);
    }

    private NodeReply send(RedisProcess server, String name, String... words) {
        return admin.send(server.address(), NodeCommand.of(name, words))
                .toCompletableFuture()
                .join();
    }

    private NodeInfo info(RedisProcess server) {
        return NodeInfo.parse(send(server, "INFO").text().orElse(""));
    }

    private void awaitKeys() {
        for (RedisProcess server : servers) {
            Await.until("all have all keys", () -> info(server).keys() == KEYS);
        }
    }

    /** The one that the question names first. */
    private RedisProcess named(String question) {
        return servers.stream()
                .filter(server -> question.contains(server.address().hostAndPort()))
                .min(Comparator.comparing(
                        server -> question.indexOf(server.address().hostAndPort())))
                .orElseThrow();
    }

    /** Stops it in order, and starts it with another version. */
    private String restart(String question, TestServer version, String... options) {
        RedisProcess server = named(question);
        // a Sentinel refuses, and has nothing to save
        send(server, "SAVE");
        server.kill();
        server.startAgain(version, options);
        return "";
    }

    private String restartEmpty(String question, String... options) {
        RedisProcess server = named(question);
        server.kill();
        try {
            Files.deleteIfExists(server.folder().resolve("dump.rdb"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.startAgain(NEW, options);
        return "";
    }

    private Operator maintain(Deque<UnaryOperator<String>> work, String... options) {
        Operator operator =
                new Operator(commands::err, question -> work.remove().apply(question));
        List<String> words = new ArrayList<>(List.of(
                "cluster",
                "maintenance",
                "--node-by-node",
                "--yes",
                servers.get(0).address().hostAndPort()));
        words.addAll(List.of(options));
        assertThat(commands.execute(operator, words.toArray(String[]::new)))
                .as(commands.said())
                .isZero();
        return operator;
    }

    @Test
    void aServerThatHasBecomeAMasterMeanwhileIsNotToBeRestarted() {
        String masterPort = Integer.toString(servers.getFirst().address().port());
        Operator operator = maintain(new ArrayDeque<>(List.of(
                question -> {
                    send(named(question), "REPLICAOF", "NO", "ONE");
                    return "";
                },
                question -> restart(question, OLD, "--replicaof", "127.0.0.1", masterPort),
                question -> restart(question, OLD),
                question -> restart(question, OLD))));

        assertThat(operator.questions().get(1)).contains("do not restart node").doesNotContain("was not restarted");
    }

    @Test
    void yesAcceptsOnlyTheDifferenceThatWasShown() {
        Operator operator = maintain(new ArrayDeque<>(List.of(
                question -> restart(question, NEW),
                question -> restart(question, NEW),
                question -> restartEmpty(question, "--timeout", "600"),
                question -> "yes",
                question -> "yes")));

        assertThat(operator.questions()).hasSize(5);
        assertThat(operator.questions().get(3)).contains("came back without its");
        assertThat(operator.questions().get(4)).contains("timeout is 600, expected 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServerThatTakesOverDuringTheWorkKeepsItsWrites(boolean isHandedOver) {
        List<RedisProcess> promoted = new ArrayList<>();
        Operator operator = new Operator(commands::err, question -> {
            if (!promoted.isEmpty()) {
                return Operator.LEAVES;
            }
            restart(question, OLD);
            promoted.add(servers.get(named(question).equals(servers.get(1)) == isHandedOver ? 1 : 2));
            Await.until(
                    "it is promoted",
                    () -> send(promoted.getFirst(), "SLAVEOF", "NO", "ONE").isOk()
                            && send(promoted.getFirst(), "SET", "newest", "value")
                                    .isOk());
            return "";
        });

        int code = commands.execute(
                operator,
                "cluster",
                "maintenance",
                "--node-by-node",
                "--yes",
                servers.getFirst().address().hostAndPort());

        assertThat(code).isEqualTo(1);
        assertThat(commands.said()).contains("has changed its role");
        assertThat(operator.questions()).hasSize(1);
        assertThat(info(promoted.getFirst()).master()).isTrue();
        assertThat(info(promoted.getFirst()).keys()).isEqualTo(KEYS + 1);
    }

    @Test
    void aServerDoesNotCopyAMasterThatHasRestartedEmptyDuringTheWork() {
        String master = servers.getFirst().address().hostAndPort();
        Operator operator = new Operator(
                commands::err,
                question ->
                        question.startsWith("1 of") ? restart(question, OLD) + restartEmpty(master) : Operator.LEAVES);

        assertThat(commands.execute(operator, "cluster", "maintenance", "--node-by-node", "--yes", master))
                .isEqualTo(1);

        assertThat(commands.said()).contains("has lost all its keys");
        assertThat(info(named(operator.questions().getFirst())).keys()).isEqualTo(KEYS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET key:1 new", "SET new value,SAVE", "SET key:1 new,restart"})
    void writesThatOnlyTheRestartedServerHasAreAQuestion(String events) {
        UnaryOperator<String> right = question -> restart(question, OLD);
        UnaryOperator<String> written = question -> {
            right.apply(question);
            Await.until("it has its keys", () -> info(named(question)).keys() == KEYS);
            for (String event : events.split(",", -1)) {
                String[] words = event.split(" ", -1);
                if (event.equals("restart")) {
                    right.apply(question);
                } else {
                    named(question).ask(words);
                }
            }
            return "";
        };

        Operator operator = maintain(new ArrayDeque<>(List.of(written, question -> "yes", right, right)));

        assertThat(operator.questions()).hasSize(4).element(1).asString().contains("may have writes that its master");
    }

    @Test
    void eachMistakeIsAQuestionBeforeAnotherMasterChangesPlaces() {
        Operator operator = maintain(new ArrayDeque<>(List.of(
                question -> "",
                question -> restart(question, NEW),
                question -> restart(question, OLD),
                question -> restart(
                        question,
                        NEW,
                        "--maxmemory",
                        "1mb",
                        "--maxmemory-policy",
                        "allkeys-lru",
                        "--repl-backlog-size",
                        "32kb"),
                question -> restart(question, NEW),
                question -> "yes",
                this::restartEmpty,
                question -> "yes")));

        List<String> asked = operator.questions();
        assertThat(asked).as(asked.toString()).hasSize(8);
        assertThat(asked.get(0)).startsWith("1 of 3: ");
        assertThat(asked.get(1)).contains("was not restarted. It still runs redis 7.0");
        assertThat(asked.get(3)).contains("(redis 7.0", "cannot follow", "Start it with that version");
        assertThat(asked.get(4))
                .contains("maxmemory is 1048576, expected 0", "allkeys-lru", "repl-backlog-size is 32768");
        assertThat(asked.get(5)).as("it was a master between its restarts").contains("may have writes");
        assertThat(asked.get(7)).contains("came back without its " + KEYS + " keys");
        assertThat(servers).allMatch(server -> info(server).version().startsWith("redis 8.0"));
        awaitKeys();
    }

    @Test
    void thePlanNamesTheLastPointOfRollbackAndTheVersionAfterIt() {
        String seed = servers.get(0).address().hostAndPort();
        commands.execute("cluster", "maintenance", "--node-by-node", "--dry-run", "--to-version", "8.0", seed);
        assertThat(commands.out())
                .contains("You can go back to Redis 7.0", "until this step", "cannot read the data of 8.0");

        Deque<UnaryOperator<String>> work = new ArrayDeque<>(List.of(
                question -> restart(question, NEW), question -> restart(question, NEW), question -> Operator.LEAVES));
        Operator operator =
                new Operator(commands::err, question -> work.remove().apply(question));
        assertThat(commands.execute(operator, "cluster", "maintenance", "--node-by-node", "--yes", seed))
                .as(commands.said())
                .isEqualTo(1);
        assertThat(info(servers.get(0)).master()).as("a replica has taken over").isFalse();

        commands.execute("cluster", "resume", "--roll-back", "--dry-run", seed);
        assertThat(commands.out()).contains(seed).contains("takes over from");
        assertThat(info(servers.get(0)).master()).as("nothing is changed yet").isFalse();
        assertThat(commands.execute("cluster", "resume", "--roll-back", seed))
                .as(commands.said())
                .isZero();
        assertThat(info(servers.get(0)).master()).isTrue();
        assertThat(commands.out())
                .contains("The roles are as before", "Redis 7.0.15 runs on " + seed, "Redis 8.0.6 runs on ");
    }

    @Test
    void aReplicaThatWouldDeleteKeysIsNotPromotedWithoutAQuestion() {
        RedisProcess small = servers.get(1);
        send(small, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        send(small, "CONFIG", "SET", "maxmemory", "500kb");
        String successor = small.address().hostAndPort();
        assertThat(commands.execute("cluster", "failover", successor, "--yes")).isEqualTo(1);
        assertThat(commands.err()).contains(successor + " has a maxmemory of", "--evict");
        assertThat(info(small).master()).isFalse();

        send(small, "CONFIG", "SET", "maxmemory", "0");
        assertThat(commands.execute("cluster", "failover", successor, "--yes"))
                .as(commands.said())
                .isZero();
        awaitKeys();
    }

    /** As after a night between two halves of the work. */
    @Test
    void anUpgradeGoesOnWithTheServersThatStillRunTheOldVersion() {
        restart(servers.get(1).address().hostAndPort(), NEW);
        send(
                servers.get(1),
                "REPLICAOF",
                "127.0.0.1",
                "" + servers.get(0).address().port());
        awaitKeys();
        UnaryOperator<String> right = question -> restart(question, NEW);
        Operator operator = maintain(new ArrayDeque<>(List.of(right, right)), "--to-version", "8.0");
        assertThat(operator.questions()).hasSize(2);
        assertThat(commands.out()).as("the plan itself upgrades them").doesNotContain("may be unable to copy");
        assertThat(operator.questions().get(1))
                .as("the old master comes last")
                .contains(servers.get(0).address().hostAndPort());
        assertThat(servers).allMatch(server -> info(server).version().startsWith("redis 8.0"));
        assertThat(maintain(new ArrayDeque<>(), "--to-version", "8.0").questions())
                .as("nothing is left to do")
                .isEmpty();
        awaitKeys();
    }

    /** Its master does not list the server any more. */
    @Test
    void anUpgradeGoesOnAfterTheProgramWasEndedWhileAServerWasRestarted() {
        String seed = servers.get(0).address().hostAndPort();
        Operator first = new Operator(commands::err, question -> {
            restart(question, OLD);
            return Operator.LEAVES;
        });
        commands.execute(first, "cluster", "maintenance", "--node-by-node", "--to-version", "8.0", "--yes", seed);
        Await.until(
                "the master misses it",
                () -> send(servers.get(0), "INFO").text().orElse("").contains("connected_slaves:1"));

        UnaryOperator<String> right = question -> restart(question, NEW);
        Deque<UnaryOperator<String>> work =
                new ArrayDeque<>(List.of(question -> "", right, question -> "yes", right, right));
        Operator second = new Operator(commands::err, question -> work.remove().apply(question));
        assertThat(commands.execute(second, "cluster", "resume", seed))
                .as(commands.said())
                .isZero();
        assertThat(second.questions().get(1)).as("it is still compared").contains("runs redis 7.0", "expected 8.0");
        assertThat(second.questions().get(2))
                .as("it was a master between its two restarts")
                .contains("may have writes");
        assertThat(servers).allMatch(server -> info(server).version().startsWith("redis 8.0"));
        awaitKeys();
    }

    private void startSentinels() throws IOException {
        for (int i = 0; i < 2; i++) {
            Path file = Files.writeString(
                    folder.resolve("sentinel" + i),
                    "sentinel monitor shop 127.0.0.1 "
                            + servers.get(0).address().port() + " 1\nsentinel down-after-milliseconds shop 2000\n");
            servers.add(RedisProcess.startSentinel(file));
        }
        for (RedisProcess sentinel : servers.subList(3, 5)) {
            Await.until("the Sentinels know all", () -> {
                String told = send(sentinel, "INFO", "sentinel").text().orElse("");
                return told.contains("slaves=2,sentinels=2");
            });
        }
    }

    @Test
    void aSentinelThatWasRestartedBeforeAResumeCountsAsRestarted() throws IOException {
        startSentinels();
        String seed = servers.get(3).address().hostAndPort();
        Operator first = new Operator(commands::err, question -> {
            restart(question, NEW);
            return question.startsWith("5 of 5") ? Operator.LEAVES : "";
        });
        commands.execute(first, "cluster", "maintenance", "--node-by-node", "--yes", seed);
        Operator second = new Operator(commands::err, question -> question.startsWith("5 of 5") ? "" : Operator.LEAVES);

        assertThat(commands.execute(second, "cluster", "resume", seed))
                .as(commands.said())
                .isZero();
        assertThat(second.questions()).hasSize(1);
    }

    @Test
    void sentinelsAreRestartedLastAndOneAfterTheOther() throws IOException {
        startSentinels();
        UnaryOperator<String> right = question -> restart(question, NEW);
        Operator operator = maintain(
                new ArrayDeque<>(List.of(right, right, right, question -> restart(question, OLD), right, right)));

        List<String> asked = operator.questions();
        assertThat(asked).as(asked.toString()).hasSize(6);
        assertThat(asked.get(3)).startsWith("4 of 5: Restart the Sentinel 127.0.0.1:");
        assertThat(asked.get(4)).contains("runs redis 7.0", "expected redis 8.0");
        assertThat(asked.get(5)).startsWith("5 of 5: Restart the Sentinel 127.0.0.1:");
        assertThat(servers).allMatch(server -> info(server).version().startsWith("redis 8.0"));
    }
}
