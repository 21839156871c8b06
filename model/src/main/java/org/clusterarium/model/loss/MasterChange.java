package org.clusterarium.model.loss;

import org.clusterarium.model.topology.NodeId;

/**
 * A master was replaced, has stepped down or has restarted.
 *
 * @param number identifies the change while its other components follow the evidence
 * @param fromMicros with {@code toMicros}, the time in which the change happened, and in which the master and its successor both were masters
 * @param isSettled whether the server has given up the data that it had as a master, so that it can tell no more about them
 */
public record MasterChange(long number, NodeId master, long fromMicros, long toMicros, Loss loss, boolean isSettled) {}
