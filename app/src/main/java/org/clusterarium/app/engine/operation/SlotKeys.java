package org.clusterarium.app.engine.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * Counts the keys that nodes hold of slots. CLUSTER COUNTKEYSINSLOT counts those of the database that the connection has chosen, so each
 * database is asked.
 *
 * @param databases how many the nodes have
 */
public record SlotKeys(BlockingGateway gateway, int databases) {

    /** The key count of each non-empty slot, over all databases. Slots that the node does not report are left out. */
    public Map<Integer, Long> at(NodeAddress node, SlotSet slots) {
        Map<Integer, Long> counts = new TreeMap<>();
        for (int database = 0; database < databases; database++) {
            in(database, node, slots).forEach((slot, keys) -> counts.merge(slot, keys, Long::sum));
        }
        return counts;
    }

    /** Any key that the node holds in a slot; empty if it reports none. */
    public Optional<byte[]> anyKey(NodeAddress node, int slot) {
        for (int database = 0; database < databases; database++) {
            for (NodeReply reply : gateway.ask(node, database, List.of(new SlotPlace(slot, database).list(1)))) {
                if (!reply.texts().isEmpty()) {
                    return Optional.of(reply.texts().getFirst());
                }
            }
        }
        return Optional.empty();
    }

    /** The key count of each non-empty slot in one database. */
    Map<Integer, Long> in(int database, NodeAddress node, SlotSet slots) {
        List<Integer> all = slots.stream().boxed().toList();
        Map<Integer, Long> counts = new TreeMap<>();
        for (int from = 0; from < all.size(); from += gateway.gateway().maxPipeline()) {
            List<Integer> batch = all.subList(
                    from, Math.min(all.size(), from + gateway.gateway().maxPipeline()));
            List<NodeReply> replies = gateway.ask(
                    node, database, batch.stream().map(SlotKeys::count).toList());
            for (int i = 0; i < replies.size(); i++) {
                if (replies.get(i) instanceof NodeReply.Int keys && keys.value() > 0) {
                    counts.put(batch.get(i), keys.value());
                }
            }
        }
        return counts;
    }

    static NodeCommand count(int slot) {
        return NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot));
    }

    /** A slot within one database. Each database has its own keys for every slot. */
    public record SlotPlace(int slot, int database) {
        /** Every combination of these slots and databases, ordered by slot. */
        public static List<SlotPlace> in(SlotSet slots, int databases) {
            return slots.stream()
                    .boxed()
                    .flatMap(slot -> IntStream.range(0, databases).mapToObj(database -> new SlotPlace(slot, database)))
                    .toList();
        }

        /** The CLUSTER GETKEYSINSLOT command for this slot. Send it in this database. */
        public NodeCommand list(int maxKeys) {
            return NodeCommand.of("CLUSTER", "GETKEYSINSLOT", Integer.toString(slot), Integer.toString(maxKeys));
        }
    }
}
