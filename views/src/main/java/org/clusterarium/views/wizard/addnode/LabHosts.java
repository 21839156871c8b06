package org.clusterarium.views.wizard.addnode;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** The hosts of a lab or a simulation, as places for a further Java node, and the nodes that one wizard has started there. */
final class LabHosts {
    private final Lab lab;
    private final ClusterTopology members;
    private final List<HostStatus> hosts;
    private final Map<Place, CompletableFuture<NodeAddress>> started = new LinkedHashMap<>();

    /** Where which kind of node shall run. */
    record Place(String host, boolean isSentinel) {}

    /** @param members the nodes that belong to the deployment */
    LabHosts(Lab lab, ClusterTopology members, List<HostStatus> hosts) {
        this.lab = lab;
        this.members = members;
        this.hosts = List.copyOf(hosts);
    }

    /** The hosts that run, those with the fewest members first, and then a new one. */
    List<String> names() {
        Stream<String> running = hosts.stream()
                .filter(LabHosts::canStartNodes)
                .sorted(Comparator.comparingInt(host -> host.nodes().size()))
                .map(host -> host.host().name());
        return Stream.concat(running, Stream.of(newHostName())).toList();
    }

    /** Whether a host can start a node. UNKNOWN counts only for an empty lab host; the user's own servers are also UNKNOWN, but their host has no name. */
    private static boolean canStartNodes(HostStatus status) {
        boolean isEmpty = status.nodes().isEmpty()
                && !status.host().name().equals(status.host().address());
        return status.state() == ProcessState.RUNNING || (status.state() == ProcessState.UNKNOWN && isEmpty);
    }

    /** A running host that has none of these Sentinels, or else the new one. Two on one host would fail together. */
    String hostWithoutSentinel(List<NodeAddress> sentinels) {
        return hosts.stream()
                .filter(host -> canStartNodes(host) && sentinels.stream().noneMatch(host::has))
                .map(host -> host.host().name())
                .findFirst()
                .orElseGet(this::newHostName);
    }

    /** The first of {@link #names} that does not run this master. A replica beside it would fail with it. */
    String hostApartFrom(NodeId master) {
        return names().stream()
                .filter(name -> hosts.stream()
                        .noneMatch(host ->
                                host.host().name().equals(name) && host.nodes().contains(master)))
                .findFirst()
                .orElseThrow();
    }

    /** The name of the new host. */
    String newHostName() {
        return Lab.nextHost(hosts.stream().map(HostStatus::host).toList());
    }

    /** An empty node at this place. A plan that was not applied may have left one; otherwise the lab starts it. */
    CompletionStage<NodeAddress> emptyNode(Place place) {
        started.values().removeIf(CompletableFuture::isCompletedExceptionally);
        return running()
                .filter(node -> !place.isSentinel() && node.host().name().equals(place.host()) && !isMember(node))
                .findFirst()
                .map(idle -> CompletableFuture.completedFuture(idle.address()))
                .orElseGet(() -> started.computeIfAbsent(place, this::start));
    }

    private CompletableFuture<NodeAddress> start(Place place) {
        return (place.isSentinel() ? lab.startSentinel(place.host()) : lab.startNode(place.host()))
                .toCompletableFuture();
    }

    /** Stops the nodes that were started here, including those still starting, except the one at the kept place. */
    void removeAllBut(Optional<Place> kept) {
        kept.ifPresent(started::remove);
        started.values().forEach(node -> node.thenCompose(lab::removeNode));
        started.clear();
    }

    private Stream<LabNode> running() {
        return lab.nodes().stream().filter(node -> node.state() == ProcessState.RUNNING);
    }

    private boolean isMember(LabNode node) {
        return members.node(node.id()).isPresent();
    }
}
