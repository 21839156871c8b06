package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Checks slot coverage, conflicting owners, open slots, and the epochs that decide between owners. */
public final class SlotCheck {
    private final List<NodeView> views;
    private final ClusterTopology merged;
    private final List<Finding> findings = new ArrayList<>();

    private SlotCheck(List<NodeView> views, ClusterTopology merged) {
        this.views = views;
        this.merged = merged;
    }

    /** Returns the slot findings that follow from the views alone; none for a deployment without slots. */
    public static List<Finding> check(List<NodeView> views, ClusterTopology merged) {
        if (!merged.has(Capability.SLOTS)) {
            return List.of();
        }
        SlotCheck check = new SlotCheck(views, merged);
        check.checkCoverage();
        check.checkClaims();
        check.checkDisputes();
        check.checkAgreement();
        check.checkOpenSlots();
        views.forEach(view -> view.topology()
                .node(view.observer())
                .ifPresent(self -> check.findings.addAll(lostTargets(self, merged))));
        return check.findings;
    }

    private void checkCoverage() {
        SlotSet holes = SlotSet.ALL.minus(merged.assignedSlots());
        if (!holes.isEmpty()) {
            findings.add(new SlotFinding.SlotsWithoutOwner(holes));
        }
        for (ClusterNode node : merged.nodes()) {
            if (node.slots().isEmpty()) {
                continue;
            }
            if (node.has(NodeFlag.FAIL)) {
                SlotSet unserved = unserved(node);
                if (!unserved.isEmpty()) {
                    findings.add(new SlotFinding.SlotsOfFailedOwner(node.id(), unserved));
                }
            } else if (node.has(NodeFlag.NOADDR)) {
                findings.add(new SlotFinding.SlotsOfLostOwner(node.id(), node.slots()));
            }
        }
    }

    /** The slots of a failed master that no other node serves. A partitioned master still claims the slots that its successor serves. */
    private SlotSet unserved(ClusterNode failed) {
        boolean answers = views.stream().anyMatch(view -> view.observer().equals(failed.id()));
        return answers
                ? failed.slots()
                        .minus(merged.coveredSlots())
                        .minus(seenAt(merged::isUsable).minus(seenAt(failed.id()::equals)))
                : merged.withClaimsOnFailed(merged.owners()).slotsOf(failed.id());
    }

    /** The slots that some living node sees at such owners. The views are not taken at one moment, so neither end may claim a slot that has just moved. */
    private SlotSet seenAt(Predicate<NodeId> isOwner) {
        return SlotSet.union(views.stream()
                .filter(view -> merged.isUsable(view.observer()))
                .flatMap(view -> view.topology().owners().stream())
                .filter(owner -> isOwner.test(owner.id()))
                .map(ClusterNode::slots));
    }

    /** Finds slots that several nodes claim for themselves. */
    private void checkClaims() {
        SlotOwners claims = new SlotOwners();
        views.forEach(view -> view.topology().node(view.observer()).ifPresent(claims::add));
        claims.shared().forEach((owners, slots) -> findings.add(new SlotFinding.SlotsClaimedTwice(owners, slots)));
    }

    /** Finds slots whose owner differs between views, except those already reported as claimed twice. */
    private void checkDisputes() {
        SlotOwners owners = new SlotOwners();
        views.forEach(view -> view.topology().nodes().forEach(owners::add));
        SlotSet claimedTwice = SlotSet.EMPTY;
        for (Finding finding : findings) {
            if (finding instanceof SlotFinding.SlotsClaimedTwice claims) {
                claimedTwice = claimedTwice.plus(claims.slots());
            }
        }
        for (var entry : owners.shared().entrySet()) {
            SlotSet disputed = entry.getValue().minus(claimedTwice);
            if (!disputed.isEmpty()) {
                findings.add(new SlotFinding.SlotsDisputed(entry.getKey(), disputed));
            }
        }
    }

    /** redis-cli's clusterManagerIsConfigConsistent: all views name the same owners for the same slots. */
    private void checkAgreement() {
        Map<Map<NodeId, SlotSet>, List<NodeId>> groups = new LinkedHashMap<>();
        // compute the owners once per view object, because nodes that agree share one
        Map<ClusterTopology, List<NodeId>> groupOf = new IdentityHashMap<>();
        for (NodeView view : views) {
            groupOf.computeIfAbsent(
                            view.topology(),
                            seen -> groups.computeIfAbsent(slotsByOwner(seen), key -> new ArrayList<>()))
                    .add(view.observer());
        }
        if (groups.size() > 1) {
            List<List<NodeId>> bySize = new ArrayList<>(groups.values());
            bySize.sort(Comparator.comparing((List<NodeId> group) -> -group.size()));
            findings.add(new SlotFinding.ViewsDisagree(bySize));
        }
    }

    private static Map<NodeId, SlotSet> slotsByOwner(ClusterTopology view) {
        return view.nodes().stream()
                .filter(node -> !node.slots().isEmpty())
                .collect(Collectors.toMap(ClusterNode::id, ClusterNode::slots, SlotSet::plus));
    }

    private void checkOpenSlots() {
        // masters first: the mark of a replica often only mirrors that of its master
        views.stream()
                .flatMap(view -> view.topology().node(view.observer()).stream())
                .sorted(Comparator.comparing(ClusterNode::isReplica))
                .forEach(self -> self.openSlots()
                        .forEach(slot -> findings.add(
                                self.isReplica()
                                        ? new SlotFinding.SlotOpenOnReplica(self.id(), slot)
                                        : new SlotFinding.SlotOpen(self.id(), slot))));
    }

    /** The targets of a master's open slots that cannot answer the clients which it sends there. {@code source} is its entry in its own view. */
    static List<SlotFinding.MigrationTargetLost> lostTargets(ClusterNode source, ClusterTopology cluster) {
        Map<NodeId, List<Integer>> byTarget = source.openSlots().stream()
                .filter(open -> cluster.leadsToLostNode(open) && source.slots().contains(open.slot()))
                .collect(Collectors.groupingBy(
                        OpenSlot::peer, TreeMap::new, Collectors.mapping(OpenSlot::slot, Collectors.toList())));
        return byTarget.entrySet().stream()
                .map(open -> new SlotFinding.MigrationTargetLost(
                        source.id(), open.getKey(), SlotSet.ofSlots(open.getValue())))
                .toList();
    }

    /** The slots that each node owns by some view. */
    private static final class SlotOwners {
        private final Map<NodeId, SlotSet> owned = new HashMap<>();

        void add(ClusterNode node) {
            owned.merge(node.id(), node.slots(), (known, more) -> known.equals(more) ? known : known.plus(more));
        }

        /** Slots with more than one owner, by owners. */
        Map<List<NodeId>, SlotSet> shared() {
            Map<List<NodeId>, SlotSet> byOwners = new TreeMap<>(Comparator.comparing(List::toString));
            SlotSet left = SlotSet.inSeveral(owned.values());
            // not slot by slot: during a failover, the views differ about thousands
            while (!left.isEmpty()) {
                int slot = left.lowest();
                SlotSet alike = left;
                for (SlotSet slots : owned.values()) {
                    alike = slots.contains(slot) ? alike.and(slots) : alike.minus(slots);
                }
                byOwners.put(owners(slot), alike);
                left = left.minus(alike);
            }
            return byOwners;
        }

        private List<NodeId> owners(int slot) {
            return owned.entrySet().stream()
                    .filter(entry -> entry.getValue().contains(slot))
                    .map(Map.Entry::getKey)
                    .sorted()
                    .toList();
        }
    }

    /** Epochs that collide or lag. */
    static List<Finding> epochs(ClusterObservation observation, ClusterTopology merged) {
        List<Finding> findings = new ArrayList<>();
        Map<Long, List<NodeId>> byEpoch = new TreeMap<>();
        for (ClusterNode master : merged.masters()) {
            // a master with epoch 0 was never assigned an epoch
            if (master.configEpoch() > 0 && !master.has(NodeFlag.FAIL) && !master.has(NodeFlag.HANDSHAKE)) {
                byEpoch.computeIfAbsent(master.configEpoch(), epoch -> new ArrayList<>())
                        .add(master.id());
            }
        }
        byEpoch.forEach((epoch, masters) -> {
            if (masters.size() > 1) {
                findings.add(new SlotFinding.EpochCollision(epoch, masters));
            }
        });
        Map<NodeId, Long> epochs = observation.currentEpochs();
        long highest = epochs.values().stream().mapToLong(Long::longValue).max().orElse(0);
        long lowest = epochs.values().stream().mapToLong(Long::longValue).min().orElse(0);
        if (lowest < highest) {
            List<NodeId> behind = epochs.entrySet().stream()
                    .filter(entry -> entry.getValue() < highest)
                    .map(Map.Entry::getKey)
                    .toList();
            findings.add(new SlotFinding.EpochsDiffer(lowest, highest, behind));
        }
        return findings;
    }
}
