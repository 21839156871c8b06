package org.clusterarium.model.trace;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.clusterarium.model.topology.NodeId;

/**
 * The nodes that a fault took away. A node is back when its process runs and, if it was a killed replica or was replaced meanwhile, when it has
 * synchronised with a master since.
 */
final class AbsentNodes {
    private enum State {
        AWAY,
        RUNNING,
        IN_STEP
    }

    private final Map<NodeId, State> states = new LinkedHashMap<>();
    private final Set<NodeId> mustSynchronise = new LinkedHashSet<>();

    /**
     * Marks a node as taken down by a fault.
     *
     * @param lostItsData whether it must be synchronised by its master before it is back
     */
    void hit(NodeId node, boolean lostItsData) {
        states.put(node, State.AWAY);
        if (lostItsData) {
            mustSynchronise.add(node);
        }
    }

    void replaced(NodeId master) {
        mustSynchronise.add(master);
    }

    void running(NodeId node) {
        states.computeIfPresent(node, (id, state) -> state == State.AWAY ? State.RUNNING : state);
    }

    void synchronised(NodeId replica) {
        states.computeIfPresent(replica, (node, state) -> State.IN_STEP);
    }

    boolean isAway(NodeId node) {
        return states.get(node) == State.AWAY;
    }

    /** Whether it is away, or runs and has still to take its place as a replica. */
    boolean isAwaited(NodeId node) {
        return isAway(node) || states.get(node) == State.RUNNING && mustSynchronise.contains(node);
    }

    boolean knows(NodeId node) {
        return states.containsKey(node);
    }

    int size() {
        return states.size();
    }

    boolean allReturned() {
        // the cheap test comes first, because a story asks after each of thousands of events
        return !states.isEmpty()
                && !states.containsValue(State.AWAY)
                && states.keySet().stream().noneMatch(this::isAwaited);
    }
}
