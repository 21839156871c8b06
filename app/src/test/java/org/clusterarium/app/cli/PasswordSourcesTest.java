package org.clusterarium.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Login;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the commands are for sh")
class PasswordSourcesTest {
    @TempDir
    Path folder;

    @Test
    void aCommandRunsAgainForANewLogin() throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "first\r\nignored\n");
        try (RedisProcess server = RedisProcess.start()) {
            server.ask("ACL", "SETUSER", "ann", "on", ">first", "+@all");
            ConnectionSettings settings = ConnectionSettings.to("shop", List.of(server.address()))
                    .withUser("ann")
                    .with(Login.NONE.withCommand("cat " + token));
            Optional<NodeSecret> login = NodeSecret.ofServers(settings, Optional.empty());
            try (RemoteSession session = Sessions.watch(
                    settings, node -> login, GatewayOptions.Tunnel.NONE, Audits.inTemporaryFolder(settings))) {
                Await.until(
                        "the first login", () -> server.ask("CLIENT", "LIST").contains("user=ann"));

                Files.writeString(token, "second");
                server.ask("ACL", "SETUSER", "ann", "resetpass", ">second");
                server.ask("CLIENT", "KILL", "USER", "ann");

                Await.until(
                        "the second login",
                        () -> server.ask("CLIENT", "LIST").contains("user=ann")
                                && session.troubles().isEmpty());
            }
        }
    }

    @Test
    void theCommandLineUsesTheCommandAndNamesItsFailure() {
        try (RedisProcess server = RedisProcess.start()) {
            server.ask("ACL", "SETUSER", "ann", "on", ">sesame", "+@all", "~*");
            String address = server.address().hostAndPort();
            Commands working = new Commands(folder);
            Commands failing = new Commands(folder);

            assertThat(working.execute("cluster", "call", "--user=ann", "--pass-command=echo sesame", address, "PING"))
                    .as(working.said())
                    .isZero();
            assertThat(failing.execute(
                            "cluster",
                            "check",
                            "--user=ann",
                            "--pass-command=echo sesame; echo vault is sealed >&2; exit 2",
                            address))
                    .isNotZero();

            assertThat(failing.said())
                    .contains("password command", "exit code 2", "vault is sealed")
                    .doesNotContain("sesame");
            assertThat(server.ask("ACL", "LOG")).doesNotContain("ann");
        }
    }

    @Test
    void aSavedConnectionTriesNoLoginWithoutItsPassword() throws IOException {
        try (RedisProcess server = RedisProcess.start()) {
            server.ask("ACL", "SETUSER", "ann", "on", ">sesame", "+@all");
            Files.writeString(folder.resolve("settings.json"), """
                    {"connections": [{"name": "no-keychain-has-it", "user": "ann", "seeds": ["%s"]}]}""".formatted(
                            server.address().hostAndPort()));
            Commands commands = new Commands(folder);

            assertThat(commands.execute("cluster", "check", "--connection=no-keychain-has-it"))
                    .isNotZero();

            assertThat(commands.said()).contains("asks for a password", "REDISCLI_AUTH");
            assertThat(server.ask("INFO", "commandstats")).doesNotContain("cmdstat_auth");
        }
    }
}
