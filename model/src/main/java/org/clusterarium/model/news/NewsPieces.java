package org.clusterarium.model.news;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.jspecify.annotations.Nullable;

/** Sorts the changes of beliefs into pieces of news. */
final class NewsPieces {
    /** Slots that one master gets with shorter pauses are one move, and its first slot stands for all. Polls can be three seconds apart. */
    static final long MOVE_PAUSE_MICROS = 3_500_000;

    /** A piece of news, with all that the nodes have reported on learning it. */
    static final class Piece {
        final News news;
        final List<BeliefChanged> reports = new ArrayList<>();
        /** When polls have shown that real servers know it. */
        final List<BeliefChanged> polled = new ArrayList<>();

        private long movedMicros;

        private Piece(News news) {
            this.news = news;
            movedMicros = news.beganMicros();
        }
    }

    /** Other nodes see a new master only as a new owner of slots, so both kinds are one topic. */
    private record Topic(NewsKind kind, NodeId subject) {
        static Topic of(BeliefChanged change) {
            return new Topic(change.slots().isEmpty() ? change.kind() : NewsKind.SLOTS, change.subject());
        }
    }

    final Beliefs beliefs;

    /** In the order of their beginnings. */
    final List<Piece> all = new ArrayList<>();

    private final Timeline timeline;
    private final Map<Topic, Piece> latest = new HashMap<>();

    /**
     * @param reported by the nodes of a lab, in order
     * @param polled found by comparing views, in order
     */
    NewsPieces(Timeline timeline, List<BeliefChanged> reported, List<BeliefChanged> polled) {
        this.timeline = timeline;
        beliefs = new Beliefs(timeline);
        int next = 0;
        for (BeliefChanged change : reported) {
            for (; next < polled.size() && polled.get(next).timeMicros() < change.timeMicros(); next++) {
                addPolled(polled.get(next));
            }
            pieceOf(change).ifPresent(piece -> piece.reports.add(change));
            beliefs.add(change);
        }
        polled.subList(next, polled.size()).forEach(this::addPolled);
    }

    private void addPolled(BeliefChanged change) {
        // a poll only repeats what the node has reported itself
        if (beliefs.latest(change.node(), News.of(change), change.timeMicros()).isEmpty()) {
            pieceOf(change).ifPresent(piece -> piece.polled.add(change));
        }
    }

    private Optional<Piece> pieceOf(BeliefChanged change) {
        if (!change.holds()) {
            return Optional.empty();
        }
        Topic topic = Topic.of(change);
        Piece piece = latest.get(topic);
        boolean isSameMove = piece != null
                && change.kind() == NewsKind.SLOTS
                && change.timeMicros() - piece.movedMicros < MOVE_PAUSE_MICROS;
        if (piece != null && isSameMove && change.carrier().isEmpty()) {
            piece.movedMicros = change.timeMicros();
        } else if (!isSameMove && isNewToAll(change, piece)) {
            piece = new Piece(News.of(change));
            latest.put(topic, piece);
            all.add(piece);
        }
        return Optional.ofNullable(piece)
                .filter(one -> one.news.slots().isEmpty()
                        || change.slots().contains(one.news.slots().lowest()));
    }

    /** @param earlier the latest piece of the same topic */
    private boolean isNewToAll(BeliefChanged change, @Nullable Piece earlier) {
        long micros = change.timeMicros();
        // after a failover, each Sentinel lists the other servers as replicas anew: that belongs to the news of the
        // master
        boolean isRelisted =
                change.kind() == NewsKind.REPLICA && change.carrier().isEmpty() && beliefs.hasReported(change.node());
        if (isRelisted || earlier != null && earlier.news.beganMicros() == micros) {
            return false;
        }
        News news = News.of(change);
        if (isFoundAgain(change, news)) {
            return true;
        }
        DeploymentSnapshot poll = timeline.snapshotAt(micros - 1);
        return Stream.concat(Stream.of(change.node()), Beliefs.audience(news, poll).stream())
                .noneMatch(node -> beliefs.holds(node, news, poll, micros));
    }

    /** What a Sentinel finds again after SENTINEL RESET is news, although the other Sentinels have known it all along. */
    private boolean isFoundAgain(BeliefChanged change, News news) {
        return (change.kind() == NewsKind.SENTINEL || change.kind() == NewsKind.REPLICA)
                && change.carrier().isPresent()
                && beliefs.latest(change.node(), news, change.timeMicros())
                        .filter(earlier -> !earlier.holds())
                        .isPresent();
    }
}
