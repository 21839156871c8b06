package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Decides which nodes are full members of a cluster. Plans, steps, checks and the window share this definition. Immutable.
 * A node is a member if every other replying member lists it with an address and not in handshake, and their bus links are up in both directions.
 *
 * <p>After CLUSTER FORGET a node bans the forgotten one for {@link org.clusterarium.model.plan.PlanStep#FORGET_WINDOW_MILLIS 60 s}.
 * It does not report the ban; it just does not list that node.
 */
public final class Membership {
    private final Set<NodeId> members = new TreeSet<>();
    private final Map<NodeId, List<Gap>> gaps = new TreeMap<>();
    private final Pairs pairs;

    /** What is missing between two nodes, the most severe first. */
    public enum GapKind {
        /** One does not list the other, or only in handshake: they have not met yet, or one refuses the other after CLUSTER FORGET. */
        UNLISTED,
        /** One lists the other without an address. */
        NO_ADDRESS,
        /** One has no bus link to the other, or gets no answer over it (PFAIL, FAIL). */
        UNLINKED
    }

    /**
     * A reason why a node is not a member.
     *
     * @param with the members that are affected, in order of id; at least one
     */
    public record Gap(NodeId node, GapKind lack, List<NodeId> with) {
        public Gap {
            with = List.copyOf(with);
        }
    }

    private Membership(Pairs pairs) {
        this.pairs = pairs;
        members.addAll(pairs.fullyConnected());
        for (NodeId node : pairs.nodes()) {
            Map<GapKind, List<NodeId>> byLack = new EnumMap<>(GapKind.class);
            pairs.lacks(node).forEach((other, lack) -> {
                if (members.contains(other)) {
                    byLack.computeIfAbsent(lack, key -> new ArrayList<>()).add(other);
                }
            });
            if (!members.contains(node)) {
                List<Gap> own = new ArrayList<>();
                byLack.forEach((lack, with) -> own.add(new Gap(node, lack, with)));
                gaps.put(node, List.copyOf(own));
            }
        }
    }

    /**
     * Judges all nodes in any list. A node without a view of its own is judged by what the others say.
     *
     * @param views of all nodes that answer
     */
    public static Membership of(List<NodeView> views) {
        return new Membership(new Pairs(views));
    }

    public boolean isMember(NodeId node) {
        return members.contains(node);
    }

    /** Returns the members, in order of id. */
    public List<NodeId> members() {
        return List.copyOf(members);
    }

    /** Why the node is not a member, the most severe reason first; empty for a member and for an unknown node. */
    public List<Gap> gaps(NodeId node) {
        return gaps.getOrDefault(node, List.of());
    }

    /** The gaps of all nodes that are no members, in order of id. */
    public List<Gap> gaps() {
        return gaps.values().stream().flatMap(List::stream).toList();
    }

    /** What is missing between two nodes; empty if nothing is. */
    public Optional<GapKind> between(NodeId one, NodeId other) {
        return pairs.nodes().contains(one) && pairs.nodes().contains(other)
                ? Optional.ofNullable(pairs.lacks(one).get(other))
                : Optional.of(GapKind.UNLISTED);
    }

    /** Records what is missing between each pair of nodes, and finds a fully connected subset of them. */
    private static final class Pairs {
        private final Map<NodeId, Map<NodeId, GapKind>> lacks = new TreeMap<>();
        private final Map<NodeId, Integer> slots = new TreeMap<>();

        Pairs(List<NodeView> views) {
            for (NodeView view : views) {
                lacks.computeIfAbsent(view.observer(), key -> new TreeMap<>());
                for (ClusterNode node : view.topology().nodes()) {
                    if (node.isMember()) {
                        lacks.computeIfAbsent(node.id(), key -> new TreeMap<>());
                        slots.merge(node.id(), node.slots().size(), Math::max);
                    }
                }
            }
            views.forEach(this::compare);
        }

        private void compare(NodeView view) {
            Map<NodeId, ClusterNode> known = view.topology().byId();
            for (NodeId node : lacks.keySet()) {
                if (!node.equals(view.observer())) {
                    lack(Optional.ofNullable(known.get(node))).ifPresent(lack -> {
                        note(view.observer(), node, lack);
                        note(node, view.observer(), lack);
                    });
                }
            }
        }

        private void note(NodeId one, NodeId other, GapKind lack) {
            lacks(one).merge(other, lack, (known, more) -> known.compareTo(more) <= 0 ? known : more);
        }

        private static Optional<GapKind> lack(Optional<ClusterNode> described) {
            if (described.filter(ClusterNode::isMember).isEmpty()) {
                return Optional.of(GapKind.UNLISTED);
            }
            ClusterNode node = described.get();
            if (node.has(NodeFlag.NOADDR) || node.address().port() == 0) {
                return Optional.of(GapKind.NO_ADDRESS);
            }
            return node.linkConnected() && node.isUsable() ? Optional.empty() : Optional.of(GapKind.UNLINKED);
        }

        Set<NodeId> nodes() {
            return lacks.keySet();
        }

        Map<NodeId, GapKind> lacks(NodeId node) {
            return lacks.getOrDefault(node, Map.of());
        }

        /** A fully connected subset, found by repeatedly dropping the node with the most gaps. In a tie, the node with fewer slots is dropped. */
        Set<NodeId> fullyConnected() {
            Set<NodeId> left = new TreeSet<>(lacks.keySet());
            Map<NodeId, Integer> missing = new TreeMap<>();
            lacks.forEach((node, with) -> missing.put(node, with.size()));
            Comparator<NodeId> byLacks = Comparator.comparingInt((NodeId node) -> missing.getOrDefault(node, 0))
                    .thenComparingInt(node -> -slots.getOrDefault(node, 0))
                    .thenComparing(Comparator.naturalOrder());
            while (true) {
                NodeId worst = left.stream().max(byLacks).orElse(null);
                if (worst == null || missing.getOrDefault(worst, 0) == 0) {
                    break;
                }
                left.remove(worst);
                lacks(worst).keySet().forEach(other -> missing.merge(other, -1, Integer::sum));
            }
            // add back dropped nodes whose gaps were only with other dropped nodes
            for (NodeId node : lacks.keySet()) {
                if (!left.contains(node) && lacks(node).keySet().stream().noneMatch(left::contains)) {
                    left.add(node);
                }
            }
            return left;
        }
    }

    /**
     * Whether two nodes belong to different clusters that own the same slots: should they meet, the clusters would merge, and each slot would lose the
     * keys of one of them.
     *
     * @param one how the first of them sees its cluster
     * @param other how the second does
     */
    public static boolean areRivals(ClusterTopology one, ClusterTopology other) {
        // the slots come last: a repair asks this of each pair of nodes, and their first owner settles it as a rule
        return hasNoOwnerListedIn(one, other)
                && hasNoOwnerListedIn(other, one)
                && !locatedSlots(one).and(locatedSlots(other)).isEmpty();
    }

    /** The slots whose owners have an address. An owner without an address cannot meet other nodes. */
    private static SlotSet locatedSlots(ClusterTopology view) {
        return SlotSet.union(
                view.nodes().stream().filter(node -> !node.has(NodeFlag.NOADDR)).map(ClusterNode::slots));
    }

    private static boolean hasNoOwnerListedIn(ClusterTopology one, ClusterTopology other) {
        return one.nodes().stream()
                .filter(node -> !node.slots().isEmpty())
                .noneMatch(owner -> isListed(other, owner.id()));
    }

    /** Whether this view lists the node, and not only in handshake. */
    public static boolean isListed(ClusterTopology view, NodeId node) {
        return view.node(node).filter(ClusterNode::isMember).isPresent();
    }
}
