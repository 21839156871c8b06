package org.clusterarium.app.servers.survey;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeRoute;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.observe.MemberFilter;
import org.clusterarium.model.observe.NodeLocations;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.NodeAddress;

/**
 * One look at a deployment whose nodes may announce addresses of another network (containers, NAT).
 *
 * @param answers of all nodes that gave one, the seeds' first
 * @param routes where each of them is reached
 * @param guessed the part of the routes that the user had not named: found near the seeds by node ids
 */
public record MappedSurvey(List<NodeObservation> answers, AddressMap routes, AddressMap guessed) {
    /**
     * Blocks. Only where no node at all is found at the address that it announces, members are looked for near the seeds: elsewhere a
     * node that does not answer is dead, and its neighbours are not to be bothered.
     *
     * @param watcher whose addresses are reachable ones
     */
    public static MappedSurvey of(ClusterGateway watcher, List<NodeAddress> seeds, AddressMap given) {
        List<NodeObservation> answers = look(watcher, seeds, given);
        NodeLocations found = NodeLocations.of(answers);
        AddressMap routes = given.with(AddressMap.of(found.ways()).entries());
        if (!found.isElsewhere() || !found.isIncomplete()) {
            return new MappedSurvey(answers, routes, AddressMap.EMPTY);
        }
        List<AddressMap.Entry> guessed = new ArrayList<>(
                AddressMap.of(new AddressGuess(watcher, seeds).complete(found).ways())
                        .entries());
        guessed.removeAll(routes.entries());
        AddressMap all = routes.with(guessed);
        return guessed.isEmpty()
                ? new MappedSurvey(answers, routes, AddressMap.EMPTY)
                : new MappedSurvey(look(watcher, seeds, all), all, new AddressMap(guessed));
    }

    /** Where the seeds and all members are reached, whether they answer or not, as {@code host:port}. */
    public Set<String> places(List<NodeAddress> seeds) {
        Set<String> places = new HashSet<>();
        seeds.forEach(seed -> places.add(seed.hostAndPort()));
        answers.forEach(answer -> answer.view()
                .nodes()
                .forEach(node ->
                        places.add(routes.reachable(node.id(), node.address()).hostAndPort())));
        return places;
    }

    /**
     * Where some nodes say that they are, although they were found elsewhere, and others were found where they say. Clients are sent there.
     *
     * @param given where the user knows that nodes are reached
     */
    public List<NodeAddress> unvisited(AddressMap given) {
        NodeLocations found = NodeLocations.of(answers);
        List<NodeAddress> unvisited = new ArrayList<>();
        for (NodeRoute way : found.isElsewhere() ? List.<NodeRoute>of() : found.ways()) {
            if (way.isMapped() && given.reachable(way.announced()).equals(way.announced())) {
                unvisited.add(way.announced());
            }
        }
        return unvisited;
    }

    /** Troubles without those of places where no server is expected: only seeds, and members at the addresses that lead to them, count. */
    public List<Trouble> missed(List<Trouble> troubles, List<NodeAddress> seeds) {
        Set<String> expected = places(seeds);
        return troubles.stream()
                .filter(trouble -> expected.contains(trouble.node().hostAndPort()))
                .toList();
    }

    private static List<NodeObservation> look(ClusterGateway watcher, List<NodeAddress> seeds, AddressMap routes) {
        return MemberFilter.withoutStrangers(
                new Survey(watcher, routes).of(seeds),
                seeds.stream().map(NodeAddress::withoutBus).collect(Collectors.toSet()),
                new HashSet<>());
    }
}
