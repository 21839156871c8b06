package org.clusterarium.app.engine.monitor.survey;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.HostResolver;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.observe.NodeLocations;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.observe.ProviderReplicas;
import org.clusterarium.model.observe.ReplicationAssembler;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Discovers the nodes of a deployment: asks the seeds, then the nodes that they name, until no new one is named. Blocks. */
public final class Survey {
    private static final int MAX_NODES = 1_000;

    private final NodeReader reader;
    private final AddressMap routes;
    private final Time time;
    private final ProviderReplicas hidden;
    private final Map<NodeAddress, NodeObservation> answers = new LinkedHashMap<>();
    private ClusterTopology polled = ClusterTopology.EMPTY;
    private List<NodeAddress> skipped = List.of();

    /** @param gateway a gateway that takes reachable addresses */
    public Survey(ClusterGateway gateway, AddressMap routes, Time time) {
        this.reader = new NodeReader(gateway, time::nowMicros, new ReaderContext(routes::announced));
        this.routes = routes;
        this.time = time;
        this.hidden = new ProviderReplicas(gateway);
    }

    /** Adds what the polls of a session know about the roles of servers that no longer answer. */
    public Survey recalling(ClusterTopology known) {
        polled = known;
        return this;
    }

    /** Leaves out these reachable addresses, even if a node lists them. */
    public Survey without(List<NodeAddress> silent) {
        skipped = silent.stream().map(NodeAddress::withoutBus).toList();
        return this;
    }

    /** The answers of all nodes that gave one, the seeds' first. */
    public List<NodeObservation> of(List<NodeAddress> seeds) {
        return of(seeds, SentinelReports.EMPTY);
    }

    /** The answers of all nodes that gave one. A server with several addresses appears under the one that these Sentinels use. */
    public List<NodeObservation> of(List<NodeAddress> seeds, SentinelReports sentinels) {
        Set<NodeAddress> asked = new LinkedHashSet<>(skipped);
        Collection<NodeAddress> next =
                seeds.stream().map(NodeAddress::withoutBus).distinct().toList();
        while (!next.isEmpty() && asked.size() < MAX_NODES) {
            asked.addAll(next);
            NodeQueries.each(time, next, address -> reader.read(address, Optional.empty()))
                    .forEach((address, answer) -> answer.ifPresent(observation -> answers.put(address, observation)));
            next = unasked(asked);
        }
        time.await(hidden.update(
                answers.values(),
                replica -> isUnreached(routes.reachable(replica).withoutBus(), asked)));
        ReplicationAssembler replication = new ReplicationAssembler(new HostResolver(time)::resolve);
        replication.confirm(sentinels.servers());
        replication.recallChains(polled, List.copyOf(answers.values()));
        return NodeObservation.inGroups(
                replication.assembleWithout(List.copyOf(answers.values()), hidden.all()), sentinels);
    }

    /** The answer at this reachable address, even if the result lists that server under another one, such as its IP address. */
    public Optional<NodeObservation> answerAt(NodeAddress address) {
        return Optional.ofNullable(answers.get(address.withoutBus()));
    }

    /** A server that was not asked has no usable address. */
    private boolean isUnreached(NodeAddress server, Set<NodeAddress> asked) {
        return !asked.contains(server) || reader.wasUnreached(server);
    }

    private Collection<NodeAddress> unasked(Set<NodeAddress> asked) {
        Set<NodeId> known = new LinkedHashSet<>();
        answers.values().forEach(answer -> answer.id().ifPresent(known::add));
        Set<NodeAddress> next = new LinkedHashSet<>();
        for (NodeObservation answer : new ArrayList<>(answers.values())) {
            for (ClusterNode node : answer.view().nodes()) {
                NodeAddress address =
                        routes.reachable(node.id(), node.address()).withoutBus();
                boolean hasAddress = !address.host().isEmpty() && address.port() > 0;
                if (hasAddress && !known.contains(node.id()) && !asked.contains(address)) {
                    next.add(address);
                }
            }
        }
        return next;
    }

    /**
     * A survey of a deployment whose nodes may announce addresses of another network (containers, NAT).
     *
     * @param answers of all nodes that gave one, the seeds' first
     * @param routes the reachable address of each node
     * @param guessed the routes that the user had not named, found near the seeds by node id
     */
    public record MappedSurvey(List<NodeObservation> answers, AddressMap routes, AddressMap guessed) {
        /**
         * Surveys the deployment, and blocks. Searches near the seeds only if no node is found at its announced address. Otherwise a silent node is dead, and
         * neighbouring ports must not be probed.
         *
         * @param watcher a gateway that takes reachable addresses
         */
        public static MappedSurvey of(
                ClusterGateway watcher, List<NodeAddress> seeds, AddressMap given, SentinelReports sentinels) {
            List<NodeObservation> answers =
                    atAnnouncedAddresses(watcher, surveyMembers(watcher, seeds, given, sentinels), given);
            NodeLocations found = NodeLocations.of(answers);
            AddressMap routes = given.with(AddressMap.of(found.routes()).entries());
            if (!found.isInOtherNetwork() || !found.isIncomplete()) {
                return new MappedSurvey(answers, routes, AddressMap.EMPTY);
            }
            List<AddressMap.Entry> guessed = new ArrayList<>(AddressMap.of(
                            new AddressGuess(watcher, seeds).complete(found).routes())
                    .entries());
            guessed.removeAll(routes.entries());
            AddressMap all = routes.with(guessed);
            return guessed.isEmpty()
                    ? new MappedSurvey(answers, routes, AddressMap.EMPTY)
                    : new MappedSurvey(surveyMembers(watcher, seeds, all, sentinels), all, new AddressMap(guessed));
        }

        /** Where the seeds and all members are reached, whether they answer or not, as {@code host:port}. */
        public Set<String> places(List<NodeAddress> seeds) {
            Set<String> places = new HashSet<>();
            seeds.forEach(seed -> places.add(seed.hostAndPort()));
            answers.forEach(answer -> answer.view().nodes().forEach(node -> {
                places.add(routes.reachable(node.id(), node.address()).hostAndPort());
                node.namedAddress().ifPresent(named -> places.add(named.hostAndPort()));
            }));
            return places;
        }

        /**
         * Returns the announced addresses of nodes that were found elsewhere, although other nodes were found at theirs. Clients are redirected to these addresses.
         *
         * @param given the address map that the user has configured
         */
        public List<NodeAddress> unvisited(AddressMap given) {
            return unvisited(answers, given);
        }

        private static List<NodeAddress> unvisited(List<NodeObservation> answers, AddressMap given) {
            NodeLocations found = NodeLocations.of(answers);
            List<NodeAddress> unvisited = new ArrayList<>();
            for (NodeRoute route : found.isInOtherNetwork() ? List.<NodeRoute>of() : found.routes()) {
                if (route.isMapped() && given.reachable(route.announced()).equals(route.announced())) {
                    unvisited.add(route.announced());
                }
            }
            return unvisited;
        }

        /** Prefers a node's own address to the seed at which it was found. The seed may be a load balancer, where a connection rarely reaches that node again. */
        public static List<NodeObservation> atAnnouncedAddresses(
                ClusterGateway watcher, List<NodeObservation> answers, AddressMap given) {
            NodeReader reader = new NodeReader(watcher, Time.REAL::nowMicros, new ReaderContext(given::announced));
            Map<Optional<NodeId>, NodeObservation> direct = new HashMap<>();
            NodeQueries.each(Time.REAL, unvisited(answers, given), address -> reader.read(address, Optional.empty()))
                    .values()
                    .forEach(answer ->
                            answer.filter(one -> one.id().isPresent()).ifPresent(one -> direct.put(one.id(), one)));
            return direct.isEmpty()
                    ? answers
                    : answers.stream()
                            .map(answer -> direct.getOrDefault(answer.id(), answer))
                            .distinct()
                            .toList();
        }

        /** Keeps only the troubles of addresses where a server is expected: the seeds, and the reachable addresses of members. */
        public List<Trouble> missed(List<Trouble> troubles, List<NodeAddress> seeds) {
            Set<String> expected = places(seeds);
            return troubles.stream()
                    .filter(trouble -> expected.contains(trouble.node().hostAndPort()))
                    .toList();
        }

        private static List<NodeObservation> surveyMembers(
                ClusterGateway watcher, List<NodeAddress> seeds, AddressMap routes, SentinelReports sentinels) {
            return MemberViews.withoutStrangers(
                    new Survey(watcher, routes, Time.REAL).of(seeds, sentinels),
                    seeds.stream().map(NodeAddress::withoutBus).collect(Collectors.toSet()),
                    new HashSet<>());
        }
    }

    /**
     * The context for readers of servers on the network: host names are resolved, and failures are logged.
     *
     * @param names maps a reachable address to the announced one, for servers outside a cluster
     */
    public record ReaderContext(UnaryOperator<NodeAddress> names) implements NodeReader.Context {
        @Override
        public NodeAddress announced(NodeAddress reachable) {
            return names.apply(reachable);
        }

        @Override
        public String ipText(String host) {
            if (IpText.isAddress(host)) {
                return host;
            }
            try {
                return InetAddress.getByName(host).getHostAddress();
            } catch (UnknownHostException e) {
                log().debug("{} is not known here", host, e);
                return host;
            }
        }

        @Override
        public void failed(NodeAddress node, Throwable failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof MalformedReplyException) {
                    log().warn("{} answered what cannot be read: {}", node.hostAndPort(), cause.getMessage());
                    return;
                }
            }
            log().debug("{} could not be read: {}", node.hostAndPort(), failure.getMessage());
        }

        /** Gets the logger only when needed, because loading the logging library takes longer than a survey of a small cluster. */
        private static Logger log() {
            return LoggerFactory.getLogger(NodeReader.class);
        }
    }
}
