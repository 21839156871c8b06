package org.clusterarium.model.migration;

import org.clusterarium.model.topology.SlotSet;

/**
 * Where the stream of one source master begins.
 *
 * @param offset the replication offset of the snapshot
 * @param claimed the slots that the snapshot has completely
 * @param snapshotBytes -1 while it arrives; 0 if the target had the same data anyway, after a switch
 */
public record StreamHead(String replicationId, long offset, SlotSet claimed, long snapshotBytes) {}
