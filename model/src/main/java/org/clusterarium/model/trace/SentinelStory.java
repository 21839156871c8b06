package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.ReplicaFitness.ReplicaComparison;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelNews;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.TraceEvent.SentinelSaid;

/** The steps of a {@link FailoverStory} that Sentinels take: their events, and the reasons that Sentinels do not publish. */
final class SentinelStory {
    private final Timeline timeline;

    /** Pairs of a Sentinel and an address that it has marked as down. Tracked from events, because its next report comes too late for the story. */
    private final Set<List<Object>> down = new HashSet<>();

    private final Set<NodeId> promoters = new HashSet<>();

    SentinelStory(Timeline timeline) {
        this.timeline = timeline;
    }

    List<StoryStepBuilder> of(SentinelSaid said) {
        // after a promotion, it only means that the other Sentinels no longer watch the old master
        if (said.event().equals("-odown") && promoters.remove(said.sentinel())) {
            return List.of();
        }
        SentinelNews news = SentinelNews.of(said.event(), said.text());
        List<StoryStepBuilder> steps = new ArrayList<>();
        steps.add(new StoryStepBuilder(StoryKind.SENTINEL_EVENT, said)
                .actor(said.sentinel())
                .news(news));
        news.subject().ifPresent(subject -> {
            switch (said.event()) {
                case "+promoted-slave" -> promoters.add(said.sentinel());
                case "+selected-slave", "-failover-abort-no-good-slave" ->
                    masters(said).stream()
                            .filter(master -> master.has(subject))
                            .forEach(master -> passedOver(said, master, master.replica(subject), steps));
                case "-sdown" -> down.remove(List.of(said.sentinel(), subject.hostAndPort()));
                case "+sdown" -> {
                    boolean wasKnown = tooFew(said).isPresent();
                    down.add(List.of(said.sentinel(), subject.hostAndPort()));
                    tooFew(said).filter(step -> !wasKnown).ifPresent(steps::add);
                }
                default -> {}
            }
        });
        return steps;
    }

    /** What the Sentinel knew at the moment of its event. */
    private List<MasterReport> masters(SentinelSaid said) {
        SentinelReports reports = timeline.snapshotAt(said.timeMicros()).sentinels();
        return reports.after(address -> isDown(said, address)).all().stream()
                .filter(one -> one.key().equals(said.sentinel()))
                .flatMap(one -> one.masters().stream())
                .toList();
    }

    private boolean isDown(SentinelSaid said, NodeAddress address) {
        return down.contains(List.of(said.sentinel(), address.hostAndPort()));
    }

    private Optional<StoryStepBuilder> tooFew(SentinelSaid said) {
        return masters(said).stream()
                .filter(master -> isDown(said, master.instance().address())
                        && master.usableSentinels() < master.neededSentinels())
                .findFirst()
                .map(master -> new StoryStepBuilder(StoryKind.TOO_FEW_SENTINELS, said)
                        .actor(said.sentinel())
                        .count(master.usableSentinels(), master.neededSentinels()));
    }

    /**
     * Adds a step for each replica that the Sentinel did not choose.
     *
     * @param chosen empty if the Sentinel found no replica
     */
    private static void passedOver(
            SentinelSaid said, MasterReport master, Optional<ReplicaReport> chosen, List<StoryStepBuilder> steps) {
        for (ReplicaReport other : master.replicas()) {
            ReplicaFitness fitness = ReplicaFitness.of(other, master);
            if (chosen.map(successor -> !successor.equals(other)).orElse(fitness != ReplicaFitness.FIT)) {
                steps.add(new StoryStepBuilder(StoryKind.NOT_CHOSEN, said)
                        .subject(AddressId.of(other.instance().address()))
                        .handicap(new StoryStep.Handicap(fitness, ReplicaComparison.of(chosen.orElse(other), other))));
            }
        }
    }
}
