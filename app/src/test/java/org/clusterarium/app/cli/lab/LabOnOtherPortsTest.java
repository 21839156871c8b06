package org.clusterarium.app.cli.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.app.engine.monitor.poll.ClusterSession;
import org.clusterarium.app.engine.session.FreePorts;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.TakenPorts;
import org.clusterarium.model.check.Completeness;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.ReplicationTwin;
import org.clusterarium.simulator.twin.Twin;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Labs on a machine whose usual ports are in use. {@code src-test/one-address} runs these tests again with 127.0.0.1 as the only address. */
@Tag("slow")
class LabOnOtherPortsTest {
    @TempDir
    Path folder;

    /** Other tests use port 7000 at the same time, so the test takes a port of its own. */
    private static LabOptions withTakenPort(int masters, int replicas, int sentinels) {
        return new LabOptions(
                3, masters, replicas, org.clusterarium.testservers.FreePorts.next(10), 1_000, "redis-7.0", sentinels);
    }

    @Test
    void aHostIsCutOffAReplicaTakesOverAndTheRepairCountsTheLostWrites() throws Exception {
        LabOptions options = withTakenPort(3, 1, 0);
        AtomicInteger told = new AtomicInteger();
        try (var _ = new TakenPorts(options);
                LabSession lab = FreePorts.start("test", options, told::set)) {
            Await.until("the other port is told", () -> told.get() != 0);
            assertThat(told.get()).isEqualTo(lab.addresses().getFirst().port()).isNotEqualTo(options.basePort());
            ClusterSession cluster = lab.cluster();
            Await.until("the lab is whole", () -> Completeness.isWhole(cluster.latest()));
            assertThat(Twin.of(cluster.latest(), Map.of()).hosts())
                    .as("a simulation tells hosts apart by their addresses")
                    .extracting(Host::address)
                    .hasSize(3)
                    .doesNotHaveDuplicates();

            lab.inject(new Fault.Partition(List.of("host01")))
                    .toCompletableFuture()
                    .join();
            Await.until(
                    "a replica takes over",
                    () -> cluster.timeline().events(0, Long.MAX_VALUE).stream()
                            .anyMatch(TraceEvent.Promoted.class::isInstance));
            lab.inject(new Fault.HealAll()).toCompletableFuture().join();

            Await.until(
                    "the writes are checked",
                    () -> cluster.latest().probe().lost().isPresent());
            assertThat(cluster.latest().probe().lost().getAsLong()).isPositive();
        }
    }

    @Test
    void eachSentinelIsShownRecordedAndSimulatedOnItsOwnHost() throws Exception {
        try (LabSession lab = FreePorts.start("test", withTakenPort(1, 2, 3).onFreePorts(), port -> {})) {
            ClusterSession cluster = lab.cluster();
            Await.until(
                    "all Sentinels answer",
                    () -> Completeness.isWhole(cluster.latest())
                            && cluster.latest().sentinels().answering().size() == 3);
            Path file = folder.resolve("lab" + RecordingStore.SUFFIX);
            RecordingStore.save(cluster, file);

            assertThat(hostsOfSentinels(cluster.latest())).containsExactly("host01", "host02", "host03");
            assertThat(hostsOfSentinels(RecordingStore.load(file).snapshots().getLast()))
                    .containsExactly("host01", "host02", "host03");
            ReplicationTwin twin = ReplicationTwin.of(cluster.latest(), Map.of());
            assertThat(twin.sentinels())
                    .extracting(ReplicationTwin.Sentinel::host)
                    .containsExactly("host01", "host02", "host03");
            assertThat(twin.hosts()).extracting(Host::address).doesNotHaveDuplicates();
        }
    }

    private static List<String> hostsOfSentinels(DeploymentSnapshot snapshot) {
        return snapshot.sentinels().all().stream()
                .map(sentinel ->
                        snapshot.hostAt(sentinel.address()).orElseThrow().name())
                .toList();
    }

    @Test
    void labRunTakesOtherPortsAndSaysSo() throws Exception {
        Commands commands = new Commands(folder);
        try (var _ = new TakenPorts(LabOptions.DEFAULT)) {
            Thread run = Thread.ofPlatform().start(() -> commands.execute("lab", "run"));
            try {
                Await.until(commands::said, () -> commands.out().contains("Connect with"));
            } finally {
                run.interrupt();
                run.join();
            }
        }
        assertThat(commands.out()).startsWith("Ports from 7000 are in use. The lab uses ports from ");
    }
}
