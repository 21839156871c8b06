package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.poll.ClusterSession;
import org.clusterarium.app.engine.storage.RecordingStore;
import org.clusterarium.model.check.Completeness;
import org.clusterarium.model.check.SentinelCheck;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LabSessionTest {
    private static final LabOptions QUICK = new LabOptions(3, 3, 1, 0, 1_000);

    @TempDir
    Path folder;

    @Test
    void aKilledHostIsReplacedHealedCheckedAndRecorded() throws LabStartException, IOException {
        List<NodeAddress> addresses;
        try (LabSession lab = LabSession.start("test", QUICK)) {
            addresses = lab.addresses();
            ClusterSession cluster = lab.cluster();
            assertThat(cluster.mode()).isEqualTo(ConnectionMode.LAB);
            Await.until(
                    "the lab is whole and written to",
                    () -> Completeness.isWhole(cluster.latest())
                            && cluster.latest().probe().acknowledged() > 100);
            Await.until("keys are counted slot by slot while somebody looks", () -> {
                SlotReadings keys = cluster.slotGauge().orElseThrow().poll(Measure.KEYS);
                return keys.known() > 500 && keys.sum(SlotSet.ALL) > 0;
            });
            Await.until(
                    "every node tells its two bus links with each other one",
                    () -> cluster.latest().links().size() == 6
                            && cluster.latest().links().values().stream().allMatch(links -> links.size() == 10));
            lab.inject(new Fault.KillHost("host02")).toCompletableFuture().join();
            Await.until(
                    "the host is seen dead",
                    () -> host(cluster.latest(), "host02").state() == ProcessState.KILLED);
            Await.until(
                    "its master was replaced",
                    () -> cluster.timeline().events(0, Long.MAX_VALUE).stream()
                            .anyMatch(TraceEvent.Promoted.class::isInstance));
            assertThatThrownBy(() -> lab.inject(new Fault.KillHost("host02"))
                            .toCompletableFuture()
                            .join())
                    .isInstanceOf(CompletionException.class)
                    .hasMessageContaining("dead already");
            lab.inject(new Fault.BootHost("host02")).toCompletableFuture().join();
            Await.until(
                    "the writes were checked",
                    () -> cluster.latest().probe().lost().isPresent());
            assertThat(cluster.latest().probe().outages()).isNotEmpty();
            assertRecordingIsReadAgain(cluster);
        }
        for (NodeAddress address : addresses) {
            try (ServerSocket free = new ServerSocket(address.port(), 1, InetAddress.getByName(address.host()))) {
                assertThat(free.isBound()).isTrue();
            }
        }
    }

    @Test
    void aDeadSentinelStaysInItsLabWhenTheOthersForgetIt() throws LabStartException {
        try (LabSession lab = LabSession.start("watched", new LabOptions(3, 1, 2, 0, 1_000, "redis-7.0", 3));
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            ClusterSession cluster = lab.cluster();
            Await.until(
                    "each Sentinel knows both others", () -> peerCounts(cluster).equals(List.of(2, 2, 2)));
            lab.inject(new Fault.KillHost("host03")).toCompletableFuture().join();
            Await.until("one is silent", () -> peerCounts(cluster).size() == 2);

            cluster.latest().sentinels().all().stream()
                    .filter(one -> one.answers())
                    .forEach(one -> gateway.ask(one.address(), NodeCommand.of("SENTINEL", "RESET", "*")));

            Await.until(
                    "the others know only each other", () -> peerCounts(cluster).equals(List.of(1, 1)));
            assertThat(cluster.latest().sentinels().all()).hasSize(3);
        }
    }

    private static List<Integer> peerCounts(ClusterSession cluster) {
        return cluster.latest().sentinels().all().stream()
                .filter(one -> one.answers())
                .flatMap(one -> one.masters().stream())
                .map(master -> master.sentinels().size())
                .toList();
    }

    /** One master, two replicas, three Sentinels: the master's host dies, a replica takes over, and the old master returns as a replica. */
    @Test
    void sentinelsReplaceAKilledMasterAndAgree() throws LabStartException, IOException {
        LabOptions options = new LabOptions(3, 1, 2, 0, 1_000, "redis-7.0", 3);
        try (LabSession lab = LabSession.start("watched", options)) {
            ClusterSession cluster = lab.cluster();
            Await.until(
                    "the master is written to, and all Sentinels would replace it",
                    () -> Completeness.isWhole(cluster.latest())
                            && cluster.latest().probe().acknowledged() > 100
                            && hindrance(cluster) == FailoverOutlook.Obstacle.NONE);
            // a Sentinel that has just heard of another one is not connected with it yet
            Await.until(
                    "all Sentinels are well",
                    () -> SentinelCheck.check(cluster.latest().sentinels(), Optional.empty())
                            .isEmpty());

            lab.inject(new Fault.KillHost("host01")).toCompletableFuture().join();
            Await.until(
                    "the Sentinels name another master",
                    () -> said(cluster).contains("+switch-master")
                            && cluster.latest().topology().masters().stream()
                                    .anyMatch(master -> cluster.latest()
                                            .nodes()
                                            .get(master.id())
                                            .reachable()));
            lab.inject(new Fault.BootHost("host01")).toCompletableFuture().join();
            Await.until(
                    "the old master follows the new one, and the writes were checked",
                    () -> cluster.latest().probe().lost().isPresent()
                            && cluster.latest().topology().masters().size() == 1);
            assertThat(said(cluster)).contains("+sdown", "+odown", "+elected-leader", "+promoted-slave");
            Path file = folder.resolve("watched" + RecordingStore.SUFFIX);
            RecordingStore.save(cluster, file);
            assertThat(RecordingStore.load(file)
                            .snapshots()
                            .getLast()
                            .sentinels()
                            .masterNames())
                    .containsExactly("mymaster");
        }
    }

    private static FailoverOutlook.Obstacle hindrance(ClusterSession cluster) {
        return FailoverOutlook.of(cluster.latest().sentinels(), "mymaster").hindrance();
    }

    private static Set<String> said(ClusterSession cluster) {
        return cluster.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(TraceEvent.SentinelPublished.class::isInstance)
                .map(event -> ((TraceEvent.SentinelPublished) event).event())
                .collect(Collectors.toSet());
    }

    @Test
    void aFileThatIsNoRecordingIsNamedWithTheReason() throws IOException {
        Path file = Files.writeString(folder.resolve("broken" + RecordingStore.SUFFIX), "not a recording\n");
        assertThatThrownBy(() -> RecordingStore.load(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("line 1");
        assertThatThrownBy(() -> RecordingStore.load(folder.resolve("missing")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("missing cannot be read");
    }

    private void assertRecordingIsReadAgain(ClusterSession cluster) throws IOException {
        Path file = folder.resolve("failover" + RecordingStore.SUFFIX);
        RecordingStore.save(cluster, file);
        Recording read = RecordingStore.load(file);
        assertThat(read.deployment()).isEqualTo("test");
        assertThat(read.events()).anyMatch(TraceEvent.Promoted.class::isInstance);
        assertThat(read.traffic()).isNotEmpty();
        assertThat(read.snapshots()).isNotEmpty();
    }

    private static HostStatus host(DeploymentSnapshot snapshot, String name) {
        return snapshot.hosts().stream()
                .filter(status -> status.host().name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
