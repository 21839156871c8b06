package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/**
 * Lets all nodes of a new cluster meet each other. Gossip names only a tenth of the nodes in a message, and never their roles or slots. So 60 nodes need half a
 * minute to find each other, and as long again until each has heard from each new replica. A MEET tells its sender's role and slots, but only to a node that knows the sender already.
 */
final class NewMesh {
    private final List<NodeView> views;
    private final List<Map<NodeId, ClusterNode>> tables;

    /** @param views taken together */
    NewMesh(List<NodeView> views) {
        this.views = views;
        tables = views.stream().map(view -> view.topology().byId()).toList();
    }

    /** Whether no handshake is under way, and every node knows every other one with its role and slots. */
    boolean isComplete() {
        for (int i = 0; i < views.size(); i++) {
            if (isInHandshake(i) || !toMeet(i).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Sends the missing MEET commands to each node that has finished the earlier ones, and waits for no reply. */
    void introduce(StepContext context) {
        for (int i = 0; i < views.size(); i++) {
            List<NodeCommand> meetings = toMeet(i).stream()
                    .limit(context.gateway().maxPipeline())
                    .map(other -> MeetStep.command(context.routes().onBus(other)))
                    .toList();
            if (!meetings.isEmpty() && !isInHandshake(i)) {
                context.gateway().sendAll(context.addressOf(views.get(i).observer()), meetings);
            }
        }
    }

    private boolean isInHandshake(int node) {
        return views.get(node).topology().nodes().stream().anyMatch(known -> known.has(NodeFlag.HANDSHAKE));
    }

    /** The nodes that do not know this one as it is. Of two strangers only one begins, in turns, so that all have the same work. */
    private List<NodeId> toMeet(int node) {
        NodeId id = views.get(node).observer();
        ClusterNode self = tables.get(node).get(id);
        List<NodeId> others = new ArrayList<>();
        for (int other = 0; self != null && other < views.size(); other++) {
            NodeId peer = views.get(other).observer();
            ClusterNode seen = tables.get(other).get(id);
            boolean begins = tables.get(node).containsKey(peer) || (node < other) == ((node + other) % 2 == 0);
            if (seen == null
                    ? begins
                    : !seen.masterId().equals(self.masterId()) || !seen.slots().equals(self.slots())) {
                others.add(peer);
            }
        }
        return others;
    }
}
