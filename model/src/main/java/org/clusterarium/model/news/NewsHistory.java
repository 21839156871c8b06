package org.clusterarium.model.news;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;

/** The news of one timeline, and who knows it at each moment. Times are microseconds of the deployment's clock. Not thread-safe. */
public final class NewsHistory {
    private static final int MAX_POLLED = 20_000;

    private final Timeline timeline;
    private final List<BeliefChanged> polled = new ArrayList<>();
    private DeploymentSnapshot compared = DeploymentSnapshot.EMPTY;
    private List<BeliefChanged> reported = List.of();
    private NewsPieces pieces;
    private long revision = -1;
    private long eventsMicros = Long.MIN_VALUE;

    public NewsHistory(Timeline timeline) {
        this.timeline = timeline;
        pieces = new NewsPieces(timeline, List.of(), List.of());
    }

    /** The pieces that have begun by a moment, the oldest first. Before the first poll, nothing tells what was new. */
    public List<News> until(long micros) {
        catchUp();
        long startMicros = timeline.startMicros();
        return pieces.all.stream()
                .map(piece -> piece.news)
                .filter(news -> news.beganMicros() >= startMicros && news.beganMicros() <= micros)
                .toList();
    }

    /** @param news one that {@link #until} has just returned */
    public NewsSpread spread(News news, long micros) {
        NewsPieces.Piece piece = pieces.all.reversed().stream()
                .filter(one -> one.news.equals(news))
                .findFirst()
                .orElseThrow();
        DeploymentSnapshot poll = timeline.snapshotAt(micros);
        List<NodeId> audience = Beliefs.audience(news, poll).stream()
                .filter(node -> !pieces.beliefs.isHalted(node, micros))
                .toList();
        List<BeliefChanged> reports = piece.reports.stream()
                .filter(change -> change.timeMicros() <= micros)
                .toList();
        return new NewsSpread(
                news,
                reports,
                audience,
                audience.stream()
                        .filter(node -> pieces.beliefs.holds(node, news, poll, micros))
                        .toList(),
                tally(news, reports, timeline.snapshotAt(news.beganMicros()).topology(), micros),
                Stream.concat(reports.stream().filter(change -> change.carrier().isPresent()), piece.polled.stream())
                        .mapToLong(BeliefChanged::timeMicros)
                        .filter(time -> time <= micros)
                        .reduce(news.beganMicros(), Math::max));
    }

    /** A failure keeps the tally that has decided it. That of a suspicion changes, and only masters' reports count. */
    private Optional<NewsSpread.Tally> tally(
            News news, List<BeliefChanged> reports, ClusterTopology topology, long micros) {
        Stream<BeliefChanged> counts = news.kind() == NewsKind.SUSPICION
                ? reports.stream()
                        .map(BeliefChanged::node)
                        .distinct()
                        .flatMap(node -> pieces.beliefs.latest(node, news, micros).stream())
                : reports.stream().limit(1);
        int voters = (int) topology.nodes().stream().filter(topology::isVoting).count();
        // Redis also counts the reports of masters without slots
        Set<NodeId> masters = topology.masters().stream().map(ClusterNode::id).collect(Collectors.toSet());
        return counts.map(change -> new NewsSpread.Tally(
                        change.node(),
                        change.reporters().stream().filter(masters::contains).toList(),
                        voters,
                        change.reporters().stream()
                                .anyMatch(node -> masters.contains(node)
                                        && topology.slotsOf(node).isEmpty())))
                .filter(tally -> !tally.reporters().isEmpty())
                .reduce((best, other) ->
                        other.reporters().size() > best.reporters().size() ? other : best);
    }

    /** The node timeouts that run at a moment, as the waiting nodes have reported them. */
    public List<BeliefChanged> waits(long micros) {
        catchUp();
        return pieces.beliefs
                .suspicions(micros)
                .filter(change -> change.waitedMillis() > 0)
                .toList();
    }

    private void catchUp() {
        if (timeline.revision() == revision) {
            return;
        }
        revision = timeline.revision();
        boolean hasChanged = comparePolls();
        // a kill ends what a process has believed
        for (TraceEvent event : timeline.events(eventsMicros, Long.MAX_VALUE)) {
            hasChanged |= event instanceof TraceEvent.ProcessChanged;
            eventsMicros = event.timeMicros() + 1;
        }
        List<BeliefChanged> now = timeline.beliefs(Long.MIN_VALUE, Long.MAX_VALUE);
        if (hasChanged || now.size() != reported.size() || !now.isEmpty() && now.getFirst() != reported.getFirst()) {
            reported = now;
            pieces = new NewsPieces(timeline, reported, polled);
        }
    }

    private boolean comparePolls() {
        int before = polled.size();
        for (DeploymentSnapshot poll : timeline.snapshots(
                compared == DeploymentSnapshot.EMPTY ? Long.MIN_VALUE : compared.timeMicros() + 1, Long.MAX_VALUE)) {
            polled.addAll(ViewChanges.between(compared, poll));
            compared = poll;
        }
        boolean hasGrown = polled.size() > before;
        polled.subList(0, Math.max(0, polled.size() - MAX_POLLED)).clear();
        return hasGrown;
    }

    /** Whether nodes report their beliefs to this timeline. If not, only polls show them. */
    public boolean hasReports() {
        return !reported.isEmpty();
    }
}
