package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Each node's view of every other node: a row per observer, a column per subject, in the order of the topology. Immutable.
 * Two beliefs about a subject are equal if liveness, role, master, epoch and slots are equal.
 * A belief deviates if more observers share another one. So in a tie, the subject is disputed, but neither side deviates.
 */
public final class BeliefMatrix {
    public static final BeliefMatrix EMPTY = new BeliefMatrix(List.of(), Map.of());

    private static final Belief[] BELIEFS = Belief.values();

    private final List<NodeId> nodes;
    private final Map<NodeId, Map<NodeId, ClusterNode>> views;
    private final byte[] beliefs;
    private final BitSet deviating = new BitSet();
    private final BitSet disputed = new BitSet();
    private final List<@Nullable ClusterNode> common = new ArrayList<>();

    private BeliefMatrix(List<NodeId> nodes, Map<NodeId, Map<NodeId, ClusterNode>> views) {
        this.nodes = List.copyOf(nodes);
        this.views = views;
        beliefs = new byte[nodes.size() * nodes.size()];
        Arrays.fill(beliefs, (byte) Belief.UNASKED.ordinal());
        // visit only the rows that have a view: of a thousand members, often only a few answer
        Map<Integer, Map<NodeId, ClusterNode>> viewsByRow = new TreeMap<>();
        for (int observer = 0; observer < nodes.size(); observer++) {
            Map<NodeId, ClusterNode> view = views.get(nodes.get(observer));
            if (view != null) {
                viewsByRow.put(observer, view);
            }
        }
        for (int subject = 0; subject < nodes.size(); subject++) {
            fillColumn(subject, viewsByRow);
        }
    }

    /** Builds the matrix of the members of a snapshot, and of nodes that only some observers know. Nodes in handshake that no other node knows are left out. */
    public static BeliefMatrix of(DeploymentSnapshot snapshot) {
        Map<NodeId, Map<NodeId, ClusterNode>> views = new TreeMap<>();
        Map<NodeId, ClusterNode> nodes = new LinkedHashMap<>(snapshot.topology().byId());
        snapshot.views().forEach((observer, view) -> {
            views.put(observer, view.byId());
            view.nodes().stream().filter(ClusterNode::isMember).forEach(node -> nodes.putIfAbsent(node.id(), node));
        });
        return new BeliefMatrix(List.copyOf(nodes.keySet()), views);
    }

    /** Whether all views agree about all nodes; true if there are no views. */
    public static boolean isAgreed(Map<NodeId, ClusterTopology> views) {
        @Nullable List<ClusterNode> first = null;
        @Nullable ClusterTopology before = null;
        for (ClusterTopology view : views.values()) {
            // skip the comparison for the same object; equal views usually share one
            if (view == before) {
                continue;
            }
            before = view;
            List<ClusterNode> members =
                    view.nodes().stream().filter(ClusterNode::isMember).toList();
            if (first == null) {
                first = members;
            } else if (!isSame(first, members)) {
                return false;
            }
        }
        return true;
    }

    /** Whether two node lists agree. Falls back to matching by id, because a node that does not know its own address sorts differently. */
    private static boolean isSame(List<ClusterNode> one, List<ClusterNode> other) {
        if (one.size() != other.size()) {
            return false;
        }
        for (int i = 0; i < one.size(); i++) {
            if (!isSame(one.get(i), other.get(i))) {
                return isSameById(one, other);
            }
        }
        return true;
    }

    private static boolean isSameById(List<ClusterNode> one, List<ClusterNode> other) {
        Map<NodeId, ClusterNode> byId = new TreeMap<>();
        one.forEach(node -> byId.put(node.id(), node));
        return other.stream().allMatch(node -> isSame(byId.get(node.id()), node));
    }

    private static boolean isSame(@Nullable ClusterNode one, @Nullable ClusterNode other) {
        if (one == other) {
            return true;
        }
        return one != null
                && other != null
                && one.id().equals(other.id())
                && Belief.of(one) == Belief.of(other)
                && one.has(NodeFlag.MASTER) == other.has(NodeFlag.MASTER)
                && one.masterId().equals(other.masterId())
                && one.configEpoch() == other.configEpoch()
                && one.slots().equals(other.slots());
    }

    /** Records each observer's belief about the subject, and groups the observers that describe it equally. */
    private void fillColumn(int subject, Map<Integer, Map<NodeId, ClusterNode>> viewsByRow) {
        List<@Nullable ClusterNode> descriptions = new ArrayList<>();
        List<BitSet> observersOf = new ArrayList<>();
        viewsByRow.forEach((observer, view) -> {
            ClusterNode described = view.get(nodes.get(subject));
            beliefs[index(observer, subject)] = (byte) liveness(described).ordinal();
            int kind = indexOf(descriptions, described);
            if (kind == descriptions.size()) {
                descriptions.add(described);
                observersOf.add(new BitSet());
            }
            observersOf.get(kind).set(observer);
        });
        markDeviations(subject, descriptions, observersOf);
    }

    private static int indexOf(List<@Nullable ClusterNode> descriptions, @Nullable ClusterNode described) {
        for (int i = 0; i < descriptions.size(); i++) {
            if (isSame(descriptions.get(i), described)) {
                return i;
            }
        }
        return descriptions.size();
    }

    private void markDeviations(int subject, List<@Nullable ClusterNode> descriptions, List<BitSet> observersOf) {
        int commonest = 0;
        for (int i = 1; i < descriptions.size(); i++) {
            int more = observersOf.get(i).cardinality()
                    - observersOf.get(commonest).cardinality();
            boolean isMilder =
                    more == 0 && liveness(descriptions.get(i)).compareTo(liveness(descriptions.get(commonest))) < 0;
            commonest = more > 0 || isMilder ? i : commonest;
        }
        common.add(descriptions.isEmpty() ? null : descriptions.get(commonest));
        disputed.set(subject, descriptions.size() > 1);
        for (int i = 0; i < descriptions.size(); i++) {
            if (observersOf.get(i).cardinality() < observersOf.get(commonest).cardinality()) {
                observersOf.get(i).stream().forEach(observer -> deviating.set(index(observer, subject)));
            }
        }
    }

    private static Belief liveness(@Nullable ClusterNode described) {
        return described == null ? Belief.UNKNOWN : Belief.of(described);
    }

    private int index(int observer, int subject) {
        return observer * nodes.size() + subject;
    }

    /** The nodes in the order of both rows and columns. */
    public List<NodeId> nodes() {
        return nodes;
    }

    /** The number of nodes, which is the number of rows and of columns. */
    public int size() {
        return nodes.size();
    }

    public Belief belief(int observer, int subject) {
        return BELIEFS[beliefs[index(observer, subject)]];
    }

    /** Whether the observer's view of the subject differs from the most common one. */
    public boolean isDeviating(int observer, int subject) {
        return deviating.get(index(observer, subject));
    }

    /** Whether the observer has a bus link to the subject; true where it is unknown. */
    public boolean isLinked(int observer, int subject) {
        return described(observer, subject).map(ClusterNode::linkConnected).orElse(true);
    }

    /** The subject as the observer describes it; empty if it does not know it, or was not asked. */
    public Optional<ClusterNode> described(int observer, int subject) {
        return Optional.ofNullable(views.get(nodes.get(observer))).map(view -> view.get(nodes.get(subject)));
    }

    /** The subject as most describe it; empty if most do not know it. */
    public Optional<ClusterNode> common(int subject) {
        return Optional.ofNullable(common.get(subject));
    }

    /** How many observers have this belief about the subject. */
    public int count(int subject, Belief belief) {
        int count = 0;
        for (int observer = 0; observer < nodes.size(); observer++) {
            count += belief(observer, subject) == belief ? 1 : 0;
        }
        return count;
    }

    /** The indexes of the subjects on which the observers disagree, ascending. */
    public List<Integer> disputed() {
        return disputed.stream().boxed().toList();
    }

    /** Whether the observers that replied disagree about the subject. */
    public boolean isDisputed(int subject) {
        return disputed.get(subject);
    }

    /** How many observers answered. */
    public int observers() {
        return views.size();
    }

    /** The liveness of a node according to one observer. */
    public enum Belief {
        /** Alive, as far as the observer knows. */
        ALIVE,
        /** Suspected: PFAIL, no answer for longer than the node timeout. */
        SUSPECTED,
        /** Agreed to be dead: FAIL. */
        FAILED,
        /** Met, but without an answer yet. */
        HANDSHAKE,
        /** Known without an address. */
        NO_ADDRESS,
        /** The observer does not know the node. */
        UNKNOWN,
        /** No information, because the observer did not reply. */
        UNASKED;

        /** The liveness that a line of CLUSTER NODES reports. */
        public static Belief of(ClusterNode described) {
            if (described.has(NodeFlag.FAIL)) {
                return FAILED;
            }
            if (described.has(NodeFlag.PFAIL)) {
                return SUSPECTED;
            }
            if (described.has(NodeFlag.HANDSHAKE)) {
                return HANDSHAKE;
            }
            return described.has(NodeFlag.NOADDR) ? NO_ADDRESS : ALIVE;
        }
    }
}
