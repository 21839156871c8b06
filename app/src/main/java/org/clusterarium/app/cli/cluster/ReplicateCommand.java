package org.clusterarium.app.cli.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.model.plan.ReplicatePlanner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster replicate}. */
@Command(
        name = "replicate",
        description = "Makes a server a replica of another master. It must be a replica or an empty master.")
public final class ReplicateCommand extends RoleCommand {
    @Parameters(
            paramLabel = "[HOST:PORT] NODE",
            arity = "1..*",
            description = "A node of the cluster, then the server, by id or address.")
    private List<String> words = List.of();

    @Option(
            names = {"--master-id", "--cluster-master-id"},
            paramLabel = "NODE",
            description = "The new master, by id or address (default: the one with the fewest replicas).")
    private Optional<String> master = Optional.empty();

    @Override
    protected ConnectionRequest servers() {
        return request(seedsBeforeNode(words));
    }

    @Override
    List<String> words() {
        return words;
    }

    @Override
    List<String> namedServers() {
        return Stream.concat(Stream.of(words.getLast()), master.stream()).toList();
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        return cluster.with(
                ReplicatePlanner.plan(cluster.picture(), cluster.node(words.getLast()), master.map(cluster::node)));
    }
}
