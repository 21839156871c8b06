package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A restore keeps the keys and function libraries that it finds in the cluster. */
@Tag("slow")
class RestoreReplacesNothingTest {
    private static final String LIBRARY =
            "#!lua name=prices\nredis.register_function('tea', function() return '%s' end)";

    private final Path folder;
    private final String backup;
    private final Commands commands;

    RestoreReplacesNothingTest(@TempDir Path folder) {
        this.folder = folder;
        backup = folder.resolve("backup").toString();
        commands = new Commands(folder);
    }

    private void run(int status, String... words) {
        assertThat(commands.execute(
                        Stream.concat(Stream.of("cluster"), Stream.of(words)).toArray(String[]::new)))
                .as(commands.said())
                .isEqualTo(status);
    }

    private List<Path> journals() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".journal")).toList();
        }
    }

    /** As if the process had died before the end of its step. */
    private void interruptRestore() throws IOException {
        Path journal = journals().getFirst();
        Files.write(
                journal,
                Files.readAllLines(journal).stream()
                        .takeWhile(line -> !line.contains(" verified "))
                        .toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_7", "VALKEY_9"})
    void aResumedRestoreKeepsWhatClientsHaveWritten(TestServer version) throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(version, 1, 1)) {
            RedisProcess master = cluster.server(0);
            String seed = master.address().hostAndPort();
            master.ask("MSET", "{a}same", "1", "{a}changed", "old", "{a}unsent", "old");
            master.ask("RPUSH", "list", "old");
            master.ask("SET", "expiring", "old ".repeat(500), "EX", "9000");
            run(0, "backup", seed, backup, "--yes");
            Files.delete(journals().getFirst());
            master.ask("FLUSHALL");
            run(0, "restore", backup, seed, "--yes");

            interruptRestore();
            master.ask("DEL", "{a}unsent");
            run(0, "resume", seed, "--yes");
            assertThat(master.ask("GET", "{a}unsent")).isEqualTo("old");

            interruptRestore();
            master.ask("DEL", "{a}unsent");
            master.ask("SET", "{a}changed", "new");
            master.ask("LSET", "list", "0", "new");
            run(5, "resume", seed, "--yes");
            assertThat(commands.said()).contains("existed already (2) keep their value");
            assertThat(master.ask("GET", "{a}changed")).isEqualTo("new");
            assertThat(master.ask("LINDEX", "list", "0")).isEqualTo("new");
            assertThat(master.ask("GET", "{a}unsent")).isEqualTo("old");
        }
    }

    @Test
    void aLibraryWithOtherCodeIsRefusedBeforeAnythingChanges() {
        try (TestDeployment cluster = TestDeployment.cluster(1, 0)) {
            RedisProcess master = cluster.server(0);
            String seed = master.address().hostAndPort();
            master.ask("FUNCTION", "LOAD", LIBRARY.formatted("3 €"));
            master.ask("SET", "key", "1");
            run(0, "backup", seed, backup, "--yes");
            master.ask("FLUSHALL");
            master.ask("FUNCTION", "LOAD", "REPLACE", LIBRARY.formatted("free"));

            run(1, "restore", backup, seed, "--yes");

            assertThat(commands.err()).contains("function library prices with other code");
            assertThat(master.ask("FCALL", "tea", "0")).isEqualTo("free");
            assertThat(master.ask("INFO", "keyspace")).doesNotContain("db0");

            master.ask("FUNCTION", "LOAD", "REPLACE", LIBRARY.formatted("3 €"));
            run(0, "restore", backup, seed, "--yes");
        }
    }
}
