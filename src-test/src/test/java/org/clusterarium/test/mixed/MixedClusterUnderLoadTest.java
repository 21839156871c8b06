package org.clusterarium.test.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.test.server.CliNode.Kind.JAVA_NODE;

import java.io.IOException;
import java.nio.file.Path;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.ClusterClient;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three Java nodes and three of redis-server, masters and replicas on both sides, go through everything an operator does with
 * redis-cli while keys of every type are written: no key is lost or damaged, on masters and replicas.
 */
@Tag("nightly")
class MixedClusterUnderLoadTest {
    private static final String PASSWORD = "correct-horse";
    private static final int MIN_WRITES = 1000;

    /** With a password, because then every way between nodes and tools has to know it. */
    @ParameterizedTest
    @EnumSource(names = {"REDIS_SERVER", "REDIS_8_6"})
    void everyKeySurvivesReshardingRebalancingAndFailoversInBothDirections(Kind real, @TempDir Path folder)
            throws Exception {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        Tools.nodeJar();
        try (CliCluster cluster = new CliCluster(folder, PASSWORD, "appendonly yes\n")) {
            cluster.start(CliCluster.threeOfEach(real));
            cluster.create(1);
            pairAcrossKinds(cluster);
            new Operations(cluster, folder).run();
        }
    }

    /** redis-cli pairs nodes of one address at chance: each master gets a replica of the other kind. */
    private static void pairAcrossKinds(CliCluster cluster) {
        cluster.replicate(cluster.node(3), cluster.node(0));
        cluster.replicate(cluster.node(4), cluster.node(1));
        cluster.replicate(cluster.node(5), cluster.node(2));
        cluster.awaitAgreement();
    }

    /** What happens to the cluster, step by step. Masters are Java, real, Java; replicas the other way round. */
    private static final class Operations {
        private final CliCluster cluster;
        private final Path folder;
        private final WriteLoad load;

        Operations(CliCluster cluster, Path folder) {
            this.cluster = cluster;
            this.folder = folder;
            this.load = new WriteLoad(ValueType.ALL, cluster.ports(), cluster.password());
        }

        void run() throws IOException, InterruptedException {
            try (ClusterClient client = new ClusterClient(cluster.ports(), cluster.password())) {
                StandingKeys.write(ValueType.ALL, client::call);
            }
            load.start();
            reshard();
            rebalance();
            emptyMaster();
            cluster.failOver(cluster.node(4), cluster.node(1));
            cluster.failOver(cluster.node(3), cluster.node(0));
            cluster.killAndRestart(cluster.node(4), cluster.node(1));
            cluster.killAndRestart(cluster.node(3), cluster.node(0));
            assertThat(load.isRunning()).as(load.story()).isTrue();
            assertThat(load.writes()).as(load.story()).isGreaterThan(MIN_WRITES);
            Verification.everyKeyIsWhole(cluster, load.stop(), folder);
        }

        private void reshard() {
            reshard(0, 1);
            reshard(1, 2);
            reshard(2, 0);
        }

        private void reshard(int from, int to) {
            cluster.administrate(
                    "reshard",
                    cluster.node(5).address(),
                    "--cluster-from",
                    cluster.node(from).id(),
                    "--cluster-to",
                    cluster.node(to).id(),
                    "--cluster-slots",
                    from == 2 ? "100" : "400",
                    "--cluster-yes");
        }

        private void rebalance() {
            assertThat(cluster.administrate("rebalance", cluster.node(0).address(), "--cluster-threshold", "1"))
                    .contains("Rebalancing across 3 nodes. Total weight = 3.00");
        }

        /** A fourth master joins empty, gets its share, which is small because each slot takes time, gives it back and leaves. */
        private void emptyMaster() throws IOException {
            CliNode fourth = cluster.startAnother(JAVA_NODE);
            String contact = cluster.node(0).address();
            assertThat(cluster.redisCli("add-node", fourth.address(), contact))
                    .contains("[OK] New node added correctly.");
            cluster.awaitAgreement();
            assertThat(cluster.administrate(
                            "rebalance",
                            contact,
                            "--cluster-use-empty-masters",
                            "--cluster-weight",
                            fourth.id() + "=0.1",
                            "--cluster-pipeline",
                            "20"))
                    .contains("Rebalancing across 4 nodes. Total weight = 3.10");
            cluster.administrate("rebalance", contact, "--cluster-weight", fourth.id() + "=0");
            assertThat(cluster.redisCli("del-node", contact, fourth.id()))
                    .contains(">>> Sending CLUSTER FORGET messages to the cluster");
            cluster.remove(fourth);
            cluster.awaitAgreement();
        }
    }
}
