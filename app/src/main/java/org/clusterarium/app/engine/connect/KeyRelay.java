package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Copies slots from one node to another through this process ({@link SlotRelay}). With one worker, the source can serve its clients while the target stores the
 * copies. If the source has no other clients, a second worker uses that time.
 */
final class KeyRelay implements AutoCloseable {
    private final RelayWorker first;
    private final RelayWorker second;

    /** Source and target are the addresses at which the nodes are reachable. */
    KeyRelay(GatewayOptions options, NodeAddress source, NodeAddress target) {
        this.first = new RelayWorker(options, source, target);
        this.second = new RelayWorker(options, source, target);
    }

    /** Returns whether keys should be relayed through this program; see {@link org.clusterarium.model.deployment.ClusterGateway#canRelay}. */
    CompletionStage<Boolean> isWorthwhile() {
        return first.isWorthwhile();
    }

    /** Relays the keys of some slots through this program; see {@link org.clusterarium.model.deployment.ClusterGateway#relay}. */
    CompletionStage<List<NodeReply>> send(SlotRelay relay) {
        RelayBatch batch = new RelayBatch(relay);
        return first.sample(batch)
                .thenCompose(done -> CompletableFuture.allOf(first.carryOut(batch), second.help(batch)))
                .thenApply(done -> batch.outcomes());
    }

    /** Repeats the outcome of each slot twice, because the logs show two source commands per slot ({@link SlotRelay#atSource}). */
    static List<NodeReply> perCommand(List<NodeReply> outcomes) {
        return outcomes.stream().flatMap(one -> Stream.of(one, one)).toList();
    }

    /** The reverse of {@link #perCommand}. */
    static List<NodeReply> perSlot(List<NodeReply> replies) {
        return IntStream.range(0, replies.size() / 2)
                .mapToObj(i -> replies.get(2 * i))
                .toList();
    }

    /** Ends the wait for both nodes. */
    void abort() {
        first.abort();
        second.abort();
    }

    @Override
    public void close() {
        first.close();
        second.close();
    }

    /** Splits one {@link SlotRelay} into slot groups for free workers. After a group is lost (outcome unknown), no further group starts. Thread-safe. */
    static final class RelayBatch {
        private final SlotRelay relay;
        private Portion portion = Portion.BESIDE_CLIENTS;
        private final List<Group> startedGroups = new ArrayList<>();
        private int nextSlotIndex;
        private @Nullable NodeReply firstLoss;

        RelayBatch(SlotRelay relay) {
            this.relay = relay;
        }

        /**
         * Limits of one request to the source. Larger values make its clients wait longer; smaller ones make it write more to its disk.
         *
         * @param slots maximum number of slots that are released together
         * @param keys maximum number of keys in them, unless a single slot has more
         * @param reads number of slots that are read in a row without a pause
         */
        record Portion(int slots, int keys, int reads) {
            static final Portion BESIDE_CLIENTS = new Portion(16, 140, 1);
            static final Portion ALONE = new Portion(32, 300, 4);
        }

        /** @param isInUse whether the source has other clients */
        synchronized void begin(boolean isInUse) {
            portion = isInUse ? Portion.BESIDE_CLIENTS : Portion.ALONE;
        }

        synchronized Portion portion() {
            return portion;
        }

        /** Whether there is work for a second worker. */
        synchronized boolean hasWorkForSecondWorker() {
            return portion == Portion.ALONE && hasMore();
        }

        /** Slots that are moved together, and the outcomes known so far, in the same order. Only the thread that took the group uses it. */
        record Group(List<SlotRelay.Load> loads, List<NodeReply> outcomes) {}

        NodeId owner() {
            return relay.owner();
        }

        private boolean hasMore() {
            return firstLoss == null && nextSlotIndex < relay.loads().size();
        }

        /** Returns the next group of slots, or empty if all slots have started or a group was lost. */
        synchronized Optional<Group> take() {
            if (!hasMore()) {
                return Optional.empty();
            }
            List<SlotRelay.Load> loads = relay.loads();
            int end = nextSlotIndex + 1;
            int keys = loads.get(nextSlotIndex).keys().size();
            while (end < Math.min(loads.size(), nextSlotIndex + portion.slots())
                    && keys + loads.get(end).keys().size() <= portion.keys()) {
                keys += loads.get(end).keys().size();
                end++;
            }
            Group group = new Group(loads.subList(nextSlotIndex, end), new ArrayList<>());
            nextSlotIndex = end;
            startedGroups.add(group);
            return Optional.of(group);
        }

        /** Marks the remaining slots of the group as lost: their outcome is unknown. All lost slots get the reason of the first loss. */
        synchronized void lose(Group group, NodeReply why) {
            firstLoss = firstLoss == null ? why : firstLoss;
            while (group.outcomes().size() < group.loads().size()) {
                group.outcomes().add(firstLoss);
            }
        }

        /** @throws IOException if something was lost */
        synchronized void requireNoLoss() throws IOException {
            if (firstLoss != null) {
                throw new IOException(firstLoss.complaint());
            }
        }

        /** The outcome of each slot that was begun, in order. Call it when no worker is on it any more. */
        synchronized List<NodeReply> outcomes() {
            return startedGroups.stream()
                    .flatMap(group -> group.outcomes().stream())
                    .toList();
        }
    }
}
