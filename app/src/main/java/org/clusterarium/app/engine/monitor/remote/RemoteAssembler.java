package org.clusterarium.app.engine.monitor.remote;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ClientCertificate;
import org.clusterarium.app.engine.connect.HostResolver;
import org.clusterarium.app.engine.connect.SessionGateway;
import org.clusterarium.app.engine.monitor.survey.NodeTroubles;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.observe.NodeLocations;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.ProviderReplicas;
import org.clusterarium.model.observe.ReplicationAssembler;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** Completes the answers of each poll: leaves out servers that are no members, and learns where nodes are reached that announce another address. */
final class RemoteAssembler {
    private final ReplicationAssembler replication;
    private final ProviderReplicas providerReplicas;
    private final ForgottenMembers forgotten = new ForgottenMembers();
    private final FormerMasters formerMasters = new FormerMasters();
    private final UnwatchedGroups unwatched = new UnwatchedGroups();
    private final RemovedServers removed = new RemovedServers();
    /** Replicas that answer, but that their master does not list. */
    private final Set<NodeAddress> unlisted = ConcurrentHashMap.newKeySet();

    /** Where nodes were last seen alone beside their cluster. */
    private final Set<NodeAddress> leftCluster = ConcurrentHashMap.newKeySet();

    /** The announced addresses of nodes that were first found through a load balancer. Once one answers, it replaces the balancer as the node's route. */
    private final Set<NodeAddress> behindBalancer = ConcurrentHashMap.newKeySet();

    private final Predicate<NodeAddress> isBalanced;
    private final NodeTroubles troubles;
    private volatile AddressMap saved;
    private final Consumer<AddressMap> onRoutesChanged;
    private volatile Set<NodeAddress> seeds;
    private volatile List<NodeAddress> typedSeeds;

    /** The addresses that pods have had. */
    private final Set<NodeAddress> formerSeeds = ConcurrentHashMap.newKeySet();

    /** The former addresses of pods that are back at another one, and that nobody lists any more. */
    private volatile List<NodeAddress> replacedPods = List.of();

    private final Predicate<NodeAddress> hasMoved;
    private final Set<NodeId> members = new HashSet<>();
    private volatile AddressMap known;
    private final TlsSettings tls;
    /** Present while no server answers and the client certificate has expired. */
    private volatile Optional<String> certificateExpiry = Optional.empty();

    /**
     * @param settings the replies of its seeds and last known servers always count
     * @param gateway gets each changed address map
     */
    RemoteAssembler(ConnectionSettings settings, SessionGateway gateway, NodeTroubles troubles, Time time) {
        this.replication = new ReplicationAssembler(new HostResolver(time)::resolve);
        this.providerReplicas = new ProviderReplicas(gateway.forPolling());
        this.isBalanced = gateway::isBalanced;
        this.hasMoved = address -> gateway.kubernetes()
                .filter(pods -> !pods.currentAddress(address).equals(address))
                .isPresent();
        this.troubles = troubles;
        this.tls = settings.tls();
        this.seeds = settings.known().stream()
                .map(NodeAddress::withoutBus)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        this.typedSeeds = settings.seeds().stream().map(NodeAddress::withoutBus).toList();
        this.saved = settings.addressMap();
        this.known = saved;
        this.onRoutesChanged = gateway::routes;
    }

    AddressMap known() {
        return known;
    }

    /** Returns the address by which the others know the server that is reached here, also if it has only just been added. */
    NodeAddress announced(NodeAddress reachable) {
        return saved.announced(reachable);
    }

    /** Replaces the seeds with the addresses that the servers' pods have now. */
    void follow(Workload pods) {
        formerSeeds.addAll(seeds);
        seeds = new LinkedHashSet<>(pods.servers());
        typedSeeds = pods.servers();
        formerSeeds.removeAll(seeds);
        pods.sentinels().forEach(formerSeeds::remove);
    }

    RemovedServers removed() {
        return removed;
    }

    void alsoPoll(List<NodeAddress> replicas) {
        unlisted.addAll(replicas);
    }

    /** Returns the addresses to poll: the {@link #servers}, and former masters, which become members again when they answer. */
    List<NodeAddress> toPoll(SentinelReports sentinels) {
        Stream<NodeAddress> masters = formerMasters.update(sentinels).stream()
                .filter(master -> !unwatched.all().contains(master))
                .map(known::reachable)
                .filter(master -> !removed.isAt(master));
        known.entries().stream()
                .filter(route -> isBalanced.test(route.reachable()))
                .forEach(route -> behindBalancer.add(route.announced().withoutBus()));
        behindBalancer.removeIf(this::hasLeft);
        return Stream.of(servers(sentinels).stream(), masters, behindBalancer.stream())
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    /** Returns the servers that should answer: the seeds that are not Sentinels, unlisted replicas, and the servers that the Sentinels report. */
    List<NodeAddress> servers(SentinelReports sentinels) {
        Set<NodeAddress> servers = new LinkedHashSet<>(seeds);
        servers.addAll(unlisted);
        sentinels.all().forEach(one -> servers.remove(one.address().withoutBus()));
        sentinels.servers().forEach(server -> servers.add(known.reachable(server)));
        servers.removeIf(removed::isAt);
        return List.copyOf(servers);
    }

    /** Adds the route to a server that will become a member. */
    synchronized void learn(AddressMap.Entry route) {
        saved = saved.with(List.of(route));
        updateRoutes(known.with(List.of(route)));
    }

    private synchronized void learnRoutesFrom(List<NodeObservation> seen) {
        updateRoutes(saved.with(AddressMap.of(NodeLocations.of(seen).routes()).entries()));
    }

    private void updateRoutes(AddressMap ways) {
        if (!ways.equals(known)) {
            known = ways;
            onRoutesChanged.accept(ways);
        }
    }

    List<NodeObservation> complete(List<NodeObservation> answers, SentinelReports sentinels) {
        certificateExpiry = answers.isEmpty() ? ClientCertificate.expiryText(tls) : Optional.empty();
        if (answers.isEmpty()) {
            return answers;
        }
        var unused = providerReplicas.update(
                answers,
                replica -> troubles.now().stream()
                        .anyMatch(trouble -> trouble.kind().isUnreached() && isAt(trouble, replica)));
        List<NodeObservation> own =
                withoutLoneNodes(MemberViews.withoutStrangers(removed.filter(answers), seeds, members));
        forgotten.update(own, sentinels);
        replacedPods = formerSeeds.stream()
                .filter(hasMoved)
                .filter(address -> !isListed(address, own, sentinels))
                .toList();
        unwatched.update(
                sentinels, server -> typedSeeds.contains(known.reachable(server).withoutBus()));
        replication.confirm(sentinels.servers());
        replication.hide(removed.all());
        List<NodeObservation> seen = replication.assembleWithout(own, nonMembers());
        learnRoutesFrom(seen);
        return NodeObservation.inGroups(seen, sentinels);
    }

    private static boolean isListed(NodeAddress address, List<NodeObservation> answers, SentinelReports sentinels) {
        return Stream.concat(
                        sentinels.servers().stream(),
                        answers.stream()
                                .flatMap(answer -> answer.view().nodes().stream())
                                .map(ClusterNode::address))
                .anyMatch(listed -> listed.withoutBus().equals(address));
    }

    private List<NodeObservation> withoutLoneNodes(List<NodeObservation> answers) {
        // without an answer of a member, such a node would pass for the whole cluster
        if (answers.stream()
                .allMatch(answer -> answer.view().nodes().size() == 1
                        && leftCluster.contains(answer.address().withoutBus()))) {
            return List.of();
        }
        List<NodeObservation> kept = MemberViews.withoutRemoved(answers);
        Set<NodeAddress> keptAt = kept.stream().map(NodeObservation::address).collect(Collectors.toSet());
        for (NodeObservation answer : answers) {
            if (!keptAt.contains(answer.address())) {
                leftCluster.add(answer.address().withoutBus());
            } else if (answer.view().nodes().size() > 1) {
                leftCluster.remove(answer.address().withoutBus());
            }
        }
        return kept;
    }

    /** Whether this reachable address leads to a server that the user has removed, also from the Sentinels, or to a node that has left its cluster. */
    boolean hasLeft(NodeAddress address) {
        return removed.isAt(address)
                || leftCluster.contains(address.withoutBus())
                || unwatched.all().contains(known.announced(address).withoutBus());
    }

    private List<NodeAddress> nonMembers() {
        return Stream.of(providerReplicas.all(), forgotten.all(), unwatched.all(), replacedPods)
                .<NodeAddress>flatMap(Collection::stream)
                .toList();
    }

    /** Why members do not answer. */
    List<Trouble> troubles(DeploymentSnapshot latest) {
        Predicate<Trouble> isOfMember = ofMembers(latest);
        List<NodeAddress> others = nonMembers();
        Optional<String> expiry = certificateExpiry;
        return troubles.now().stream()
                .filter(trouble -> !removed.isAt(trouble.node()))
                .filter(isOfMember)
                .filter(trouble -> !formerSeeds.contains(trouble.node())
                        || latest.topology().nodes().stream().anyMatch(node -> isAt(trouble, node.address())))
                .filter(trouble -> others.stream().noneMatch(replica -> isAt(trouble, replica)))
                .map(trouble -> expiry.isPresent() ? ClientCertificate.explain(trouble, tls, expiry) : trouble)
                .toList();
    }

    /** A cluster that answers lists all its members, so another address that is silent is a removed node. It matters only if the user has typed it. */
    private Predicate<Trouble> ofMembers(DeploymentSnapshot latest) {
        if (!latest.topology().has(Capability.BUS)
                || latest.topology().owners().stream().noneMatch(owner -> latest.answers(owner.id()))) {
            return _ -> true;
        }
        Set<String> listed = latest.topology().nodes().stream()
                .flatMap(node -> Stream.of(node.address(), known.reachable(node.id(), node.address())))
                .map(NodeAddress::hostAndPort)
                .collect(Collectors.toSet());
        return trouble -> !trouble.kind().isUnreached()
                || typedSeeds.contains(trouble.node())
                || listed.contains(trouble.node().hostAndPort());
    }

    private boolean isAt(Trouble trouble, NodeAddress announced) {
        return trouble.node().hostAndPort().equals(known.reachable(announced).hostAndPort());
    }
}
