package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** Finds the servers that refuse the login of this program. They may serve their clients as before, but this program cannot read their state. */
final class LoginSymptoms {
    private final Consumer<Symptom> report;
    private final Map<NodeId, Symptom> refusing = new HashMap<>();

    /** @param report is given each symptom that begins */
    LoginSymptoms(Consumer<Symptom> report) {
        this.report = report;
    }

    /** @param changeMicros when a change since the last poll probably happened */
    void note(PollResult now, long changeMicros) {
        for (ClusterNode node : now.topology().nodes()) {
            if (now.snapshot().refusesLogin(node.id()) && !refusing.containsKey(node.id())) {
                Symptom symptom = Symptom.of(
                        changeMicros,
                        now.topology().isServing(node) ? HealthState.UNKNOWN : HealthState.HEALTHY,
                        until -> new IncidentFact.LoginRefused(changeMicros, node.id(), until));
                refusing.put(node.id(), symptom);
                report.accept(symptom);
            }
        }
        Symptom.endWhere(refusing, node -> !now.snapshot().refusesLogin(node), changeMicros);
        refusing.values().forEach(symptom -> symptom.seen(now.timeMicros()));
    }
}
