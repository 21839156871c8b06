package org.clusterarium.app.engine.operation.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.app.engine.connect.DataSource;
import org.clusterarium.app.engine.connect.DataSource.KeyWriter;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores that are disturbed in the middle; in the end every key is there once. */
@Tag("slow")
class DataRestoreTest {
    private static final int KEYS = 30_000;
    private static final int MASTERS = 3;
    private static final int VALUE_BYTES = 100;
    private static final int DISTURBED_WRITE = 5;

    @TempDir
    private Path folder;

    private final ServerGateway admin =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);
    private PlanStep.RestoreData step;

    @BeforeEach
    void saveKeys() throws IOException {
        Path file = folder.resolve("dump.rdb");
        try (RedisProcess source = RedisProcess.start("--enable-debug-command", "yes");
                OutputStream sink = Files.newOutputStream(file)) {
            admin.ask(source.address(), NodeCommand.of("DEBUG", "POPULATE", "" + KEYS, "key", "" + VALUE_BYTES));
            admin.download(source.address(), sink);
        }
        String fingerprint = BackupScan.of(folder).content().fingerprint();
        step = new PlanStep.RestoreData(folder.toString(), KEYS, false, Optional.of(fingerprint));
    }

    @Test
    void aLaterBackupInTheSameFolderIsNotRestoredInPlaceOfThePlannedOne() throws IOException {
        try (TestDeployment target = TestDeployment.cluster(MASTERS, 0)) {
            NodeAddress first = target.addresses().getFirst();
            try (OutputStream sink = Files.newOutputStream(folder.resolve("dump.rdb"))) {
                admin.download(first, sink);
            }

            assertThatThrownBy(() -> restore(target, admin)).hasMessageContaining("holds another backup now");
        }
    }

    @AfterEach
    void close() {
        admin.close();
    }

    /** What happens once, in the middle of the keys. */
    private interface Harm {
        void to(NodeAddress node, KeyWriter writer);
    }

    /** The ways to the servers, on which something happens. */
    private DataSource disturbed(Harm harm) {
        AtomicInteger writes = new AtomicInteger();
        return new DataSource() {
            @Override
            public long download(NodeAddress node, OutputStream sink) {
                throw new UnsupportedOperationException();
            }

            @Override
            public KeyWriter writer(NodeAddress node) throws IOException {
                KeyWriter real = admin.writer(node);
                return new KeyWriter() {
                    @Override
                    public void write(CommandBuffer commands) throws IOException {
                        real.write(commands);
                        if (writes.incrementAndGet() == DISTURBED_WRITE) {
                            harm.to(node, real);
                        }
                    }

                    @Override
                    public NodeReply reply() throws IOException {
                        return real.reply();
                    }

                    @Override
                    public void close() {
                        real.close();
                    }
                };
            }
        };
    }

    private boolean restore(TestDeployment cluster, DataSource data) throws IOException {
        TargetCluster target = new TargetCluster(admin, cluster.addresses());
        return new DataRestore(target, data, step, () -> {}).run();
    }

    /** @param first the server that has the first slots now */
    private void assertWhole(TestDeployment cluster, int first) {
        int[] counts = new int[MASTERS];
        for (int i = 0; i < KEYS; i++) {
            String key = "key:" + i;
            int slot = HashSlot.of(key.getBytes(StandardCharsets.US_ASCII));
            int master = Math.min(MASTERS - 1, slot / (HashSlot.COUNT / MASTERS));
            counts[master]++;
            String value = "value:" + i;
            assertThat(cluster.send(master == 0 ? first : master, "GET", key))
                    .as(key)
                    .isEqualTo(NodeReply.Text.of(value + "\0".repeat(VALUE_BYTES - value.length())));
        }
        for (int master = 0; master < MASTERS; master++) {
            assertThat(cluster.send(master == 0 ? first : master, "DBSIZE"))
                    .isEqualTo(new NodeReply.Int(counts[master]));
        }
    }

    @Test
    void aConnectionThatWasCutIsOpenedAgain() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(MASTERS, 0)) {
            assertThat(restore(cluster, disturbed((node, writer) -> writer.close())))
                    .isTrue();
            assertWhole(cluster, 0);
        }
    }

    @Test
    void theSuccessorOfAMasterGetsAllKeysAgain() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(MASTERS, MASTERS)) {
            NodeAddress first = cluster.server(0).address();
            AtomicInteger killed = new AtomicInteger();
            DataSource data = disturbed((node, writer) -> {
                cluster.server(0).kill();
                killed.incrementAndGet();
            });
            assertThat(restore(cluster, data)).isTrue();
            assertThat(killed).hasValue(1);
            assertThat(admin.ask(first, NodeCommand.of("PING")).answered()).isFalse();
            assertWhole(cluster, MASTERS);
        }
    }

    @Test
    void aStoppedRestoreCanBeRepeated() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(MASTERS, 0)) {
            List<DataRestore> running = new ArrayList<>();
            DataSource data = disturbed((node, writer) -> running.getFirst().stop());
            running.add(new DataRestore(new TargetCluster(admin, cluster.addresses()), data, step, () -> {}));
            assertThat(running.getFirst().run()).isFalse();

            assertThat(restore(cluster, admin)).isTrue();
            assertWhole(cluster, 0);
        }
    }
}
