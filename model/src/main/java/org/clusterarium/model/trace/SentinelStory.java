package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.ReplicaFitness.ReplicaComparison;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.trace.TraceEvent.SentinelPublished;

/** The steps of a {@link FailoverStory} that Sentinels take: their events, and the reasons that Sentinels do not publish. */
final class SentinelStory {
    private final Timeline timeline;

    /** Pairs of a Sentinel and an address that it has marked as down. Tracked from events, because its next report comes too late for the story. */
    private final Set<List<Object>> down = new HashSet<>();

    private final Set<NodeId> promoters = new HashSet<>();
    private final Set<NodeId> leaders = new HashSet<>();

    SentinelStory(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Whether a Sentinel was elected, and has not finished. It promotes a replica even if the master returns meanwhile. */
    boolean isFailingOver() {
        return !leaders.isEmpty();
    }

    List<StoryStepBuilder> of(SentinelPublished sentinelEvent) {
        if (sentinelEvent.event().equals("+elected-leader")) {
            leaders.add(sentinelEvent.sentinel());
        } else if (sentinelEvent.event().equals("+switch-master")) {
            leaders.clear();
        } else if (sentinelEvent.event().startsWith("-failover-abort")) {
            leaders.remove(sentinelEvent.sentinel());
        }
        // skip -odown after a promotion: it only means that the other Sentinels no longer watch the old master
        if (sentinelEvent.event().equals("-odown") && promoters.remove(sentinelEvent.sentinel())) {
            return List.of();
        }
        ParsedSentinelEvent news = ParsedSentinelEvent.of(sentinelEvent.event(), sentinelEvent.text());
        if (isFalseReturn(sentinelEvent, news)) {
            return List.of();
        }
        List<StoryStepBuilder> steps = new ArrayList<>();
        steps.add(new StoryStepBuilder(StoryKind.SENTINEL_EVENT, sentinelEvent)
                .actor(sentinelEvent.sentinel())
                .news(news));
        news.subject().ifPresent(subject -> {
            switch (sentinelEvent.event()) {
                case "+promoted-slave" -> promoters.add(sentinelEvent.sentinel());
                case "+selected-slave", "-failover-abort-no-good-slave" ->
                    masters(sentinelEvent).stream()
                            .filter(master -> master.has(subject))
                            .forEach(master -> addPassedOver(sentinelEvent, master, master.replica(subject), steps));
                case "-sdown" -> down.remove(List.of(sentinelEvent.sentinel(), subject.hostAndPort()));
                // the Sentinel forgets the states of these servers, and publishes no -sdown for them
                case "+switch-master", "+reset-master" ->
                    masters(sentinelEvent).stream()
                            .filter(master -> master.has(subject))
                            .flatMap(master -> master.servers().stream())
                            .forEach(server -> down.remove(List.of(sentinelEvent.sentinel(), server.hostAndPort())));
                case "+sdown" -> {
                    boolean wasKnown = tooFewSentinels(sentinelEvent).isPresent();
                    down.add(List.of(sentinelEvent.sentinel(), subject.hostAndPort()));
                    tooFewSentinels(sentinelEvent).filter(step -> !wasKnown).ifPresent(steps::add);
                }
                default -> {}
            }
        });
        return steps;
    }

    /**
     * Whether a -sdown says nothing about its master. A Sentinel also sends it for a dead master when {@code down-after-milliseconds} grows. Valkey 9 sends it in a planned failover, without a +sdown before it.
     */
    private boolean isFalseReturn(SentinelPublished sentinelEvent, ParsedSentinelEvent news) {
        if (!news.event().equals("-sdown")
                || !news.type().equals("master")
                || news.subject().isEmpty()) {
            return false;
        }
        NodeAddress address = news.subject().get();
        NodeId master = AddressId.of(address);
        long micros = sentinelEvent.timeMicros();
        boolean staysSilent = Stream.of(micros, micros + ShownMoments.NEXT_POLL_MICROS)
                .map(timeline::snapshotAt)
                .allMatch(poll -> poll.nodes().containsKey(master) && !poll.answers(master));
        boolean wasNeverDown = timeline.snapshotAt(micros - ShownMoments.NEXT_POLL_MICROS)
                        .sentinels()
                        .reportingDown(address)
                        .isEmpty()
                && !down.contains(List.of(sentinelEvent.sentinel(), address.hostAndPort()));
        return staysSilent || wasNeverDown;
    }

    /** What the Sentinel knew at the moment of its event. */
    private List<MasterReport> masters(SentinelPublished sentinelEvent) {
        return timeline
                .snapshotAt(sentinelEvent.timeMicros())
                .sentinels()
                .after(address -> isDown(sentinelEvent, address))
                .all()
                .stream()
                .filter(one -> one.key().equals(sentinelEvent.sentinel()))
                .flatMap(one -> one.masters().stream())
                .toList();
    }

    /** The Sentinel's first report after its choice. A planned failover changes priorities just before, which earlier reports do not show. */
    private Optional<MasterReport> reportAfter(SentinelPublished choice, NodeAddress chosen) {
        long micros = choice.timeMicros();
        return timeline.snapshots(micros, micros + ShownMoments.NEXT_POLL_MICROS).stream()
                .flatMap(poll -> poll.sentinels().byKey(choice.sentinel()).stream())
                .filter(report -> report.asOfMicros() >= micros)
                .flatMap(report -> report.masters().stream())
                .filter(master -> master.replica(chosen).isPresent())
                .findFirst();
    }

    /** Why one replica was preferred; unknown until a report has confirmed the priorities of both. */
    private ReplicaComparison compare(SentinelPublished choice, ReplicaReport chosen, ReplicaReport other) {
        NodeAddress address = chosen.instance().address();
        return reportAfter(choice, address)
                .flatMap(report -> report.replica(other.instance().address())
                        .map(loser -> ReplicaComparison.of(
                                report.replica(address).orElseThrow(),
                                loser,
                                replica -> offset(replica.equals(loser) ? other : chosen, choice))))
                .orElse(ReplicaComparison.UNKNOWN);
    }

    private boolean isDown(SentinelPublished sentinelEvent, NodeAddress address) {
        return down.contains(List.of(sentinelEvent.sentinel(), address.hostAndPort()));
    }

    /** How many Sentinels answer this program, although this Sentinel has lost them. If they are enough, they can fail over without it. */
    private long runningBeyondCut(SentinelPublished sentinelEvent, MasterReport master) {
        return timeline.snapshotAt(sentinelEvent.timeMicros())
                        .sentinels()
                        .answering()
                        .size()
                - master.usableSentinels();
    }

    private Optional<StoryStepBuilder> tooFewSentinels(SentinelPublished sentinelEvent) {
        return masters(sentinelEvent).stream()
                .filter(master -> isDown(sentinelEvent, master.instance().address())
                        && master.usableSentinels() < master.neededSentinels())
                .findFirst()
                .map(master -> new StoryStepBuilder(
                                runningBeyondCut(sentinelEvent, master) < master.neededSentinels()
                                        ? StoryKind.TOO_FEW_SENTINELS
                                        : StoryKind.SENTINEL_CUT_OFF,
                                sentinelEvent)
                        .actor(sentinelEvent.sentinel())
                        .count(master.usableSentinels(), master.neededSentinels()));
    }

    /**
     * Adds a step for each replica that the Sentinel did not choose.
     *
     * @param chosen empty if the Sentinel found no replica
     */
    private void addPassedOver(
            SentinelPublished sentinelEvent,
            MasterReport master,
            Optional<ReplicaReport> chosen,
            List<StoryStepBuilder> steps) {
        for (ReplicaReport other : master.replicas()) {
            ReplicaFitness fitness = ReplicaFitness.of(other, master);
            if (chosen.map(successor -> !successor.equals(other)).orElse(fitness != ReplicaFitness.FIT)) {
                steps.add(new StoryStepBuilder(StoryKind.NOT_CHOSEN, sentinelEvent)
                        .subject(AddressId.of(other.instance().address()))
                        .handicap(new StoryStep.RejectionReason(
                                fitness, compare(sentinelEvent, chosen.orElse(other), other))));
            }
        }
    }

    /** The offset that a replica itself has told last, which is what the Sentinel compares. Without its answer, that in the Sentinel's report. */
    private long offset(ReplicaReport replica, SentinelPublished choice) {
        return Optional.ofNullable(timeline.snapshotAt(choice.timeMicros())
                        .nodes()
                        .get(AddressId.of(replica.instance().address())))
                .filter(status -> status.reachable() && status.replicationOffset() > 0)
                .map(NodeStatus::replicationOffset)
                .orElse(replica.offset());
    }
}
