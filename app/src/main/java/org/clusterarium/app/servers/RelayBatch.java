package org.clusterarium.app.servers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** One {@link SlotRelay}, handed out group by group to free workers. After a loss no other group begins. For several threads. */
final class RelayBatch {
    private final SlotRelay relay;
    private Portion portion = Portion.BESIDE_CLIENTS;
    private final List<Group> begun = new ArrayList<>();
    private int next;
    private @Nullable NodeReply loss;

    RelayBatch(SlotRelay relay) {
        this.relay = relay;
    }

    /**
     * What the source is asked for at once. With more its clients wait longer, with less it writes more to its disk.
     *
     * @param slots most that are released together
     * @param keys most that they have, unless one slot has more
     * @param reads slots that are read one after the other without a pause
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

    /** Whether there is work for a second hand. */
    synchronized boolean takesTwo() {
        return portion == Portion.ALONE && hasMore();
    }

    /** Slots that go over together, and what became of the first of them. Belongs to the thread that took it. */
    record Group(List<SlotRelay.Load> loads, List<NodeReply> outcomes) {}

    NodeId owner() {
        return relay.owner();
    }

    private boolean hasMore() {
        return loss == null && next < relay.loads().size();
    }

    /** Nothing when all have begun, or one was lost. */
    synchronized Optional<Group> take() {
        if (!hasMore()) {
            return Optional.empty();
        }
        List<SlotRelay.Load> loads = relay.loads();
        int end = next + 1;
        int keys = loads.get(next).keys().size();
        while (end < Math.min(loads.size(), next + portion.slots())
                && keys + loads.get(end).keys().size() <= portion.keys()) {
            keys += loads.get(end).keys().size();
            end++;
        }
        Group group = new Group(loads.subList(next, end), new ArrayList<>());
        next = end;
        begun.add(group);
        return Optional.of(group);
    }

    /** The fate of the rest of the group is unknown; the first reason holds for all that are lost. */
    synchronized void lose(Group group, NodeReply why) {
        loss = loss == null ? why : loss;
        while (group.outcomes().size() < group.loads().size()) {
            group.outcomes().add(loss);
        }
    }

    /** @throws IOException if something was lost */
    synchronized void requireNoLoss() throws IOException {
        if (loss != null) {
            throw new IOException(loss.complaint());
        }
    }

    /** Of all slots that were begun, in their order; to be asked when no worker is on it any more. */
    synchronized List<NodeReply> outcomes() {
        return begun.stream().flatMap(group -> group.outcomes().stream()).toList();
    }
}
