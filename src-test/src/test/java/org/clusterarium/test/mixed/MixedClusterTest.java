package org.clusterarium.test.mixed;

import static org.clusterarium.test.server.CliNode.Kind.JAVA_NODE;

import java.nio.file.Path;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Java nodes and redis-server in one cluster: elections need both. What changes hands under load is {@link MixedClusterUnderLoadTest}. */
@Tag("slow")
class MixedClusterTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_SERVER", "REDIS_8_6"})
    void aRealNodeVotesForAJavaReplicaOfAJavaMaster(Kind real) throws Exception {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        Tools.nodeJar();
        try (CliCluster cluster = new CliCluster(folder, "", "appendonly yes\n")) {
            cluster.start(JAVA_NODE, JAVA_NODE, real);
            cluster.create(0);
            CliNode replica = cluster.startAnother(JAVA_NODE);
            cluster.administrate(
                    "add-node",
                    replica.address(),
                    cluster.node(2).address(),
                    "--cluster-slave",
                    "--cluster-master-id",
                    cluster.node(0).id());
            cluster.awaitFollowing(replica, cluster.node(0));

            cluster.killAndRestart(cluster.node(0), replica);
        }
    }
}
