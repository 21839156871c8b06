package org.clusterarium.views.scene;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.lesson.PictureChoice.Follow;
import org.clusterarium.model.news.News;
import org.clusterarium.model.news.NewsHistory;
import org.clusterarium.model.news.NewsSpread;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.clusterarium.views.words.NodeNames;

/**
 * What the nodes have told each other by a moment, as far as a scene shows it.
 *
 * @param pieces all news about nodes of the picture, the oldest first
 * @param followed the piece that the user's choice selects
 * @param waits the node timeouts that run; empty if the nodes do not report them, as real servers
 */
public record Hearsay(List<News> pieces, Optional<NewsSpread> followed, Optional<List<BeliefChanged>> waits) {
    public static final Hearsay NONE = new Hearsay(List.of(), Optional.empty(), Optional.empty());

    /** Outside the ring, news that nobody has asked for leaves the picture this long after its last arrow. */
    private static final long LINGER_MICROS = 8_000_000;

    /** A host takes a master and a replica with it, and their news comes within this time. That of the master matters. */
    private static final long SAME_FAULT_MICROS = 5_000_000;

    public static Hearsay of(NewsHistory history, Moment moment, PictureChoice choice) {
        DeploymentSnapshot snapshot = moment.snapshot();
        int nodes = snapshot.nodes().size() + snapshot.sentinels().all().size();
        if (nodes > Layout.MAX_RING) {
            return NONE;
        }
        long now = moment.nowMicros();
        NodeNames names = NodeNames.of(snapshot);
        List<News> pieces = history.until(now).stream()
                .filter(news -> names.isKnown(news.subject()))
                .toList();
        Follow wanted = choice.news();
        boolean isAsked = choice.isRing() || !wanted.equals(Follow.LATEST);
        Optional<NewsSpread> followed = pieces.stream()
                .filter(news -> wanted.kinds().contains(news.kind())
                        && wanted.subject()
                                .filter(name -> !name.equals(names.of(news.subject())))
                                .isEmpty())
                .sorted(Comparator.comparingLong(
                        news -> news.beganMicros() - (isMinor(news, snapshot.topology()) ? SAME_FAULT_MICROS : 0)))
                .reduce((older, newer) -> newer)
                .map(news -> history.spread(news, now))
                .filter(spread ->
                        isAsked || !spread.knowing().isEmpty() && now - spread.latestMicros() < LINGER_MICROS);
        return new Hearsay(
                pieces,
                followed,
                moment.isLab() || history.hasReports() ? Optional.of(history.waits(now)) : Optional.empty());
    }

    private static boolean isMinor(News news, ClusterTopology topology) {
        return (news.kind() == NewsKind.SUSPICION || news.kind() == NewsKind.FAILURE)
                && topology.slotsOf(news.subject()).isEmpty();
    }

    /** Whether the picture has arrows of news. Routine lines and messages then step back. */
    boolean hasArrows() {
        return followed.filter(spread -> !spread.arrows().isEmpty()).isPresent();
    }
}
