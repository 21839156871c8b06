package org.clusterarium.test.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The cache of classes that {@code make-cache} leaves beside the program: it is used if it fits, and does no harm if it does not. */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launch script of Windows uses no cache")
class StartCacheTest {
    private static final Path DIST = Repository.root().resolve("app/target/dist");
    private static final Path CACHE = Path.of("cache/cluster.aot");
    private static final int PART = 1_000_000;

    @TempDir
    Path copy;

    private record Outcome(int code, String output) {}

    @BeforeEach
    void isBuiltWithCache() {
        // a build without that profile leaves the cache of an earlier build, which is older than the libraries
        long cacheMillis = DIST.resolve(CACHE).toFile().lastModified();
        boolean isCurrent = cacheMillis > 0
                && Stream.of(Objects.requireNonNull(DIST.resolve("lib").toFile().listFiles()))
                        .allMatch(library -> library.lastModified() <= cacheMillis);
        Tools.needThat(isCurrent, "the program has no current cache: build it with -Prelease");
    }

    /** With this option the virtual machine refuses to start if it cannot use the cache. */
    @Test
    void theCacheOfTheBuildIsUsed() throws IOException, InterruptedException {
        Outcome outcome = run(DIST, "-XX:AOTMode=on");
        assertThat(outcome.code()).as(outcome.output()).isZero();
        assertThat(outcome.output()).startsWith("Usage: clusterarium cluster check");
    }

    @Test
    void aCacheThatIsMissingDamagedOrOfOtherFilesChangesNothing() throws IOException, InterruptedException {
        copyProgram();
        Outcome without = run(copy, "");
        assertThat(without.code()).as(without.output()).isZero();
        byte[] good = Files.readAllBytes(DIST.resolve(CACHE));
        byte[] overwritten = good.clone();
        Arrays.fill(overwritten, 0, PART, (byte) 7);
        Files.createDirectories(copy.resolve(CACHE).getParent());
        for (byte[] cache : new byte[][] {good, overwritten, Arrays.copyOf(good, PART), {}}) {
            Files.write(copy.resolve(CACHE), cache);
            assertThat(run(copy, "")).isEqualTo(without);
        }
    }

    /** Its libraries are copies, and so younger than those of the cache. */
    private void copyProgram() throws IOException {
        for (String folder : new String[] {"bin", "conf", "lib"}) {
            Files.createDirectory(copy.resolve(folder));
            try (Stream<Path> files = Files.list(DIST.resolve(folder))) {
                for (Path file : files.toList()) {
                    Path target = copy.resolve(folder).resolve(file.getFileName());
                    Files.copy(file, target);
                    assertThat(target.toFile().setExecutable(Files.isExecutable(file)))
                            .isTrue();
                }
            }
        }
    }

    private static Outcome run(Path program, String options) throws IOException, InterruptedException {
        ProcessBuilder command =
                new ProcessBuilder(program.resolve("bin/clusterarium").toString(), "cluster", "check", "--help");
        command.environment().put("CLUSTERARIUM_OPTS", options);
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output);
    }
}
