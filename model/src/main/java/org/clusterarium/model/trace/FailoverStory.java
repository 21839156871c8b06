package org.clusterarium.model.trace;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;

/**
 * The steps of an incident since its fault, without duplicates. A pure function of a timeline and a moment.
 *
 * @param startMicros moment of the fault
 * @param steps of all shards, in order of time
 */
public record FailoverStory(long startMicros, List<StoryStep> steps) {
    /** Faults at most this far apart count as one incident with one story. */
    public static final long SIMULTANEOUS_FAULTS_MICROS = 1_000_000;

    private static final long FIRST_LOOK_BACK_MICROS = 60_000_000;
    private static final long MAX_INCIDENT_GAP_MICROS = 60_000_000;
    /** Symptoms further apart than this belong to separate incidents, if the deployment was healthy between them. */
    private static final long MIN_INCIDENT_GAP_MICROS = 10_000_000;

    private static final Set<String> SENTINEL_SIGNS =
            Set.of("+sdown", "+odown", "+try-failover", "+switch-master", "+tilt", "+reboot");

    public FailoverStory {
        steps = List.copyOf(steps);
    }

    /**
     * The story of the last fault at or before the moment, as far as it is known at the moment. Without injected faults it begins with the first symptom of the last
     * incident. Empty if there was neither.
     */
    public static Optional<FailoverStory> latest(Timeline timeline, long nowMicros) {
        OptionalLong start = latestStartMicros(timeline, nowMicros);
        return start.isPresent() ? Optional.of(since(timeline, start.getAsLong(), nowMicros)) : Optional.empty();
    }

    /** When the {@linkplain #latest latest story} began; empty if there is none. */
    public static OptionalLong latestStartMicros(Timeline timeline, long nowMicros) {
        long lookBack = FIRST_LOOK_BACK_MICROS;
        while (true) {
            boolean readsWholeTimeline = nowMicros < Long.MIN_VALUE + lookBack || lookBack > Long.MAX_VALUE / 4;
            List<TraceEvent> events =
                    timeline.events(readsWholeTimeline ? Long.MIN_VALUE : nowMicros - lookBack, after(nowMicros));
            OptionalLong start = lastFault(events);
            if (start.isPresent()) {
                return OptionalLong.of(
                        laterIncident(timeline, events, nowMicros).orElse(start.getAsLong()));
            }
            if (readsWholeTimeline) {
                return firstSymptom(timeline, events, nowMicros);
            }
            lookBack *= 16;
        }
    }

    /** Returns the {@linkplain #latest latest story}, from the first of several faults that came while a lab was still broken. */
    public static Optional<FailoverStory> whole(Timeline timeline, long nowMicros) {
        return latestStartMicros(timeline, nowMicros).stream()
                .mapToObj(last -> since(timeline, wholeStartMicros(timeline, last), nowMicros))
                .findFirst();
    }

    /** Returns the {@linkplain #whole whole story}, or else that of replicas which have moved to other masters. Such a move is no incident. */
    public static Optional<FailoverStory> wholeOrMigrations(Timeline timeline, long nowMicros) {
        return whole(timeline, nowMicros)
                .or(() -> timeline.events(timeline.startMicros(), after(nowMicros)).stream()
                        .filter(event -> ProcessStory.isMigration(event, timeline))
                        .findFirst()
                        .map(first -> since(timeline, first.timeMicros(), nowMicros)));
    }

    /** When the {@linkplain #whole whole story} began to which a fault at this moment belongs. */
    public static long wholeStartMicros(Timeline timeline, long faultMicros) {
        return firstFaultMicros(timeline, faultMicros, micros -> isBroken(timeline, micros));
    }

    /** Returns the {@linkplain #latest latest story}, from the first of several faults that came during one outage. */
    public static Optional<FailoverStory> ofLatestOutage(Timeline timeline, long nowMicros) {
        return latestStartMicros(timeline, nowMicros).stream()
                .map(last -> firstFaultMicros(timeline, last, micros -> isInOutage(timeline, micros)))
                .mapToObj(start -> since(timeline, start, nowMicros))
                .findFirst();
    }

    /** The start of an incident that no fault explains, because the lab was repaired long before. A command in the console can cause one. */
    private static OptionalLong laterIncident(Timeline timeline, List<TraceEvent> events, long nowMicros) {
        long calmMicros = MAX_INCIDENT_GAP_MICROS
                + events.reversed().stream()
                        .filter(TraceEvent.FaultInjected.class::isInstance)
                        .findFirst()
                        .orElseThrow()
                        .timeMicros();
        if (events.getLast().timeMicros() <= calmMicros) {
            return OptionalLong.empty();
        }
        return firstSymptom(timeline, events, nowMicros).stream()
                .filter(micros -> micros > calmMicros
                        && isHealthy(timeline.snapshotAt(micros - 1))
                        && LastingFaults.at(timeline, micros).all().isEmpty())
                .findFirst();
    }

    private static boolean isInOutage(Timeline timeline, long micros) {
        DeploymentSnapshot then = timeline.snapshotAt(micros);
        boolean isRefused = isRefused(then)
                || then.probe().outages().stream()
                        .anyMatch(outage -> outage.toMicros().isEmpty());
        return isRefused
                && (isBroken(timeline, micros)
                        || !LastingFaults.at(timeline, micros).all().isEmpty());
    }

    /** Goes back from fault to fault, as long as a condition held just before each. */
    private static long firstFaultMicros(Timeline timeline, long faultMicros, LongPredicate continues) {
        long start = faultMicros;
        while (continues.test(start - 1)) {
            OptionalLong earlier = lastFault(timeline.events(Long.MIN_VALUE, start));
            // the timeline may have forgotten how the lab was before
            if (earlier.isEmpty()
                    || timeline.snapshotAt(earlier.getAsLong() - 1).nodes().isEmpty()) {
                break;
            }
            start = earlier.getAsLong();
        }
        return start;
    }

    private static boolean isBroken(Timeline timeline, long micros) {
        return timeline.snapshotAt(micros).nodes().values().stream()
                        .anyMatch(node -> node.process().isHalted())
                || !LastingFaults.at(timeline, micros).cutOff().isEmpty();
    }

    /** The story that begins at a moment, with or without a fault: also that of a manual failover. */
    public static FailoverStory since(Timeline timeline, long startMicros, long nowMicros) {
        StoryBuilder builder = new StoryBuilder(timeline, startMicros, nowMicros);
        List<TraceEvent> events = timeline.events(startMicros, after(nowMicros));
        builder.prepare(events);
        events.forEach(builder::accept);
        return new FailoverStory(startMicros, PolledSteps.complete(builder.finish(), timeline, startMicros, nowMicros));
    }

    /** Whether the cluster or the Sentinels have promoted a replica in this story. */
    public boolean hasPromotion() {
        return steps.stream()
                .anyMatch(step -> step.kind() == StoryKind.PROMOTED
                        || step.news()
                                .filter(news -> Set.of("+promoted-slave", "+switch-master")
                                        .contains(news.event()))
                                .isPresent());
    }

    private static long after(long nowMicros) {
        return nowMicros == Long.MAX_VALUE ? nowMicros : nowMicros + 1;
    }

    /** When the last incident began. Symptoms that follow each other closely belong together, and so do all symptoms of one outage. */
    private static OptionalLong firstSymptom(Timeline timeline, List<TraceEvent> events, long nowMicros) {
        List<Disruption> outages = Disruption.upTo(timeline, nowMicros).stream()
                .filter(Disruption::isProven)
                .toList();
        OptionalLong first = OptionalLong.empty();
        int event = events.size() - 1;
        int outage = outages.size() - 1;
        while (event >= 0 || outage >= 0) {
            boolean isOutage = event < 0
                    || outage >= 0
                            && outages.get(outage).fromMicros()
                                    > events.get(event).timeMicros();
            long micros = isOutage
                    ? outages.get(outage).fromMicros()
                    : events.get(event).timeMicros();
            if (first.isPresent() && isOfEarlierIncident(timeline, micros, first.getAsLong())) {
                return first;
            }
            if (isOutage
                    || isSymptom(events.get(event), timeline)
                    || first.isPresent() && isEarlyWarning(events.get(event))) {
                first = OptionalLong.of(micros);
            }
            outage -= isOutage ? 1 : 0;
            event -= isOutage ? 0 : 1;
        }
        return first;
    }

    private static boolean isSymptom(TraceEvent event, Timeline timeline) {
        return event instanceof TraceEvent.Answering answering && !answering.answers()
                || event instanceof TraceEvent.Failed failed && failed.failed()
                || event instanceof TraceEvent.ProcessChanged change && endsMember(timeline, change)
                || event instanceof TraceEvent.SentinelPublished published && SENTINEL_SIGNS.contains(published.event())
                || event instanceof TraceEvent.Restarted
                || event instanceof TraceEvent.Promoted;
    }

    private static boolean isEarlyWarning(TraceEvent event) {
        return event instanceof TraceEvent.Suspected suspected && suspected.suspected()
                || event instanceof TraceEvent.ElectionScheduled
                || event instanceof TraceEvent.ElectionStarted;
    }

    private static boolean isOfEarlierIncident(Timeline timeline, long micros, long signMicros) {
        long gap = signMicros - micros;
        if (gap <= MIN_INCIDENT_GAP_MICROS) {
            return false;
        }
        DeploymentSnapshot before = timeline.snapshotAt(signMicros - 1);
        // Sentinels repeat their election as long as they consider a master down, even if it answers this program
        boolean isConsideredDown = before.topology().masters().stream()
                .filter(master -> before.answers(master.id()))
                .anyMatch(master ->
                        !before.sentinels().reportingDown(master.address()).isEmpty());
        return !isConsideredDown && (gap > MAX_INCIDENT_GAP_MICROS ? !hasSilentOwner(before) : isHealthy(before));
    }

    private static boolean isHealthy(DeploymentSnapshot snapshot) {
        return !snapshot.nodes().isEmpty()
                && !isRefused(snapshot)
                && snapshot.topology().nodes().stream()
                        .allMatch(node -> node.isUsable() && snapshot.answers(node.id()));
    }

    private static boolean isRefused(DeploymentSnapshot snapshot) {
        return snapshot.services().stream().anyMatch(Service.Refused.class::isInstance);
    }

    /** A lab also ends servers that never joined or were removed, which is no incident. */
    private static boolean endsMember(Timeline timeline, TraceEvent.ProcessChanged change) {
        return change.state() == ProcessState.KILLED
                && timeline.snapshotAt(change.timeMicros() - 1)
                        .topology()
                        .node(change.node())
                        .isPresent()
                && !ProcessStory.isRemoved(change.node(), change.timeMicros(), ShownMoments.NEXT_POLL_MICROS, timeline);
    }

    private static boolean hasSilentOwner(DeploymentSnapshot snapshot) {
        return snapshot.topology().masters().stream()
                .filter(snapshot.topology()::isServing)
                .map(master -> snapshot.nodes().get(master.id()))
                .anyMatch(status -> status != null && !status.reachable());
    }

    /** When the last group of nearly simultaneous faults began; repairs do not count. */
    public static OptionalLong lastFault(List<TraceEvent> events) {
        OptionalLong start = OptionalLong.empty();
        for (int i = events.size() - 1; i >= 0; i--) {
            TraceEvent event = events.get(i);
            if (start.isPresent() && event.timeMicros() < start.getAsLong() - SIMULTANEOUS_FAULTS_MICROS) {
                return start;
            }
            if (event instanceof TraceEvent.FaultInjected injected
                    && injected.fault().healedBy().isPresent()) {
                start = OptionalLong.of(event.timeMicros());
            }
        }
        return start;
    }
}
