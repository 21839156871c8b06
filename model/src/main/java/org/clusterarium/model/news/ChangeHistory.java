package org.clusterarium.model.news;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.news.ChangeStep.Kind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Carrier;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;

/** The joins, removals and slot moves of one timeline, from its polls and its news. Times are microseconds of the deployment's clock. Not thread-safe. */
public final class ChangeHistory {

    /** The news of a larger cluster costs too much time, and no picture shows it. */
    static final int MAX_WITH_NEWS = 60;

    /** In a larger cluster, a line for each message would fill the story. */
    private static final int MAX_WITH_ARROWS = 12;

    private static final int MAX_PIECES = 50;

    private final Timeline timeline;
    private final NewsHistory history;
    private final PolledChanges polled = new PolledChanges();
    private List<ChangeStep> steps = List.of();
    private long revision = -1;

    /** Masters that suspect a master by their own timeouts. */
    public record Suspicions(NodeId subject, List<NodeId> masters) {}

    public ChangeHistory(Timeline timeline) {
        this.timeline = timeline;
        history = new NewsHistory(timeline);
    }

    public boolean isOf(Timeline other) {
        return timeline == other;
    }

    /** The steps that the picture can show by a moment, in order. */
    public List<ChangeStep> until(long micros) {
        if (timeline.revision() != revision) {
            revision = timeline.revision();
            polled.catchUp(timeline);
            steps = Stream.concat(polled.steps.stream(), ofNews().stream())
                    .sorted(Comparator.comparingLong(ChangeStep::timeMicros))
                    .toList();
        }
        return steps.stream().filter(step -> step.shownMicros() <= micros).toList();
    }

    /** The suspicions of several masters, if none of them has the report of another one yet. Only labs tell that. */
    public Optional<Suspicions> untold(long micros) {
        List<News> pieces = news(micros);
        ClusterTopology then = timeline.snapshotAt(micros).topology();
        return pieces.reversed().stream()
                .filter(news -> news.kind() == NewsKind.SUSPICION
                        && !then.slotsOf(news.subject()).isEmpty())
                .findFirst()
                .map(news -> history.spread(news, micros))
                .filter(spread -> spread.tally()
                        .filter(tally -> tally.reporters().size() == 1)
                        .isPresent())
                .filter(spread -> pieces.stream()
                        .noneMatch(later -> later.kind() == NewsKind.FAILURE
                                && later.subject().equals(spread.news().subject())
                                && later.beganMicros() >= spread.news().beganMicros()))
                .map(spread -> new Suspicions(
                        spread.news().subject(),
                        spread.firstHand().stream()
                                .filter(node -> !then.slotsOf(node).isEmpty()
                                        && spread.knowing().contains(node))
                                .toList()))
                .filter(suspicions -> suspicions.masters().size() > 1);
    }

    private List<News> news(long micros) {
        DeploymentSnapshot last = timeline.snapshotAt(Long.MAX_VALUE);
        return last.topology().has(Capability.BUS) && last.nodes().size() <= MAX_WITH_NEWS
                ? history.until(micros)
                : List.of();
    }

    private List<ChangeStep> ofNews() {
        List<News> pieces = news(Long.MAX_VALUE).stream().filter(this::isChange).toList();
        List<ChangeStep> found = new ArrayList<>();
        for (int i = Math.max(0, pieces.size() - MAX_PIECES); i < pieces.size(); i++) {
            News news = pieces.get(i);
            long nextMicros = i + 1 < pieces.size() ? pieces.get(i + 1).beganMicros() : Long.MAX_VALUE;
            polled.firstSeenMicros(news.subject()).ifPresent(seen -> addSteps(news, seen, nextMicros, found));
        }
        return found;
    }

    /** The slots that a replica takes over belong to the story of its failover, and those that a lab begins with to none. */
    private boolean isChange(News news) {
        DeploymentSnapshot before = timeline.snapshotAt(news.beganMicros() - 1);
        return before.timeMicros() < news.beganMicros()
                && (news.kind() == NewsKind.NODE
                        || news.kind() == NewsKind.SLOTS
                                && before.topology()
                                        .node(news.subject())
                                        .filter(ClusterNode::isMaster)
                                        .isPresent());
    }

    /** @param nextMicros when the next piece begins. The picture follows that one from then on, so later arrows get no lines */
    private void addSteps(News news, long seenMicros, long nextMicros, List<ChangeStep> found) {
        NewsSpread spread = history.spread(news, timeline.endMicros());
        ClusterTopology before = timeline.snapshotAt(news.beganMicros() - 1).topology();
        Kind first = news.kind() == NewsKind.NODE
                ? Kind.JOINS
                : before.assignedSlots().contains(news.slots().lowest()) ? Kind.OWNS : Kind.ASSIGNED;
        found.add(step(first, news.beganMicros(), seenMicros, news, Optional.empty()));
        if (before.nodes().size() <= MAX_WITH_ARROWS) {
            spread.arrows().stream()
                    .filter(arrow -> arrow.timeMicros() < nextMicros)
                    .forEach(arrow ->
                            found.add(step(Kind.TOLD, arrow.timeMicros(), seenMicros, news, Optional.of(arrow))));
        }
        if (history.spread(news, spread.latestMicros()).unaware().isEmpty()) {
            found.add(step(Kind.KNOWN, spread.latestMicros(), seenMicros, news, Optional.empty()));
        }
    }

    private ChangeStep step(Kind kind, long micros, long seenMicros, News news, Optional<BeliefChanged> arrow) {
        long shown = Math.max(micros, seenMicros);
        return new ChangeStep(
                kind,
                micros,
                shown,
                arrow.map(BeliefChanged::node).orElse(news.subject()),
                arrow.flatMap(BeliefChanged::carrier).map(Carrier::from).stream()
                        .toList(),
                news.slots(),
                Optional.of(news),
                arrow,
                timeline.snapshotAt(shown));
    }
}
