package org.clusterarium.app.engine.monitor.remote;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;

/**
 * Finds the last known masters of a saved connection that belong to no watched master any more. The Sentinels may have removed their name while this
 * program was closed. Such a master shares no replication id with the members. Thread-safe.
 */
final class UnrelatedMasters {
    private final Predicate<NodeAddress> isLastKnown;
    private final Predicate<NodeAddress> isNamedByUser;
    /** Each such master, with itself and its replicas. */
    private final Map<NodeAddress, List<NodeAddress>> groups = new HashMap<>();

    /** Both predicates get announced addresses. */
    UnrelatedMasters(Predicate<NodeAddress> isLastKnown, Predicate<NodeAddress> isNamedByUser) {
        this.isLastKnown = isLastKnown;
        this.isNamedByUser = isNamedByUser;
    }

    /** Takes a round of answers into account. It finds a master only while all watched masters answer, because one of them could share its history. */
    synchronized void update(List<NodeObservation> answers, SentinelReports sentinels) {
        if (sentinels.namedMasters().isEmpty()) {
            return;
        }
        Map<NodeAddress, NodeObservation> servers = new HashMap<>();
        answers.stream()
                .filter(answer -> !answer.facts().replicationIds().isEmpty())
                .forEach(answer -> answer.self()
                        .ifPresent(self -> servers.put(self.address().withoutBus(), answer)));
        Set<NodeAddress> watched =
                sentinels.servers().stream().map(NodeAddress::withoutBus).collect(Collectors.toSet());
        Predicate<NodeAddress> isMember = isNamedByUser.or(watched::contains);
        Set<String> histories = servers.entrySet().stream()
                .filter(server -> isMember.test(server.getKey()))
                .flatMap(server -> server.getValue().facts().replicationIds().stream())
                .collect(Collectors.toSet());
        boolean isComplete = sentinels.namedMasters().stream().allMatch(one -> servers.containsKey(one.withoutBus()));
        servers.forEach((address, answer) -> {
            if (!isUnrelated(answer, histories)) {
                groups.remove(address);
            } else if (isComplete && isLastKnown.test(address)) {
                groups.put(address, groupOf(answer));
            }
        });
        groups.values().removeIf(group -> group.stream().anyMatch(isMember));
    }

    private static boolean isUnrelated(NodeObservation answer, Set<String> histories) {
        return answer.self().filter(ClusterNode::isMaster).isPresent()
                && Collections.disjoint(histories, answer.facts().replicationIds());
    }

    private static List<NodeAddress> groupOf(NodeObservation master) {
        return master.view().nodes().stream()
                .map(node -> node.address().withoutBus())
                .toList();
    }

    /** Returns the announced addresses of these masters and of their replicas. */
    synchronized List<NodeAddress> all() {
        return groups.values().stream().flatMap(List::stream).toList();
    }
}
