package org.clusterarium.model.operation;

import java.util.BitSet;
import java.util.Optional;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Classifies the slots of a move by their progress.
 *
 * @param fresh untouched, still at the source
 * @param open half done: marked, or assigned at one end only
 * @param moved owned by the target, as both ends know
 * @param elsewhere owned by a third node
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
        // only the few remaining slots need to be classified one by one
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
