package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** Finds the Sentinels that stop answering while servers still do. */
final class SentinelSymptoms {
    private static final long HALF_A_PING_MICROS = 500_000;
    /** This program notices a hang within this time. A peer with an older reply has lost the Sentinel for a reason of its own. */
    private static final long MAX_UNNOTICED_MILLIS = 15_000;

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
                long since = Math.min(
                        changeMicros, lastReplyMicros(answered, now).orElse(changeMicros) + HALF_A_PING_MICROS);
                Symptom symptom = Symptom.of(
                        since, HealthState.HEALTHY, until -> new IncidentFact.SentinelSilent(since, id, until));
                silent.put(answered, symptom);
                report.accept(symptom);
            }
        }
        Symptom.endWhere(silent, address -> !missing.containsKey(address), changeMicros);
        silent.values().forEach(symptom -> symptom.seen(now.timeMicros()));
    }

    /** When any other Sentinel last had a reply from this one. They ping each other every second, and so notice a hang long before a question of this program times out. */
    private static OptionalLong lastReplyMicros(NodeAddress sentinel, PollResult now) {
        return now.snapshot().sentinels().all().stream()
                .filter(SentinelReports.SentinelReport::answers)
                .flatMapToLong(other -> other.masters().stream()
                        .flatMap(master -> master.sentinels().stream())
                        .filter(peer -> peer.address().equals(sentinel) && peer.answerMillis() <= MAX_UNNOTICED_MILLIS)
                        .mapToLong(peer -> other.asOfMicros() - TimeUnit.MILLISECONDS.toMicros(peer.answerMillis())))
                .filter(micros -> micros > 0)
                .max();
    }
}
