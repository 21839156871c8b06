package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** Checks cluster membership: failed or unknown nodes, pending handshakes, broken bus links and wrong addresses. */
public final class MembershipCheck {

    private final List<NodeView> views;
    private final ClusterTopology merged;
    private final Set<NodeId> observers = new TreeSet<>();
    private final List<Finding> findings = new ArrayList<>();

    private MembershipCheck(List<NodeView> views, ClusterTopology merged) {
        this.views = views;
        this.merged = merged;
        views.forEach(view -> observers.add(view.observer()));
    }

    static List<Finding> check(List<NodeView> views, ClusterTopology merged) {
        MembershipCheck check = new MembershipCheck(views, merged);
        check.checkFailureFlags();
        check.checkMajority();
        check.checkWhoListsEachNode();
        check.checkHandshakes();
        check.checkLinks();
        check.checkRedirects();
        return check.findings;
    }

    private void checkFailureFlags() {
        Map<NodeId, List<NodeId>> failedFor = seenWith(NodeFlag.FAIL);
        Map<NodeId, List<NodeId>> suspectedBy = seenWith(NodeFlag.PFAIL);
        for (ClusterNode node : merged.nodes()) {
            if (node.has(NodeFlag.HANDSHAKE) || node.has(NodeFlag.NOADDR)) {
                continue;
            }
            List<NodeId> failed = failedFor.getOrDefault(node.id(), List.of());
            List<NodeId> suspected = suspectedBy.getOrDefault(node.id(), List.of());
            if (!failed.isEmpty()) {
                findings.add(new MembershipFinding.NodeFailed(node.id(), failed));
            } else if (!suspected.isEmpty()) {
                findings.add(new MembershipFinding.NodeSuspected(node.id(), suspected));
            } else if (views.size() > 1 && !observers.contains(node.id())) {
                findings.add(new MembershipFinding.NotAsked(node.id()));
            }
        }
    }

    /** Maps each node to the observers that give it this flag. Reads the views only once, because a cluster may have a thousand nodes. */
    private Map<NodeId, List<NodeId>> seenWith(NodeFlag flag) {
        Map<NodeId, List<NodeId>> observersOf = new HashMap<>();
        for (NodeView view : views) {
            for (ClusterNode node : view.topology().nodes()) {
                if (node.has(flag)) {
                    observersOf
                            .computeIfAbsent(node.id(), any -> new ArrayList<>())
                            .add(view.observer());
                }
            }
        }
        return observersOf;
    }

    private void checkMajority() {
        List<ClusterNode> voters = merged.owners();
        List<NodeId> lost = voters.stream()
                .filter(master -> !master.isUsable())
                .map(ClusterNode::id)
                .toList();
        if (voters.size() - lost.size() < voters.size() / 2 + 1 && !lost.isEmpty()) {
            findings.add(new MembershipFinding.NoMajority(lost, voters.size()));
        }
    }

    private void checkWhoListsEachNode() {
        Map<NodeId, List<NodeId>> knownBy = new HashMap<>();
        Map<NodeId, List<NodeId>> addressLostBy = new HashMap<>();
        for (NodeView view : views) {
            for (ClusterNode node : view.topology().nodes()) {
                if (node.has(NodeFlag.HANDSHAKE)) {
                    continue;
                }
                knownBy.computeIfAbsent(node.id(), id -> new ArrayList<>()).add(view.observer());
                if (node.has(NodeFlag.NOADDR) || hasStaleAddress(node, view, merged)) {
                    addressLostBy
                            .computeIfAbsent(node.id(), id -> new ArrayList<>())
                            .add(view.observer());
                }
            }
        }
        new TreeMap<>(knownBy).forEach((node, knowing) -> {
            if (merged.node(node).filter(known -> known.has(NodeFlag.NOADDR)).isPresent()) {
                findings.add(new MembershipFinding.Ghost(node, knowing));
                return;
            }
            List<NodeId> losing = addressLostBy.getOrDefault(node, List.of());
            if (!losing.isEmpty()) {
                findings.add(new MembershipFinding.AddressLost(
                        node,
                        losing,
                        merged.node(node).filter(merged::isServing).isPresent()));
            }
            if (knowing.size() < views.size()) {
                List<NodeId> unknownTo = views.stream()
                        .map(NodeView::observer)
                        .filter(observer -> !knowing.contains(observer))
                        .toList();
                findings.add(new MembershipFinding.NotKnownToAll(node, knowing, unknownTo));
            }
        });
    }

    /**
     * Whether the observer cannot reach a node because it lists an old address, as happens after containers are replaced.
     *
     * @param listed the node as the observer lists it
     * @param merged the topology with the current address of each node that replies
     */
    public static boolean hasStaleAddress(ClusterNode listed, NodeView view, ClusterTopology merged) {
        return !listed.isReached()
                && !listed.id().equals(view.observer())
                && !listed.address().host().isEmpty()
                && merged.node(listed.id())
                        .map(ClusterNode::address)
                        .filter(now -> !now.host().isEmpty()
                                && !now.hostAndPort().equals(listed.address().hostAndPort()))
                        .isPresent();
    }

    private void checkHandshakes() {
        Map<String, List<NodeId>> seenBy = new TreeMap<>();
        Map<String, NodeAddress> addresses = new TreeMap<>();
        for (NodeView view : views) {
            for (ClusterNode node : view.topology().nodes()) {
                if (node.has(NodeFlag.HANDSHAKE)) {
                    String where = node.address().hostAndPort();
                    addresses.putIfAbsent(where, node.address());
                    seenBy.computeIfAbsent(where, key -> new ArrayList<>()).add(view.observer());
                }
            }
        }
        addresses.forEach((where, address) ->
                findings.add(new MembershipFinding.InHandshake(address, seenBy.getOrDefault(where, List.of()))));
    }

    /** Nodes that answer and have all their own links, while most others cannot connect to the address that they announce. */
    public static List<MembershipFinding.BusPortClosed> closedBusPorts(List<NodeView> views, ClusterTopology merged) {
        Map<NodeId, List<ClusterNode>> unlinked = new TreeMap<>();
        Set<NodeId> withAllOwnLinks = new TreeSet<>();
        for (NodeView view : views) {
            List<ClusterNode> down = unlinked(view);
            down.stream()
                    .filter(node -> !hasStaleAddress(node, view, merged))
                    .forEach(node -> unlinked.computeIfAbsent(node.id(), first -> new ArrayList<>())
                            .add(node));
            if (down.isEmpty()
                    && view.topology().nodes().stream()
                                    .filter(ClusterNode::isReached)
                                    .count()
                            > 1) {
                withAllOwnLinks.add(view.observer());
            }
        }
        return unlinked.entrySet().stream()
                .filter(node -> withAllOwnLinks.contains(node.getKey())
                        && 2 * node.getValue().size() > views.size() - 1)
                .map(node -> new MembershipFinding.BusPortClosed(
                        node.getKey(), node.getValue().get(0).address().busPort()))
                .toList();
    }

    private static List<ClusterNode> unlinked(NodeView view) {
        return view.topology().nodes().stream()
                .filter(node ->
                        !node.linkConnected() && node.isUsable() && !node.id().equals(view.observer()))
                .toList();
    }

    private void checkLinks() {
        List<MembershipFinding.BusPortClosed> closed = closedBusPorts(views, merged);
        findings.addAll(closed);
        for (NodeView view : views) {
            List<NodeId> down = unlinked(view).stream()
                    .map(ClusterNode::id)
                    .filter(node ->
                            closed.stream().noneMatch(port -> port.node().equals(node)))
                    .toList();
            if (!down.isEmpty()) {
                findings.add(new MembershipFinding.LinkDown(view.observer(), down));
            }
        }
    }

    /** Finds nodes that others list with a port but no host. A node that was never met has no port either and is skipped. */
    private void checkRedirects() {
        for (ClusterNode node : merged.nodes()) {
            List<NodeId> withoutHost = views.stream()
                    .filter(view -> !view.observer().equals(node.id())
                            && merged.node(view.observer())
                                    .filter(MembershipCheck::isNewcomer)
                                    .isEmpty()
                            && view.topology()
                                    .node(node.id())
                                    .filter(seen -> seen.address().host().isEmpty()
                                            && seen.address().port() > 0
                                            && !seen.has(NodeFlag.NOADDR))
                                    .isPresent())
                    .map(NodeView::observer)
                    .toList();
            if (!withoutHost.isEmpty() && !isNewcomer(node)) {
                findings.add(new MembershipFinding.NoRedirects(node.id(), withoutHost));
            }
        }
    }

    /** Finds cluster nodes that announce the same client address, or lack a required host name. The nodes do not notice, because the bus has its own ports. */
    static List<Finding> addresses(ClusterObservation observation, ClusterTopology merged) {
        Map<String, List<NodeId>> nodes = new TreeMap<>();
        for (ClusterNode node : merged.nodes()) {
            // skip failed nodes, because a new node may have taken over the address
            boolean isLost = node.has(NodeFlag.HANDSHAKE) || node.has(NodeFlag.NOADDR) || node.has(NodeFlag.FAIL);
            String address = clientEndpoint(node, observation);
            if (!isLost && !address.isEmpty()) {
                nodes.computeIfAbsent(address, first -> new ArrayList<>()).add(node.id());
            }
        }
        List<Finding> findings = new ArrayList<>();
        List<NodeId> nameless = merged.nodes().stream()
                .filter(node -> node.isUsable() && node.hostname().isEmpty() && prefersHostnames(observation))
                .filter(node -> !isNewcomer(node))
                .map(ClusterNode::id)
                .toList();
        if (!nameless.isEmpty()) {
            findings.add(new MembershipFinding.HostnamesMissing(nameless));
        }
        nodes.forEach((address, sharing) -> {
            if (sharing.size() > 1) {
                findings.add(new MembershipFinding.AddressShared(address, sharing));
            }
        });
        return findings;
    }

    /** No client is sent to a master without slots. Its name needs a moment to spread after it has joined. */
    private static boolean isNewcomer(ClusterNode node) {
        return node.isMaster() && node.slots().isEmpty() && node.openSlots().isEmpty();
    }

    private static boolean prefersHostnames(ClusterObservation observation) {
        return observation.configuration().values().stream()
                .anyMatch(settings -> "hostname".equals(settings.get(ConfigurationCheck.ENDPOINT)));
    }

    /** The endpoint that clients are given for a node: by host name if configured so, otherwise by IP. Empty if it has no address. */
    private static String clientEndpoint(ClusterNode node, ClusterObservation observation) {
        String host = prefersHostnames(observation) && !node.hostname().isEmpty()
                ? node.hostname()
                : node.address().host();
        int port = node.address().port();
        return host.isEmpty() || port == 0 ? "" : new NodeAddress(host, port, 0).hostAndPort();
    }

    /**
     * Finds masters that have just died. They are flagged FAIL only after the node timeout, but their slots are unavailable at once.
     * A master counts as dead if it does not reply to us and its replicas have lost it too; without replicas, if any node has.
     */
    static List<Finding> silentMasters(ClusterObservation observation, ClusterTopology merged) {
        Set<NodeId> answering =
                observation.views().stream().map(NodeView::observer).collect(Collectors.toSet());
        Map<NodeId, List<NodeId>> silent = new LinkedHashMap<>();
        for (ClusterNode master : merged.masters()) {
            boolean isAlreadyFlagged = master.has(NodeFlag.FAIL) || master.has(NodeFlag.NOADDR);
            if (answering.contains(master.id()) || master.slots().isEmpty() || isAlreadyFlagged) {
                continue;
            }
            List<NodeId> replicas = merged.replicasOf(master.id()).stream()
                    .filter(replica -> answering.contains(replica.id()) && !replica.has(NodeFlag.NOFAILOVER))
                    .map(ClusterNode::id)
                    .toList();
            boolean isLost = replicas.isEmpty()
                    ? isDisconnected(master.id(), observation)
                    : replicas.stream()
                            .noneMatch(replica -> observation.factsOf(replica).masterLinkUp());
            if (isLost || master.has(NodeFlag.PFAIL)) {
                silent.put(master.id(), replicas);
            }
        }
        boolean canElect = merged.has(Capability.ELECTION)
                && Voters.of(
                                merged,
                                master -> answering.contains(master.id())
                                        || master.isUsable() && !silent.containsKey(master.id()))
                        .hasMajority();
        List<Finding> findings = new ArrayList<>();
        silent.forEach((master, replicas) -> findings.add(new MembershipFinding.MasterSilent(
                master,
                canElect ? withData(replicas, observation) : List.of(),
                maxLinkDownSeconds(replicas, observation),
                canElect ? expectedFailoverSeconds(withData(replicas, observation), observation) : 0)));
        return findings;
    }

    /** Leaves out the replicas that have never synced, because they begin no election. In a cluster without any writes, all replicas look like that. */
    private static List<NodeId> withData(List<NodeId> replicas, ClusterObservation observation) {
        boolean hasKeys = observation.facts().values().stream().anyMatch(facts -> facts.keys() > 0);
        return replicas.stream()
                .filter(replica -> !hasKeys || !observation.factsOf(replica).hasNoData())
                .filter(replica -> !observation.factsOf(replica).waitsForData())
                .toList();
    }

    /** Whether any node reports its link to the master as down. One is enough: nodes reconnect ten times per second and report "connected" while they try. */
    private static boolean isDisconnected(NodeId master, ClusterObservation observation) {
        return observation.views().stream()
                .flatMap(view -> view.topology().node(master).stream())
                .anyMatch(node -> !node.linkConnected());
    }

    private static long maxLinkDownSeconds(List<NodeId> replicas, ClusterObservation observation) {
        return replicas.stream()
                .mapToLong(
                        replica -> observation.factsOf(replica).syncStatistics().linkDownSeconds())
                .max()
                .orElse(0);
    }

    /** The usual time until one of these replicas takes over; 0 if their node timeout is unknown. */
    private static long expectedFailoverSeconds(List<NodeId> replicas, ClusterObservation observation) {
        return replicas.stream()
                .map(replica -> observation.settingsOf(replica))
                .mapToLong(settings -> WriteCheck.number(settings, "cluster-node-timeout"))
                .filter(timeout -> timeout > 0)
                .map(LossForecast::usualFailoverSeconds)
                .max()
                .orElse(0);
    }

    /** Whether a finding is only a consequence of masters that have just died. */
    static boolean isExplained(Finding finding, Set<NodeId> silent) {
        return switch (finding) {
            case MembershipFinding.NotAsked f -> silent.contains(f.node());
            case MembershipFinding.NodeSuspected f -> silent.contains(f.node());
            case ReplicationFinding.ReplicaLinkDown f -> silent.contains(f.master());
            case ReplicationFinding.ReplicaCopies f -> silent.contains(f.master());
            case PlacementFinding.MasterWithoutReplica f -> silent.contains(f.master());
            case MembershipFinding.LinkDown f -> silent.containsAll(f.to());
            default -> false;
        };
    }
}
