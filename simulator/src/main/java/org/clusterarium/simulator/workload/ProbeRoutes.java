package org.clusterarium.simulator.workload;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** Which node ({@code host:port}) each slot is written at, learned from CLUSTER SLOTS and from MOVED. */
final class ProbeRoutes {
    private final @Nullable String[] owners = new @Nullable String[HashSlot.COUNT];
    private final Set<String> known = new LinkedHashSet<>();
    private boolean isOutdated;

    ProbeRoutes(List<String> seeds) {
        known.addAll(seeds);
    }

    /** The node that the slot is routed to; null before the first CLUSTER SLOTS reply, or if the slot has no owner. */
    synchronized @Nullable String owner(int slot) {
        return owners[slot];
    }

    /** All slots written at the node. */
    synchronized SlotSet slotsOf(String node) {
        BitSet slots = new BitSet(HashSlot.COUNT);
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            if (node.equals(owners[slot])) {
                slots.set(slot);
            }
        }
        return SlotSet.ofBits(slots);
    }

    /** Applies a MOVED redirect and marks the routes as stale. Other slots may have moved too, and would seem down when their former owner dies. */
    synchronized void moved(int slot, String node) {
        isOutdated = true;
        owners[slot] = node;
        known.add(node);
    }

    /** Marks the routes as stale after a failed command. */
    synchronized void markOutdated() {
        isOutdated = true;
    }

    /** Whether a MOVED redirect or a failed command has occurred since the last refresh. */
    synchronized boolean isOutdated() {
        return isOutdated;
    }

    /** All slots of a range are written at the node from now on. */
    synchronized void assign(SlotRange slots, String node) {
        isOutdated = false;
        Arrays.fill(owners, slots.first(), slots.last() + 1, node);
        known.add(node);
    }

    /** The nodes at which some slot is written. */
    synchronized Set<String> masters() {
        Set<String> masters = new LinkedHashSet<>();
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            String owner = owners[slot];
            // a check asks for each missing key, so look only at the first slot of a range
            if (owner != null && (slot == 0 || !owner.equals(owners[slot - 1]))) {
                masters.add(owner);
            }
        }
        return masters;
    }

    /** Every node ever seen, in the order of appearance. */
    synchronized List<String> known() {
        return List.copyOf(known);
    }

    /** Applies a CLUSTER SLOTS reply: start, end, master (ip, port, …), replicas. Other shapes are ignored. */
    synchronized void learn(List<Object> slots) {
        isOutdated = false;
        Set<String> seen = new TreeSet<>();
        for (Object item : slots) {
            if (item instanceof List<?> run
                    && run.size() >= 3
                    && run.get(0) instanceof Long first
                    && run.get(1) instanceof Long last
                    && first >= 0
                    && last < HashSlot.COUNT
                    && first <= last) {
                run.stream().skip(2).map(ProbeRoutes::address).forEach(seen::add);
                Arrays.fill(owners, first.intValue(), last.intValue() + 1, address(run.get(2)));
            }
        }
        seen.remove("");
        known.addAll(seen);
    }

    private static String address(Object node) {
        return node instanceof List<?> parts && parts.size() >= 2 ? text(parts.get(0)) + ":" + parts.get(1) : "";
    }

    private static String text(Object value) {
        return value instanceof byte[] bytes
                ? new String(bytes, java.nio.charset.StandardCharsets.UTF_8)
                : String.valueOf(value);
    }
}
