package org.clusterarium.app.engine.operation.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.DataSource;
import org.clusterarium.embeddednode.data.rdb.Crc64;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFilesTest {
    private static final NodeId FORMER = new NodeId("a".repeat(40));
    private static final NodeId HEIR = new NodeId("b".repeat(40));
    private static final ClusterTopology CLUSTER = ClusterNodesParser.parse("""
            %s 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-16383
            %s 127.0.0.1:7001@17001 slave %s 0 0 1 connected
            """.formatted(FORMER, HEIR, FORMER));

    @TempDir
    private Path folder;

    private void save(NodeId master, int port) throws IOException {
        save(master, port, image("REDIS0009", 0));
    }

    private Verification save(NodeId master, int port, byte[] image) throws IOException {
        DataSource data = (node, sink) -> {
            sink.write(image);
            return image.length;
        };
        NodeAddress address = NodeAddress.of("127.0.0.1", port);
        return new BackupFiles(folder).save(data, address, address, master);
    }

    /** A file with one key, whose value is a string under this type byte. */
    private static byte[] image(String magic, int type) {
        ByteBuffer image = ByteBuffer.allocate(23).order(ByteOrder.LITTLE_ENDIAN);
        image.put(magic.getBytes(StandardCharsets.US_ASCII)).put(new byte[] {(byte) type, 1, 'k', 1, 'v', -1});
        return image.putLong(Crc64.of(image.array(), 0, image.position())).array();
    }

    @Test
    void aSoundFileWithAnUnknownTypeIsKeptButNotVerifiedAndNeverCalledDamaged() throws IOException {
        assertThat(save(FORMER, 7000, image("REDIS0018", 0)).outcome()).isEqualTo(Verification.Outcome.PASSED);
        byte[] withoutChecksum = image("REDIS0018", 36);
        ByteBuffer.wrap(withoutChecksum).putLong(15, 0);

        for (byte[] image :
                List.of(image("REDIS0018", 36), image("REDIS0014", 40), image("VALKEY081", 28), withoutChecksum)) {
            Verification result = save(FORMER, 7000, image);
            new BackupFiles(folder).save(CLUSTER);

            assertThat(result.outcome()).isEqualTo(Verification.Outcome.UNVERIFIED);
            assertThat(result.what().text()).contains("newer than this program", "can load it");
            assertThatThrownBy(() -> BackupScan.of(folder))
                    .hasMessageContaining("newer than this program")
                    .hasMessageNotContaining("damaged");
        }
    }

    @Test
    void aDamagedDownloadFailsAndLeavesTheEarlierBackup() throws IOException {
        save(FORMER, 7000);
        new BackupFiles(folder).save(CLUSTER);
        byte[] image = image("REDIS0014", 0);
        image[9] = 29;

        assertThatThrownBy(() -> save(FORMER, 7000, image)).hasMessageContaining("is damaged");

        assertThat(BackupScan.of(folder).content().keys()).isOne();
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    /** Time passes between two backups. */
    private void growOld() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                FileTime made = Files.getLastModifiedTime(file);
                Files.setLastModifiedTime(file, FileTime.from(made.toInstant().minus(Duration.ofDays(1))));
            }
        }
    }

    @Test
    void dataOfAFormerMasterGoWithTheBackupThatTheyBelongTo() throws IOException {
        save(FORMER, 7000);
        new BackupFiles(folder).save(CLUSTER);
        Path others = Files.createFile(folder.resolve("redis-node-127.0.0.1-7000-" + "c".repeat(40) + ".rdb"));
        growOld();

        save(HEIR, 7001);
        assertThat(names()).as("until the new one is whole").hasSize(4);
        assertThat(new BackupFiles(folder).shards().getFirst().file().toString())
                .as("the earlier backup")
                .contains(FORMER.value());
        new BackupFiles(folder).save(CLUSTER);

        assertThat(names())
                .containsExactly(
                        "nodes.json", others.getFileName().toString(), "redis-node-127.0.0.1-7001-" + HEIR + ".rdb");
    }

    @Test
    void aFinishedBackupDeletesThePartialFileOfAKilledProcess() throws IOException {
        Files.createFile(folder.resolve("redis-node-127.0.0.1-7000-" + FORMER + ".rdb.part"));

        save(HEIR, 7001);
        new BackupFiles(folder).save(CLUSTER);

        assertThat(names()).containsExactly("nodes.json", "redis-node-127.0.0.1-7001-" + HEIR + ".rdb");
    }

    @Test
    void oneFileIsACompleteBackupOnlyOutsideAClusterOrUnderAnotherName() throws IOException {
        save(FORMER, 7000);
        assertThatThrownBy(() -> new BackupFiles(folder).shards())
                .as("the first of several shards")
                .hasMessageContaining("never finished");

        Files.delete(folder.resolve("redis-node-127.0.0.1-7000-" + FORMER + ".rdb"));
        save(AddressId.of(NodeAddress.of("127.0.0.1", 7000)), 7000);
        assertThat(new BackupFiles(folder).shards()).hasSize(1);
    }

    /** After a crash the last step is carried out again. */
    @Test
    void aDescriptionThatIsWrittenTwiceKeepsTheData() throws IOException {
        save(FORMER, 7000);
        new BackupFiles(folder).save(CLUSTER);
        new BackupFiles(folder).save(CLUSTER);

        assertThat(names()).hasSize(2);
        assertThat(new BackupFiles(folder).shards()).hasSize(1);
    }

    @Test
    void aFileOfTheSameNameThatIsNoBackupIsReplaced() throws IOException {
        Files.writeString(folder.resolve("nodes.json"), "{ not JSON");
        save(FORMER, 7000);
        new BackupFiles(folder).save(CLUSTER);

        assertThat(folder.resolve("nodes.json")).content().contains(FORMER.value());
        assertThat(names()).hasSize(2);
    }

    @Test
    void anEarlierBackupIsSetAsideUnderANameOfItsOwn(@TempDir Path state) throws IOException {
        Path backups = state.resolve("backups");
        for (String data : List.of("first", "second")) {
            Files.writeString(Files.createDirectories(backups).resolve("dump.rdb"), data);
            Files.setLastModifiedTime(backups, FileTime.fromMillis(0));
            new BackupFiles(backups).setAside();
        }
        new BackupFiles(backups).setAside();

        assertThat(backups).doesNotExist();
        try (Stream<Path> kept = Files.list(state)) {
            assertThat(kept.map(one -> Files.exists(one.resolve("dump.rdb")))).containsExactly(true, true);
        }
    }

    @Test
    void anUnfinishedBackupLeavesTheEarlierOneWhole() throws IOException {
        BackupFiles files = new BackupFiles(folder);
        save(FORMER, 7000);
        files.save(CLUSTER);

        save(FORMER, 7000, image("REDIS0010", 0));

        assertThat(files.shards().getFirst().file()).hasBinaryContent(image("REDIS0009", 0));
        files.discardStaged();
        assertThat(names()).hasSize(2);
    }

    @Test
    void aBackupThatFailsWhileItReplacesTheEarlierOneKeepsItsFiles() throws IOException {
        BackupFiles files = new BackupFiles(folder);
        save(FORMER, 7000);
        files.save(CLUSTER);
        Path earlier = files.shards().getFirst().file();
        save(FORMER, 7000, image("REDIS0010", 0));
        // no file can take the place of a folder with content
        Files.delete(earlier);
        Files.createDirectories(earlier.resolve("content"));
        assertThatThrownBy(() -> files.save(CLUSTER)).isInstanceOf(IOException.class);

        files.discardStaged();

        assertThat(folder.resolve(earlier.getFileName() + ".new")).hasBinaryContent(image("REDIS0010", 0));
    }

    @Test
    void theAttributesThatMacOsPutsBesideAFileAreNoData() throws IOException {
        Path data = Files.write(folder.resolve("dump.rdb"), image("REDIS0009", 0));
        Files.createFile(folder.resolve("._dump.rdb"));

        assertThat(new BackupFiles(folder).shards())
                .extracting(BackupFiles.Shard::file)
                .containsExactly(data);
    }
}
