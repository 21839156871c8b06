package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;

/**
 * Merges the reports of servers outside a cluster into one topology; each knows only its master and its replicas. Remembers known servers, because a master forgets
 * a disconnected replica. Also remembers which addresses lead to the same server.
 */
public final class ReplicationAssembler {
    private static final int MAX_REMEMBERED = 1_000;

    private final Map<NodeId, ClusterNode> remembered = new LinkedHashMap<>();
    /** Maps the id of each further address of a server to its canonical id. */
    private final Map<NodeId, NodeId> aliases = new LinkedHashMap<>();

    /** The servers that are known only as the master of a replica, and have never answered. */
    private final Set<NodeId> hearsay = new HashSet<>();

    private List<NodeAddress> hidden = List.of();
    private Set<NodeId> watched = Set.of();
    private boolean hasAssembled;

    public ReplicationAssembler() {
        this(List.of());
    }

    /** @param known servers that existed before the first poll, such as dead ones */
    public ReplicationAssembler(List<ClusterNode> known) {
        known.forEach(this::remember);
    }

    /**
     * Gives every server of a lab the view of all of them. Leaves out removed servers, which would count as dead.
     * Also leaves out a new, empty server that has joined nothing yet, which would count as a second master.
     */
    public List<NodeObservation> assemble(List<NodeObservation> answers, List<NodeAddress> removed) {
        List<NodeObservation> members = answers.stream()
                .filter(answer -> !hasAssembled || isMember(answer))
                .toList();
        hasAssembled |= !answers.isEmpty();
        return assembleWithout(members, removed);
    }

    /** Notes the servers that Sentinels watch. They stay although they have never answered, and are known by these addresses. */
    public void confirm(List<NodeAddress> servers) {
        watched = servers.stream().map(AddressId::of).collect(Collectors.toSet());
        hearsay.removeAll(watched);
    }

    /** Leaves these servers out of the views until the next call. They are remembered, because their removal may fail. */
    public void hide(List<NodeAddress> servers) {
        hidden = List.copyOf(servers);
    }

    private boolean isMember(NodeObservation answer) {
        return answer.shape() != Shape.STANDALONE
                || answer.info().keys() > 0
                || answer.id().filter(remembered::containsKey).isPresent();
    }

    /** Gives every server the view of all of them, except those at the addresses {@code removed}. Answers of cluster nodes are left as they are. */
    public List<NodeObservation> assembleWithout(List<NodeObservation> answers, List<NodeAddress> removed) {
        List<NodeObservation> own = answers.stream()
                .filter(answer -> !answer.shape().has(Capability.BUS))
                .toList();
        if (own.isEmpty()) {
            return answers;
        }
        learnAliases(own);
        own.forEach(answer -> answer.view().nodes().forEach(this::rememberPeer));
        own.forEach(answer -> answer.self().ifPresent(this::remember));
        forgetHearsay(own);
        remembered.keySet().removeIf(aliases::containsKey);
        removed.forEach(address -> remembered.remove(AddressId.of(address)));
        List<NodeObservation> seen = new ArrayList<>();
        for (NodeObservation answer : own) {
            answer.id()
                    .filter(id -> !aliases.containsKey(id))
                    .filter(id -> removed.isEmpty() || remembered.containsKey(id))
                    .ifPresent(id -> seen.add(answer.withView(answer.view().with(nodesAround(id)))));
        }
        return seen;
    }

    /** Detects addresses that lead to the same process. The canonical one is an address that Sentinels use, or else other servers. Among equals it stays the same, or is the one polled first. */
    private void learnAliases(List<NodeObservation> answers) {
        Set<NodeId> named = new HashSet<>();
        answers.forEach(answer -> answer.view().nodes().stream()
                .filter(node -> !node.has(NodeFlag.MYSELF))
                .forEach(node -> named.add(node.id())));
        // an alias is not polled. If the others now use only that, it must be polled again, as a fresh survey would do
        answers.forEach(answer -> answer.id()
                .filter(id -> !named.contains(id) && !watched.contains(id))
                .ifPresent(id -> named.forEach(alias -> aliases.remove(alias, id))));
        Map<String, NodeId> byProcess = new LinkedHashMap<>();
        Comparator<NodeId> preferred = Comparator.comparing((NodeId id) -> !watched.contains(id))
                .thenComparing(id -> !named.contains(id))
                .thenComparing(id -> !remembered.containsKey(id));
        for (NodeObservation answer : answers) {
            answer.id().ifPresent(id -> byProcess.merge(answer.runId(), id, BinaryOperator.minBy(preferred)));
        }
        for (NodeObservation answer : answers) {
            if (answer.runId().isEmpty() || answer.id().isEmpty()) {
                continue;
            }
            NodeId id = answer.id().get();
            NodeId first = byProcess.get(answer.runId());
            aliases.remove(id);
            if (first != null && !first.equals(id)) {
                aliases.put(id, first);
            }
        }
    }

    private void rememberPeer(ClusterNode node) {
        if (!node.has(NodeFlag.MYSELF) && remembered.size() < MAX_REMEMBERED) {
            if (!node.isMaster()) {
                hearsay.remove(node.id());
            } else if (!remembered.containsKey(node.id())) {
                hearsay.add(node.id());
            }
            remember(node);
        }
    }

    /** Forgets a master that has never answered once no server follows it any more. A mistyped REPLICAOF names such a master. */
    private void forgetHearsay(List<NodeObservation> answers) {
        answers.forEach(answer -> answer.id().ifPresent(hearsay::remove));
        Set<NodeId> unfollowed = new HashSet<>(hearsay);
        remembered.values().forEach(node -> node.masterId().ifPresent(unfollowed::remove));
        remembered.keySet().removeAll(unfollowed);
        hearsay.removeAll(unfollowed);
    }

    private void remember(ClusterNode node) {
        NodeId id = aliases.getOrDefault(node.id(), node.id());
        if (id.equals(node.id())) {
            remembered.put(id, canonical(node, false));
        }
    }

    private List<ClusterNode> nodesAround(NodeId self) {
        return remembered.values().stream()
                .filter(node -> node.id().equals(self) || !hidden.contains(node.address()))
                .map(node -> canonical(node, node.id().equals(self)))
                .toList();
    }

    /** Returns the node with the canonical id of its master and the MYSELF flag set as given. */
    private ClusterNode canonical(ClusterNode node, boolean isSelf) {
        return node.masterId()
                .map(aliases::get)
                .map(node::asReplicaOf)
                .orElse(node)
                .with(NodeFlag.MYSELF, isSelf);
    }
}
