package org.clusterarium.views.operation;

import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** What is being dragged. */
public sealed interface DragContent {
    /** Slots, to be dropped on the master that shall get them. */
    record Slots(SlotSet slots) implements DragContent {}

    /** A part of a master's slots. Which ones, and how many, depends on the master that they are dropped on. */
    record Share(NodeId source) implements DragContent {}

    /** A node, to be dropped on the master that it shall follow. */
    record Node(NodeId id) implements DragContent {}

    /** Why nothing can be dropped on a node; empty for a master that answers. */
    static Optional<DragViewModel.Refusal> refusalBy(NodeId target, DeploymentSnapshot snapshot) {
        Optional<ClusterNode> master = snapshot.topology().node(target).filter(ClusterNode::isMaster);
        if (master.isEmpty()) {
            return Optional.of(DragViewModel.Refusal.NOT_A_MASTER);
        }
        // the other nodes flag a dead master only after the node timeout
        boolean isSilent = Stream.ofNullable(snapshot.nodes().get(target)).anyMatch(status -> !status.reachable());
        return Optional.of(DragViewModel.Refusal.NOT_REACHABLE)
                .filter(any -> isSilent || !master.get().isUsable());
    }
}
