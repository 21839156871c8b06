package org.clusterarium.simulator.invariant;

import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.protocol.bus.BusHeader;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.simulator.engine.SimulatedNode;

/** The latest bus header that each running node has sent, with its role, slots and epochs. */
final class Claims {
    /** The latest header that each node has sent; null for nodes that do not run or have sent nothing yet. */
    private final ByNode<BusHeader> headers = new ByNode<>();

    void effect(SimulatedNode node, Effect effect) {
        if (effect instanceof Effect.SendBus send && send.message() instanceof BusMessage.Identified message) {
            headers.put(node, message.header());
        }
    }

    void processChanged(SimulatedNode node) {
        if (node.state() == ProcessState.KILLED) {
            headers.put(node, null);
        }
    }

    /** Headers of the masters with slots by node index. */
    Map<Integer, BusHeader> ofMastersWithSlots() {
        Map<Integer, BusHeader> masters = new TreeMap<>();
        for (int index = 0; index < headers.values().size(); index++) {
            BusHeader header = headers.values().get(index);
            if (header != null && header.master() == null && !header.slots().isEmpty()) {
                masters.put(index, header);
            }
        }
        return masters;
    }
}
