package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster failover}. */
@Command(
        name = "failover",
        description = {
            "Promotes a replica, and waits until every node knows it.",
            "Outside a cluster: if the master is dead, name all its replicas first, unless 'cluster check' has just seen them."
        })
public final class FailoverCommand extends RoleCommand {
    @Parameters(
            paramLabel = "[HOST:PORT] NODE",
            arity = "1..*",
            description =
                    "A node of the cluster, then the replica to promote, or a master whose best replica is promoted.")
    private List<String> words = List.of();

    @Option(
            names = "--takeover",
            description =
                    "Promote without a vote if there is no majority, or outside a cluster if the master hangs. Dangerous in a network split.")
    private boolean takeover;

    @Override
    protected boolean mayRunBeside(Path journal) throws IOException {
        return OperationJournals.permits(journal, PlanKind.FAILOVER);
    }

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
        return List.of(words.getLast());
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        NodeId named = cluster.node(words.getLast());
        Optional<NodeId> master = cluster.topology().node(named).flatMap(ClusterNode::masterId);
        return cluster.with(FailoverPlanner.plan(
                cluster.picture(), new FailoverRequest(master.orElse(named), master.map(any -> named), takeover)));
    }
}
