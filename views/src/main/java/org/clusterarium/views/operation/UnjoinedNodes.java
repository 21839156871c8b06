package org.clusterarium.views.operation;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;

/** Finds the servers and Sentinels that a lab has started for a plan, and that have no use without it. */
final class UnjoinedNodes {
    private UnjoinedNodes() {}

    /** The addresses of the plan's newcomers that run in the lab, and are not members yet. */
    static List<NodeAddress> of(Plan plan, Lab lab, DeploymentSnapshot now) {
        Set<String> members = Stream.concat(
                        now.topology().nodes().stream().map(ClusterNode::address),
                        now.sentinels().all().stream()
                                .filter(one -> !one.masters().isEmpty())
                                .map(SentinelReports.SentinelReport::address))
                .map(NodeAddress::hostAndPort)
                .collect(Collectors.toSet());
        Stream<NodeAddress> servers = plan.newcomers().stream()
                .filter(node -> lab.nodes().stream().anyMatch(own -> own.id().equals(node.id())))
                .map(Plan.PlannedNode::address);
        return Stream.concat(servers, plan.joiningSentinels().stream())
                .filter(node -> !members.contains(node.hostAndPort()))
                .toList();
    }
}
