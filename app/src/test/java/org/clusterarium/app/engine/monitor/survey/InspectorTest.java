package org.clusterarium.app.engine.monitor.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class InspectorTest {
    private static final int KEYS = 400;
    private static final int BYTES = 2_000;

    @Test
    void keysAndBytesOfSlotsConfigurationAndEpochsAreFound() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1);
                ServerGateway gateway = observer()) {
            long expected = 0;
            for (int i = 0; i < KEYS; i++) {
                for (int server = 0; server < 3; server++) {
                    boolean ours = cluster.send(server, "SET", "key" + i, "x".repeat(BYTES))
                            .equals(NodeReply.Text.of("OK"));
                    expected += ours ? 1 : 0;
                }
            }
            cluster.send(1, "CONFIG", "SET", "maxmemory", "100mb");
            ClusterSurvey survey = look(gateway, cluster.addresses(), Set.of(Measure.KEYS, Measure.BYTES));

            SlotLoad keys = survey.picture().figures().keys().orElseThrow();
            assertThat(keys.total()).isEqualTo(expected).isEqualTo(KEYS);
            long bytes = survey.picture().figures().bytes().orElseThrow().total();
            assertThat((double) bytes / KEYS).isBetween((double) BYTES, BYTES * 1.5);
            assertThat(survey.picture().figures().traffic()).isEmpty();
            NodeId second = id(cluster, 1);
            assertThat(survey.picture().factsOf(second).maxMemoryBytes()).isEqualTo(100L << 20);
            assertThat(survey.observation().currentEpochs()).hasSize(4);
            assertThat(survey.troubles()).isEmpty();
            assertThat(HealthCheck.check(survey.observation()))
                    .filteredOn(ConfigurationFinding.ConfigurationDiffers.class::isInstance)
                    .singleElement()
                    .extracting(finding -> ((ConfigurationFinding.ConfigurationDiffers) finding).parameter())
                    .isEqualTo("maxmemory");
            assertThat(look(gateway, cluster.addresses(), Set.of(Measure.SLOTS))
                            .picture()
                            .figures()
                            .keys())
                    .isEmpty();
        }
    }

    @Test
    void oneBigKeyAmongThousandsOfSmallOnesIsNotMissed() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                ServerGateway gateway = observer()) {
            for (int i = 0; i < 4_000; i++) {
                for (int server = 0; server < 3; server++) {
                    cluster.send(server, "SET", "key" + i, i == 1_234 ? "x".repeat(3_000_000) : "small");
                }
            }
            assertThat(look(gateway, cluster.addresses(), Set.of(Measure.BYTES))
                            .picture()
                            .figures()
                            .bytes()
                            .orElseThrow()
                            .total())
                    .isBetween(3_000_000L, 4_500_000L);
        }
    }

    @Test
    void keysOfOpenAndUnownedSlotsAndSilentNodesAreFound() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-require-full-coverage", "no");
                ServerGateway gateway = observer()) {
            int slot = (int) ((NodeReply.Int) cluster.send(0, "CLUSTER", "KEYSLOT", "{3560}a")).value();
            int owner = slot < 5461 ? 0 : slot < 10922 ? 1 : 2;
            cluster.send(owner, "SET", "{3560}a", "1");
            cluster.send(owner, "SET", "{3560}b", "2");
            int other = (owner + 1) % 3;
            cluster.send(
                    owner,
                    "CLUSTER",
                    "SETSLOT",
                    "" + slot,
                    "MIGRATING",
                    id(cluster, other).value());
            cluster.send(
                    other,
                    "CLUSTER",
                    "SETSLOT",
                    "" + slot,
                    "IMPORTING",
                    id(cluster, owner).value());
            ClusterSurvey open = look(gateway, cluster.addresses(), Set.of());
            assertThat(open.holdings().keys(slot, id(cluster, owner))).isEqualTo(2);
            assertThat(open.holdings().keys(slot, id(cluster, other))).isZero();

            NodeId dead = id(cluster, (owner + 2) % 3);
            NodeAddress silent = cluster.server((owner + 2) % 3).address();
            cluster.server((owner + 2) % 3).kill();
            ClusterSurvey survey = look(gateway, cluster.addresses(), Set.of(Measure.KEYS));
            assertThat(survey.troubles())
                    .extracting(Trouble::node)
                    .extracting(NodeAddress::port)
                    .containsExactly(silent.port());
            assertThat(survey.observation().views()).hasSize(2);
            assertThat(survey.picture().facts()).doesNotContainKey(dead);
            assertThat(survey.picture().figures().keys())
                    .as("figures of a silent owner are unknown, so all are")
                    .isEmpty();
        }
    }

    /** The server notes each refusal in its ACL log, and others watch how many there are. */
    @Test
    void aDeniedCommandIsSentOnlyAFewTimes() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                ServerGateway gateway = observer()) {
            for (int server = 0; server < 3; server++) {
                cluster.send(server, "SET", "key" + server, "1");
                cluster.send(server, "ACL", "SETUSER", "default", "-cluster|countkeysinslot", "-config|get");
            }
            ClusterSurvey survey = look(gateway, cluster.addresses(), Set.of(Measure.KEYS));
            assertThat(survey.picture().figures().keys()).isEmpty();
            assertThat(survey.observation().configuration().values()).allMatch(Map::isEmpty);
            for (int server = 0; server < 3; server++) {
                long refusals = ((NodeReply.Array) cluster.send(server, "ACL", "LOG"))
                        .items().stream()
                                .map(NodeReply.Array.class::cast)
                                .mapToLong(
                                        entry -> ((NodeReply.Int) entry.items().get(1)).value())
                                .sum();
                assertThat(refusals).isBetween(2L, 4L);
            }
        }
    }

    @Test
    void aServerOutsideAClusterHasNoSlotsAndSilenceIsRefused() {
        try (RedisProcess single = RedisProcess.start();
                ServerGateway gateway = observer()) {
            ClusterSurvey survey = look(gateway, List.of(single.address()), Set.of(Measure.KEYS));
            assertThat(survey.picture().topology().shape()).isEqualTo(Shape.STANDALONE);
            assertThat(survey.picture().topology().masters()).hasSize(1);
            single.kill();
            Await.until("its death is noticed", () -> {
                try {
                    look(gateway, List.of(single.address()), Set.of());
                    return false;
                } catch (IllegalStateException e) {
                    return String.valueOf(e.getMessage()).contains("answers");
                }
            });
        }
    }

    @Test
    void slotFiguresAreReadFromSlotStatsIfTheServerHasThem() {
        NodeReply reply = new NodeReply.Array(List.of(new NodeReply.Array(List.of(
                new NodeReply.Int(7),
                new NodeReply.Array(Stream.of(
                                text("key-count"), new NodeReply.Int(3),
                                text("network-bytes-in"), new NodeReply.Int(10),
                                text("network-bytes-out"), new NodeReply.Int(5),
                                text("memory-bytes"), new NodeReply.Int(900))
                        .toList())))));
        SlotStats stats = SlotStats.of(reply).orElseThrow();
        assertThat(stats.keys(7)).hasValue(3);
        assertThat(stats.bytes(7)).hasValue(900);
        assertThat(stats.traffic(7)).hasValue(15);
        assertThat(stats.keys(8)).isEmpty();
        assertThat(SlotStats.of(new NodeReply.Error("ERR unknown subcommand"))).isEmpty();
        assertThat(SlotStats.of(new NodeReply.Array(List.of(text("nonsense"))))).isEmpty();
    }

    private static NodeReply text(String text) {
        return NodeReply.Text.of(text);
    }

    private static ClusterSurvey look(ServerGateway gateway, List<NodeAddress> seeds, Set<Measure> measures) {
        return new Inspector(gateway.forPolling(), AddressMap.EMPTY, Time.REAL)
                .at(seeds, FailureDomains.NONE, measures);
    }

    private static ServerGateway observer() {
        return new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT);
    }

    private static NodeId id(TestDeployment cluster, int server) {
        return new NodeId(cluster.send(server, "CLUSTER", "MYID").text().orElseThrow());
    }
}
