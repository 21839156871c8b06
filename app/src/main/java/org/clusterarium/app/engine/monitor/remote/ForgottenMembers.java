package org.clusterarium.app.engine.monitor.remote;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;

/** Finds the dead servers and Sentinels that the Sentinels have forgotten, as after SENTINEL RESET. They are no members any more. Thread-safe. */
final class ForgottenMembers {
    private final Set<NodeAddress> everListed = new HashSet<>();

    private volatile List<NodeAddress> forgotten = List.of();

    /** Takes a round of answers into account. Nothing changes while no Sentinel answers. */
    synchronized void update(List<NodeObservation> answers, SentinelReports sentinels) {
        Set<NodeAddress> members = new HashSet<>();
        sentinels.all().forEach(one -> members.add(one.address().withoutBus()));

        sentinels.servers().forEach(server -> members.add(server.withoutBus()));
        everListed.addAll(members);
        everListed.addAll(sentinels.namedMasters());
        answers.forEach(answer ->
                answer.view().nodes().forEach(node -> members.add(node.address().withoutBus())));
        if (!sentinels.answering().isEmpty() && !sentinels.servers().isEmpty()) {
            forgotten = everListed.stream()
                    .filter(address -> !members.contains(address))
                    .toList();
        }
    }

    /** Returns their announced addresses. */
    List<NodeAddress> all() {
        return forgotten;
    }
}
