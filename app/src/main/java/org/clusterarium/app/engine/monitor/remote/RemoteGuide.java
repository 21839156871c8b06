package org.clusterarium.app.engine.monitor.remote;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.engine.monitor.poll.ClusterSession;
import org.clusterarium.app.engine.monitor.poll.SentinelWatch;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.monitor.survey.NodeTroubles;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** Gives operations the addresses of the nodes as of the last poll. */
record RemoteGuide(ClusterSession cluster, RemoteAssembler assembler, SentinelWatch watch, NodeTroubles troubles)
        implements SessionAccess.Guide {
    @Override
    public List<NodeAddress> nodes() {
        Set<NodeAddress> nodes = addressesOf(node -> polled().answers(node.id()));
        nodes.removeIf(assembler.removed()::isAt);
        nodes.addAll(assembler.servers(watch.latest()));
        return List.copyOf(nodes);
    }

    @Override
    public List<NodeAddress> members() {
        Set<NodeAddress> members = addressesOf(any -> true);
        return members.isEmpty()
                ? nodes()
                : nodes().stream().filter(members::contains).toList();
    }

    @Override
    public DeploymentSnapshot polled() {
        return cluster.latest();
    }

    @Override
    public AddressMap routes() {
        return assembler.known();
    }

    @Override
    public void reachedAt(AddressMap.Entry route) {
        assembler.learn(route);
    }

    @Override
    public void alsoPoll(List<NodeAddress> replicas) {
        assembler.alsoPoll(replicas);
    }

    @Override
    public void forgetTrouble(NodeAddress server) {
        troubles.forget(server);
    }

    @Override
    public void starting(Plan plan) {
        assembler.removed().expect(plan, routes());
    }

    @Override
    public void stopped(OperationState state) {
        boolean isDone = state.phase() == OperationState.OperationPhase.DONE;
        assembler.removed().settle(state.operation().plan(), isDone, cluster.nowMicros());
    }

    @Override
    public SentinelReports sentinels() {
        return watch.afterFirstSearch();
    }

    @Override
    public FailureDomains domains() {
        return cluster.givenDomains();
    }

    @Override
    public Map<NodeId, String> reportedZones() {
        return cluster.reportedZones();
    }

    @Override
    public Optional<Path> ownFolder() {
        return Optional.empty();
    }

    @Override
    public void refresh() {
        cluster.refresh();
    }
}
