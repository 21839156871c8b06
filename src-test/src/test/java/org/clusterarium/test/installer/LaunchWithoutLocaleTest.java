package org.clusterarium.test.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Containers and cron jobs have no locale. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "only there does Java take a missing locale for ASCII")
class LaunchWithoutLocaleTest {
    @ParameterizedTest
    @ValueSource(strings = {"unset LC_ALL", "export LC_ALL=C"})
    void aChineseKeyArrivesIntact(String locale, @TempDir Path folder) throws IOException, InterruptedException {
        Path program = Repository.root().resolve("app/target/dist/bin/clusterarium");
        Tools.needThat(Files.isExecutable(program), "the program is not built: run mvn package or verify");
        // a script carries the name, because this test may run without a locale itself
        Path script = Files.writeString(
                folder.resolve("job"),
                "unset LANG LC_CTYPE\n" + locale + "\nexec \"$1\" cluster key \"$2\" 用户:1 --show\n");
        try (RedisProcess server = RedisProcess.start()) {
            server.ask("EVAL", "redis.call('SET','\\231\\148\\168\\230\\136\\183:1','marmalade')", "0");
            ProcessBuilder job = new ProcessBuilder(
                            "sh",
                            script.toString(),
                            program.toString(),
                            server.address().hostAndPort())
                    .redirectErrorStream(true);
            job.environment().put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
            job.environment().put("CLUSTERARIUM_STATE_DIR", folder.toString());
            Process process = job.start();
            assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("用户:1", "marmalade");
            assertThat(process.waitFor()).isZero();
        }
    }
}
