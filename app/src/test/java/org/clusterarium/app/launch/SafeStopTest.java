package org.clusterarium.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Signals reach a process of its own. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SafeStopTest {
    private static final int INTERRUPTED = 130;
    private static final int TERMINATED = 143;

    /** Work that never comes to a safe point; the argument is the timeout in milliseconds. */
    public static void main(String[] arguments) throws InterruptedException {
        Duration timeout = Duration.ofMillis(Long.parseLong(arguments[0]));
        try (SafeStop ignored = new SafeStop(() -> System.out.println("asked"), "run it again", timeout)) {
            System.out.println("working");
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    @Test
    void workWithoutASafePointIsInterruptedAfterAMoment() throws Exception {
        Process work = work(100);
        signal(work, "TERM");
        assertThat(work.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(work.exitValue()).isEqualTo(TERMINATED);
        assertThat(new String(work.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("clusterarium: run it again");
    }

    @Test
    void theSecondCtrlCEndsItAtOnce() throws Exception {
        Process work = work(TimeUnit.HOURS.toMillis(1));
        signal(work, "INT");
        assertThat(work.inputReader().readLine()).isEqualTo("asked");
        signal(work, "INT");
        assertThat(work.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(work.exitValue()).isEqualTo(INTERRUPTED);
    }

    private static Process work(long timeoutMillis) throws IOException {
        // shells let what they start in the background ignore Ctrl-C, and its children inherit that
        Process work = new ProcessBuilder(
                        "env",
                        "--default-signal=INT",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        "target/classes" + java.io.File.pathSeparator + "target/test-classes",
                        SafeStopTest.class.getName(),
                        Long.toString(timeoutMillis))
                .start();
        BufferedReader said = work.inputReader();
        assertThat(said.readLine()).isEqualTo("working");
        return work;
    }

    private static void signal(Process work, String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(work.pid()))
                .start()
                .waitFor();
    }
}
