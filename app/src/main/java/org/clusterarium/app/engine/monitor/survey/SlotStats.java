package org.clusterarium.app.engine.monitor.survey;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotSet;

/**
 * The reply of CLUSTER SLOT-STATS (Valkey 8.0, Redis 8.2) for the slots of one master. Which figures it has depends on {@code cluster-slot-stats-enabled};
 * {@code key-count} is always there.
 *
 * @param bySlot figures by name
 */
record SlotStats(Map<Integer, Map<String, NodeReply>> bySlot) {
    /** Returns the command for the range that spans these slots, which must not be empty. The server reports only the slots that it owns. */
    static NodeCommand question(SlotSet slots) {
        return NodeCommand.of(
                "CLUSTER",
                "SLOT-STATS",
                "SLOTSRANGE",
                slots.lowest(),
                slots.ranges().getLast().last());
    }

    /** Parses the reply. Returns empty for a malformed reply or an error, for example from a server that does not know the command. */
    static Optional<SlotStats> of(NodeReply reply) {
        if (!(reply instanceof NodeReply.Array all)) {
            return Optional.empty();
        }
        Map<Integer, Map<String, NodeReply>> bySlot = new TreeMap<>();
        for (NodeReply item : all.items()) {
            if (item instanceof NodeReply.Array pair
                    && pair.items().size() == 2
                    && pair.items().get(0) instanceof NodeReply.Int slot
                    && slot.value() >= 0
                    && slot.value() < HashSlot.COUNT
                    && pair.items().get(1) instanceof NodeReply.Array figures) {
                bySlot.put((int) slot.value(), figures.fields());
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(new SlotStats(bySlot));
    }

    OptionalLong keys(int slot) {
        return figure(slot, "key-count");
    }

    OptionalLong bytes(int slot) {
        return figure(slot, "memory-bytes");
    }

    /** Returns the cumulative bytes received and sent for the slot. */
    OptionalLong traffic(int slot) {
        OptionalLong in = figure(slot, "network-bytes-in");
        OptionalLong out = figure(slot, "network-bytes-out");
        return in.isPresent() && out.isPresent() ? OptionalLong.of(in.getAsLong() + out.getAsLong()) : in;
    }

    private OptionalLong figure(int slot, String name) {
        return bySlot.getOrDefault(slot, Map.of()).get(name) instanceof NodeReply.Int whole
                ? OptionalLong.of(Math.max(0, whole.value()))
                : OptionalLong.empty();
    }
}
