package org.clusterarium.test.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.SshServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The packages have a smaller runtime than the other tests, and module descriptors that the build has written. A library can fail only there. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the images of the other systems have other launchers")
class PackagedLibrariesTest {
    private static final Path PROGRAM =
            Repository.root().resolve("installer/target/packages/clusterarium/bin/clusterarium");

    @TempDir
    Path home;

    @BeforeEach
    void isBuilt() {
        Tools.needThat(Files.exists(PROGRAM), "there is no image: run mvn -Pinstaller package first");
    }

    @Test
    void aServerIsReachedWithTlsThroughAnSshTunnel() throws Exception {
        Certificates made = Certificates.in(home, "localhost", "client");

        try (RedisProcess server = RedisProcess.startEncrypted(made, "localhost");
                SshServer jumpHost = SshServer.start(home, "jump")) {
            String output = run(List.of(
                    PROGRAM.toString(),
                    "cluster",
                    "info",
                    "localhost:" + server.address().port(),
                    "--tls",
                    "--cacert=" + made.certificate("ca"),
                    "--cert=" + made.certificate("client"),
                    "--key=" + made.key("client"),
                    "--ssh=jump:" + jumpHost.port()));

            assertThat(output).contains(":" + server.address().port());
        }
    }

    private String run(List<String> words) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(words).redirectErrorStream(true);
        command.environment().put("CLUSTERARIUM_OPTS", "-Duser.home=" + home);
        command.environment()
                .put("CLUSTERARIUM_CONFIG_DIR", home.resolve("config").toString());
        command.environment()
                .put("CLUSTERARIUM_STATE_DIR", home.resolve("state").toString());
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
