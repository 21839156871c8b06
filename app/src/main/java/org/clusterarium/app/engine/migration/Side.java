package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.connect.DirectSocket;
import org.clusterarium.app.engine.connect.FailureText;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.survey.NodeQueries;
import org.clusterarium.app.engine.monitor.survey.Survey;
import org.clusterarium.app.engine.operation.verify.RefusedCommands;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.operation.Distance;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Sighting;

/** One of the two deployments of a migration. Any thread may use it. */
public final class Side {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final String name;
    private final String sshServer;
    private final ServerGateway gateway;
    private final Supplier<Optional<SentinelView>> sentinels;
    private final List<NodeAddress> seeds;
    private final Set<NodeAddress> knownServers = new LinkedHashSet<>();
    private volatile List<String> recordedPlaces = List.of();
    private final AtomicReference<Distance> distance = new AtomicReference<>(Distance.UNKNOWN);
    private volatile boolean hasSentinels;
    private volatile Optional<String> movedMaster = Optional.empty();
    private volatile Layout lastLayout = new Layout(false, List.of(), List.of());
    private volatile List<NodeId> nodes = List.of();

    /** The servers of this side that did not answer the last poll. */
    private volatile List<NodeAddress> silentServers = List.of();

    /** The servers that were all masters at the last poll, although neither a cluster nor Sentinels choose between them; empty if there was at most one. */
    private volatile List<String> rivalMasters = List.of();

    /** Of the first and of the last poll that found exactly one master. */
    private volatile Optional<String> firstMaster = Optional.empty();

    private volatile Optional<String> lastMaster = Optional.empty();

    /**
     * What the Sentinels say about a deployment now.
     *
     * @param replicas that they can reach. An old master that has just returned is among them, and no server lists it
     * @param lostReplicas that they cannot reach, such as an old master that hangs
     */
    public record SentinelView(NodeAddress master, List<NodeAddress> replicas, List<NodeAddress> lostReplicas) {
        private List<NodeAddress> reachable() {
            return Stream.concat(Stream.of(master), replicas.stream())
                    .map(NodeAddress::withoutBus)
                    .toList();
        }

        private List<NodeAddress> all() {
            return Stream.concat(reachable().stream(), lostReplicas.stream().map(NodeAddress::withoutBus))
                    .toList();
        }
    }

    /**
     * @param sshServer the SSH server in front of the deployment, or empty; behind it, the same address can be a different server
     * @param gateway in mode OPERATE
     * @param seeds the addresses that the user has named
     * @param servers the reachable addresses of the known servers
     * @param sentinels asks the Sentinels; empty without Sentinels, or if none answers
     */
    public Side(
            String name,
            String sshServer,
            ServerGateway gateway,
            List<NodeAddress> seeds,
            List<NodeAddress> servers,
            Supplier<Optional<SentinelView>> sentinels) {
        this.name = name;
        this.sshServer = sshServer;
        this.gateway = gateway;
        this.seeds = seeds;
        this.sentinels = sentinels;
        knownServers.addAll(servers);
        gateway.timeout(TIMEOUT);
    }

    public String name() {
        return name;
    }

    /** The distance to the nearest server of this side. */
    Distance distance() {
        return Objects.requireNonNull(distance.get());
    }

    void answeredAfter(long nanos) {
        distance.updateAndGet(known -> known.after(nanos));
    }

    /** Polls all servers and returns the current layout. Blocks. */
    synchronized Layout poll() {
        long began = Pace.millis();
        Layout layout = queryLayout();
        // retry once after a quick failure: a server closes its connections after each failover by Sentinels
        lastLayout = layout.isComplete() || Pace.millis() - began > TIMEOUT.toMillis() / 2 ? layout : queryLayout();
        return lastLayout;
    }

    private Layout queryLayout() {
        Optional<SentinelView> watched = sentinels.get();
        Optional<NodeAddress> sentinelMaster = watched.map(view -> view.master().withoutBus());
        hasSentinels |= sentinelMaster.isPresent();
        if (hasSentinels && sentinelMaster.isEmpty()) {
            // report no master while no Sentinel answers: they may have promoted a replica behind a partition
            return new Layout(false, List.of(), lastLayout.servers());
        }
        List<NodeObservation> answers = new ArrayList<>(new Survey(gateway.forPolling(), gateway.routes(), Time.REAL)
                .of(watched.map(SentinelView::reachable).orElse(List.copyOf(knownServers))));
        if (answers.stream().anyMatch(answer -> answer.shape().has(Capability.BUS))) {
            answers.removeAll(MemberViews.foreignAnswers(answers));
        }
        Map<NodeAddress, String> runIds = runIds(answers);
        Layout layout = Layout.of(answers, sentinelMaster, runIds);
        if (!layout.isCluster() && !hasSentinels) {
            noteMasters(runIds.keySet().stream()
                    .map(NodeAddress::hostAndPort)
                    .sorted()
                    .toList());
        }
        if (layout.isCluster() && layout.isComplete()) {
            // forget the nodes that have left, because they may join another cluster
            knownServers.clear();
        }
        knownServers.addAll(layout.servers());
        nodes = answers.stream().flatMap(answer -> answer.id().stream()).toList();
        silentServers =
                silentServers(answers, layout, watched.map(SentinelView::all).orElse(List.of()));
        return layout;
    }

    /** Outside a cluster, earlier servers count too: no server lists a master that was replaced while it hung. */
    private List<NodeAddress> silentServers(List<NodeObservation> answers, Layout layout, List<NodeAddress> watched) {
        Stream<NodeAddress> listed = answers.stream()
                .flatMap(answer -> answer.view().nodes().stream())
                .filter(node ->
                        !nodes.contains(node.id()) && !node.address().host().isEmpty())
                .map(node -> gateway.routes().reachable(node.address()).withoutBus());
        Stream<NodeAddress> earlier = layout.isCluster()
                ? Stream.empty()
                : Stream.concat(lastLayout.servers().stream(), silentServers.stream());
        return Stream.of(listed, earlier, watched.stream())
                .flatMap(servers -> servers)
                .distinct()
                .filter(server -> !layout.servers().contains(server))
                .toList();
    }

    /** Names the servers that were silent at the last poll, for a switch that follows it; empty if all answered. */
    Optional<Notice> missedServers() {
        return Optional.of(silentServers.stream()
                        .map(NodeAddress::hostAndPort)
                        .sorted()
                        .collect(Collectors.joining(", ")))
                .filter(servers -> !servers.isEmpty())
                .map(servers -> Notice.of(Kind.SERVERS_MISSED, servers));
    }

    private void noteMasters(List<String> masters) {
        rivalMasters = masters.size() > 1 ? masters : List.of();
        if (masters.size() == 1) {
            lastMaster = Optional.of(masters.getFirst());
            firstMaster = firstMaster.or(() -> lastMaster);
        }
    }

    /** Why the last poll found no complete layout. */
    Notice noMaster() {
        List<String> rivals = rivalMasters;
        return rivals.isEmpty() ? Notice.of(Kind.NO_MASTER, name) : severalMasters(rivals);
    }

    private Notice severalMasters(List<String> masters) {
        return Notice.of(Kind.SEVERAL_MASTERS, name, String.join(", ", masters));
    }

    /**
     * Asks the recorded servers that no server lists now. Without a cluster or Sentinels, an old master can start again beside its successor, with older data. Blocks.
     *
     * @throws MigrationException if one of them is a master, too
     */
    void requireSoleMaster() {
        Layout layout = lastLayout;
        if (layout.isCluster() || hasSentinels || !layout.isComplete()) {
            return;
        }
        List<NodeAddress> unlisted = recordedPlaces.stream()
                .filter(place -> !places().contains(place))
                .flatMap(place -> SeedText.parse(place.substring(place.lastIndexOf('/') + 1)).seeds().stream())
                .toList();
        List<String> masters =
                new ArrayList<>(List.of(layout.addresses().getFirst().hostAndPort()));
        NodeQueries.each(Time.REAL, unlisted, server -> gateway.forPolling().send(server, NodeCommand.of("INFO")))
                .forEach((server, reply) -> {
                    InfoReply info = InfoReply.of(reply);
                    // the run id reveals another name of the same master
                    if (info.text("role").equals(Optional.of("master"))
                            && !layout.processes().contains(info.text("run_id").orElse(""))) {
                        masters.add(server.hostAndPort());
                    }
                });
        if (masters.size() > 1) {
            throw new MigrationException(severalMasters(masters));
        }
    }

    /** The servers that answered the last poll. */
    List<NodeId> nodes() {
        return nodes;
    }

    /** Asks each master for its {@code run_id}, because the survey of a cluster does not include it. */
    private Map<NodeAddress, String> runIds(List<NodeObservation> answers) {
        List<NodeAddress> masters = answers.stream()
                .filter(answer -> answer.info().master())
                .map(NodeObservation::address)
                .toList();
        Map<NodeAddress, String> runIds = new HashMap<>();
        NodeQueries.each(
                        Time.REAL,
                        masters,
                        master -> gateway.forPolling().send(master, NodeCommand.of("INFO", "server")))
                .forEach((master, reply) -> {
                    if (reply instanceof NodeReply.Text) {
                        // if a service hides the run id, the address identifies the server
                        runIds.put(master, InfoReply.of(reply).text("run_id").orElse(master.hostAndPort()));
                    }
                });
        return runIds;
    }

    /**
     * Returns a notice for each replica that may lack keys of its master. All writes it ever refused count, because an earlier process may have copied the keys.
     * Blocks.
     */
    List<Notice> replicaWarnings() {
        Layout layout = lastLayout;
        List<Notice> warnings = new ArrayList<>();
        Map<NodeAddress, InfoReply> infos = new LinkedHashMap<>();
        layout.servers().forEach(server -> infos.put(server, RefusedCommands.ask(gateway.forPolling(), server)));
        for (NodeAddress master : layout.addresses()) {
            InfoReply ofMaster = Objects.requireNonNull(infos.remove(master));
            infos.forEach((server, info) -> {
                if (info.text("master_replid").equals(ofMaster.text("master_replid"))) {
                    replicaWarning(server, ofMaster).ifPresent(warnings::add);
                }
            });
        }
        return warnings;
    }

    private Optional<Notice> replicaWarning(NodeAddress replica, InfoReply ofMaster) {
        Optional<Long> refused = RefusedCommands.awaitReplica(gateway.forPolling(), replica, ofMaster)
                .map(info -> NodeInfo.of(info).refusedWrites());
        return refused.isEmpty()
                ? Optional.of(Notice.of(Kind.REPLICA_BEHIND, replica.hostAndPort()))
                : refused.filter(count -> count > 0)
                        .map(count -> Notice.of(Kind.REPLICA_REFUSED, replica.hostAndPort(), count));
    }

    boolean hasSentinels() {
        return hasSentinels;
    }

    /** Returns the layout of the last poll. */
    Layout lastLayout() {
        return lastLayout;
    }

    /**
     * Polls all servers and returns a layout that covers all slots.
     *
     * @throws MigrationException if a slot has no master that answers
     */
    Layout completeLayout() {
        Layout layout = poll();
        if (!layout.isComplete()) {
            throw new MigrationException(noMaster());
        }
        return layout;
    }

    /** The addresses by which a migration recognises the deployment when it is resumed. */
    List<String> places() {
        return lastLayout.servers().stream().map(this::place).toList();
    }

    /** The servers that the addresses of the last poll have led to. */
    List<Sighting> sightings() {
        return lastLayout.servers().stream()
                .flatMap(server -> gateway.forPolling().sighting(server).stream())
                .toList();
    }

    /** Whether the address still leads to that server, or to its successor. */
    boolean recall(Sighting server) {
        return gateway.forPolling().recall(server);
    }

    String place(NodeAddress server) {
        return (sshServer.isEmpty() ? "" : sshServer + "/") + server.hostAndPort();
    }

    /** Sets the {@link #places} with which the migration began. From now on, the master may move among them. */
    void recognise(List<String> places) {
        recordedPlaces = places;
    }

    /** Returns the master of the last poll if the user has named only its replicas. They may belong to a deployment that the user does not mean. */
    Optional<String> unnamedMaster() {
        Layout layout = lastLayout;
        if (layout.isCluster() || hasSentinels && !recordedPlaces.isEmpty()) {
            return Optional.empty();
        }
        return layout.addresses().stream()
                .filter(master -> !recordedPlaces.contains(place(master)) && areSeedsReplicas())
                .map(NodeAddress::hostAndPort)
                .findFirst();
    }

    /** Returns the master of the last poll if the named addresses do not lead applications to it, as after a failover without Sentinels. Blocks. */
    Optional<String> movedMaster() {
        if (!rivalMasters.isEmpty()) {
            // an old master that has started again lacks the writes of its successor
            movedMaster = lastMaster.equals(firstMaster) ? movedMaster : lastMaster;
            return movedMaster;
        }
        Layout layout = lastLayout;
        movedMaster = layout.addresses().stream()
                .map(NodeAddress::hostAndPort)
                .filter(master -> seeds.stream().map(NodeAddress::hostAndPort).noneMatch(master::equals))
                .filter(master ->
                        !layout.isCluster() && !hasSentinels && !seedRoles().contains("master"))
                .findFirst();
        return movedMaster;
    }

    /** What applications must connect to, by the last call of {@link #movedMaster}. The name of a connection is often the address of its first master. */
    String address() {
        return movedMaster.orElse(name);
    }

    private boolean areSeedsReplicas() {
        List<String> roles = seedRoles();
        return !roles.isEmpty() && roles.stream().allMatch("slave"::equals);
    }

    private List<String> seedRoles() {
        return NodeQueries.each(
                        Time.REAL,
                        seeds,
                        seed -> gateway.forPolling().send(seed, NodeCommand.of("INFO", "replication")))
                .values()
                .stream()
                .filter(NodeReply::answered)
                .map(reply -> InfoReply.of(reply).text("role").orElse(""))
                .toList();
    }

    /** @throws MigrationException if there is an {@link #unnamedMaster} now */
    void requireNamedMaster() {
        completeLayout();
        unnamedMaster().ifPresent(master -> {
            throw new MigrationException(Kind.TARGET_IS_REPLICA, name, master);
        });
    }

    /** @param purpose the command that the audit log gets */
    DirectSocket connect(NodeAddress server, String purpose) {
        try {
            return gateway.forMigration(server, NodeCommand.of(purpose));
        } catch (IOException e) {
            throw lost(server, e);
        } catch (IllegalStateException e) {
            throw notLogged(e);
        }
    }

    /** Writes a command into the audit log, before it is sent. */
    void log(NodeAddress server, NodeCommand command) {
        try {
            gateway.log(server, command);
        } catch (IllegalStateException e) {
            throw notLogged(e);
        }
    }

    /** The audit log cannot be written, so nothing may be changed. */
    /** Takes the lock at the servers that have answered last. */
    ClusterLock lock(LockClaim claim) {
        return gateway.lock(lastLayout.servers(), claim, false);
    }

    private static MigrationException notLogged(IllegalStateException failure) {
        return new MigrationException(Kind.NOT_LOGGED, String.valueOf(failure.getMessage()));
    }

    static MigrationException lost(NodeAddress server, IOException failure) {
        NodeReply why = FailureText.reply(failure);
        return why instanceof NodeReply.Error refusal
                        && Set.of("WRONGPASS", "NOAUTH").contains(refusal.code())
                ? MigrationException.answered(server, "AUTH", refusal)
                : new MigrationException(Kind.NO_ANSWER, server.hostAndPort(), why.complaint());
    }
}
