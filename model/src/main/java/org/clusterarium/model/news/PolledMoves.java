package org.clusterarium.model.news;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.news.ChangeStep.Kind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Finds the steps of slot moves in polls. All slots that go from one master to another without a pause are one move. */
final class PolledMoves {

    private record Ends(NodeId source, NodeId target) {}

    private static final class Move {
        final List<Kind> told = new ArrayList<>();
        SlotSet moved = SlotSet.EMPTY;
        long activeMicros;
        boolean hasSourceLostKeys;
        boolean hasTargetGotKeys;
    }

    private final Map<Ends, Move> open = new LinkedHashMap<>();
    private final Consumer<ChangeStep> steps;

    PolledMoves(Consumer<ChangeStep> steps) {
        this.steps = steps;
    }

    void compare(DeploymentSnapshot before, DeploymentSnapshot now) {
        findMarks(OpenSlot.Direction.IMPORTING, before.topology(), now);
        findMarks(OpenSlot.Direction.MIGRATING, before.topology(), now);
        for (ClusterNode target : now.topology().owners()) {
            before.topology()
                    .node(target.id())
                    .filter(old ->
                            old.isMaster() && old.isUsable() && !old.slots().equals(target.slots()))
                    .ifPresent(
                            old -> findGains(target.id(), target.slots().minus(old.slots()), before.topology(), now));
        }
        for (Ends ends : List.copyOf(open.keySet())) {
            Move move = Objects.requireNonNull(open.get(ends));
            // the two ends are not asked at the same moment
            move.hasSourceLostKeys |= keysGained(ends.source(), before, now) < 0;
            move.hasTargetGotKeys |= keysGained(ends.target(), before, now) > 0;
            if (!now.answers(ends.source()) || !now.answers(ends.target())) {
                // a silent node may still have its marks
                move.activeMicros = now.timeMicros();
            } else if (now.timeMicros() - move.activeMicros > NewsPieces.MOVE_PAUSE_MICROS) {
                tell(Kind.MOVED, ends, move.moved, now);
                open.remove(ends);
            } else if (move.hasSourceLostKeys && move.hasTargetGotKeys) {
                tell(Kind.KEYS, ends, SlotSet.EMPTY, now);
            }
        }
    }

    private void findMarks(OpenSlot.Direction direction, ClusterTopology before, DeploymentSnapshot now) {
        boolean imports = direction == OpenSlot.Direction.IMPORTING;
        for (ClusterNode node : now.topology().nodes()) {
            if (!node.isMaster() || node.openSlots().isEmpty()) {
                continue;
            }
            Map<NodeId, List<Integer>> byPeer = new LinkedHashMap<>();
            node.openSlots().stream()
                    .filter(mark -> mark.direction() == direction)
                    .forEach(mark -> byPeer.computeIfAbsent(mark.peer(), first -> new ArrayList<>())
                            .add(mark.slot()));
            // a mark that was there from the first poll on may be years old
            boolean isNew = before.node(node.id())
                    .filter(old -> !old.openSlots().equals(node.openSlots()))
                    .isPresent();
            byPeer.forEach((peer, slots) -> {
                Ends ends = imports ? new Ends(peer, node.id()) : new Ends(node.id(), peer);
                if (isNew || open.containsKey(ends)) {
                    activate(ends, now);
                    tell(imports ? Kind.IMPORTING : Kind.MIGRATING, ends, SlotSet.ofSlots(slots), now);
                }
            });
        }
    }

    private void findGains(NodeId target, SlotSet gained, ClusterTopology before, DeploymentSnapshot now) {
        for (ClusterNode source : before.owners()) {
            Ends ends = new Ends(source.id(), target);
            SlotSet given = source.slots().and(gained);
            // a master that has lost all its slots at once was replaced, or is seen from the other side of a cut
            if (!given.isEmpty()
                    && (open.containsKey(ends)
                            || !now.topology().slotsOf(source.id()).isEmpty())) {
                Move move = activate(ends, now);
                move.moved = move.moved.plus(given);
            }
        }
    }

    private Move activate(Ends ends, DeploymentSnapshot now) {
        Move move = open.computeIfAbsent(ends, first -> new Move());
        move.activeMicros = now.timeMicros();
        return move;
    }

    private static long keysGained(NodeId node, DeploymentSnapshot before, DeploymentSnapshot now) {
        NodeStatus old = before.nodes().get(node);
        NodeStatus status = now.nodes().get(node);
        return old == null || status == null || !old.reachable() || !status.reachable()
                ? 0
                : status.keys() - old.keys();
    }

    private void tell(Kind kind, Ends ends, SlotSet slots, DeploymentSnapshot now) {
        List<Kind> told = Objects.requireNonNull(open.get(ends)).told;
        if (!told.contains(kind)) {
            told.add(kind);
            steps.accept(ChangeStep.polled(kind, now, ends.target(), List.of(ends.source()), slots));
        }
    }

    /** Ends the moves of a node that is removed, while a poll still has its name. */
    void endMovesOf(NodeId node, long micros, DeploymentSnapshot last) {
        for (Ends ends : List.copyOf(open.keySet())) {
            if (ends.source().equals(node) || ends.target().equals(node)) {
                SlotSet moved = Objects.requireNonNull(open.remove(ends)).moved;
                steps.accept(ChangeStep.polled(Kind.MOVED, micros, ends.target(), List.of(ends.source()), moved, last));
            }
        }
    }
}
