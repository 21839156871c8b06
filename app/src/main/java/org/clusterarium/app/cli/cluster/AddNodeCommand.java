package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.cli.operation.SlotMoveCommand;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster add-node}. */
@Command(name = "add-node", description = "Adds an empty server as a master or a replica.")
public final class AddNodeCommand extends SlotMoveCommand {
    /** Obstacles that mean the server holds data. They do not stop a future replica, because it does a full sync anyway. */
    private static final Set<PlanObstacle> HOLDS_DATA = Set.of(PlanObstacle.HAS_SLOTS, PlanObstacle.NOT_EMPTY);

    @Parameters(index = "0", paramLabel = "NEW", description = "The empty server, as HOST:PORT.")
    private String newcomer = "";

    @Parameters(
            index = "1..*",
            paramLabel = "HOST:PORT",
            arity = "0..*",
            description = "Nodes of the cluster, or redis:// URIs. One is enough.")
    private List<String> seeds = List.of();

    @Option(
            names = {"--replica", "--cluster-replica", "--cluster-slave"},
            description = "Add it as a replica. Without --master-id, the master with the fewest replicas gets it.")
    private boolean replica;

    @Option(
            names = {"--master-id", "--cluster-master-id"},
            paramLabel = "NODE",
            description = "The master to follow, by id or address.")
    private Optional<String> master = Optional.empty();

    @Option(names = "--rebalance", description = "Give a new master its share of the slots.")
    private boolean rebalance;

    @Option(
            names = "--discard-keys",
            description =
                    "With --replica, delete the keys of a cluster node that lost its nodes.conf, even if the cluster lacks some of them.")
    private boolean discard;

    @Override
    protected ConnectionRequest servers() {
        address(newcomer);
        return request(seeds);
    }

    @Override
    protected boolean mayRunBeside(Path journal) throws IOException {
        return OperationJournals.permits(journal, PlanKind.ADD_NODE);
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        return cluster.with(add(cluster, address(newcomer), replica || master.isPresent()));
    }

    private Plan add(Surveyed cluster, NodeAddress address, boolean asReplica) {
        cluster.topology().nodes().stream()
                .filter(node -> cluster.session()
                        .gateway()
                        .routes()
                        .reachable(node.address())
                        .hostAndPort()
                        .equals(address.hostAndPort()))
                .findFirst()
                .ifPresent(member -> {
                    throw new RefusedException(PlanObstacle.ALREADY_MEMBER, member.id());
                });
        EmptyNode empty;
        try {
            empty = cluster.candidates()
                    .ask(cluster.topology(), address, environment.domainsOfNewcomers(cluster.session()));
        } catch (RefusedException refused) {
            if (asReplica
                    && cluster.topology().has(Capability.BUS)
                    && HOLDS_DATA.contains(refused.reason().what())) {
                return AddNodePlanner.asReplicaAgain(
                        cluster.picture(),
                        cluster.candidates().askReturning(address, environment.domainsOfNewcomers(cluster.session())),
                        master.map(cluster::node),
                        discard);
            }
            throw refused;
        }
        return asReplica || !cluster.topology().has(Capability.SHARDS)
                ? AddNodePlanner.asReplica(cluster.picture(), empty, master.map(cluster::node))
                : AddNodePlanner.asMaster(
                        cluster.picture(),
                        empty,
                        rebalance ? Optional.of(RebalanceRequest.bySlots()) : Optional.empty());
    }
}
