package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cluster replicate} for one of two masters that both have taken writes. */
@Tag("slow")
class SplitBrainRepairTest {
    private final RedisProcess kept = RedisProcess.start();
    private final RedisProcess other = RedisProcess.start();

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void write() {
        commands = new Commands(folder);
        kept.ask("SET", "only-kept", "1");
        other.ask("SET", "first-split", "1");
    }

    @AfterEach
    void stopServers() {
        kept.close();
        other.close();
    }

    @Test
    void eachRepairSavesTheOtherMasterToAFileOfItsOwn() throws IOException {
        assertThat(repair()).as(commands.said()).isZero();

        assertThat(other.ask("INFO", "replication")).contains("role:slave");
        assertThat(commands.out())
                .contains("saved first, in the folder " + saved().getFirst().getParent());

        other.ask("REPLICAOF", "NO", "ONE");
        other.ask("SET", "second-split", "1");
        assertThat(repair("--lose-writes")).as(commands.said()).isZero();

        assertThat(saved())
                .satisfiesExactly(
                        file -> assertThat(file)
                                .content(StandardCharsets.ISO_8859_1)
                                .contains("first-split"),
                        file -> assertThat(file)
                                .content(StandardCharsets.ISO_8859_1)
                                .contains("second-split"));
    }

    @Test
    void aMasterThatCannotBeSavedKeepsItsKeysAndBlocksNoLaterRepair() {
        other.ask("ACL", "SETUSER", "default", "-sync", "-psync");

        assertThat(repair()).as(commands.said()).isEqualTo(1);

        assertThat(other.ask("INFO", "replication")).contains("role:master");
        other.ask("ACL", "SETUSER", "default", "+sync", "+psync");
        assertThat(repair()).as(commands.said()).isZero();
    }

    private int repair(String... options) {
        String node = other.address().hostAndPort();
        Stream<String> words = Stream.of("cluster", "replicate", kept.address().hostAndPort(), node, node, "--yes");
        return commands.execute(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    private List<Path> saved() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".rdb"))
                    .sorted()
                    .toList();
        }
    }
}
