package org.clusterarium.test.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The program and its installer on a Windows JVM under Wine. The checks are in {@code src-test/windows}. */
@Tag("nightly")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Wine needs Linux on x86-64")
class WindowsTest {
    private static final int TIMEOUT_MINUTES = 30;
    private static final int NOT_TRIED = 2;

    @Test
    void allChecksPassUnderWine(@TempDir Path folder) throws IOException, InterruptedException {
        Path log = folder.resolve("windows.log");
        ProcessBuilder script = new ProcessBuilder(
                        Repository.root().resolve("src-test/windows").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = script.start();
        if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
            process.destroy();
        }
        int exitCode = process.waitFor();

        Tools.needThat(exitCode != NOT_TRIED, Files.readString(log));
        assertThat(exitCode).as(Files.readString(log)).isZero();
    }
}
