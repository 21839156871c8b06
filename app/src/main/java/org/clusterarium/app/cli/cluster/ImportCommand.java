package org.clusterarium.app.cli.cluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import org.clusterarium.app.cli.base.SourceLogin;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.monitor.survey.KeyFormat;
import org.clusterarium.app.engine.monitor.survey.OutsideServer;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.ImportPlanner;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cluster import}. */
@Command(name = "import", description = "Copies or moves all keys of another server into the cluster.")
public final class ImportCommand extends OperationCommand.Throttled {
    @Mixin
    private final Seeds seeds = new Seeds();

    @Option(
            names = {"--from", "--cluster-from"},
            paramLabel = "HOST:PORT",
            required = true,
            description = "The server with the keys. It must reach the nodes of the cluster.")
    private String from = "";

    @Option(
            names = "--from-db",
            paramLabel = "NUMBER",
            description = "Only import this database. Without it, a cluster with one database gets database 0.")
    private @Nullable Integer database;

    @Option(
            names = {"--copy", "--cluster-copy"},
            description = "Keep the keys on the other server.")
    private boolean copy;

    @Option(
            names = {"--replace", "--cluster-replace"},
            description = "Overwrite existing keys. Without it, the import stops at the first one.")
    private boolean replace;

    @Mixin
    private final SourceLogin login = new SourceLogin();

    @Override
    public Set<String> unusedOptions() {
        return OF_SLOT_MOVES;
    }

    @Override
    protected ConnectionRequest servers() {
        NodeAddress source = address(from);
        if (database != null && database < 0) {
            throw usageError("--from-db needs a number from 0.");
        }
        return request(seeds.all)
                .with(login.at(Optional.of(source), SeedText.parse(from).user(), this));
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        NodeAddress source = address(from);
        OptionalInt chosen = database == null ? OptionalInt.empty() : OptionalInt.of(database);
        SortedMap<Integer, Long> filled;
        try {
            filled = OutsideServer.databases(cluster.session().gateway().forPolling(), source);
        } catch (RefusedException refused) {
            if (refused.reason().what() != PlanObstacle.TELLS_NOTHING) {
                throw refused;
            }
            throw new RefusedException(
                    refused.getMessage() + " A password for it comes from " + Environment.OTHER_PASSWORD_VARIABLE
                            + ", --from-askpass or --from-pass-file.",
                    refused.reason());
        }
        chosen.ifPresent(number -> requireDatabase(cluster, source, number));
        List<NodeAddress> masters = cluster.session().answers().stream()
                .filter(answer -> answer.self().filter(ClusterNode::isMaster).isPresent())
                .map(NodeObservation::address)
                .toList();
        KeyFormat.require(cluster.session().gateway().forPolling(), source, masters);
        SortedMap<Integer, Integer> databases = ImportPlanner.databases(
                filled.keySet(),
                chosen,
                ImportPlanner.databases(cluster.survey().observation()));
        List<String> notes = filled.entrySet().stream()
                .filter(database -> !databases.containsKey(database.getKey()))
                .map(database -> "Keys of database " + database.getKey() + " (" + database.getValue()
                        + ") stay where they are; --from-db " + database.getKey() + " brings them instead")
                .toList();
        return cluster.with(ImportPlanner.plan(cluster.picture(), source, databases, copy, replace), notes);
    }

    /** Refuses a database number that the source does not have. Skips the check if the source does not report its number of databases. */
    private static void requireDatabase(Surveyed cluster, NodeAddress source, int database) {
        NodeReply reply = cluster.session().ask(source, "CONFIG", "GET", "databases");
        reply.parameter().filter(number -> database >= number).ifPresent(number -> {
            throw new RefusedException(CopyObstacle.NO_SUCH_DATABASE, source.hostAndPort(), number - 1, database);
        });
    }
}
