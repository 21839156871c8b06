package org.clusterarium.model.news;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;

/**
 * What each node believes at each moment. The latest report of its process says so, to the microsecond. Without a report nothing has changed since the process
 * or the timeline began, or the node is a real server; then its own view in the snapshot says so.
 */
final class Beliefs {
    /** @param subject empty for the table of slots, in which one change replaces another whatever their subjects are */
    private record Entry(NodeId node, NewsKind kind, Optional<NodeId> subject) {
        static Entry of(NodeId node, NewsKind kind, NodeId subject, SlotSet slots) {
            return slots.isEmpty()
                    ? new Entry(node, kind, Optional.of(subject))
                    : new Entry(node, NewsKind.SLOTS, Optional.empty());
        }
    }

    private final Map<Entry, List<BeliefChanged>> changes = new LinkedHashMap<>();
    private final Map<NodeId, List<TraceEvent.ProcessChanged>> processes = new HashMap<>();

    Beliefs(Timeline timeline) {
        for (TraceEvent event : timeline.events(Long.MIN_VALUE, Long.MAX_VALUE)) {
            if (event instanceof TraceEvent.ProcessChanged change) {
                processes
                        .computeIfAbsent(change.node(), first -> new ArrayList<>())
                        .add(change);
            }
        }
    }

    /** @param change not before the last one */
    void add(BeliefChanged change) {
        changes.computeIfAbsent(
                        Entry.of(change.node(), change.kind(), change.subject(), change.slots()),
                        first -> new ArrayList<>())
                .add(change);
    }

    /** Whether a lab has killed or paused the node. It knows that before the next poll. */
    boolean isHalted(NodeId node, long micros) {
        return processChanges(node, micros)
                .reduce((older, newer) -> newer)
                .filter(last -> last.state().isHalted())
                .isPresent();
    }

    private Stream<TraceEvent.ProcessChanged> processChanges(NodeId node, long untilMicros) {
        return processes.getOrDefault(node, List.of()).stream().filter(change -> change.timeMicros() <= untilMicros);
    }

    boolean hasReported(NodeId node) {
        return changes.keySet().stream().anyMatch(entry -> entry.node().equals(node));
    }

    /** The nodes and Sentinels that could know the news, and have answered the poll. */
    static List<NodeId> audience(News news, DeploymentSnapshot poll) {
        Stream<NodeId> answering = poll.topology().has(Capability.BUS)
                ? poll.views().keySet().stream()
                : poll.sentinels().all().stream()
                        .filter(SentinelReport::answers)
                        .map(SentinelReport::key);
        return answering
                .filter(node -> news.concernsSubject() || !node.equals(news.subject()))
                .toList();
    }

    /** @param poll the snapshot that is in force at that time */
    boolean holds(NodeId node, News news, DeploymentSnapshot poll, long micros) {
        return latest(node, news, micros)
                .map(change -> change.holds() && change.subject().equals(news.subject()))
                .or(() -> Optional.ofNullable(poll.views().get(node))
                        .filter(any -> poll.topology().has(Capability.BUS))
                        .map(news::isIn))
                .or(() -> poll.sentinels().byKey(node).map(news::isIn))
                .orElse(false);
    }

    Optional<BeliefChanged> latest(NodeId node, News news, long micros) {
        Entry entry = Entry.of(node, news.kind(), news.subject(), news.slots());
        return latest(changes.getOrDefault(entry, List.of()), news.slots(), micros);
    }

    /** The latest report of each node about each node that it waits for, or suspects. */
    Stream<BeliefChanged> suspicions(long micros) {
        return changes.entrySet().stream()
                .filter(entry -> entry.getKey().kind() == NewsKind.SUSPICION)
                .flatMap(entry -> latest(entry.getValue(), SlotSet.EMPTY, micros).stream());
    }

    private Optional<BeliefChanged> latest(List<BeliefChanged> all, SlotSet slots, long micros) {
        for (int i = all.size() - 1; i >= 0; i--) {
            BeliefChanged change = all.get(i);
            if (change.timeMicros() <= micros
                    && (slots.isEmpty() || change.slots().contains(slots.lowest()))) {
                boolean hasDied = processChanges(change.node(), micros)
                        .anyMatch(later ->
                                later.state() == ProcessState.KILLED && later.timeMicros() >= change.timeMicros());
                return hasDied ? Optional.empty() : Optional.of(change);
            }
        }
        return Optional.empty();
    }
}
