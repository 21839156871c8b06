package org.clusterarium.app.operation.run;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.OperationContext;
import org.clusterarium.app.operation.SlotCommands;
import org.clusterarium.app.operation.move.SlotKeys.SlotPlace;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.SlotSituation;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Copies of keys that an operation made whose process died before the source let their slots go. A later repair of these slots would take the
 * copies for keys on their way, and bring back what clients have deleted meanwhile. Blocks.
 */
final class UnfinishedCopies {
    private final OperationContext context;
    private final ClusterTopology now;
    private final Map<NodeId, SlotSet> slots = new TreeMap<>();

    /**
     * @param now each node as it describes itself
     * @param sources masters whose keys the operation may have copied, and that never ceased to be masters since
     */
    UnfinishedCopies(OperationContext context, OperationState state, ClusterTopology now, Set<NodeId> sources) {
        this.context = context;
        this.now = now;
        for (SlotMove move : state.operation().plan().moves()) {
            Optional<ClusterNode> source = now.node(move.source()).filter(node -> sources.contains(node.id()));
            Optional<ClusterNode> target = now.node(move.target()).filter(ClusterNode::isMaster);
            if (source.isPresent() && target.isPresent()) {
                List<Integer> copied = move.slots().stream()
                        .filter(slot -> SlotSituation.of(slot, source.get(), target.get(), Optional.empty())
                                == SlotSituation.COPYING)
                        .boxed()
                        .toList();
                slots.merge(move.target(), SlotSet.ofSlots(copied), SlotSet::plus);
            }
        }
        slots.values().removeIf(SlotSet::isEmpty);
    }

    /**
     * Deletes them where they lie, and closes the slots there.
     *
     * @return why some stay where they are; empty if none do
     * @throws RefusedException if there are some, and the mode does not permit it
     */
    List<Reason> remove() {
        if (!slots.isEmpty() && context.gateway().mode() == ConnectionMode.OBSERVE) {
            throw new RefusedException(PlanObstacle.ONLY_OBSERVES);
        }
        List<Reason> left = new ArrayList<>();
        slots.forEach((target, copied) -> {
            SlotSet open = copied;
            try {
                for (int slot : copied.stream().toArray()) {
                    remove(target, slot);
                    open = open.minus(SlotSet.ofSlots(List.of(slot)));
                }
            } catch (RefusedException refused) {
                left.add(Reason.of(PlanObstacle.COPIES_STAY, open.toString(), target, refused.reason()));
            }
        });
        return left;
    }

    private void remove(NodeId target, int slot) {
        NodeAddress address = now.node(target).orElseThrow().address();
        // keys are copied in the first database only
        NodeCommand list = new SlotPlace(slot, 0).list(SlotRelay.MOST_KEYS);
        while (true) {
            NodeReply listed = send(target, address, List.of(list)).get(0);
            List<byte[]> keys = listed.texts();
            if (keys.isEmpty()) {
                break;
            }
            List<byte[]> words = new ArrayList<>(List.of("DEL".getBytes(StandardCharsets.US_ASCII)));
            words.addAll(keys);
            send(target, address, List.of(NodeStep.ASKING, NodeCommand.ofBytes(words)));
        }
        send(target, address, List.of(SlotCommands.setSlot(slot, "STABLE")));
    }

    private List<NodeReply> send(NodeId target, NodeAddress address, List<NodeCommand> commands) {
        List<NodeReply> replies = context.gateway()
                .sendAll(address, commands)
                .toCompletableFuture()
                .join();
        for (NodeReply reply : replies) {
            if (!reply.isOk()) {
                throw new RefusedException(PlanObstacle.GIVES_NO_ANSWER, target, Reason.said(reply));
            }
        }
        return replies;
    }
}
