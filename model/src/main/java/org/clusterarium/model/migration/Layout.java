package org.clusterarium.model.migration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * The current masters of one side of a migration, and their slots. A master outside a cluster has all slots.
 *
 * @param masters that answered, with slots or with slots being imported
 * @param servers masters and replicas that answered
 */
public record Layout(boolean isCluster, List<Master> masters, List<NodeAddress> servers) {
    /**
     * @param address where it is reached
     * @param runId of its process: a server that was started again may have lost writes
     * @param open slots that are moving from or to it
     * @param histories its replication id, and the one before its last failover
     */
    public record Master(
            NodeAddress address,
            String runId,
            SlotSet slots,
            SlotSet open,
            Set<String> histories,
            boolean hasReplicas) {}

    /**
     * Builds the layout from each server's report about itself.
     *
     * @param named the master that Sentinels name; empty without Sentinels
     * @param runIds of the servers that say they are masters; one that is missing here has not answered
     */
    public static Layout of(
            List<NodeObservation> answers, Optional<NodeAddress> named, Map<NodeAddress, String> runIds) {
        List<NodeAddress> servers =
                answers.stream().map(answer -> answer.address().withoutBus()).toList();
        boolean isCluster = answers.stream().anyMatch(answer -> answer.shape().has(Capability.BUS));
        List<NodeObservation> claiming = answers.stream()
                .filter(answer -> runIds.containsKey(answer.address()))
                .toList();
        if (isCluster) {
            return new Layout(true, ofCluster(claiming, runIds), servers);
        }
        List<Master> masters = claiming.stream()
                .filter(answer ->
                        named.map(answer.address().withoutBus()::equals).orElse(true))
                .map(answer -> master(answer, runIds, SlotSet.ALL, SlotSet.EMPTY))
                .toList();
        return new Layout(false, masters.size() == 1 ? masters : List.of(), servers);
    }

    /** The masters of a cluster. If two claim a slot, the one with the higher config epoch has it. */
    private static List<Master> ofCluster(List<NodeObservation> claiming, Map<NodeAddress, String> runIds) {
        Map<NodeObservation, ClusterNode> selves = new LinkedHashMap<>();
        claiming.forEach(answer -> answer.view().myself().ifPresent(self -> selves.put(answer, self)));
        List<Map.Entry<NodeObservation, ClusterNode>> newestFirst = new ArrayList<>(selves.entrySet());
        newestFirst.sort(Comparator.comparingLong(entry -> -entry.getValue().configEpoch()));
        List<Master> masters = new ArrayList<>();
        SlotSet free = SlotSet.ALL;
        for (Map.Entry<NodeObservation, ClusterNode> entry : newestFirst) {
            SlotSet slots = entry.getValue().slots().and(free);
            SlotSet open = SlotSet.ofSlots(
                    entry.getValue().openSlots().stream().map(OpenSlot::slot).toList());
            free = free.minus(slots);
            if (!slots.isEmpty() || !open.isEmpty()) {
                masters.add(master(entry.getKey(), runIds, slots, open));
            }
        }
        return masters;
    }

    private static Master master(NodeObservation answer, Map<NodeAddress, String> runIds, SlotSet slots, SlotSet open) {
        return new Master(
                answer.address().withoutBus(),
                runIds.getOrDefault(answer.address(), ""),
                slots,
                open,
                answer.info().histories(),
                !answer.info().replicas().isEmpty());
    }

    /** Slots without a master that answers. */
    public SlotSet missing() {
        return masters.stream().map(Master::slots).reduce(SlotSet.ALL, SlotSet::minus);
    }

    public boolean isComplete() {
        return missing().isEmpty();
    }

    public Optional<Master> masterOf(int slot) {
        for (Master master : masters) {
            if (master.slots().contains(slot)) {
                return Optional.of(master);
            }
        }
        return Optional.empty();
    }

    public Optional<Master> masterAt(NodeAddress address) {
        return masters.stream()
                .filter(master -> master.address().equals(address))
                .findFirst();
    }

    /** Returns the slots of the master at this address that are not being migrated. */
    public SlotSet stableAt(NodeAddress address) {
        SlotSet owned = masterAt(address).map(Master::slots).orElse(SlotSet.EMPTY);
        return masters.stream().map(Master::open).reduce(owned, SlotSet::minus);
    }

    public List<NodeAddress> addresses() {
        return masters.stream().map(Master::address).toList();
    }

    /** Returns the run ids of the masters. The set changes with every failover or restart of a master. */
    public Set<String> processes() {
        return masters.stream().map(Master::runId).collect(Collectors.toSet());
    }
}
