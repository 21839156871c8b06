package org.clusterarium.app.engine.monitor.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clock of the poller runs ahead, so that the deployment has been calm for long enough. */
class HeartbeatTest {
    private static final long SECOND = 1_000_000;
    private static final PollRhythm QUICK =
            new PollRhythm(Duration.ofMillis(20), Duration.ofMillis(20), Duration.ofMillis(20), Duration.ofSeconds(20));

    private final AtomicLong clock = new AtomicLong(SECOND);
    private final List<DeploymentSnapshot> polls = new CopyOnWriteArrayList<>();

    @Test
    void heartbeatsReplacePollsAndStillReportWhenAServerStopped() {
        whileOnlyHeartbeatsAreSent(cluster -> {
            long alive = clock.get();
            cluster.server(1).kill();

            Await.until("the death is seen", () -> !silent().isEmpty());
            assertThat(silent())
                    .singleElement()
                    .extracting(NodeStatus::asOfMicros)
                    .isEqualTo(alive);
        });
    }

    /** The clock stands still, so no poll is due: only a heartbeat can cause one. */
    @ParameterizedTest
    @CsvSource({"maxmemory, 1, MEMORY", "min-replicas-to-write, 1, REPLICAS"})
    void aHeartbeatNoticesThatAMasterRefusesWrites(String setting, String value, WriteObstacle expected) {
        whileOnlyHeartbeatsAreSent(cluster -> {
            cluster.send(1, "CONFIG", "SET", setting, value);
            Await.until("the refusal is seen", () -> isSeen(expected));

            cluster.send(1, "CONFIG", "SET", setting, "0");
            Await.until("its end is seen", () -> !isSeen(expected));
        });
    }

    private boolean isSeen(WriteObstacle obstacle) {
        return polls.getLast().nodes().values().stream()
                .anyMatch(node -> node.obstacles().contains(obstacle));
    }

    private void whileOnlyHeartbeatsAreSent(Consumer<TestDeployment> test) {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0, "--cluster-node-timeout", "60000");
                ServerGateway gateway = new ServerGateway(
                        ConnectionMode.OBSERVE,
                        SecretSupplier.NONE,
                        GatewayLimits.DEFAULT.withCommandTimeout(QUICK.timeout()));
                TopologyPoller poller = new TopologyPoller(
                        gateway,
                        PollPlan.of(cluster.addresses(), QUICK),
                        Time.realWith(clock::get),
                        () -> Surroundings.REMOTE,
                        polls::add)) {
            poller.hideWhile(() -> true);
            poller.start();
            Await.until("twenty heartbeats pass without a poll", () -> {
                int before = polls.size();
                clock.addAndGet(4 * SECOND);
                awaitHeartbeats(cluster, 20);
                return polls.size() == before;
            });
            test.accept(cluster);
        }
    }

    private List<NodeStatus> silent() {
        return polls.getLast().nodes().values().stream()
                .filter(node -> !node.reachable())
                .toList();
    }

    private static void awaitHeartbeats(TestDeployment cluster, int count) {
        long wanted = questions(cluster) + count;
        Await.until("the server is asked", () -> questions(cluster) >= wanted);
    }

    private static long questions(TestDeployment cluster) {
        Matcher calls = Pattern.compile("cmdstat_cluster\\|info:calls=(\\d+)")
                .matcher(cluster.send(1, "INFO", "commandstats").text().orElse(""));
        return calls.find() ? Long.parseLong(calls.group(1)) : 0;
    }

    @Test
    void aHeartbeatNoticesAClientThatWaitsForTheEndOfAPause() {
        whileOnlyHeartbeatsAreSent(cluster -> {
            cluster.send(0, "CLIENT", "PAUSE", "600000", "WRITE");
            NodeAddress master = cluster.server(0).address();
            try (Socket client = new Socket(master.host(), master.port())) {
                client.getOutputStream().write("SET b lamp\r\n".getBytes(StandardCharsets.US_ASCII));

                Await.until("the client is seen", () -> isSeen(WriteObstacle.CLIENTS_WAIT));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
