package org.clusterarium.model.observe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/** Dates a change of the served slots by the events of a lab's nodes. The poll that sees it can be a second later, and after the next change. */
public final class CoverageTime {
    /** No poll is later than this. */
    private static final long LOOK_BACK_MICROS = 5_000_000;

    private CoverageTime() {}

    /**
     * Returns when the last master began to refuse the slots that were lost between two polls, or to serve them if all are served again.
     *
     * @return microseconds of the deployment's clock; empty unless {@code cluster_state} and promotions explain the whole change
     */
    public static OptionalLong between(DeploymentSnapshot before, DeploymentSnapshot now, Timeline timeline) {
        SlotSet was = before.health().coveredSlots();
        SlotSet is = now.health().coveredSlots();
        boolean isBack = is.equals(SlotSet.ALL);
        SlotSet changed = isBack ? is.minus(was) : was.minus(is);
        List<NodeId> owners = now.topology().owners().stream()
                .filter(owner -> !owner.slots().and(changed).isEmpty())
                .map(ClusterNode::id)
                .toList();
        Map<NodeId, Long> times = new HashMap<>();
        for (TraceEvent event : timeline.events(now.timeMicros() - LOOK_BACK_MICROS, now.timeMicros())) {
            if (event instanceof TraceEvent.ClusterStateChanged state
                    && state.ok() == isBack
                    && ((isBack ? before : now).saysClusterDown(state.observer())
                            || times.containsKey(state.observer()))) {
                times.put(state.observer(), event.timeMicros());
            } else if (isBack
                    && event instanceof TraceEvent.Promoted promoted
                    && before.topology().slotsOf(promoted.node()).isEmpty()) {
                times.put(promoted.node(), event.timeMicros());
            }
        }
        return times.keySet().containsAll(owners)
                ? owners.stream()
                        .mapToLong(owner -> times.getOrDefault(owner, 0L))
                        .max()
                : OptionalLong.empty();
    }
}
