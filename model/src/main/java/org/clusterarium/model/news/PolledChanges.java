package org.clusterarium.model.news;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.news.ChangeStep.Kind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.Timeline;

/** Finds the steps of joins, removals and moves that the polls of a cluster show. */
final class PolledChanges {

    private static final int MAX_STEPS = 300;

    /** In order; the oldest are dropped. */
    final List<ChangeStep> steps = new ArrayList<>();

    private final PolledMoves moves = new PolledMoves(steps::add);
    private final Map<NodeId, Long> firstSeenMicros = new HashMap<>();
    private final Map<NodeId, DeploymentSnapshot> lastSeen = new HashMap<>();
    private final Set<NodeId> hadRole = new HashSet<>();
    private final List<NodeId> leaving = new ArrayList<>();
    private DeploymentSnapshot before = DeploymentSnapshot.EMPTY;

    /** Reads the polls that are new since the last call. */
    void catchUp(Timeline timeline) {
        long from = before == DeploymentSnapshot.EMPTY ? Long.MIN_VALUE : before.timeMicros() + 1;
        for (DeploymentSnapshot now : timeline.snapshots(from, Long.MAX_VALUE)) {
            if (now.topology().has(Capability.BUS)) {
                moves.compare(before, now);
                findRemovals(now);
                now.topology().nodes().forEach(node -> compare(node, now));
            }
            before = now;
        }
        steps.subList(0, Math.max(0, steps.size() - MAX_STEPS)).clear();
    }

    /** When the picture got a node; empty if it has never had it. */
    Optional<Long> firstSeenMicros(NodeId node) {
        return Optional.ofNullable(firstSeenMicros.get(node));
    }

    private void compare(ClusterNode node, DeploymentSnapshot now) {
        boolean isNew = firstSeenMicros.putIfAbsent(node.id(), now.timeMicros()) == null;
        lastSeen.put(node.id(), now);
        // in a smaller cluster, the news tells of a join
        if (isNew && before.nodes().size() > ChangeHistory.MAX_WITH_NEWS) {
            steps.add(ChangeStep.polled(Kind.JOINS, now, node.id(), List.of(), SlotSet.EMPTY));
        }
        boolean hasRole = node.isReplica() || !node.slots().isEmpty() || node.isFlagged();
        if (hasRole && hadRole.add(node.id()) && !isNew) {
            node.masterId()
                    .ifPresent(master ->
                            steps.add(ChangeStep.polled(Kind.FOLLOWS, now, node.id(), List.of(master), SlotSet.EMPTY)));
        }
    }

    private void findRemovals(DeploymentSnapshot now) {
        forgetters(now)
                .forEach((node, others) -> Optional.ofNullable(lastSeen.get(node))
                        .ifPresent(last -> {
                            leaving.add(node);
                            moves.endMovesOf(node, now.timeMicros(), last);
                            steps.add(ChangeStep.polled(
                                    Kind.FORGETS, now.timeMicros(), node, others, SlotSet.EMPTY, last));
                        }));
        for (NodeId node : List.copyOf(leaving)) {
            List<Boolean> knows = now.views().entrySet().stream()
                    .filter(view -> !view.getKey().equals(node))
                    .map(view -> view.getValue().node(node).isPresent())
                    .distinct()
                    .toList();
            if (knows.size() == 1) {
                // if all know it, gossip has brought it back
                leaving.remove(node);
            }
            if (knows.equals(List.of(false))) {
                steps.add(ChangeStep.polled(
                        Kind.REMOVED,
                        now.timeMicros(),
                        node,
                        List.of(),
                        SlotSet.EMPTY,
                        Objects.requireNonNull(lastSeen.get(node))));
            }
        }
    }

    /** The nodes that views have begun to lack, each with those who have forgotten it. */
    private Map<NodeId, List<NodeId>> forgetters(DeploymentSnapshot now) {
        Map<NodeId, List<NodeId>> forgetters = new LinkedHashMap<>();
        for (ClusterNode observer : now.topology().nodes()) {
            ClusterTopology old = before.views().get(observer.id());
            ClusterTopology view = now.views().get(observer.id());
            // a node that knows only itself was reset: it is the one that leaves
            if (old != null
                    && view != null
                    && view.nodes().size() < old.nodes().size()
                    && view.nodes().size() > 1) {
                old.nodes().stream()
                        .filter(node ->
                                node.isMember() && view.node(node.id()).isEmpty() && !leaving.contains(node.id()))
                        .forEach(node -> forgetters
                                .computeIfAbsent(node.id(), first -> new ArrayList<>())
                                .add(observer.id()));
            }
        }
        return forgetters;
    }
}
