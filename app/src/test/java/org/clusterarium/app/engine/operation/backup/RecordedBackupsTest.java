package org.clusterarium.app.engine.operation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.connect.DataSource.KeyWriter;
import org.clusterarium.app.engine.keys.KeyReading;
import org.clusterarium.app.engine.keys.ShardFile;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.keyspace.KeySource;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups with files that Redis 8.12 and Valkey 9.2 have written. */
class RecordedBackupsTest {
    private static final String REDIS = "redis-8.12.rdb";

    @TempDir
    private Path folder;

    private Path backup(String name) throws IOException {
        try (InputStream in = RecordedBackupsTest.class.getResourceAsStream("/rdb/" + name)) {
            return Files.write(folder.resolve("dump.rdb"), in.readAllBytes());
        }
    }

    @ParameterizedTest
    @CsvSource({"redis-8.12.rdb, 18, 17, 11, true", "valkey-9.2.lz4.rdb, 6, 81, 4, false"})
    void aFileIsVerifiedAndReportedAndNamesTheVersionThatItsKeysNeed(
            String name, long keys, int version, long newest, boolean hasMarks) throws IOException {
        Path file = backup(name);

        try (ShardFile source = new ShardFile(file)) {
            assertThat(BackupScan.readBack(source, name).outcome()).isEqualTo(Verification.Outcome.PASSED);
        }
        assertThat(BackupScan.of(folder).content().keys()).isEqualTo(keys);
        assertThat(BackupScan.of(folder).content().versions())
                .hasEntrySatisfying(version, some -> assertThat(some.count()).isEqualTo(newest));
        assertThat(BackupScan.hasBlessedKeys(folder)).isEqualTo(hasMarks);

        KeyReading reading = new KeyReading((source, bytes, size) -> {});
        reading.read(name, sink -> Files.copy(file, sink));
        assertThat(reading.result().sources()).containsExactly(new KeySource(name, Files.size(file), keys, ""));
    }

    /** Answers as Redis 8.12 does, and records the keys that get their mark. */
    private static final class Master implements KeyWriter {
        private static final Pattern COMMAND =
                Pattern.compile("\r\n(RESTORE-ASKING|MSETNX|DUMP|BLESS\r\n\\$3\r\nSET)\r\n\\$\\d+\r\n(.+)");

        private final NodeReply toBless;
        private final Queue<NodeReply> replies = new ArrayDeque<>();
        private final List<String> blessed = new ArrayList<>();

        Master(NodeReply toBless) {
            this.toBless = toBless;
        }

        @Override
        public void write(CommandBuffer commands) throws IOException {
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            commands.sendTo(sent);
            COMMAND.matcher(sent.toString(StandardCharsets.ISO_8859_1))
                    .results()
                    .forEach(command -> replies.add(
                            switch (command.group(1)) {
                                case "RESTORE-ASKING" -> NodeReply.Text.of("OK");
                                case "MSETNX" -> new NodeReply.Int(1);
                                case "DUMP" -> new NodeReply.Nil();
                                default -> {
                                    blessed.add(command.group(2));
                                    yield toBless;
                                }
                            }));
        }

        @Override
        public NodeReply reply() {
            return replies.remove();
        }

        @Override
        public void close() {}
    }

    private MasterPipeline restore(Master master, boolean expectsKeys) throws IOException {
        MasterPipeline pipeline = new MasterPipeline(master, new AtomicLong());
        BackupFiles.Shard shard = new BackupFiles.Shard(backup(REDIS), SlotSet.ALL);
        new ShardUpload(
                        shard,
                        SlotSet.ALL.toBits(),
                        false,
                        true,
                        expectsKeys,
                        Collections.nCopies(HashSlot.COUNT, pipeline),
                        () -> false)
                .run();
        assertThat(pipeline.awaitFinished(30_000)).isTrue();
        return pipeline;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreSetsTheMarksAndFailsIfItCannot(boolean expectsKeys) throws IOException {
        Master master = new Master(new NodeReply.Int(1));
        assertThat(restore(master, expectsKeys).failure()).isEmpty();
        assertThat(master.blessed).containsExactlyInAnyOrder("blessed:text", "blessed:list");
        assertThat(master.replies).isEmpty();

        assertThat(restore(new Master(new NodeReply.Error("ERR unknown command 'BLESS'")), expectsKeys)
                        .failure())
                .isPresent();
    }

    @Test
    void aBlessedKeyThatExpiresOnItsWayIsNoFailure() throws IOException {
        assertThat(restore(new Master(new NodeReply.Error("ERR no such key")), false)
                        .failure())
                .isEmpty();
    }
}
