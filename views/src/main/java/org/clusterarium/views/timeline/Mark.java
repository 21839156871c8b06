package org.clusterarium.views.timeline;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.words.NodeNames;

/**
 * An event, shown on the lane of the node that caused or experienced it.
 *
 * @param other the node it was about, empty if it is about the lane's own node
 * @param detail a number that belongs to it: epoch, votes, microseconds; 0 for none
 */
public record Mark(long timeMicros, MarkKind kind, NodeId lane, Optional<NodeId> other, long detail) {
    /** A fault and the end of its process are recorded within this time of each other. */
    private static final long NEAR_MICROS = 1_000_000;

    /** Tells a removal from a kill, which are the same event: no fault has ended the process, and its node is gone by now. */
    Mark explainedBy(Timeline timeline) {
        boolean isRemoval = kind == MarkKind.KILLED
                && isGone(timeline.snapshotAt(Long.MAX_VALUE))
                && timeline.events(timeMicros - NEAR_MICROS, timeMicros + NEAR_MICROS).stream()
                        .noneMatch(TraceEvent.FaultInjected.class::isInstance)
                // on a busy machine, a killed process can take longer than that to end
                && timeline.events(timeMicros + 1, Long.MAX_VALUE).stream()
                        .noneMatch(later -> later instanceof TraceEvent.ProcessChanged change
                                && change.node().equals(lane)
                                && !change.state().isHalted());
        return isRemoval ? new Mark(timeMicros, MarkKind.REMOVED, lane, other, detail) : this;
    }

    private boolean isGone(DeploymentSnapshot now) {
        return !NodeNames.of(now).isKnown(lane) || now.hosts().stream().anyMatch(host -> host.hasRemoved(lane));
    }

    /** Returns a copy at another time. */
    Mark at(long otherMicros) {
        return new Mark(otherMicros, kind, lane, other, detail);
    }

    /** The marks of some events; events that no lane shows are left out. */
    public static List<Mark> of(List<TraceEvent> events) {
        return events.stream().map(Mark::of).flatMap(Optional::stream).toList();
    }

    /** The first event of two timelines that is not in both, within a stretch of time; of two different ones the earlier. */
    public static Optional<Mark> firstDifference(Timeline one, Timeline other, long fromMicros, long toMicros) {
        List<Mark> ours = of(one.events(fromMicros, toMicros));
        List<Mark> theirs = of(other.events(fromMicros, toMicros));
        int same = 0;
        while (same < Math.min(ours.size(), theirs.size()) && ours.get(same).equals(theirs.get(same))) {
            same++;
        }
        int equal = same;
        return Stream.of(ours, theirs)
                .flatMap(all -> all.stream().skip(equal).limit(1))
                .min(Comparator.comparingLong(Mark::timeMicros));
    }

    private static Optional<Mark> of(TraceEvent event) {
        return switch (event) {
            case TraceEvent.ProcessChanged it ->
                Optional.of(new Mark(it.timeMicros(), kind(it.state()), it.node(), Optional.empty(), 0));
            case TraceEvent.Answering it ->
                Optional.of(new Mark(
                        it.timeMicros(),
                        it.answers() ? MarkKind.CLEARED : MarkKind.SILENT,
                        it.node(),
                        Optional.empty(),
                        0));
            case TraceEvent.Restarted it ->
                Optional.of(new Mark(it.timeMicros(), MarkKind.RUNNING, it.node(), Optional.empty(), 0));
            case TraceEvent.Suspected it ->
                Optional.of(new Mark(
                        it.timeMicros(),
                        it.suspected() ? MarkKind.PFAIL : MarkKind.CLEARED,
                        it.by(),
                        Optional.of(it.subject()),
                        0));
            case TraceEvent.Failed it -> failed(it);
            case TraceEvent.ElectionStarted it ->
                Optional.of(new Mark(it.timeMicros(), MarkKind.ELECTION, it.candidate(), Optional.empty(), it.epoch()));
            case TraceEvent.VoteGranted it ->
                Optional.of(
                        new Mark(it.timeMicros(), MarkKind.VOTE, it.voter(), Optional.of(it.candidate()), it.epoch()));
            case TraceEvent.Promoted it ->
                Optional.of(new Mark(
                        it.timeMicros(), MarkKind.PROMOTED, it.node(), Optional.of(it.formerMaster()), it.epoch()));
            case TraceEvent.BecameReplica it ->
                Optional.of(new Mark(it.timeMicros(), MarkKind.REPLICA, it.node(), Optional.of(it.master()), 0));
            case TraceEvent.Synchronised it ->
                Optional.of(new Mark(
                        it.timeMicros(),
                        MarkKind.SYNCHRONISED,
                        it.replica(),
                        Optional.of(it.master()),
                        it.durationMicros()));
            case TraceEvent.SentinelPublished it -> published(it);
            default -> Optional.empty();
        };
    }

    /** What a Sentinel says of a server that is down, and its vote. */
    private static Optional<Mark> published(TraceEvent.SentinelPublished event) {
        ParsedSentinelEvent news = ParsedSentinelEvent.of(event.event(), event.text());
        Optional<NodeId> server =
                news.subject().filter(any -> !news.type().equals("sentinel")).map(AddressId::of);
        Optional<NodeId> candidate =
                Optional.of(event.text().split(" ")[0]).filter(NodeId::isValid).map(NodeId::new);
        BiFunction<MarkKind, Optional<NodeId>, Optional<Mark>> mark =
                (kind, other) -> other.map(known -> new Mark(event.timeMicros(), kind, event.sentinel(), other, 0));
        return switch (event.event()) {
            case "+sdown" -> mark.apply(MarkKind.SDOWN, server);
            case "-sdown" -> mark.apply(MarkKind.CLEARED, server);
            case "+odown" -> mark.apply(MarkKind.ODOWN, server);
            case "+vote-for-leader" -> mark.apply(MarkKind.VOTE, candidate);
            default -> Optional.empty();
        };
    }

    /** FAIL is marked on the node that counted the failure reports, not on nodes that only received a FAIL message. */
    private static Optional<Mark> failed(TraceEvent.Failed event) {
        if (event.failed() && event.reports() == 0) {
            return Optional.empty();
        }
        return Optional.of(new Mark(
                event.timeMicros(),
                event.failed() ? MarkKind.FAIL : MarkKind.CLEARED,
                event.by(),
                Optional.of(event.subject()),
                event.reports()));
    }

    private static MarkKind kind(ProcessState state) {
        return switch (state) {
            case KILLED -> MarkKind.KILLED;
            case PAUSED -> MarkKind.PAUSED;
            case RUNNING, UNKNOWN -> MarkKind.RUNNING;
        };
    }
}
