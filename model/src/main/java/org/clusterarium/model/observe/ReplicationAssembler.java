package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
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

    /** The polls of two addresses notice the start or the end of a server within this time of each other. */
    private static final long RECONNECT_MICROS = 3_000_000;

    private final Map<NodeId, ClusterNode> remembered = new LinkedHashMap<>();
    /** Maps the id of each further address of a server to its canonical id. */
    private final Map<NodeId, NodeId> aliases = new LinkedHashMap<>();

    /** The servers that are known only as the master of a replica, and have never answered. */
    private final Set<NodeId> hearsay = new HashSet<>();

    /** Since when each alias has answered while its canonical address has not. */
    private final Map<NodeId, Long> aloneSinceMicros = new LinkedHashMap<>();

    private List<NodeAddress> hidden = List.of();
    private Map<NodeId, NodeAddress> watched = Map.of();
    private boolean hasAssembled;

    /** Gives the IP addresses of host names. */
    private Function<Set<String>, Map<String, List<String>>> resolver = names -> Map.of();

    public ReplicationAssembler() {
        this(List.of());
    }

    /** @param resolver gives the IP addresses of each host name. A master that does not answer has no run id by which its names could be matched. */
    public ReplicationAssembler(Function<Set<String>, Map<String, List<String>>> resolver) {
        this.resolver = resolver;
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
        watched = servers.stream().collect(Collectors.toMap(AddressId::of, address -> address, (first, same) -> first));
        hearsay.removeAll(watched.keySet());
    }

    /** Takes over a server that another assembler has seen, so that it stays even if it never answers this one. */
    public void recall(ClusterNode server) {
        remember(server.with(NodeFlag.FAIL, false).with(NodeFlag.PFAIL, false));
    }

    /** Takes from earlier polls the chains that lead through a silent replica. The answers alone would make that replica a master. */
    public void recallChains(ClusterTopology polled, List<NodeObservation> answers) {
        Set<NodeId> answering = ids(answers);
        answers.stream()
                .flatMap(answer -> answer.self().stream())
                .filter(self -> self.masterId()
                        .filter(middle -> !answering.contains(middle) && polled.follows(self.id(), middle))
                        .flatMap(polled::node)
                        .filter(ClusterNode::isReplica)
                        .isPresent())
                .flatMap(self -> Stream.concat(Stream.of(self.id()), polled.mastersAbove(self.id())))
                .flatMap(id -> polled.node(id).stream())
                .forEach(this::recall);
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
        own.forEach(answer -> answer.view().nodes().stream()
                .filter(node -> !isMiddleOfChain(node, answer))
                .forEach(this::rememberPeer));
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

    /**
     * Detects addresses that lead to the same server. The canonical one is an address that Sentinels use, or else other servers. Among those it must not depend on the order of
     * the answers, because a fresh survey has to choose as the polls do.
     */
    private void learnAliases(List<NodeObservation> answers) {
        Map<NodeId, ClusterNode> named = new LinkedHashMap<>();
        answers.forEach(answer -> answer.view().nodes().stream()
                .filter(node -> !node.has(NodeFlag.MYSELF))
                .forEach(node -> named.put(node.id(), node)));
        Comparator<NodeId> preferred = Comparator.comparing((NodeId id) -> !watched.containsKey(id))
                .thenComparing(id -> rank(Optional.ofNullable(named.get(id))))
                .thenComparing(id -> !remembered.containsKey(id));
        // an alias is not polled, so one that has become the better address must be dropped
        answers.forEach(answer -> answer.id()
                .ifPresent(id -> named.keySet().stream()
                        .filter(alias -> preferred.compare(alias, id) < 0)
                        .forEach(alias -> aliases.remove(alias, id))));
        matchByRunId(answers, preferred);
        matchByIpAddress(silentMasters(answers, named).stream()
                .sorted(Comparator.comparing(ClusterNode::id, preferred))
                .toList());
        aliases.replaceAll((alias, canonical) -> aliases.getOrDefault(canonical, canonical));
    }

    /** Sorts IP addresses before host names, and both before an address that no other server uses. */
    private static String rank(Optional<ClusterNode> named) {
        return named.map(ClusterNode::address)
                .map(address -> (NodeAddress.IpText.isAddress(address.host()) ? "0" : "1") + address.hostAndPort())
                .orElse("2");
    }

    private List<ClusterNode> silentMasters(List<NodeObservation> answers, Map<NodeId, ClusterNode> named) {
        Set<NodeId> answering = ids(answers);
        Map<NodeId, ClusterNode> known = new LinkedHashMap<>(remembered);
        known.putAll(named);
        // Sentinels may watch a master by an address that none of its replicas uses
        watched.forEach((id, address) -> known.putIfAbsent(id, ReplicationView.node(address, Optional.empty())));
        return known.values().stream()
                .filter(node -> node.isMaster() && !answering.contains(aliases.getOrDefault(node.id(), node.id())))
                .toList();
    }

    /** @param servers those with the preferred addresses first */
    private void matchByIpAddress(List<ClusterNode> servers) {
        if (servers.size() < 2) {
            return;
        }
        Map<String, List<String>> resolved = resolver.apply(servers.stream()
                .map(node -> node.address().host())
                .filter(host -> !NodeAddress.IpText.isAddress(host))
                .collect(Collectors.toSet()));
        Map<String, ClusterNode> byEndpoint = new LinkedHashMap<>();
        for (ClusterNode server : servers) {
            NodeAddress address = server.address();
            for (String ip : resolved.getOrDefault(address.host(), List.of(address.host()))) {
                ClusterNode first = byEndpoint.computeIfAbsent(ip + " " + address.port(), free -> server);
                if (!first.equals(server) && !watched.containsKey(server.id())) {
                    merge(server.id(), first);
                }
            }
        }
    }

    private void merge(NodeId alias, ClusterNode server) {
        aliases.remove(server.id());
        aliases.put(alias, server.id());
        if (!remembered.containsKey(server.id())) {
            rememberPeer(server);
        }
        // it has answered by its other name, so it stays when its last replica leaves it
        if (remembered.containsKey(alias) && !hearsay.contains(alias)) {
            hearsay.remove(server.id());
        }
    }

    private void matchByRunId(List<NodeObservation> answers, Comparator<NodeId> preferred) {
        Set<NodeId> answering = ids(answers);
        aloneSinceMicros.keySet().retainAll(answering);
        Map<String, NodeId> byProcess = new LinkedHashMap<>();
        for (NodeObservation answer : answers) {
            answer.id().ifPresent(id -> byProcess.merge(answer.runId(), id, BinaryOperator.minBy(preferred)));
        }
        for (NodeObservation answer : answers) {
            if (answer.runId().isEmpty() || answer.id().isEmpty() || awaitsCanonical(answer, answering)) {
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

    /** Whether an alias has only just answered alone. It would otherwise count as a new server for a moment after each restart. */
    private boolean awaitsCanonical(NodeObservation answer, Set<NodeId> answering) {
        NodeId id = answer.id().orElseThrow();
        if (answering.contains(aliases.getOrDefault(id, id))) {
            aloneSinceMicros.remove(id);
            return false;
        }
        return answer.timeMicros() - aloneSinceMicros.computeIfAbsent(id, first -> answer.timeMicros())
                < RECONNECT_MICROS;
    }

    private static Set<NodeId> ids(List<NodeObservation> answers) {
        return answers.stream().flatMap(answer -> answer.id().stream()).collect(Collectors.toSet());
    }

    /** Whether a server goes on following one that is known as a replica. It calls that one its master, which must not look like a promotion when that one dies. */
    private boolean isMiddleOfChain(ClusterNode named, NodeObservation answer) {
        ClusterNode known = remembered.get(named.id());
        return named.isMaster()
                && known != null
                && known.isReplica()
                && answer.id()
                        .map(remembered::get)
                        .flatMap(ClusterNode::masterId)
                        .filter(named.id()::equals)
                        .isPresent();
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
