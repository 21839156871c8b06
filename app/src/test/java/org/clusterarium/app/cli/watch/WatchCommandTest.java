package org.clusterarium.app.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.clusterarium.app.engine.history.Http;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code clusterarium watch} on real servers, and the commands that read what it has recorded. */
@Tag("slow")
class WatchCommandTest {

    @TempDir
    private Path folder;

    private TestWebhook webhook;
    private Commands commands;

    @BeforeEach
    void listen() throws IOException {
        commands = new Commands(folder);
        webhook = new TestWebhook();
    }

    @AfterEach
    void stop() {
        webhook.close();
    }

    private Path secrets(String text, String permissions) throws IOException {
        Path file = Files.writeString(folder.resolve("secrets"), text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    private List<JsonNode> outages() {
        return webhook.posted().stream()
                .filter(news -> news.path("worst").asString().equals("OUTAGE"))
                .toList();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no POSIX permissions")
    void aFailedMasterIsAnnouncedRecordedAndServed() throws Exception {
        Commands watch = new Commands(folder);
        try (RedisProcess master = RedisProcess.start("--requirepass", "se same", "--repl-diskless-sync-delay", "0");
                RedisProcess replica = RedisProcess.start(
                        "--requirepass",
                        "se same",
                        "--masterauth",
                        "se same",
                        "--replicaof",
                        "127.0.0.1",
                        "" + master.address().port())) {
            Await.until("the replica follows", () -> replica.log().contains("Finished with success"));
            String collector = "127.0.0.1:" + FreePorts.next(1);
            String name = master.address().hostAndPort();
            Path file = secrets(
                    "password=wrong\norders.password=se same\nwebhook=" + webhook.url("/hook") + "\n", "rw-------");
            Thread thread = Thread.ofPlatform()
                    .start(() -> watch.execute(
                            "watch",
                            "orders=" + name + "," + replica.address().hostAndPort(),
                            "--secrets",
                            file.toString(),
                            "--share-history",
                            "--listen",
                            collector));
            try {
                Await.until(watch::said, () -> watch.out().contains("orders: At risk."));
                assertThat(Http.post("http://" + collector + "/metrics", "text/plain", ""))
                        .contains("clusterarium_state{deployment=\"orders\",state=\"at_risk\"} 1\n")
                        .contains("redis_connected_slaves{deployment=\"orders\",addr=\"" + name + "\"} 1\n");

                master.kill();
                Await.until(watch::said, () -> !outages().isEmpty());
                master.startAgain();
                Await.until(watch::said, () -> outages().size() > 1);

                assertThat(outages())
                        .extracting(news -> news.path("event").asString())
                        .containsExactly("WORSE", "RECOVERED");
                assertThat(outages().getLast().path("text").asString())
                        .contains("Master " + name + " failed. Clients could not write for ");
                String id = outages().getLast().path("id").asString();
                Await.until(
                        commands::said,
                        () -> commands.execute("incident", "show", id, "--from", "http://" + collector) == 0
                                && commands.out().contains("orders  Outage, writes refused for ")
                                && commands.out().contains("resolved after"));
            } finally {
                thread.interrupt();
                thread.join();
            }
            assertThat(commands.execute("incident", "list")).as(commands.said()).isZero();
            assertThat(commands.out()).contains("Master " + name + " failed.");
            assertThat(commands.execute("incident", "list", "--deployment", "shop"))
                    .isOne();
            assertThat(commands.err()).contains("There are: orders.");
            assertThat(watch.said() + webhook.posted()).doesNotContain("se same", "/hook");
        }
    }

    @Test
    void aUserGetsThePasswordOfTheEnvironmentAndARefusedLoginIsNamed() throws InterruptedException {
        try (RedisProcess server = RedisProcess.start()) {
            server.send("ACL", "SETUSER", "ann", "on", ">sesame", "~*", "&*", "+@all");
            commands.set("REDISCLI_AUTH", "sesame");
            Thread thread = Thread.ofPlatform()
                    .start(() -> commands.execute(
                            "watch", "orders=" + server.address().hostAndPort(), "--user=ann", "--listen=off"));
            try {
                Await.until(commands::said, () -> commands.out().contains("orders: At risk."));

                server.send("ACL", "SETUSER", "ann", "resetpass", ">other");
                server.send("CLIENT", "KILL", "USER", "ann");

                Await.until(commands::said, () -> commands.out().contains("does not accept"));
            } finally {
                thread.interrupt();
                thread.join();
            }
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no POSIX permissions")
    void secretsThatOthersCanReadOrThatAreMisspelledAreRefusedWithoutBeingRepeated() throws IOException {
        assertThat(commands.execute(
                        "watch",
                        "127.0.0.1:1",
                        "--secrets",
                        secrets("password=sesame", "rw-r-----").toString()))
                .isOne();
        assertThat(commands.err()).contains("Other users can read", "chmod 600");

        assertThat(commands.execute(
                        "watch",
                        "127.0.0.1:1",
                        "--secrets",
                        secrets("# mine\nsesame", "rw-------").toString()))
                .isOne();
        assertThat(commands.said()).contains("Line 2").doesNotContain("sesame");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the command is for a Unix shell")
    void aTestGoesToTheWebhookOfTheSystemdCredentialAndToTheCommand() throws IOException {
        secrets("webhook=" + webhook.url("/hook"), "r--r-----");
        commands.set("CREDENTIALS_DIRECTORY", folder.toString());
        Path got = folder.resolve("got");

        int status = commands.execute(
                "watch", "--test-notification", "--notify-command", "(echo $CLUSTERARIUM_EVENT; cat) > '" + got + "'");

        assertThat(status).as(commands.said()).isZero();
        assertThat(webhook.posted())
                .singleElement()
                .satisfies(news -> assertThat(got).hasContent("TEST\n" + news));
    }

    @Test
    void aFailedNotificationIsReportedWithoutTheAddressOfTheWebhook() {
        assertThat(commands.execute(
                        "watch",
                        "--test-notification",
                        "--webhook",
                        webhook.url("/token"),
                        "--notify-command",
                        "exit 3"))
                .isOne();
        assertThat(commands.said()).contains("HTTP status 404", "exit code 3").doesNotContain("token");
    }

    @Test
    void missingFilesAndUsedPortsAreReportedWithAdvice() {
        assertThat(commands.execute("watch")).isOne();
        assertThat(commands.err()).contains("No connection is saved");
        assertThat(commands.execute("watch", "127.0.0.1:1", "--listen", "127.0.0.1:" + webhook.port()))
                .isOne();
        assertThat(commands.err()).contains("Choose another address with --listen");
        assertThat(commands.execute("incident", "list")).isOne();
        assertThat(commands.err()).contains("Nothing is recorded here");
    }
}
