package org.clusterarium.model.watch;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/**
 * A question about a deployment: what would happen if hosts or nodes died.
 *
 * @param about the deployment, which is not changed
 * @param moment as it was then
 * @param lost hosts by name, and nodes by {@code host:port}; may be empty for a simulation in which nothing dies
 * @param variant what is different in the copy
 * @param isCut whether hosts are only cut off from the others, and go on serving clients
 * @param isRestart whether nothing dies, but all nodes are restarted one after the other, each master after one of its replicas has taken over
 * @param plan for maintenance, by which they are restarted; empty for node by node
 */
public record WhatIfQuestion(
        Deployment about,
        DeploymentSnapshot moment,
        List<String> lost,
        Variant variant,
        boolean isCut,
        boolean isRestart,
        Optional<Plan> plan) {
    public WhatIfQuestion {
        lost = List.copyOf(lost);
    }

    /** Returns the question for another variant of the deployment. */
    public WhatIfQuestion with(Variant other) {
        return new WhatIfQuestion(about, moment, lost, other, isCut, isRestart, plan);
    }

    /** Returns the question about the loss of other hosts or nodes. */
    public WhatIfQuestion losing(List<String> others) {
        return new WhatIfQuestion(about, moment, others, variant, isCut, false, Optional.empty());
    }

    /** What a rolling restart would cost instead. */
    public WhatIfQuestion restarting(Optional<Plan> by) {
        return new WhatIfQuestion(about, moment, List.of(), variant, false, true, by);
    }

    /** Whether a replica shares a host with its master, or with another replica of it, while another host has none of them. */
    public boolean canSpread() {
        Map<NodeId, String> hosts = moment.hostNames();
        Set<String> all = Set.copyOf(hosts.values());
        return moment.topology().masters().stream().anyMatch(master -> {
            List<String> ofShard = Stream.concat(Stream.of(master), moment.topology().replicasOf(master.id()).stream())
                    .map(ClusterNode::id)
                    .filter(hosts::containsKey)
                    .map(hosts::get)
                    .toList();
            int used = ofShard.stream().collect(Collectors.toSet()).size();
            return used < ofShard.size() && used < all.size();
        });
    }
}
