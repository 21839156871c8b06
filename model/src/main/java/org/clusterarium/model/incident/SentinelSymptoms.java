package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** Finds the Sentinels that stop answering while servers still do. */
final class SentinelSymptoms {
    private static final long MAX_UNNOTICED_MICROS = SentinelReports.MAX_UNNOTICED_MILLIS * 1_000;

    private final Consumer<Symptom> report;
    private final Map<NodeAddress, Symptom> silent = new HashMap<>();

    /** @param report is given each symptom that begins */
    SentinelSymptoms(Consumer<Symptom> report) {
        this.report = report;
    }

    /** Whether a Sentinel is silent that was seen to stop. */
    boolean hasLoss() {
        return !silent.isEmpty();
    }

    /**
     * Compares two polls.
     *
     * @param changeMicros when a change between them probably happened
     */
    void note(PollResult before, PollResult now, long changeMicros) {
        Map<NodeAddress, NodeId> missing = new HashMap<>();
        now.snapshot().sentinels().all().stream()
                .filter(sentinel -> !sentinel.answers())
                .forEach(sentinel -> missing.put(sentinel.address(), sentinel.key()));
        for (NodeAddress answered : before.snapshot().sentinels().answering()) {
            NodeId id = missing.get(answered);
            if (id != null) {
                SentinelReports sentinels = now.snapshot().sentinels();
                long stopped = sentinels.stoppedMicros(
                        sentinels.byKey(id).orElseThrow(), now.snapshot().timeMicros());
                // an older sign of life is from before a gap
                long since = changeMicros - stopped > MAX_UNNOTICED_MICROS
                        ? changeMicros
                        : Math.min(stopped, now.snapshot().timeMicros());
                Symptom symptom = Symptom.of(
                        since, HealthState.HEALTHY, until -> new IncidentFact.SentinelSilent(since, id, until));
                silent.put(answered, symptom);
                report.accept(symptom);
            }
        }
        Symptom.endWhere(silent, address -> !missing.containsKey(address), changeMicros);
        silent.values().forEach(symptom -> symptom.seen(now.timeMicros()));
    }
}
