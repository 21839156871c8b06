package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.Disruption.Border;

/** Joins the stretches of a timeline's snapshots to {@link Disruption}s. It judges nothing, and only chooses a likely moment in each span. */
final class DisruptionReader {
    private final Timeline timeline;
    private final long firstMicros;
    private final List<Disruption> ended = new ArrayList<>();
    private final List<Disruption> lasting = new ArrayList<>();

    /** Empty servers serve no slots until they have become a cluster, but that is no outage. */
    private boolean isForming;

    private DisruptionReader(Timeline timeline, long firstMicros) {
        this.timeline = timeline;
        this.firstMicros = firstMicros;
    }

    static List<Disruption> read(Timeline timeline) {
        List<DeploymentSnapshot> polls = timeline.snapshots(Long.MIN_VALUE, Long.MAX_VALUE);
        DisruptionReader reader = new DisruptionReader(
                timeline, polls.isEmpty() ? 0 : polls.getFirst().timeMicros());
        List<Stretch> known = List.of();
        for (DeploymentSnapshot poll : polls) {
            if (!poll.stretches().equals(known) || reader.isForming) {
                // a doubt begins to count as time passes, so its stretch is read again
                known = reader.accept(poll) ? poll.stretches() : List.of();
            }
        }
        if (reader.isForming) {
            reader.ended.clear();
        }
        reader.ended.addAll(reader.lasting);
        reader.ended.sort(Comparator.comparingLong(Disruption::fromMicros));
        return reader.ended;
    }

    /** Returns whether all stretches of the poll have counted. */
    private boolean accept(DeploymentSnapshot poll) {
        boolean isServed = poll.stretches().stream().map(Stretch::service).allMatch(Service.SERVED::equals);
        if (!isServed && poll.topology().isUnformed() || isServed && isForming) {
            isForming = !isServed;
            ended.clear();
            lasting.clear();
            return true;
        } else if (isServed && lasting.isEmpty()) {
            return true;
        }
        List<Stretch> counting =
                poll.stretches().stream().filter(one -> counts(one, poll)).toList();
        counting.forEach(stretch -> accept(stretch, poll));
        for (Disruption one : List.copyOf(lasting)) {
            if (poll.stretches().stream().noneMatch(stretch -> stretch.shard().number() == one.shard())) {
                lasting.remove(one);
                long now = poll.timeMicros();
                ended.add(one.with(one.slots(), Optional.of(new Border(now, now, now))));
            }
        }
        return counting.size() == poll.stretches().size();
    }

    /** Each move, each handover and the first polls leave keys unknown for a moment. */
    private boolean counts(Stretch stretch, DeploymentSnapshot poll) {
        long sinceMicros = Math.max(firstMicros, stretch.began().latestMicros());
        return !stretch.service().equals(Service.UNKNOWN)
                || poll.timeMicros() - sinceMicros
                        > Tolerances.answerMicros(poll.nodes().size());
    }

    private void accept(Stretch stretch, DeploymentSnapshot poll) {
        List<Disruption> met = lasting.stream()
                .filter(one -> one.shard() == stretch.shard().number()
                        && !one.slots().and(stretch.slots()).isEmpty())
                .toList();
        List<Disruption> replaced = met.stream()
                .filter(one -> !one.service().equals(stretch.service()))
                .toList();
        SlotSet fresh = stretch.service().equals(Service.SERVED)
                ? SlotSet.EMPTY
                : stretch.slots()
                        .minus(SlotSet.union(met.stream()
                                .filter(one -> !replaced.contains(one))
                                .map(Disruption::slots)));
        if (replaced.isEmpty() && fresh.isEmpty()) {
            return;
        }
        Border border = border(stretch, replaced, poll);
        for (Disruption one : replaced) {
            lasting.remove(one);
            SlotSet rest = one.slots().minus(stretch.slots());
            if (!rest.isEmpty()) {
                lasting.add(one.with(rest, Optional.empty()));
            }
            // later evidence can resolve a doubt from its start
            if (one.fromMicros() < border.micros()) {
                ended.add(one.with(one.slots().and(stretch.slots()), Optional.of(border)));
            }
        }
        if (!fresh.isEmpty()) {
            lasting.add(new Disruption(stretch.shard().number(), fresh, stretch.service(), border, Optional.empty()));
        }
    }

    /** The likely start of a stretch is the last change of one of its masters within its span, or else the end of the span. */
    private Border border(Stretch stretch, List<Disruption> replaced, DeploymentSnapshot poll) {
        Span span = stretch.began();
        long latest = Math.clamp(span.latestMicros(), firstMicros, poll.timeMicros());
        long earliest = replaced.stream()
                .filter(Disruption::isProven)
                .mapToLong(Disruption::fromMicros)
                .reduce(firstMicros, Math::max);
        Set<NodeId> masters = new HashSet<>(Disruption.mastersOf(stretch.service()));
        replaced.forEach(one -> masters.addAll(one.masters()));
        if (stretch.service().equals(Service.SERVED)) {
            masters.addAll(stretch.shard().servers());
            poll.topology().masters().stream()
                    .filter(owner -> !owner.slots().and(stretch.slots()).isEmpty())
                    .forEach(owner -> masters.add(owner.id()));
        }
        boolean hasEvents =
                !(stretch.service() instanceof Service.Refused(Cause cause, Optional<NodeId> _) && cause.isProbed())
                        && !stretch.service().equals(Service.UNKNOWN);
        boolean isLoss = stretch.service() instanceof Service.Refused refused && refused.cause() == Cause.LOST;
        // outside a cluster, a promotion has the time of the poll that saw it, which is after its answers
        long until = stretch.service() instanceof Service.Contested ? poll.timeMicros() : latest;
        long likely =
                timeline.events(Math.clamp(span.earliestMicros(), firstMicros, latest), until + 1).reversed().stream()
                        .filter(event -> hasEvents && (!isLoss || ProcessStory.takesNodesAway(event)))
                        // this program can have lost its route long before the master failed
                        .filter(event -> !(isLoss && event instanceof TraceEvent.Answering)
                                || latest - event.timeMicros() <= Tolerances.EXACT_MICROS)
                        .filter(event ->
                                changed(event).filter(masters::contains).isPresent())
                        .mapToLong(TraceEvent::timeMicros)
                        .findFirst()
                        .orElse(latest);
        return new Border(Math.max(earliest, likely), span.earliestMicros(), poll.timeMicros());
    }

    private static Optional<NodeId> changed(TraceEvent event) {
        return switch (event) {
            case TraceEvent.ProcessChanged it -> Optional.of(it.node());
            case TraceEvent.Answering it -> Optional.of(it.node());
            case TraceEvent.Restarted it -> Optional.of(it.node());
            case TraceEvent.Promoted it -> Optional.of(it.node());
            case TraceEvent.BecameReplica it -> Optional.of(it.node());
            case TraceEvent.ClusterStateChanged it -> Optional.of(it.observer());
            default -> Optional.empty();
        };
    }
}
