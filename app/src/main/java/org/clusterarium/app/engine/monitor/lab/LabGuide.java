package org.clusterarium.app.engine.monitor.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.lesson.LabActions;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;

/**
 * Tells operations where the nodes of a lab are. They are reachable at the addresses that they announce.
 *
 * @param sentinelProcesses the current Sentinel processes; may be left out if each host has its own IP address
 * @param folder a folder that is deleted with the lab
 * @param poll triggers a poll
 * @param watching the reports of its Sentinels; empty for a cluster
 * @param shown the latest snapshot. Outside a cluster, only it distinguishes members from servers that have not joined
 */
record LabGuide(
        Lab lab,
        Supplier<List<LabNode>> sentinelProcesses,
        Path folder,
        Runnable poll,
        Supplier<SentinelReports> watching,
        Supplier<DeploymentSnapshot> shown)
        implements SessionAccess.Guide {
    @Override
    public SentinelReports sentinels() {
        return watching.get();
    }

    @Override
    public List<NodeAddress> nodes() {
        ClusterTopology members = shown.get().topology();
        return lab.nodes().stream()
                .filter(node -> node.state() == ProcessState.RUNNING)
                .filter(node ->
                        members.has(Capability.BUS) || members.node(node.id()).isPresent())
                .map(LabNode::address)
                .toList();
    }

    @Override
    public DeploymentSnapshot polled() {
        return shown.get();
    }

    @Override
    public AddressMap routes() {
        return AddressMap.EMPTY;
    }

    @Override
    public void reachedAt(AddressMap.Entry route) {
        throw new IllegalStateException("The nodes of a lab are where they say: " + route);
    }

    @Override
    public FailureDomains domains() {
        return FailureDomains.ofLab(Stream.concat(lab.nodes().stream(), sentinelProcesses.get().stream())
                        .toList())
                .over(new FailureDomains(
                        Map.of(), FailureDomains.of(shown.get()).zones()));
    }

    @Override
    public Optional<Path> ownFolder() {
        return Optional.of(folder);
    }

    @Override
    public void refresh() {
        poll.run();
    }

    @Override
    public void starting(Plan plan) {
        LabActions.of(lab).ifPresent(actions -> actions.beginning(plan));
    }

    /** Removes from the lab the nodes and Sentinels that a finished plan has taken out. Otherwise they would come back with the next boot of their host. */
    @Override
    public void stopped(OperationState operation) {
        LabActions.of(lab).ifPresent(actions -> actions.stopped(operation));
        if (operation.phase() != OperationState.OperationPhase.DONE) {
            return;
        }
        Plan plan = operation.operation().plan();
        plan.leavingSentinels().forEach(lab::removeNode);
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Shutdown shutdown) {
                plan.node(shutdown.node()).ifPresent(node -> lab.removeNode(node.address()));
            } else if (step instanceof PlanStep.Forget forget) {
                // the plan cannot shut down a node that is off, and an undo never shuts one down
                lab.nodes().stream()
                        .filter(node -> node.id().equals(forget.node()))
                        .filter(node -> node.state() != ProcessState.RUNNING || plan.kind() == Plan.PlanKind.UNDO)
                        .forEach(node -> lab.removeNode(node.address()));
            }
        }
    }
}
