package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.deployment.ClientEndpoint;
import org.clusterarium.model.deployment.ClientEndpoint.Outcome;
import org.clusterarium.model.topology.NodeId;

/** Finds cluster nodes to which clients cannot follow a redirect. The nodes do not notice, because they reach each other by IP address. */
final class EndpointCheck {
    private EndpointCheck() {}

    static List<Finding> check(Map<NodeId, ServerState> facts) {
        Map<NodeId, ClientEndpoint> endpoints = new TreeMap<>();
        facts.forEach((node, state) -> state.endpoint().ifPresent(endpoint -> endpoints.put(node, endpoint)));
        if (!endpoints.isEmpty() && endpoints.values().stream().allMatch(one -> one.outcome() == Outcome.UNREACHED)) {
            // the names belong to a network that this computer is not in, which says nothing about the clients
            ClientEndpoint first = endpoints.values().iterator().next();
            return List.of(new MembershipFinding.EndpointsUnchecked(first.address(), first.detail()));
        }
        List<Finding> findings = new ArrayList<>();
        List<NodeId> onLoopback = new ArrayList<>();
        endpoints.forEach((node, endpoint) -> {
            switch (endpoint.outcome()) {
                case UNREACHED, OTHER_SERVER ->
                    findings.add(new MembershipFinding.EndpointFails(node, endpoint.address(), endpoint.detail()));
                case LOOPBACK -> onLoopback.add(node);
                case WORKS -> {}
            }
        });
        if (!onLoopback.isEmpty()) {
            findings.add(new MembershipFinding.LoopbackAnnounced(onLoopback));
        }
        return findings;
    }
}
