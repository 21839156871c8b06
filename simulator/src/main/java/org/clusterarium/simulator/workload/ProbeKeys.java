package org.clusterarium.simulator.workload;

import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.model.topology.SlotRange;

/** One key for every hash slot, and an order of slots in which every stretch covers the whole range evenly. */
public final class ProbeKeys {
    /** Odd, near 16384 divided by the golden ratio: consecutive slots are far apart and every slot has its turn. */
    private static final int STRIDE = 10_127;

    private ProbeKeys() {}

    /** The key of a slot. */
    public static String key(int slot) {
        return "probe:" + HashTags.of(slot);
    }

    /** Slot of the n-th write. */
    public static int slotOf(long number) {
        return (int) (number * STRIDE & HashSlot.COUNT - 1);
    }

    /** The slots assigned to one master outside a cluster. Each master gets an equal share, so the probe writes the same way in every deployment. */
    public static SlotRange share(int master, int masters) {
        return new SlotRange(master * HashSlot.COUNT / masters, (master + 1) * HashSlot.COUNT / masters - 1);
    }
}
