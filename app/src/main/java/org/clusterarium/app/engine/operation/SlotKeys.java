package org.clusterarium.app.engine.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.ClusterGateway;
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
public record SlotKeys(ClusterGateway gateway, int databases) {
    /** Commands per pipelined batch; below the capacity of the gateway's queue. */
    static final int PIPELINE = 500;

    /** The key count of each non-empty slot, over all databases. Slots that the node does not report are left out. Never fails. */
    public CompletionStage<Map<Integer, Long>> at(NodeAddress node, SlotSet slots) {
        CompletionStage<Map<Integer, Long>> all = CompletableFuture.completedStage(new TreeMap<>());
        for (int database = 0; database < databases; database++) {
            int asked = database;
            all = all.thenCompose(known -> in(asked, node, slots).thenApply(more -> {
                more.forEach((slot, keys) -> known.merge(slot, keys, Long::sum));
                return known;
            }));
        }
        return all;
    }

    /** Any key that the node holds in a slot; empty if it reports none. Never fails. */
    public CompletionStage<Optional<byte[]>> one(NodeAddress node, int slot) {
        List<CompletableFuture<List<NodeReply>>> asked = IntStream.range(0, databases)
                .mapToObj(database -> gateway.sendAll(node, database, List.of(new SlotPlace(slot, database).list(1)))
                        .exceptionally(refused -> List.of())
                        .toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(all -> asked.stream()
                        .flatMap(replies -> replies.join().stream())
                        .flatMap(reply -> reply.texts().stream())
                        .findFirst());
    }

    /** As {@link #at}, of one database. */
    CompletionStage<Map<Integer, Long>> in(int database, NodeAddress node, SlotSet slots) {
        return count(database, node, slots.stream().boxed().toList(), new TreeMap<>());
    }

    private CompletionStage<Map<Integer, Long>> count(
            int database, NodeAddress node, List<Integer> slots, Map<Integer, Long> known) {
        if (slots.isEmpty()) {
            return CompletableFuture.completedStage(known);
        }
        List<Integer> part = slots.subList(0, Math.min(slots.size(), PIPELINE));
        List<NodeCommand> questions = part.stream()
                .map(slot -> NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)))
                .toList();
        return gateway.sendAll(node, database, questions)
                .exceptionally(refused -> List.of())
                .thenCompose(replies -> {
                    for (int i = 0; i < replies.size(); i++) {
                        if (replies.get(i) instanceof NodeReply.Int keys && keys.value() > 0) {
                            known.put(part.get(i), keys.value());
                        }
                    }
                    return count(database, node, slots.subList(part.size(), slots.size()), known);
                });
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
