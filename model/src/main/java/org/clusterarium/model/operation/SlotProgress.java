package org.clusterarium.model.operation;

import java.util.BitSet;
import java.util.Optional;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * How far the slots of a move have come.
 *
 * @param fresh untouched, with the source
 * @param open half done: marked, or told to one end only
 * @param moved with the target, and both know
 * @param elsewhere with a third owner
 */
record SlotProgress(SlotSet fresh, SlotSet open, SlotSet moved, SlotSet elsewhere) {
    /** @param now each node as it describes itself */
    static SlotProgress of(SlotMove move, ClusterNode source, ClusterNode target, ClusterTopology now) {
        SlotSet marked = source.markedSlots().plus(target.markedSlots());
        SlotSet ofSource =
                move.slots().and(source.slots()).minus(target.slots()).minus(marked);
        SlotSet ofTarget =
                move.slots().and(target.slots()).minus(source.slots()).minus(marked);
        BitSet fresh = ofSource.toBits();
        BitSet open = new BitSet();
        BitSet moved = ofTarget.toBits();
        BitSet elsewhere = new BitSet();
        // few are neither here nor there
        move.slots().minus(ofSource).minus(ofTarget).stream().forEach(slot -> {
            BitSet where = switch (SlotSituation.of(slot, source, target, other(slot, source, target, now))) {
                case FRESH -> fresh;
                case COPYING, OPEN, TARGET_TOLD, SOURCE_TOLD -> open;
                case MOVED -> moved;
                case ELSEWHERE -> elsewhere;
            };
            where.set(slot);
        });
        return new SlotProgress(
                SlotSet.ofBits(fresh), SlotSet.ofBits(open), SlotSet.ofBits(moved), SlotSet.ofBits(elsewhere));
    }

    private static Optional<NodeId> other(int slot, ClusterNode source, ClusterNode target, ClusterTopology now) {
        return now.nodes().stream()
                .filter(node -> node.slots().contains(slot)
                        && !node.id().equals(source.id())
                        && !node.id().equals(target.id()))
                .map(ClusterNode::id)
                .findFirst();
    }
}
