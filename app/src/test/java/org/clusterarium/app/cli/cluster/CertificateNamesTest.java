package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --tls} believes a certificate for the name of the server only: with a password, one for any other name is a way to steal it. */
class CertificateNamesTest {
    @TempDir
    private Path folder;

    private int info(Commands commands, Certificates made, String authority, String address, String... more) {
        List<String> arguments = new ArrayList<>(List.of("cluster", "info", address, "--tls"));
        arguments.addAll(List.of("--cert", made.certificate("client"), "--key", made.key("client")));
        if (!authority.isEmpty()) {
            arguments.addAll(List.of("--cacert", made.certificate(authority)));
        }
        arguments.addAll(List.of(more));
        return commands.execute(arguments.toArray(String[]::new));
    }

    @Test
    void onlyTheNameInTheCertificateIsAccepted() {
        Certificates made = Certificates.in(folder, "localhost", "client");
        try (RedisProcess server = RedisProcess.startEncrypted(made, "localhost")) {
            Commands commands = new Commands(folder);
            String named = "localhost:" + server.address().port();
            String numbered = server.address().hostAndPort();
            assertThat(info(commands, made, "ca", named)).as(commands.said()).isZero();
            assertThat(info(commands, made, "ca", numbered)).isEqualTo(1);
            assertThat(commands.said()).contains("--sni", "--tls-skip-name-check");

            assertThat(info(commands, made, "ca", numbered, "--sni", "localhost"))
                    .as(commands.said())
                    .isZero();
            assertThat(info(commands, made, "ca", numbered, "--sni", "other.example"))
                    .isEqualTo(1);
            assertThat(info(commands, made, "ca", numbered, "--tls-skip-name-check"))
                    .as(commands.said())
                    .isZero();

            assertThat(info(commands, made, "", named))
                    .as("no public authority signed it")
                    .isEqualTo(1);
            assertThat(info(commands, made, "client", named, "--tls-skip-name-check"))
                    .as("another authority")
                    .isEqualTo(1);
            assertThat(info(commands, made, "", named, "--tls-skip-name-check"))
                    .as("any web site has a certificate of a public authority")
                    .isEqualTo(2);
        }
    }

    @Test
    void anExpiredClientCertificateIsNamed() {
        Certificates made = Certificates.in(folder, "localhost", "client");
        try (RedisProcess server = RedisProcess.startEncrypted(made, "localhost")) {
            Commands commands = new Commands(folder);
            made.sign("client", -1);

            assertThat(info(
                            commands,
                            made,
                            "ca",
                            "localhost:" + server.address().port()))
                    .isOne();

            assertThat(commands.said())
                    .contains("the client certificate expired at")
                    .doesNotContain("turn TLS on");
        }
    }
}
