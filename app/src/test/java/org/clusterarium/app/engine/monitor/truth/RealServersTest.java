package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays the scripts of {@link NoFalseStatementTest} on real servers, with a writer as the truth. Each takes about a minute. {@code -Dtruth.first} and
 * {@code -Dtruth.plans} choose others; the seed decides the version.
 */
@Tag("nightly")
class RealServersTest {
    private static final long FIRST_SEED = Long.getLong("truth.first", 0);
    private static final int PLANS = Integer.getInteger("truth.plans", 30);
    private static final List<TestServer> VERSIONS =
            List.of(TestServer.REDIS_6_2, TestServer.REDIS_8_8, TestServer.VALKEY_9);

    @TempDir
    static Path outputFolder;

    private static @Nullable Process player;

    /** The versions take turns, so that each gets as many plans. */
    static LongStream seeds() {
        int versions = VERSIONS.size();
        return IntStream.range(0, PLANS)
                .mapToLong(plan -> LongStream.iterate(FIRST_SEED + plan % versions, seed -> seed + versions)
                        .filter(seed -> RealPlay.canPlay(World.draw(seed)))
                        .skip(plan / versions)
                        .findFirst()
                        .orElseThrow());
    }

    /** After a failure, the folder keeps the logs of the servers. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theMonitorSaysNothingFalse(long seed, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException {
        TestServer version = VERSIONS.get((int) (seed % VERSIONS.size()));
        // skips the test here if the version is missing
        version.server();
        Process running = player != null && player.isAlive() ? player : startPlayer();
        player = running;
        running.outputWriter()
                .append(seed + " " + version + " " + folder + "\n")
                .flush();
        Path report = folder.resolve(RealPlay.REPORT);
        try {
            Await.until("the play has ended", 300, () -> Files.exists(report) || !running.isAlive());
        } finally {
            if (!Files.exists(report)) {
                endPlayer();
            }
        }

        assertThat(report).as(Files.readString(outputFolder.resolve("output"))).exists();
        assertThat(Files.readString(report)).as("the report in %s", folder).doesNotContain(RealChecks.FALSE);
    }

    /** One process plays all scripts, because the start of a monitor costs more than a play. */
    private static Process startPlayer() throws IOException {
        List<String> command = new ArrayList<>(RealNetwork.launcher());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx768m", "--enable-native-access=ALL-UNNAMED"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), RealPlay.class.getName()));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(outputFolder.resolve("output").toFile())
                .start();
    }

    @AfterAll
    static void endPlayer() {
        if (player != null) {
            player.descendants().forEach(ProcessHandle::destroyForcibly);
            player.destroyForcibly().onExit().join();
        }
    }
}
