package org.clusterarium.views.wizard.addnode;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Adds a node to a lab without a question. A host gets a replica for the master that needs one most. A new host of a cluster gets an empty master, so that slots
 * can be dragged to it.
 */
public final class QuickAdd {
    private QuickAdd() {}

    /**
     * Starts the node, and begins the plan by which it joins. If the plan cannot begin, the node is stopped again.
     *
     * @param host empty for a new host
     */
    public static CompletionStage<?> start(
            Lab lab, Operations operations, DeploymentSnapshot now, Optional<String> host) {
        LabHosts hosts = new LabHosts(lab, now.topology(), now.hosts());
        CompletionStage<NodeAddress> started =
                hosts.emptyNode(new LabHosts.Place(host.orElseGet(hosts::newHostName), false));
        boolean isMaster = host.isEmpty() && now.topology().has(Capability.BUS);
        Inspection servers = operations.inspection();
        return started.thenCompose(servers::candidate)
                .thenCompose(node -> servers.survey(Set.of())
                        .thenApply(seen -> isMaster
                                ? AddNodePlanner.asMaster(seen.picture(), node, Optional.empty())
                                : AddNodePlanner.asReplica(seen.picture(), node, Optional.empty())))
                .thenCompose(plan -> operations.start(plan, OperationPace.CLASSROOM))
                .whenComplete((begun, failure) -> {
                    if (failure != null) {
                        hosts.removeAllBut(Optional.empty());
                    }
                });
    }
}
