package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Selects the views of one deployment's members from the answers of all polled nodes. */
public final class MemberViews {
    private MemberViews() {}

    /**
     * Returns each node's view of its deployment; in a cluster, the most up-to-date one comes first. A node that neither lists the others nor is listed by them is
     * left out: it was removed, or belongs to another cluster. Masters that lost their {@code nodes.conf} come last.
     */
    public static List<NodeView> of(List<NodeObservation> answers) {
        List<NodeView> views = new ArrayList<>();
        for (NodeObservation answer : answers) {
            if (answer.shape().has(Capability.BUS)) {
                answer.id().ifPresent(id -> views.add(new NodeView(id, MovedNodes.located(answer, answers))));
            }
        }
        if (views.isEmpty()) {
            return ReplicationViews.of(answers);
        }
        Optional<NodeId> first = MajorityView.among(answers).flatMap(NodeObservation::id);
        // put nodes that know only themselves last, because a lone owner always sees a majority
        views.sort(
                Comparator.comparing((NodeView view) -> view.topology().nodes().size() == 1)
                        .thenComparing(view -> !first.equals(Optional.of(view.observer()))));
        return withLoneOwners(connected(views), views);
    }

    /** Adds each isolated slot owner if most of its slots have no other copy in the cluster. Otherwise it is an old replica, or another cluster. */
    private static List<NodeView> withLoneOwners(List<NodeView> connected, List<NodeView> all) {
        List<NodeView> ours = new ArrayList<>(connected);
        for (NodeView view : all) {
            if (view.isLoneOwner() && !ours.contains(view)) {
                SlotSet own = view.topology().assignedSlots();
                if (2 * own.and(slotsWithCopy(MergedView.of(ours))).size() < own.size()) {
                    ours.add(view);
                }
            }
        }
        return List.copyOf(ours);
    }

    private static SlotSet slotsWithCopy(ClusterTopology cluster) {
        return SlotSet.union(cluster.owners().stream()
                .filter(owner -> !owner.has(NodeFlag.NOADDR)
                        || cluster.replicasOf(owner.id()).stream().anyMatch(ClusterNode::isUsable))
                .map(ClusterNode::slots));
    }

    /**
     * Nodes that answered, but belong to another cluster than the one that {@link #of} shows, or to none while there is one. Single nodes without
     * slots are left out: they may have been removed.
     */
    public static List<NodeObservation> foreignAnswers(List<NodeObservation> answers) {
        Set<NodeId> ours = new LinkedHashSet<>();
        of(answers).forEach(view -> ours.add(view.observer()));
        boolean isCluster = answers.stream().anyMatch(answer -> answer.shape().has(Capability.BUS));
        return answers.stream()
                .filter(answer -> isCluster
                        && answer.id().filter(ours::contains).isEmpty()
                        && (!answer.shape().has(Capability.BUS)
                                || answer.view().nodes().size() > 1
                                || !answer.view().assignedSlots().isEmpty()))
                .toList();
    }

    /** Returns the first view and all views that share a node with it, directly or through other views. */
    private static List<NodeView> connected(List<NodeView> views) {
        List<NodeView> ours = new ArrayList<>();
        Set<NodeId> members = new LinkedHashSet<>();
        boolean grows = true;
        while (grows) {
            grows = false;
            for (NodeView view : views) {
                List<NodeId> known =
                        view.topology().nodes().stream().map(ClusterNode::id).toList();
                if (!ours.contains(view) && (members.isEmpty() || known.stream().anyMatch(members::contains))) {
                    ours.add(view);
                    members.addAll(known);
                    grows = true;
                }
            }
        }
        return views.stream().filter(ours::contains).toList();
    }

    /**
     * Filters out foreign nodes: an address that a node announces in another network may belong to another server in ours. The members of our deployment are those
     * that its seeds, or other members, know by their ids.
     *
     * @param seeds whose answers always count
     * @param members ids known so far; new ones are added
     */
    public static List<NodeObservation> withoutStrangers(
            List<NodeObservation> answers, Set<NodeAddress> seeds, Set<NodeId> members) {
        // in the first poll all answers count as recent, even if a slow node has made it long
        List<NodeObservation> recent = members.isEmpty() ? answers : NodeObservation.recent(answers);
        recent.stream()
                .filter(answer -> seeds.contains(answer.address().withoutBus()))
                .forEach(answer -> admit(answer, members));
        Set<NodeAddress> recentAddresses =
                recent.stream().map(NodeObservation::address).collect(Collectors.toSet());
        List<NodeObservation> ours = new ArrayList<>();
        for (NodeObservation answer : answers) {
            boolean cluster = answer.shape().has(Capability.BUS);
            if (!cluster || answer.id().filter(id -> !members.contains(id)).isEmpty()) {
                if (recentAddresses.contains(answer.address())) {
                    admit(answer, members);
                }
                ours.add(answer);
            }
        }
        return ours;
    }

    /**
     * Filters out cluster nodes that know no other node and are known to none: they were removed, though their process may still run. If all nodes are alone, no
     * cluster exists yet and all are kept.
     */
    public static List<NodeObservation> withoutRemoved(List<NodeObservation> answers) {
        if (answers.stream().allMatch(answer -> answer.view().nodes().size() > 1)) {
            return answers;
        }
        Set<NodeId> known = new HashSet<>();
        for (NodeObservation answer : answers) {
            if (answer.view().nodes().size() > 1) {
                answer.view().nodes().forEach(node -> known.add(node.id()));
            }
        }
        return answers.stream()
                .filter(answer -> known.isEmpty()
                        || !answer.shape().has(Capability.BUS)
                        || answer.view().nodes().size() > 1
                        || answer.id().filter(known::contains).isPresent())
                .toList();
    }

    private static void admit(NodeObservation answer, Set<NodeId> members) {
        answer.view().nodes().forEach(node -> members.add(node.id()));
    }

    /**
     * Builds the views of servers outside a cluster, which do not report failures. A server without an answer is flagged FAIL, unless it is a master with a linked
     * replica.
     */
    static final class ReplicationViews {
        private ReplicationViews() {}

        /** @param answers of servers outside a cluster, as {@link ReplicationAssembler} has completed them */
        static List<NodeView> of(List<NodeObservation> answers) {
            Set<NodeId> alive = new HashSet<>();
            for (NodeObservation answer : answers) {
                answer.id().ifPresent(alive::add);
                if (answer.info().masterLinkUp()) {
                    answer.self().flatMap(ClusterNode::masterId).ifPresent(alive::add);
                }
            }
            List<NodeView> views = new ArrayList<>();
            for (NodeObservation answer : answers) {
                answer.id().ifPresent(id -> views.add(new NodeView(id, withFailFlags(answer.view(), alive))));
            }
            return views;
        }

        private static ClusterTopology withFailFlags(ClusterTopology view, Set<NodeId> alive) {
            return view.with(view.nodes().stream()
                    .map(node -> alive.contains(node.id()) ? node : node.with(NodeFlag.FAIL, true))
                    .toList());
        }
    }

    /**
     * Nodes that came back with another IP address, such as containers that were replaced. A node reads its own address from its {@code nodes.conf}, and learns
     * the new one only when another meets it. Until then it lists itself at the old one, even if the others have learned the new one from its pings.
     */
    private static final class MovedNodes {
        private MovedNodes() {}

        /** Returns a node's view. If it has moved, its announced address is replaced by the polled one, unless another node reaches it elsewhere. */
        static ClusterTopology located(NodeObservation answer, List<NodeObservation> answers) {
            ClusterNode self = answer.self().orElse(null);
            if (self == null
                    || keepsAnnouncedAddress(self, answer)
                    || isReachedElsewhere(self.id(), answer.address(), answers)) {
                return answer.view();
            }
            NodeAddress now = new NodeAddress(
                    answer.address().host(),
                    answer.address().port(),
                    self.address().busPort());
            return answer.view()
                    .with(answer.view().nodes().stream()
                            .map(node -> node.id().equals(self.id()) ? node.at(now) : node)
                            .toList());
        }

        /** Whether to keep the announced address. The polled one is useless to peers if it is a host name or the local end of a tunnel. */
        private static boolean keepsAnnouncedAddress(ClusterNode self, NodeObservation answer) {
            String asked = answer.address().host();
            String announced = self.address().host();
            return announced.isEmpty()
                    || announced.equals(asked)
                    || !IpText.isAddress(asked)
                    || NodeAddress.isLoopback(asked) != NodeAddress.isLoopback(announced);
        }

        /** Whether another node reaches this one at another host than the polled one. Also true if no other node lists it, so that its address is kept. */
        private static boolean isReachedElsewhere(NodeId node, NodeAddress polled, List<NodeObservation> answers) {
            List<ClusterNode> listed = answers.stream()
                    .filter(other -> !other.id().filter(node::equals).isPresent())
                    .flatMap(other -> other.view().node(node).stream())
                    .toList();
            return listed.isEmpty()
                    || listed.stream()
                            .anyMatch(seen ->
                                    seen.isReached() && !seen.address().host().equals(polled.host()));
        }
    }

    /**
     * Chooses the most trustworthy view of the cluster. It prefers one that sees a majority of the masters with slots (the other side of a partition cannot promote
     * a replica). Next come the highest epochs (it knows the newest promotion), the most nodes, and the fewest suspicions (after a partition, a node still suspects
     * those that were never away). Ties go to the smallest address, so that equal views do not alternate.
     */
    static final class MajorityView {
        private static final Comparator<NodeObservation> BY_EPOCHS = Comparator.comparing(
                        (NodeObservation observation) -> observation.view().hasMajority())
                .thenComparingLong(observation -> observation.cluster().currentEpoch())
                .thenComparingLong(MajorityView::newestConfigEpoch);
        private static final Comparator<NodeObservation> BY_KNOWLEDGE = Comparator.comparingInt(
                        MajorityView::slotsWithOwner)
                .thenComparingInt(observation -> observation.view().nodes().size())
                .thenComparing(MajorityView::suspected, Comparator.reverseOrder())
                .thenComparing(observation -> observation.address().hostAndPort(), Comparator.reverseOrder());

        private MajorityView() {}

        static Optional<NodeObservation> among(List<NodeObservation> observations) {
            List<ClusterNode> owners = observations.stream()
                    .flatMap(one -> one.self().stream())
                    .filter(self -> !self.slots().isEmpty())
                    .toList();
            return observations.stream()
                    .max(BY_EPOCHS
                            .thenComparing(one -> !hasMissedPromotion(one, owners))
                            .thenComparing(BY_KNOWLEDGE));
        }

        /** Whether a node lists the owner of other slots as its own replica. An old master that raises its epoch at the start has the highest one, but old roles. */
        private static boolean hasMissedPromotion(NodeObservation one, List<ClusterNode> owners) {
            return one.self()
                    .filter(self -> one.view().replicasOf(self.id()).stream()
                            .anyMatch(replica -> owners.stream()
                                    .anyMatch(owner -> owner.id().equals(replica.id())
                                            && !owner.slots()
                                                    .minus(self.slots())
                                                    .isEmpty())))
                    .isPresent();
        }

        private static long suspected(NodeObservation observation) {
            return observation.view().nodes().stream()
                    .filter(node -> node.has(NodeFlag.PFAIL))
                    .count();
        }

        /** Counts the slots that have an owner in a node's view. In one view a slot has one owner at most. */
        private static int slotsWithOwner(NodeObservation observation) {
            return observation.view().nodes().stream()
                    .mapToInt(node -> node.slots().size())
                    .sum();
        }

        private static long newestConfigEpoch(NodeObservation observation) {
            return observation.view().nodes().stream()
                    .mapToLong(ClusterNode::configEpoch)
                    .max()
                    .orElse(0);
        }
    }
}
