package org.clusterarium.app.servers.survey;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.observe.ReplicationAssembler;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** One look at a deployment: asks the seeds, then the nodes that they name, until no new one is named. Blocks. */
public final class Survey {
    private static final int LARGEST_DEPLOYMENT = 1_000;

    private final NodeReader reader;
    private final AddressMap routes;
    private final Map<NodeAddress, NodeObservation> answers = new LinkedHashMap<>();

    /** @param gateway whose addresses are reachable ones */
    public Survey(ClusterGateway gateway, AddressMap routes) {
        this.reader = new NodeReader(gateway, WallClock::micros, new ReaderContext(routes::announced));
        this.routes = routes;
    }

    /** The answers of all nodes that gave one, the seeds' first. */
    public List<NodeObservation> of(List<NodeAddress> seeds) {
        Set<NodeAddress> asked = new LinkedHashSet<>();
        Collection<NodeAddress> next =
                seeds.stream().map(NodeAddress::withoutBus).distinct().toList();
        while (!next.isEmpty() && asked.size() < LARGEST_DEPLOYMENT) {
            asked.addAll(next);
            ask(next);
            next = unasked(asked);
        }
        return new ReplicationAssembler().look(List.copyOf(answers.values()));
    }

    private void ask(Collection<NodeAddress> addresses) {
        Map<NodeAddress, CompletableFuture<Optional<NodeObservation>>> underWay = new LinkedHashMap<>();
        addresses.forEach(address ->
                underWay.put(address, reader.read(address, Optional.empty()).toCompletableFuture()));
        underWay.forEach(
                (address, answer) -> answer.join().ifPresent(observation -> answers.put(address, observation)));
    }

    private Collection<NodeAddress> unasked(Set<NodeAddress> asked) {
        Set<NodeId> known = new LinkedHashSet<>();
        answers.values().forEach(answer -> answer.id().ifPresent(known::add));
        Set<NodeAddress> next = new LinkedHashSet<>();
        for (NodeObservation answer : new ArrayList<>(answers.values())) {
            for (ClusterNode node : answer.view().nodes()) {
                NodeAddress address =
                        routes.reachable(node.id(), node.address()).withoutBus();
                boolean somewhere = !address.host().isEmpty() && address.port() > 0;
                if (somewhere && !known.contains(node.id()) && !asked.contains(address)) {
                    next.add(address);
                }
            }
        }
        return next;
    }
}
