package org.clusterarium.app.engine.monitor.survey;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.operation.RelayCopies;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Tells the copies of an interrupted move ({@link RelayCopies}) from keys that clients cannot read. Both lie in slots that only the target has marked. Blocks. */
record CopiedSlots(NodeQueries queries, List<NodeObservation> answers, SlotHoldings holdings) {
    /** The owner's slot may have grown since the keys were copied. */
    private static final int MAX_LISTED = 2 * RelayCopies.MAX_KEYS;

    /** By importing master, the slots in which the owner has each of its keys too. */
    Map<NodeId, SlotSet> find() {
        Map<NodeId, SlotSet> copied = new TreeMap<>();
        for (NodeObservation target : answers) {
            target.self()
                    .filter(self -> self.isMaster() && !self.openSlots().isEmpty())
                    .ifPresent(self -> copied.put(self.id(), copiesAt(self, target.address())));
        }
        return copied;
    }

    private SlotSet copiesAt(ClusterNode target, NodeAddress address) {
        SlotSet copied = SlotSet.EMPTY;
        for (NodeObservation source : answers) {
            List<Integer> slots =
                    source.self().map(owner -> candidates(target, owner)).orElse(List.of());
            copied = copied.plus(compare(target.id(), address, source.address(), slots));
        }
        return copied;
    }

    private List<Integer> candidates(ClusterNode target, ClusterNode owner) {
        SlotSet unmarked = owner.slots().minus(owner.markedSlots());
        return target.openSlots().stream()
                .filter(open -> open.peer().equals(owner.id()) && unmarked.contains(open.slot()))
                .map(ClusterNode.OpenSlot::slot)
                .filter(slot -> holdings.keys(slot, target.id()) > 0
                        && holdings.keys(slot, target.id())
                                <= Math.min(RelayCopies.MAX_KEYS, holdings.keys(slot, owner.id())))
                .toList();
    }

    private SlotSet compare(NodeId holder, NodeAddress target, NodeAddress owner, List<Integer> slots) {
        if (slots.isEmpty()) {
            return SlotSet.EMPTY;
        }
        List<Set<ByteBuffer>> held = list(target, slots);
        List<Set<ByteBuffer>> owned = list(owner, slots);
        return SlotSet.ofSlots(IntStream.range(0, Math.min(held.size(), owned.size()))
                // a refused list is empty, and no list has the keys of other databases
                .filter(i -> held.get(i).size() == holdings.keys(slots.get(i), holder))
                .filter(i -> owned.get(i).containsAll(held.get(i)))
                .mapToObj(slots::get)
                .toList());
    }

    private List<Set<ByteBuffer>> list(NodeAddress node, List<Integer> slots) {
        List<NodeCommand> questions = slots.stream()
                .map(slot -> NodeCommand.of(
                        "CLUSTER", "GETKEYSINSLOT", Integer.toString(slot), Integer.toString(MAX_LISTED)))
                .toList();
        return queries.ask(node, questions).stream()
                .map(reply -> reply.texts().stream().map(ByteBuffer::wrap).collect(Collectors.toSet()))
                .toList();
    }
}
