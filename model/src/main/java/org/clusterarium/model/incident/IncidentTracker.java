package org.clusterarium.model.incident;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;

/**
 * Detects the incidents of one deployment from its polls. An incident begins when a server fails or a new finding appears, and ends when all that is gone again.
 * Times are estimated between two polls, so they are right within about half the time between them. Pure; not thread-safe.
 */
public final class IncidentTracker {
    /** After a longer time without a poll the program has slept, and does not know what happened. */
    private static final long MAX_PAUSE_MICROS = 30_000_000;

    private static final int MAX_RECENT_INCIDENTS = 20;

    private final Set<Episode> open = new LinkedHashSet<>();
    /** Ongoing and recent incidents, keyed by start time. */
    private final NavigableMap<Long, Incident> recent = new TreeMap<>();

    private Optional<Watch> watch = Optional.empty();
    private boolean isOperating;

    /** An uninterrupted period of monitoring. */
    private final class Watch {
        private final NodeSymptoms nodes = new NodeSymptoms(this::add);
        private Optional<FindingSymptoms> findings = Optional.empty();
        private Optional<Symptom> noAnswer = Optional.empty();
        private PollResult last;
        private long nowMicros;

        Watch(PollResult first) {
            last = first;
        }

        void note(PollResult now, Health health) {
            nowMicros = now.timeMicros();
            long changeMicros = (last.timeMicros() + nowMicros) / 2;
            if (now.hasNoAnswer()) {
                long since = now.estimatedStopMicros(last.timeMicros());
                if (noAnswer.isEmpty()) {
                    noAnswer = Optional.of(
                            Symptom.of(since, HealthState.UNKNOWN, until -> new IncidentFact.NoAnswer(since, until)));
                    add(noAnswer.get());
                }
                noAnswer.get().seen(nowMicros);
            } else {
                noAnswer.ifPresent(symptom -> symptom.end(changeMicros));
                noAnswer = Optional.empty();
                nodes.note(last, now, changeMicros);
                // silence before the first answer is no loss, so that the first risks count as pre-existing
                boolean hasLoss = nodes.hasLoss() || last.hasNoAnswer() && findings.isPresent();
                findings = findings.or(() -> Optional.of(new FindingSymptoms(nowMicros, this::add)));
                findings.orElseThrow().note(health, hasLoss, isOperating, nowMicros, changeMicros);
            }
            last = now;
        }

        private void add(Symptom symptom) {
            Episode episode =
                    newest().filter(one -> one.acceptsSymptom(nowMicros)).orElseGet(Episode::new);
            episode.add(symptom);
            open.add(episode);
        }
    }

    /** Tells whether an operation of this program runs. The risks through which it passes are no incidents. */
    public void setOperating(boolean isUnderWay) {
        isOperating = isUnderWay;
    }

    /**
     * Takes the next poll into account.
     *
     * @param health of the deployment at that poll
     */
    public void note(DeploymentSnapshot snapshot, Health health) {
        PollResult now = PollResult.of(snapshot);
        long lastMicros = watch.map(one -> one.last.timeMicros()).orElse(now.timeMicros());
        if (Math.abs(now.timeMicros() - lastMicros) > MAX_PAUSE_MICROS) {
            recent.replaceAll((start, one) -> one.endMicros().isEmpty() ? one.interrupted(lastMicros) : one);
            open.clear();
            watch = Optional.empty();
        }
        if (watch.isEmpty()) {
            watch = Optional.of(new Watch(now));
        }
        watch.ifPresent(one -> one.note(now, health));
        newest().ifPresent(episode -> episode.note(snapshot, health.state()));
        open.forEach(episode -> episode.report(now.timeMicros()).ifPresent(one -> recent.put(one.startMicros(), one)));
        open.removeIf(episode -> episode.isOver(now.timeMicros()));
        recent.values().stream()
                .filter(one ->
                        recent.size() > MAX_RECENT_INCIDENTS && one.endMicros().isPresent())
                .findFirst()
                .ifPresent(oldest -> recent.remove(oldest.startMicros()));
    }

    /** All incidents that last, and the latest of those that have ended; the oldest first. */
    public List<Incident> incidents() {
        return List.copyOf(recent.values());
    }

    private Optional<Episode> newest() {
        return open.stream().max(Comparator.comparingLong(Episode::lastChangeMicros));
    }
}
