package org.clusterarium.test.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One rule chooses between the options for short commands, for long work and for bulk work. */
class LaunchOptionsTest {
    @ParameterizedTest
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it starts the shell script")
    @CsvSource({
        "cluster check,Serial",
        "cluster,Serial",
        "version,Serial",
        "cluster backup,Serial",
        "sim forecast,G1",
        "lab run,G1",
        "watch,G1",
        "lesson.md,G1"
    })
    void theCommandChoosesTheCollector(String words, String collector) throws IOException, InterruptedException {
        Path program = Repository.root().resolve("app/target/dist/bin/clusterarium");
        Tools.needThat(Files.isExecutable(program), "the program is not built: run mvn package or verify");
        ProcessBuilder command = new ProcessBuilder(program.toString()).redirectErrorStream(true);
        command.command().addAll(List.of(words.split(" ", -1)));
        command.environment().put("CLUSTERARIUM_OPTS", "-XX:+PrintCommandLineFlags --version");
        Process process = command.start();
        assertThat(process.inputReader().readAllAsString()).contains("-XX:+Use" + collector + "GC");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void installedProgramsHaveTheRuleOfTheBuild() throws IOException {
        assertThat(rule("app/src/dist/bin/clusterarium"))
                .isNotEmpty()
                .isEqualTo(rule("installer/src/main/linux/start"))
                .isEqualTo(rule("installer/src/main/macos/clusterarium"));
        assertThat(rule("app/src/dist/bin/clusterarium.bat"))
                .isNotEmpty()
                .isEqualTo(rule("installer/src/main/windows/clusterarium.cmd"));
    }

    private static List<String> rule(String launcher) throws IOException {
        return Files.readAllLines(Repository.root().resolve(launcher)).stream()
                .filter(line -> line.contains("work="))
                .toList();
    }
}
