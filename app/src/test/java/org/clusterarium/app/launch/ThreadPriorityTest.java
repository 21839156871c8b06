package org.clusterarium.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Linux heeds the priorities of threads only if the virtual machine is told to. */
@EnabledOnOs(OS.LINUX)
class ThreadPriorityTest {
    /** Field 19 of proc(5), counted behind the name, which is the second. */
    private static final int NICE = 16;

    /** Prints how nice a thread of the least, one of the usual and one of the highest priority are. */
    public static void main(String[] arguments) throws InterruptedException {
        for (int priority : new int[] {Thread.MIN_PRIORITY, Thread.NORM_PRIORITY, Thread.MAX_PRIORITY}) {
            Thread.ofPlatform()
                    .priority(priority)
                    .start(() -> System.out.print(nice() + " "))
                    .join();
        }
    }

    private static String nice() {
        try {
            String stat = Files.readString(Path.of("/proc/thread-self/stat"));
            return stat.substring(stat.lastIndexOf(')') + 2).split(" ")[NICE];
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Test
    void lowPrioritiesYieldAndHighOnesDoNotPushAhead() throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@src/dist/conf/linux.options",
                        "-cp",
                        "target/test-classes",
                        ThreadPriorityTest.class.getName())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("10 0 0 ");
    }
}
