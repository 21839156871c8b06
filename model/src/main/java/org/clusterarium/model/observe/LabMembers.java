package org.clusterarium.model.observe;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Filters the answers of a lab's nodes to those that belong in its snapshot. A removed node is left out; an initial server that has not joined yet stays. Not
 * thread-safe.
 */
public final class LabMembers {
    private final Set<NodeId> waiting = new HashSet<>();

    /** @param answers of one poll, later than those of the call before */
    public List<NodeObservation> of(List<NodeObservation> answers) {
        boolean areAllAlone =
                answers.stream().allMatch(answer -> answer.view().nodes().size() == 1);
        for (NodeObservation answer : answers) {
            if (answer.view().memberCount() > 1) {
                answer.id().ifPresent(waiting::remove);
            } else if (areAllAlone && answer.view().assignedSlots().isEmpty()) {
                answer.id().ifPresent(waiting::add);
            }
        }
        Set<NodeAddress> members = MemberViews.withoutRemoved(answers).stream()
                .map(NodeObservation::address)
                .collect(Collectors.toSet());
        return answers.stream()
                .filter(answer -> members.contains(answer.address())
                        || answer.id().filter(waiting::contains).isPresent())
                .toList();
    }
}
