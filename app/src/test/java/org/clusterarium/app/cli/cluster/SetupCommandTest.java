package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.Needed;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real servers start from the written files, in the folders where their units would start them. */
@Tag("slow")
class SetupCommandTest {
    private static final List<String> HOSTS = List.of("127.0.0.21", "127.0.0.22", "127.0.0.23");

    @TempDir
    Path folder;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stopServers() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void aClusterStartsAndIsHealthy() throws Exception {
        clusterIsHealthy(TestServer.REDIS_7);
    }

    @Test
    void sentinelsStartAndAreHealthy() throws Exception {
        sentinelsAreHealthy(TestServer.REDIS_7);
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REDIS_7")
    void clusterOfEveryVersion(TestServer version) throws Exception {
        clusterIsHealthy(version);
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REDIS_7")
    void sentinelsOfEveryVersion(TestServer version) throws Exception {
        sentinelsAreHealthy(version);
    }

    private void clusterIsHealthy(TestServer version) throws Exception {
        int port = FreePorts.next(2);
        Commands commands = write(name(version), "--port", "" + port);
        String create = commands.out()
                        .lines()
                        .toList()
                        .getLast()
                        .strip()
                        .replaceFirst("clusterarium ", "")
                        .replace("3600", "60")
                + " --yes";
        CompletableFuture<Integer> created = CompletableFuture.supplyAsync(
                () -> commands.execute(create.split(" ")), Thread.ofPlatform().daemon()::start);
        Await.until("create waits", 30, () -> commands.out().contains("Waiting for"));
        start(version, false);

        assertThat(created.get()).as(commands::said).isZero();
        awaitHealth(port);
    }

    private void sentinelsAreHealthy(TestServer version) throws Exception {
        int port = FreePorts.next(2);
        write(name(version), "--port", "" + port, "--sentinels", "3", "--sentinel-port", "" + (port + 1));
        start(version, false);
        start(version, true);

        awaitHealth(port + 1);
    }

    private void awaitHealth(int port) {
        Commands commands = new Commands(folder);
        String password = folder.resolve("out/password").toString();
        Await.until(
                "the servers are healthy",
                40,
                () -> commands.execute(
                                "cluster",
                                "check",
                                "--deep",
                                HOSTS.getFirst() + ":" + port,
                                "--pass-file",
                                password,
                                "--sentinel-pass-file",
                                password)
                        == 0,
                commands::said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-8.12", "Valkey 9.2"})
    void systemdAcceptsTheUnitsAndOnlyTheOwnerReadsThePassword(String server) throws Exception {
        String analyze = TestServer.installed("systemd-analyze");
        Commands commands = write(server, "--sentinels", "3");
        List<String> verify = new ArrayList<>(List.of(analyze, "verify"));
        files(".service").subList(0, 2).forEach(unit -> verify.add(unit.toString()));

        assertThat(output(verify)).doesNotContain(folder.toString(), "-6379.service", "-26379.service");
        String password = Files.readString(folder.resolve("out/password")).strip();
        assertThat(commands.said()).doesNotContain(password);
        for (Path file : files("")) {
            assertThat(OwnerOnly.isShared(file)).as("%s", file).isFalse();
            assertThat(Files.readString(file).contains(password))
                    .as("%s", file)
                    .isEqualTo(file.toString().matches(".*(\\.conf|password)"));
        }
    }

    @ParameterizedTest
    @CsvSource({"redis-8.12, redis:8.12, true", "8.8.0, redis:8.8.0, false", "9.2, valkey/valkey:9.2, false"})
    void composeAcceptsItsFile(String server, String image, boolean opensBus) throws Exception {
        String compose = TestServer.installed("docker-compose");
        write(server, "--compose");

        assertThat(output(
                        List.of(compose, "-f", files("compose.yaml").getFirst().toString(), "config")))
                .contains("image: " + image, "-7000:", "-7001:");
        assertThat(Files.readString(files(".conf").getFirst()).contains("cluster-bus-port-protected-mode no"))
                .isEqualTo(opensBus);
    }

    @ParameterizedTest
    @CsvSource({
        "a/../b, no host name",
        "'a b', no host name",
        "a:7000, no host name",
        "a$(b), no host name",
        "0.0.0.0, no host name",
        "DB1, named twice",
        "localhost, cannot reach",
        "--masters=2, 3 to 100",
        "--replicas=-1, 0 to 5",
        "--sentinels=2, 3 to 50",
        "--port=60000, first port",
        "--maxmemory=lots, no amount"
    })
    void badInputWritesNothing(String word, String complaint) {
        Commands commands = new Commands(folder);

        assertThat(commands.execute(
                        "cluster", "setup", "--server=redis-8.8", "--out=" + folder.resolve("out"), "db1", word))
                .isEqualTo(2);
        assertThat(commands.err()).contains(complaint);
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void earlierFilesAreKept() throws IOException {
        Commands commands = write("redis-8.8");
        String password = Files.readString(folder.resolve("out/password"));

        assertThat(commands.execute("cluster", "setup", "--server=redis-8.8", "--out=" + folder.resolve("out"), "db1"))
                .isEqualTo(2);
        assertThat(folder.resolve("out/password")).hasContent(password);
    }

    private Commands write(String server, String... options) {
        Commands commands = new Commands(folder);
        List<String> words = new ArrayList<>(List.of(
                "cluster",
                "setup",
                "--server",
                server,
                "--out",
                folder.resolve("out").toString()));
        words.addAll(List.of(options));
        words.addAll(HOSTS);
        assertThat(commands.execute(words.toArray(String[]::new)))
                .as(commands::said)
                .isZero();
        return commands;
    }

    private static String name(TestServer version) throws Exception {
        HOSTS.forEach(Needed::address);
        String number = output(List.of(version.server(), "--version")).replaceFirst("(?s).* v=([0-9.]+).*", "$1");
        return (version.name().startsWith("VALKEY") ? "valkey-" : "redis-") + number;
    }

    private void start(TestServer version, boolean sentinels) throws IOException {
        for (Path file : files(".conf")) {
            if (file.endsWith("sentinel.conf") == sentinels) {
                List<String> command = sentinels
                        ? List.of(version.server(), file.toString(), "--sentinel")
                        : List.of(version.server(), file.toString());
                processes.add(new ProcessBuilder(command)
                        .directory(file.getParent().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(file.resolveSibling("log").toFile())
                        .start());
            }
        }
    }

    private List<Path> files(String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("out"))) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    private static String output(List<String> command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
