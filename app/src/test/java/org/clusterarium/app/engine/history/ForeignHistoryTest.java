package org.clusterarium.app.engine.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.app.collector.CollectorServer;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.SshTunnelTest;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HistorySource;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.SshServer;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The history of a collector, directly and through SSH, and figures of a real Prometheus. */
class ForeignHistoryTest {
    private static final long MINUTE = 60_000_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long START = (Time.REAL.nowMicros() / HOUR - 6) * HOUR;
    private static final ClusterNode FIRST = node("a", "10.0.0.1");
    private static final ClusterNode SECOND = node("b", "10.0.0.2");
    private static final Incident INCIDENT = new Incident(
            START,
            OptionalLong.empty(),
            HealthState.OUTAGE,
            List.of(new IncidentFact.MasterFailed(START, FIRST.id())),
            Map.of());

    @TempDir
    private Path folder;

    private HistoryStore store;

    private static ClusterNode node(String digit, String host) {
        return new ClusterNode(
                new NodeId(digit.repeat(NodeId.LENGTH)),
                NodeAddress.of(host, 7000),
                "",
                Set.of(NodeFlag.MASTER),
                Optional.empty(),
                0,
                0,
                1,
                true,
                SlotSet.EMPTY,
                List.of());
    }

    @BeforeEach
    void record() throws IOException {
        store = new HistoryStore(folder.resolve("history.sqlite"), Clock.systemUTC());
        ClusterTopology topology = new ClusterTopology(Shape.CLUSTER, List.of(FIRST));
        store.put(
                "orders",
                new DeploymentSnapshot(START, topology, List.of(), Map.of(), ClusterHealth.UNKNOWN, ProbeReport.NONE));
        store.put("orders", INCIDENT);
        store.put("orders", SlotSample.of(START, slot -> 2));
        store.add("orders", START, Map.of(FIRST.id(), Map.of(Metric.MEMORY, 7L)));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private History from(String source, Tunnel tunnel, ClusterNode... nodes) {
        return new ForeignHistory(new HistorySource(source), tunnel, store, () -> List.of(nodes));
    }

    private CollectorServer collector() throws IOException {
        return collector(true);
    }

    private CollectorServer collector(boolean isShared) throws IOException {
        return new CollectorServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> "", store, isShared);
    }

    @Test
    void aHistoryThatIsNotSharedIsReadOnlyWhereItsOwnerIsRecognised() throws IOException {
        try (CollectorServer collector = collector(false)) {
            History history = from("http://127.0.0.1:" + collector.address().getPort(), Tunnel.NONE, FIRST);

            if (OS.LINUX.isCurrentOs()) {
                assertThat(history.deployments()).containsExactly("orders");
            } else {
                assertThatThrownBy(history::deployments).hasMessageContaining("--share-history");
            }
        }
    }

    @Test
    void aCollectorServesItsHistoryThroughSshUnderAnyName() throws Exception {

        try (CollectorServer collector = collector();
                SshServer ssh = SshServer.start(folder, "monitor")) {
            try (Tunnel tunnel = SshTunnelTest.tunnel(folder, "monitor")) {
                String server = "ssh://monitor:" + ssh.port();
                History history = from(server + "/" + collector.address().getPort(), tunnel, FIRST);

                assertThat(history.incidents("my name", 0, START + HOUR)).containsExactly(INCIDENT);
                assertThat(history.points("my name", FIRST.id(), Metric.MEMORY, START, START + HOUR))
                        .containsExactly(new Point(START, 7, 7));
                assertThat(history.changes("my name", 0, START + HOUR)).containsExactly(START);
                assertThat(history.slots("my name", 0, START + HOUR)).containsExactly(SlotSample.of(START, slot -> 2));
                assertThat(history.snapshotAt("my name", START))
                        .isPresent()
                        .isEqualTo(store.snapshotAt("orders", START));
                assertThatThrownBy(() -> from(server + "/1", tunnel, FIRST).deployments())
                        .hasMessageContaining("Start clusterarium watch there");
            }
        }
    }

    @Test
    void aCollectorRefusesWebPagesAndSaysWhatItDoesNotWatch() throws IOException {
        try (CollectorServer collector = collector();
                Socket page = new Socket(
                        InetAddress.getLoopbackAddress(), collector.address().getPort())) {
            page.getOutputStream()
                    .write("GET /history HTTP/1.0\r\nHost: example.org\r\n\r\n".getBytes(StandardCharsets.UTF_8));

            assertThat(page.getInputStream()).asString(StandardCharsets.UTF_8).startsWith("HTTP/1.1 403");
            History history = from("http://127.0.0.1:" + collector.address().getPort(), Tunnel.NONE, SECOND);
            assertThatThrownBy(() -> history.incidents("shop", 0, START)).hasMessageContaining("does not watch shop");
        }
    }

    @Test
    void figuresOfTheCollectorAndOfExportersAreReadFromPrometheus() throws Exception {
        int port = FreePorts.next(1);
        Process prometheus = prometheus(port);
        try {
            History history = from("http://127.0.0.1:" + port, Tunnel.NONE, FIRST, SECOND);
            long time = START + HOUR;

            assertThat(history.points("orders", Metric.MEMORY, time, time + MINUTE))
                    .isEqualTo(Map.of(
                            FIRST.id(),
                            List.of(new Point(time, 60, 60)),
                            SECOND.id(),
                            List.of(new Point(time, 120, 120))));
            assertThat(history.points("orders", Metric.PROCESSOR, time, time + MINUTE)
                            .values())
                    .containsExactly(
                            List.of(new Point(time, 100_000, 100_000)), List.of(new Point(time, 200_000, 200_000)));
            assertThat(history.points("orders", FIRST.id(), Metric.MEMORY, time - 100 * HOUR, time + HOUR)
                            .getLast())
                    .satisfies(hour -> assertThat(hour.average()).isBetween(90L, 91L))
                    .extracting(Point::timeMicros, Point::maximum)
                    .containsExactly(time, 120L);
            assertThat(history.incidents("orders", 0, time))
                    .as("from the local file")
                    .containsExactly(INCIDENT);
        } finally {
            prometheus.destroyForcibly().waitFor();
        }
    }

    /** Two hours of a collector, of an exporter beside its server, and of a server of another deployment on the same host. */
    private Process prometheus(int port) throws IOException, InterruptedException {
        TestServer.installed("promtool");
        String collector = "instance=\"watch:9479\",addr=\"10.0.0.1:7000\"";
        String exporter = "instance=\"10.0.0.2:9121\"";
        String stranger = "instance=\"10.0.0.2:9122\"";
        String text = series("redis_instance_info", collector + ",tcp_port=\"7000\"", 0)
                + series("redis_instance_info", exporter + ",tcp_port=\"7000\"", 0)
                + series("redis_instance_info", stranger + ",tcp_port=\"7001\"", 0)
                + series("redis_memory_used_bytes", collector, 1)
                + series("redis_memory_used_bytes", exporter, 2)
                + series("redis_memory_used_bytes", stranger, 3)
                + series("redis_cpu_seconds_total", collector, 6)
                + series("redis_cpu_user_seconds_total", exporter, 6)
                + series("redis_cpu_sys_seconds_total", exporter, 6);
        Files.writeString(folder.resolve("figures"), text + "# EOF\n");
        Files.writeString(folder.resolve("prometheus.yml"), "");
        assertThat(start("promtool", "tsdb", "create-blocks-from", "openmetrics", "figures", "data")
                        .waitFor())
                .isZero();
        Process prometheus = start(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=127.0.0.1:" + port);
        Await.until("Prometheus is ready", () -> {
            try {
                return Http.post("http://127.0.0.1:" + port + "/api/v1/labels", Map.of())
                        .contains("tcp_port");
            } catch (IOException notYet) {
                return false;
            }
        });
        return prometheus;
    }

    private Process start(String... command) throws IOException {
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(command[0] + ".log").toFile())
                .start();
    }

    private static String series(String name, String labels, int growthPerMinute) {
        return IntStream.rangeClosed(0, 120)
                .mapToObj(minute -> name + "{" + labels + "} " + minute * growthPerMinute + " "
                        + (START + minute * MINUTE) / 1_000_000 + "\n")
                .collect(Collectors.joining());
    }
}
