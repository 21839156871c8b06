package org.clusterarium.screenshots.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectReport.SeedAnswer;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeTestResult;
import org.clusterarium.model.deployment.Permission;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Shape;

/** A {@link Connections} stub whose connection test finds a cluster in containers. Every node announces an address that is unreachable from here. */
final class OfferedConnections implements Connections {
    private static final String CONTAINERS = "172.18.0.";
    private static final int FIRST_PORT = 6379;

    private final DeploymentSnapshot cluster;
    private final List<ConnectionSettings> saved;

    /**
     * Creates the stub.
     *
     * @param cluster the cluster whose nodes the test finds
     */
    OfferedConnections(DeploymentSnapshot cluster, List<ConnectionSettings> saved) {
        this.saved = saved;
        this.cluster = cluster;
    }

    @Override
    public List<ConnectionSettings> saved() {
        return saved;
    }

    @Override
    public boolean keepsSecrets() {
        return true;
    }

    @Override
    public CompletionStage<Secrets> secretsOf(String name) {
        return CompletableFuture.completedFuture(Secrets.NONE);
    }

    @Override
    public CompletionStage<ConnectReport> test(ConnectionSettings settings, Secrets secrets) {
        List<ClusterNode> nodes = cluster.topology().nodes();
        List<NodeRoute> routes = new ArrayList<>();
        for (int node = 0; node < nodes.size(); node++) {
            routes.add(new NodeRoute(
                    nodes.get(node).id(),
                    NodeAddress.of(CONTAINERS + (node + 2), FIRST_PORT),
                    Optional.of(new NodeAddress("localhost", FIRST_PORT + 1 + node, 0))));
        }
        List<SeedAnswer> answers = new ArrayList<>();
        for (int seed = 0; seed < settings.seeds().size(); seed++) {
            answers.add(new SeedAnswer(
                    settings.seeds().get(seed),
                    Optional.empty(),
                    Shape.CLUSTER,
                    "valkey 8.1.1",
                    Optional.of(nodes.get(seed).id())));
        }
        return CompletableFuture.completedFuture(new ConnectReport(
                Shape.CLUSTER,
                answers,
                routes,
                List.of(new Permission("cluster|links", Permission.Purpose.WATCH)),
                false,
                List.of(),
                answers.stream()
                        .map(seed -> new NodeTestResult(seed.seed().withoutBus(), Optional.empty(), true))
                        .toList()));
    }

    @Override
    public void open(ConnectionSettings settings, Secrets secrets, boolean save) {
        throw new UnsupportedOperationException("No picture connects");
    }

    @Override
    public void allow(String name, AlarmSuppression suppression) {
        throw new UnsupportedOperationException("No picture saves a connection");
    }

    @Override
    public void close(String name) {
        throw new UnsupportedOperationException("No picture connects");
    }

    @Override
    public void rename(String name, String newName) {
        throw new UnsupportedOperationException("No picture saves a connection");
    }

    @Override
    public void forget(String name) {
        throw new UnsupportedOperationException("No picture has saved connections");
    }
}
