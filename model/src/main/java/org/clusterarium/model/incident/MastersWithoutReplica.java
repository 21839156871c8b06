package org.clusterarium.model.incident;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** Finds the masters that have lost their last replica, or have taken over without one. */
final class MastersWithoutReplica {
    private final Consumer<Symptom> report;
    private final Map<NodeId, Symptom> symptoms = new HashMap<>();

    /** @param report is given each symptom that begins */
    MastersWithoutReplica(Consumer<Symptom> report) {
        this.report = report;
    }

    /**
     * Compares two polls in which servers answered.
     *
     * @param losses the symptoms of the servers that are lost now
     * @param findings of the later poll
     * @param changeMicros when a change between the polls probably happened
     */
    void note(
            PollResult before, PollResult now, Collection<Symptom> losses, List<Finding> findings, long changeMicros) {
        Set<NodeId> serving = new HashSet<>();
        for (ClusterNode master : now.topology().masters()) {
            if (now.topology().isServing(master)) {
                serving.add(master.id());
                if (isLeftWithoutReplica(master, before, now)) {
                    symptoms.computeIfAbsent(master.id(), id -> begin(id, changeMicros));
                }
            }
        }
        Symptom.endWhere(symptoms, id -> !serving.contains(id) || now.hasLinkedReplica(id), changeMicros);
        // after a planned failover, the old master is seen as a replica only a moment later
        Symptom.endWhere(
                symptoms,
                id -> !Objects.requireNonNull(symptoms.get(id)).isCertain()
                        && now.replicasOf(id).findAny().isPresent(),
                changeMicros);
        if (losses.stream().allMatch(Symptom::isCertain)) {
            // without a lost server, late answers can show both sides of a planned failover as masters
            symptoms.entrySet().stream()
                    .filter(master -> !mayHaveReplica(master.getKey(), now, findings))
                    .map(Map.Entry::getValue)
                    .filter(symptom -> !losses.isEmpty()
                            || now.timeMicros() - symptom.sinceMicros() >= Incident.MAX_HANDOVER_MICROS)
                    .forEach(symptom -> symptom.seen(now.timeMicros()));
        }
    }

    /** Whether a replica is silent only to this program. It may still be connected to its master. */
    private static boolean mayHaveReplica(NodeId master, PollResult now, List<Finding> findings) {
        return now.topology().replicasOf(master).stream()
                .anyMatch(replica -> !now.isReportedDown(replica)
                        && findings.contains(new MembershipFinding.NotAsked(replica.id())));
    }

    private Symptom begin(NodeId master, long sinceMicros) {
        Symptom symptom = Symptom.of(
                sinceMicros, HealthState.HEALTHY, until -> new IncidentFact.WithoutReplica(sinceMicros, master, until));
        report.accept(symptom);
        return symptom;
    }

    private static boolean isLeftWithoutReplica(ClusterNode master, PollResult before, PollResult now) {
        boolean wasReplica = before.topology()
                .node(master.id())
                .filter(ClusterNode::isReplica)
                .isPresent();
        return !now.isLost(master)
                && now.replicasOf(master.id()).findAny().isEmpty()
                && (wasReplica || before.replicasOf(master.id()).findAny().isPresent());
    }
}
