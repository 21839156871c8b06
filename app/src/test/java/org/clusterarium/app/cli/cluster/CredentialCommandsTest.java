package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.testservers.ProductionServers.PASSWORD;
import static org.clusterarium.testservers.ProductionServers.USER;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.SecretLabels;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.ProductionServers;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestNames;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class CredentialCommandsTest {
    private static final String NEXT = "the-next-secret";

    @TempDir
    private Path folder;

    private ProductionServers servers;
    private Commands commands;
    private String nextFile;

    @BeforeEach
    void prepare() throws IOException {
        servers = new ProductionServers(folder, TestServer.REDIS_7_4);
        commands = new Commands(folder);
        nextFile = Files.writeString(folder.resolve("next"), NEXT).toString();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private int run(String typed, String command, RedisProcess seed, String... more) {
        return commands.execute(
                new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)),
                Stream.of(
                                List.of(
                                        "cluster",
                                        command,
                                        servers.address(seed).hostAndPort()),
                                servers.options(),
                                List.of(more))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    /** Sends one line on a new connection, after a login, and returns the first error or the last reply. */
    private static String visit(RedisProcess server, String password, String line) {
        try (Socket socket =
                new Socket(server.address().host(), server.address().port())) {
            socket.getOutputStream()
                    .write(("AUTH " + USER + " " + password + "\r\n" + line + "\r\n").getBytes(StandardCharsets.UTF_8));
            BufferedReader replies =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            String login = replies.readLine();
            return login.equals("+OK") ? replies.readLine() : login;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean accepts(RedisProcess server, String password) {
        return visit(server, password, "PING").equals("+PONG");
    }

    private static String masterauth(RedisProcess server) {
        return server.send("CONFIG", "GET", "masterauth").items().getLast().exact();
    }

    @Test
    void aClientThatReconnectsAllTheTimeSeesNoFailedLogin() throws IOException {
        RedisProcess master = servers.server(1);
        RedisProcess replica = servers.replica(2, master);
        List<RedisProcess> sentinels = servers.sentinels(3, master);
        List<RedisProcess> all =
                Stream.concat(Stream.of(master, replica), sentinels.stream()).toList();
        AtomicReference<String> password = new AtomicReference<>(PASSWORD);
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicLong written = new AtomicLong();
        CompletableFuture<Void> client = CompletableFuture.runAsync(
                () -> {
                    while (!isOver.get()) {
                        assertThat(all).allMatch(server -> accepts(server, password.get()));
                        assertThat(visit(master, password.get(), "INCR counter"))
                                .isEqualTo(":" + written.incrementAndGet());
                        LockSupport.parkNanos(10_000_000);
                    }
                },
                Thread::startVirtualThread);
        RedisProcess seed = sentinels.getFirst();
        try {
            run(
                    "",
                    "change-password",
                    seed,
                    "--new-pass-file",
                    nextFile,
                    "--yes",
                    "--save",
                    folder.resolve("state.plan").toString());
            assertThat(commands.said())
                    .contains("Both passwords of dba work now")
                    .doesNotContain(NEXT);
            password.set(NEXT);
            String other =
                    Files.writeString(folder.resolve("other"), "mistyped").toString();
            assertThat(run("yes\n", "resume", seed, "--new-pass-file", other)).isNotZero();
            assertThat(commands.said()).contains("no server accepts this new password");
            assertThat(run("yes\n", "resume", seed, "--new-pass-file", nextFile))
                    .as(commands.said())
                    .isZero();
        } finally {
            isOver.set(true);
        }
        client.join();
        assertThat(written).hasPositiveValue();

        master.send("CLIENT", "KILL", "USER", USER);
        Await.until(
                "the replica and the Sentinels are back",
                () -> master.ask("INFO", "replication").contains("state=online")
                        && master.ask("CLIENT", "LIST", "TYPE", "pubsub")
                                        .lines()
                                        .count()
                                == 3);
        assertThat(all).allSatisfy(server -> {
            assertThat(server.send("ACL", "LOG").items()).isEmpty();
            assertThat(accepts(server, PASSWORD)).isFalse();
            assertThat(server.folder().resolve("server.conf"))
                    .content()
                    .contains(NEXT)
                    .doesNotContain(PASSWORD);
            assertThat(server.log()).doesNotContain(NEXT);
        });
        try (Stream<Path> files =
                Stream.concat(Files.walk(folder.resolve("state")), Stream.of(folder.resolve("state.plan")))) {
            assertThat(files.filter(Files::isRegularFile))
                    .hasSizeGreaterThan(2)
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain(NEXT, PASSWORD, SecretLabels.hash(NEXT.getBytes(StandardCharsets.UTF_8))));
        }
    }

    @Test
    void aChangeInAClusterIsRolledBackAndThenDoneForTheDefaultUser() {
        List<RedisProcess> nodes = servers.cluster(3, 0);
        RedisProcess seed = nodes.getFirst();
        assertThat(run("", "change-password", seed, "--of", "nobody", "--dry-run"))
                .isNotZero();
        assertThat(commands.said()).contains("no enabled user nobody");

        run("", "change-password", seed, "--new-pass-file", nextFile, "--yes");
        assertThat(nodes)
                .as(commands.said())
                .allMatch(node -> accepts(node, NEXT) && masterauth(node).equals(NEXT));
        assertThat(run("yes\n", "resume", seed, "--roll-back", "--new-pass-file", nextFile))
                .as(commands.said())
                .isZero();
        assertThat(nodes)
                .allMatch(node -> !accepts(node, NEXT)
                        && accepts(node, PASSWORD)
                        && masterauth(node).equals(PASSWORD));

        assertThat(run("yes\n", "change-password", seed, "--of", "default", "--new-pass-file", nextFile, "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.folder().resolve("server.conf"))
                        .content()
                        .contains("requirepass \"" + NEXT, "masterauth \"" + PASSWORD));
    }

    @Test
    @Tag("nightly")
    void aServerThatDiesDuringTheWaitKeepsTheOldPasswordValidAndCatchesUp() throws IOException {
        List<RedisProcess> nodes = servers.cluster(3, 3);
        RedisProcess seed = nodes.getFirst();
        RedisProcess replica = nodes.getLast();
        Path file = replica.folder().resolve("server.conf");
        String before = Files.readString(file);
        run("", "change-password", seed, "--new-pass-file", nextFile, "--yes");

        replica.kill();
        assertThat(run("yes\n", "resume", seed, "--new-pass-file", nextFile)).isNotZero();
        assertThat(nodes.subList(0, 5)).allMatch(node -> accepts(node, PASSWORD) && accepts(node, NEXT));

        // as if its file came from a template
        Files.writeString(file, before);
        replica.startAgain();
        Await.until(
                "all see the replica again",
                () -> nodes.stream()
                        .noneMatch(node -> node.ask("CLUSTER", "NODES").contains("fail")));
        assertThat(run("yes\n", "resume", seed, "--new-pass-file", nextFile))
                .as(commands.said())
                .isZero();
        assertThat(nodes)
                .allMatch(node -> !accepts(node, PASSWORD)
                        && accepts(node, NEXT)
                        && masterauth(node).equals(NEXT));

        Files.writeString(folder.resolve("password"), NEXT);
        awaitHealthy(seed);
    }

    @Test
    @Tag("nightly")
    void aNodeWithAnAclFileRestartsWithTheNewPasswordAndReplicates() throws IOException {
        List<RedisProcess> nodes = servers.cluster(3, 3);
        for (RedisProcess node : nodes) {
            moveUsersToAclFile(node);
        }
        awaitHealthy(nodes.getFirst());

        assertThat(run("yes\n", "change-password", nodes.getFirst(), "--new-pass-file", nextFile, "--yes"))
                .as(commands.said())
                .isZero();

        // a replica logs in with what it has saved, and a master lets its replica in by what it has saved
        for (RedisProcess node : List.of(nodes.getLast(), nodes.getFirst())) {
            restartFromItsFile(node);
            assertThat(accepts(node, NEXT)).isTrue();
            assertThat(accepts(node, PASSWORD)).isFalse();
            assertThat(masterauth(node)).isEqualTo(NEXT);
        }
        Files.writeString(folder.resolve("password"), NEXT);
        awaitHealthy(nodes.getFirst());
        assertThat(nodes)
                .filteredOn(node -> node.ask("INFO", "replication").contains("master_link_status:up"))
                .hasSize(3);
    }

    @ParameterizedTest
    @Tag("nightly")
    @CsvSource({"VALKEY_8, blue\\sky", "VALKEY_8, blue\"sky", "VALKEY_9, blue\"sky\\"})
    void aPasswordThatNeedsEscapingIsRefusedOrSurvivesARestart(TestServer version, String password) throws IOException {
        servers.close();
        servers = new ProductionServers(folder, version);
        RedisProcess server = servers.server(1);
        Files.writeString(Path.of(nextFile), password);

        boolean isChanged = run("yes\n", "change-password", server, "--new-pass-file", nextFile, "--yes") == 0;

        assertThat(commands.said()).contains(isChanged ? "[OK]" : "Choose a password without them");
        assertThat(isChanged || version == TestServer.VALKEY_8).isTrue();
        assertThat(server.send("CONFIG", "REWRITE").isOk()).isTrue();
        restartFromItsFile(server);
        assertThat(masterauth(server)).isEqualTo(isChanged ? password : PASSWORD);
    }

    @Test
    @Tag("nightly")
    void aReplicaThatRestartsWithTheNewPasswordDuringARollbackIsNotLockedOut() throws IOException {
        RedisProcess master = servers.server(1);
        RedisProcess replica = servers.replica(2, master);
        run("", "change-password", master, "--new-pass-file", nextFile, "--yes");
        Path file = replica.folder().resolve("server.conf");
        String withNew = Files.readString(file);
        run("", "resume", master, "--roll-back", "--new-pass-file", nextFile);
        assertThat(commands.said()).contains("is removed next");

        replica.kill();
        Files.writeString(file, withNew);
        replica.startAgainFromItsFile();
        assertThat(masterauth(replica)).isEqualTo(NEXT);
        Await.until(
                "the replica is back", () -> master.ask("INFO", "replication").contains("state=online"));

        assertThat(run("yes\n", "resume", master, "--new-pass-file", nextFile))
                .as(commands.said())
                .isZero();
        assertThat(accepts(master, NEXT)).isFalse();
        assertThat(masterauth(replica)).isEqualTo(PASSWORD);
    }

    private static void moveUsersToAclFile(RedisProcess node) throws IOException {
        assertThat(node.send("CONFIG", "REWRITE").isOk()).isTrue();
        Path file = node.folder().resolve("server.conf");
        Map<Boolean, List<String>> isUser =
                Files.readAllLines(file).stream().collect(Collectors.partitioningBy(line -> line.startsWith("user ")));
        Path users = Files.write(node.folder().resolve("users.acl"), isUser.get(true));
        Files.writeString(file, String.join("\n", isUser.get(false)) + "\naclfile " + users + "\n");
        restartFromItsFile(node);
    }

    private static void restartFromItsFile(RedisProcess node) {
        node.stop();
        node.startAgainFromItsFile();
    }

    private void awaitHealthy(RedisProcess seed) {
        Await.until(
                "the cluster is healthy",
                30,
                () -> run("", "check", seed, "--accept", "RestartsEmpty") == 0,
                commands::said);
    }

    @Test
    @Tag("nightly")
    void aReloadOfCertificatesLosesNoWriteAndEndsHealthy() {
        List<String> hosts =
                IntStream.rangeClosed(1, 6).mapToObj(TestNames::host).toList();
        hosts.forEach(host -> servers.certificates().sign(host, 29));
        List<RedisProcess> nodes = servers.cluster(3, 3);
        RedisProcess seed = nodes.getFirst();
        assertThat(run("", "check", seed, "--accept", "RestartsEmpty")).isNotZero();
        assertThat(commands.said()).contains("TLS certificate of");
        hosts.forEach(host -> servers.certificates().sign(host, 90));

        // one key for each master
        List<String> keys = List.of("b", "c", "a");
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicLong written = new AtomicLong();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> {
                    while (!isOver.get()) {
                        for (int i = 0; i < keys.size(); i++) {
                            assertThat(visit(nodes.get(i), PASSWORD, "INCR " + keys.get(i)))
                                    .isEqualTo(":" + (written.get() + 1));
                        }
                        written.incrementAndGet();
                        LockSupport.parkNanos(10_000_000);
                    }
                },
                Thread::startVirtualThread);
        try {
            assertThat(run("", "reload-certificates", seed, "--yes"))
                    .as(commands.said())
                    .isZero();
            // the replicas must get in with the new certificates, too
            nodes.forEach(node -> node.send("CLIENT", "KILL", "TYPE", "replica"));
            awaitHealthy(seed);
        } finally {
            isOver.set(true);
        }

        writer.join();
        assertThat(written).hasPositiveValue();
        for (int i = 0; i < keys.size(); i++) {
            assertThat(nodes.get(i).ask("GET", keys.get(i))).isEqualTo(written.toString());
        }
        // each server answers OK now, and keeps its certificate
        run("", "reload-certificates", seed, "--yes");
        assertThat(commands.said()).contains("presents the same certificate").doesNotContain("[OK]");
    }

    @Test
    void certificatesThatEndAreFoundAndReloadedUntilOneIsBad() {
        List<String> hosts = List.of(TestNames.host(1), TestNames.host(2));
        hosts.forEach(host -> servers.certificates().sign(host, 29));
        RedisProcess master = servers.server(1);
        servers.replica(2, master);
        assertThat(run("", "check", master)).isNotZero();
        assertThat(commands.said()).contains("TLS certificate of");

        assertThat(run("", "reload-certificates", master, "--yes")).isNotZero();
        assertThat(commands.said()).contains("presents the same certificate");
        hosts.forEach(host -> servers.certificates().sign(host, 31));
        assertThat(run("", "resume", master)).as(commands.said()).isZero();
        run("", "check", master);
        assertThat(commands.said()).doesNotContain("TLS certificate of");

        hosts.forEach(host -> servers.certificates().sign(host, -1));
        assertThat(run("", "reload-certificates", master, "--yes")).isNotZero();
        assertThat(commands.said()).contains("a new TLS connection to it fails");
        assertThat(master.ask("INFO", "commandstats")).contains("cmdstat_config|set:calls=1,");
    }
}
