package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.model.topology.HashSlot;

/** Counts of slots and nodes by state. They are updated incrementally, because a large cluster that forms or fails needs them after nearly every message. */
final class Tally {
    private static final int SLOTS = 2 * HashSlot.COUNT - 1;
    private static final int STATES = BusFlags.MASTER | BusFlags.PFAIL | BusFlags.FAIL;

    private int assignedSlots;
    private int suspectedSlots;
    private int failedSlots;
    private int suspectedNodes;
    private int voters;
    private int workingVoters;

    /** Slots with an owner. */
    int assignedSlots() {
        return assignedSlots;
    }

    /** Slots whose owner we suspect. */
    int suspectedSlots() {
        return suspectedSlots;
    }

    /** Slots whose owner has failed. */
    int failedSlots() {
        return failedSlots;
    }

    /** Nodes that we suspect and that have not failed. */
    int suspectedNodes() {
        return suspectedNodes;
    }

    /** Masters with slots. */
    int voters() {
        return voters;
    }

    /** Masters with slots that we neither suspect nor know to have failed. */
    int workingVoters() {
        return workingVoters;
    }

    /** Counts a node as it is now, instead of as it was when it was counted last. */
    void count(KnownNode node) {
        add(node.counted, -1);
        node.counted = node.slotCount() | (node.flags() & STATES) * (SLOTS + 1);
        add(node.counted, 1);
    }

    /** The node is gone. */
    void forget(KnownNode node) {
        add(node.counted, -1);
        node.counted = 0;
    }

    private void add(int counted, int times) {
        int slots = counted & SLOTS;
        int flags = counted / (SLOTS + 1);
        boolean failed = (flags & BusFlags.FAIL) != 0;
        boolean suspected = !failed && (flags & BusFlags.PFAIL) != 0;
        assignedSlots += times * slots;
        failedSlots += failed ? times * slots : 0;
        suspectedSlots += suspected ? times * slots : 0;
        suspectedNodes += suspected ? times : 0;
        if (slots > 0 && (flags & BusFlags.MASTER) != 0) {
            voters += times;
            workingVoters += failed || suspected ? 0 : times;
        }
    }

    /** Whether a full recount of the nodes gives the same totals. */
    boolean matchesRecount(Iterable<KnownNode> nodes) {
        Tally again = new Tally();
        for (KnownNode node : nodes) {
            again.add(node.slotCount() | (node.flags() & STATES) * (SLOTS + 1), 1);
        }
        return again.assignedSlots == assignedSlots
                && again.suspectedSlots == suspectedSlots
                && again.failedSlots == failedSlots
                && again.suspectedNodes == suspectedNodes
                && again.voters == voters
                && again.workingVoters == workingVoters;
    }
}
