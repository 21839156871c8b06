package org.clusterarium.model.incident;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.kubernetes.Pod;

/**
 * Detects the incidents of one deployment from its polls. An incident begins when a server fails or a new finding appears, and ends when all that is gone again.
 * Times are estimated between two polls, so they are right within about half the time between them. Pure; not thread-safe.
 */
public final class IncidentTracker {
    /** After a longer time without a poll the program has slept, and does not know what happened. */
    private static final long MAX_PAUSE_MICROS = 30_000_000;

    /** Polls can end this long after the last sign of life of the program. */
    private static final long SLEEP_ERROR_MICROS = 1_000_000;

    /** The first polls after a gap still have old answers of some servers. */
    private static final long WAKE_UP_MICROS = 3_000_000;

    private static final int MAX_RECENT_INCIDENTS = 20;

    private final Set<Episode> open = new LinkedHashSet<>();
    /** Ongoing and recent incidents, keyed by start time. */
    private final NavigableMap<Long, Incident> recent = new TreeMap<>();

    private final LossAnswers losses = new LossAnswers();
    private final KubernetesCauses causes = new KubernetesCauses();
    private Optional<Watch> watch = Optional.empty();
    private boolean isOperating;
    private boolean isForming;
    /** The last sleep that no poll has followed yet. */
    private Optional<IncidentFact.Gap> sleep = Optional.empty();
    /** When the first snapshot after a gap was taken; empty once watching has gone on. */
    private OptionalLong wokeMicros = OptionalLong.empty();

    /** Whether empty servers are yet to become a cluster. Servers that lose their slots later have an outage. */
    private boolean awaitsCluster(DeploymentSnapshot poll) {
        isForming |= poll.topology().isUnformed();
        return isForming
                && (poll.stretches().isEmpty()
                        || !poll.stretches().stream().map(Stretch::service).allMatch(Service.SERVED::equals));
    }

    /** Compares each poll with the one before it. */
    private final class Watch {
        private NodeSymptoms nodes = new NodeSymptoms(this::add);
        private SentinelSymptoms sentinels = new SentinelSymptoms(this::add);
        private LoginSymptoms logins = new LoginSymptoms(this::add);
        private OutageSymptoms outages = new OutageSymptoms(this::add);
        private final AnswerTimes answers = new AnswerTimes();
        private final AnswerTimes reports = new AnswerTimes();
        /** Present during the first poll, and the first after a gap. */
        private Optional<IncidentFact> gap;

        private Optional<FindingSymptoms> findings = Optional.empty();
        private Optional<Symptom> noAnswer = Optional.empty();
        private PollResult last;
        /** The last poll in which a server answered; the first poll if none has. */
        private PollResult lastAnswered;
        /** Whether the last poll proved that clients were served. Otherwise a failure after a gap may be older than the gap. */
        private boolean wasServing;

        private long nowMicros;
        private long watchedSinceMicros;

        Watch(PollResult first) {
            watchedSinceMicros = first.timeMicros();
            nodes.resumeAt(watchedSinceMicros);
            last = first;
            lastAnswered = first;
            gap = Optional.of(IncidentFact.Gap.before(first.timeMicros()));
        }

        /** Prepares to compare a poll with the last one before a gap. What has changed is dated at this poll, and gets a {@link IncidentFact.Gap}. */
        void resume(PollResult now) {
            boolean mayBeOlder = !wasServing || open.isEmpty() && nodes.hasLoss();
            gap = Optional.of(
                    !mayBeOlder
                            ? new IncidentFact.Gap(now.timeMicros(), Math.min(last.timeMicros(), now.timeMicros()))
                            : IncidentFact.Gap.before(now.timeMicros()));

            if (open.isEmpty()) {
                nodes = nodes.afterGap();
                sentinels = new SentinelSymptoms(this::add);
                logins = new LoginSymptoms(this::add);
                outages = new OutageSymptoms(this::add);
                noAnswer = Optional.empty();
                findings.ifPresent(known -> known.restart(now.timeMicros()));
            }
            watchedSinceMicros = now.timeMicros();
            nodes.resumeAt(watchedSinceMicros);
        }

        void note(PollResult now, Health health) {
            nowMicros = now.timeMicros();
            answers.note(now.serverAnswerMicros());
            reports.note(now.sentinelAnswerMicros());
            long earliestMicros = gap.isPresent() ? nowMicros : last.timeMicros();
            long changeMicros = (earliestMicros + nowMicros) / 2;
            if (now.hasNoAnswer()) {
                long since = now.estimatedStopMicros(earliestMicros);
                if (noAnswer.isEmpty()) {
                    nodes.noteSilenceOfAll(last);
                    noAnswer = Optional.of(
                            Symptom.of(since, HealthState.UNKNOWN, until -> new IncidentFact.NoAnswer(since, until)));
                    add(noAnswer.get());
                }
                noAnswer.get().seen(nowMicros);
            } else {
                if (!now.snapshot().restartedSince(last.snapshot()).isEmpty()) {
                    noAnswer.ifPresent(Symptom::confirm);
                }
                noAnswer.filter(symptom -> symptom.isCertain() && gap.isEmpty())
                        .ifPresent(symptom -> nodes.noteEndOfSilence(symptom.sinceMicros(), changeMicros));
                noAnswer.ifPresent(symptom -> symptom.end(changeMicros));
                noAnswer = Optional.empty();
                nodes.note(
                        last.withRolesOf(lastAnswered), now, health.findings(), changeMicros, answers.earliestMicros());
                lastAnswered = now;
                // silence before the first answer is no loss, so that the first risks count as pre-existing
                boolean hasLoss = nodes.hasLoss() || last.hasNoAnswer() && findings.isPresent();
                findings = findings.or(() -> Optional.of(new FindingSymptoms(nowMicros, this::add)));
                sentinels.note(last, now, changeMicros);
                if (sentinels.hasLoss()) {
                    findings.orElseThrow().endWarmUp();
                }
                if (now.hasPromotionSince(last)) {
                    findings.orElseThrow().notePromotion(nowMicros);
                    outages.notePromotion(nowMicros);
                }
                if (now.hasOtherSlotsThan(last)) {
                    findings.orElseThrow().noteSlotMove(nowMicros);
                }
                findings.orElseThrow().noteAnswersSince(answers.earliestMicros(), reports.earliestMicros());
                findings.orElseThrow().note(health, hasLoss, isOperating, nowMicros, changeMicros);
            }
            outages.note(
                    now.snapshot(),
                    health.findings(),
                    isOperating,
                    new OutageSymptoms.Dates(changeMicros, nodes::lossOf, watchedSinceMicros));
            logins.note(now, changeMicros);
            losses.symptoms(recent.values(), nowMicros).forEach(this::add);
            last = now;
            wasServing =
                    !now.hasNoAnswer() && health.state() != HealthState.OUTAGE && health.state() != HealthState.UNKNOWN;
            gap = Optional.empty();
        }

        private void add(Symptom symptom) {
            Episode episode = newest().filter(
                            one -> gap.isPresent() ? one.beganAfter(gap) : one.acceptsSymptom(nowMicros))
                    .orElseGet(() -> new Episode(gap));
            episode.add(symptom);
            open.add(episode);
        }
    }

    /** Tells whether an operation of this program runs. The risks through which it passes are no incidents. */
    public void setOperating(boolean isUnderWay) {
        isOperating = isUnderWay;
    }

    /**
     * Tells how Kubernetes describes the pods now.
     *
     * @param disrupted the pods that it has lately begun to evict
     */
    public void notePods(List<Pod> pods, List<Pod> disrupted, long nowMicros) {
        causes.note(pods, disrupted, nowMicros);
    }

    /** Tells that this program did not run between two moments. Pauses between polls cannot show that: a calm deployment in the background has long ones. */
    public void noteSleep(long fromMicros, long toMicros) {
        sleep = Optional.of(new IncidentFact.Gap(toMicros, fromMicros));
    }

    /** Whether this is the first poll after a sleep. If polls went on meanwhile, only the caller was held up. */
    private boolean endsSleep(long pollMicros) {
        Optional<IncidentFact.Gap> past = sleep.filter(gap -> pollMicros > gap.fromMicros() + SLEEP_ERROR_MICROS);
        if (past.isPresent()) {
            sleep = Optional.empty();
        }
        return past.filter(gap -> pollMicros > gap.timeMicros() - SLEEP_ERROR_MICROS)
                .isPresent();
    }

    /**
     * Takes the next poll into account.
     *
     * @param snapshot with the stretches of the ledger
     * @param health of the deployment at that poll
     */
    public void note(DeploymentSnapshot snapshot, Health health) {
        if (watch.isEmpty() && awaitsCluster(snapshot)) {
            return;
        }
        losses.note(snapshot, isOperating);
        PollResult now = PollResult.of(snapshot);
        Watch current = watch.orElseGet(() -> new Watch(now));
        watch = Optional.of(current);
        long lastMicros = current.last.timeMicros();
        boolean isShortGap = endsSleep(snapshot.timeMicros());
        boolean isLongGap = Math.abs(now.timeMicros() - lastMicros) > MAX_PAUSE_MICROS;
        if (wokeMicros.isEmpty() && (isShortGap || isLongGap)) {
            wokeMicros = OptionalLong.of(snapshot.timeMicros());
        }
        if (isLongGap) {
            interrupt(lastMicros);
        }
        if (wokeMicros.isPresent()) {
            if (Math.abs(snapshot.timeMicros() - wokeMicros.getAsLong()) < WAKE_UP_MICROS) {
                return;
            }
            wokeMicros = OptionalLong.empty();

            if (recent.values().stream()
                    .anyMatch(one -> one.endMicros().isEmpty() && hasEndedUnseen(one, current.last, now, health))) {
                interrupt(lastMicros);
            }
            current.resume(now);
        }
        current.note(now, health);
        newest().ifPresent(episode -> episode.note(health.state()));
        open.forEach(episode -> episode.rememberAddresses(snapshot));
        open.forEach(episode -> episode.report(now.timeMicros()).ifPresent(one -> recent.put(one.startMicros(), one)));
        open.removeIf(episode -> episode.isOver(now.timeMicros()));
        recent.values().stream()
                .filter(one ->
                        recent.size() > MAX_RECENT_INCIDENTS && one.endMicros().isPresent())
                .findFirst()
                .ifPresent(oldest -> recent.remove(oldest.startMicros()));
        losses.update(recent.values());
        causes.keepFor(recent.values(), now.timeMicros() - MAX_PAUSE_MICROS);
    }

    /** Whether any part of an incident has ended during a gap, so that no poll has seen when. */
    private static boolean hasEndedUnseen(Incident open, PollResult before, PollResult now, Health health) {
        boolean hasLostFinding = open.facts().stream()
                .anyMatch(fact -> fact instanceof IncidentFact.NewFinding found
                        && found.untilMicros().isEmpty()
                        && health.findings().stream().noneMatch(found.finding().getClass()::isInstance));
        return !now.hasNoAnswer()
                && (open.silence().isPresent()
                        || open.hasOngoingOutage() && health.state() != HealthState.OUTAGE
                        || hasLostFinding
                        || now.hasReturnSince(before));
    }

    /** Whether the first polls after a gap are awaited. The incidents are out of date until then. */
    public boolean isWaking() {
        return wokeMicros.isPresent();
    }

    /** Ends the open incidents at the last poll before a gap, with an unknown end. */
    private void interrupt(long lastMicros) {
        recent.replaceAll((start, one) -> one.endMicros().isEmpty() ? one.interrupted(lastMicros) : one);
        open.clear();
    }

    /** All incidents that last, and the latest of those that have ended; the oldest first. */
    public List<Incident> incidents() {
        return causes.addTo(recent.values()).stream().map(losses::addTo).toList();
    }

    private Optional<Episode> newest() {
        return open.stream().max(Comparator.comparingLong(Episode::lastBeginMicros));
    }
}
