package org.clusterarium.model.deployment;

import org.clusterarium.model.topology.SlotSet;

/**
 * What the nodes themselves say of the cluster. Whether clients can work is judged by {@code model.check.Health}.
 *
 * @param ok whether every reachable node says {@code cluster_state:ok} (and at least one is reachable); nodes that see no majority of the masters are ignored if
 *     others see one
 * @param coveredSlots slots whose owner answers
 * @param currentEpoch the largest currentEpoch any node reported
 */
public record ClusterHealth(boolean ok, SlotSet coveredSlots, long currentEpoch) {
    public static final ClusterHealth UNKNOWN = new ClusterHealth(false, SlotSet.EMPTY, 0);
}
