package org.clusterarium.simulator.twin;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Variant;

/**
 * Describes a simulated copy of real non-cluster masters, their replicas and their Sentinels. All of them start with files that name the others, as after a power
 * cut of the whole deployment. Keys, passwords and the scripts of Sentinels are not copied.
 *
 * @param monitors what the Sentinels watch; empty where there are none, and then no replica is promoted
 * @param answerAs the server whose behaviour the nodes have, as {@link ServerVersion#label} names it
 */
public record ReplicationTwin(
        List<Host> hosts, List<Server> servers, List<Sentinel> sentinels, List<Monitor> monitors, String answerAs) {
    /** The option of Sentinels with the time after which a master that does not answer is down. */
    public static final String DOWN_AFTER = "down-after-milliseconds";

    private static final int MAX_NODES = InputLimit.SIMULATION_NODES.count();

    /**
     * A server with keys.
     *
     * @param host by name
     * @param master its master; itself if it has none
     * @param isDown whether it was dead, and is not started
     * @param settings by the names of their directives
     * @param name as {@link LabNames} gave it to the original; empty for a real server
     */
    public record Server(
            String host,
            NodeAddress address,
            NodeAddress master,
            boolean isDown,
            Map<String, String> settings,
            @RecordCodec.Added Optional<String> name) {
        public Server {
            settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        }

        public boolean isMaster() {
            return master.equals(address);
        }
    }

    /**
     * A Sentinel of the copy.
     *
     * @param isDown whether it was dead, and is not started; the others still count it when they vote
     * @param name as for a server
     */
    public record Sentinel(
            String host,
            NodeAddress address,
            NodeId id,
            boolean isDown,
            @RecordCodec.Added Optional<String> name) {}

    /**
     * A master that is watched.
     *
     * @param configEpoch of the failover that made it the master
     * @param sentinels those that watch it
     */
    public record Monitor(
            String name, NodeAddress master, long configEpoch, MonitorSettings settings, List<NodeAddress> sentinels) {
        public Monitor {
            sentinels = List.copyOf(sentinels);
        }
    }

    /** @throws IllegalArgumentException if these servers cannot be simulated; the message is for people */
    public ReplicationTwin {
        hosts = List.copyOf(hosts);
        servers = List.copyOf(servers);
        sentinels = List.copyOf(sentinels);
        monitors = List.copyOf(monitors);
        require(!servers.isEmpty(), "there is no server to simulate");
        require(servers.size() + sentinels.size() <= MAX_NODES, "at most " + MAX_NODES + " nodes can be simulated");
        require(ServerVersion.of(answerAs) != null, "servers cannot answer as " + answerAs);
        Set<String> names = hosts.stream().map(Host::name).collect(Collectors.toSet());
        Set<NodeAddress> addresses = new HashSet<>();
        for (Candidate node : nodes(servers, sentinels)) {
            require(names.contains(node.host()), "no host " + node.host());
            require(
                    addresses.add(node.address()),
                    "two nodes at " + node.address().hostAndPort());
        }
        for (Server server : servers) {
            require(
                    addresses.contains(server.master()),
                    "no server at " + server.master().hostAndPort());
        }
        for (Monitor monitor : monitors) {
            require(
                    addresses.contains(monitor.master()) && addresses.containsAll(monitor.sentinels()),
                    "the master " + monitor.name() + " or one of its Sentinels is missing");
        }
    }

    private static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new IllegalArgumentException(complaint);
        }
    }

    /**
     * Copies the deployment in a snapshot.
     *
     * @param configuration of each server, as far as it is known
     * @throws IllegalArgumentException saying what cannot be copied, and why
     */
    public static ReplicationTwin of(DeploymentSnapshot shown, Map<NodeId, Map<String, String>> configuration) {
        return new ReplicationCopier(shown, configuration).copy();
    }

    private static List<Candidate> nodes(List<Server> servers, List<Sentinel> sentinels) {
        return Stream.concat(
                        servers.stream().map(server -> new Candidate(server.address(), server.host())),
                        sentinels.stream().map(sentinel -> new Candidate(sentinel.address(), sentinel.host())))
                .toList();
    }

    /** The server at an address. */
    public Optional<Server> server(NodeAddress address) {
        return servers.stream()
                .filter(server -> server.address().hostAndPort().equals(address.hostAndPort()))
                .findFirst();
    }

    /** The servers of a master, itself included; those that follow one of its replicas belong to it too. */
    public List<Server> groupOf(NodeAddress master) {
        return servers.stream()
                .filter(server -> chainToMaster(server).getLast().address().equals(master))
                .toList();
    }

    /** A server, its master, the master of that one, and so on. */
    private List<Server> chainToMaster(Server server) {
        List<Server> path = new ArrayList<>(List.of(server));
        for (Server next = server; !next.isMaster() && path.size() <= servers.size(); path.add(next)) {
            next = server(next.master()).orElseThrow();
        }
        return path;
    }

    /** Whether a server runs, and all between it and its master do. */
    public boolean isServed(Server server) {
        return chainToMaster(server).stream().noneMatch(Server::isDown);
    }

    /** The longest {@link #DOWN_AFTER}; 0 without Sentinels. */
    public long downAfterMillis() {
        return longest(MonitorSettings::downAfterMillis);
    }

    /** The longest {@code failover-timeout}; 0 without Sentinels. */
    public long failoverTimeoutMillis() {
        return longest(MonitorSettings::failoverTimeoutMillis);
    }

    private long longest(ToLongFunction<MonitorSettings> which) {
        return monitors.stream().map(Monitor::settings).mapToLong(which).max().orElse(0);
    }

    /**
     * Returns a copy of the deployment with the changes of a variant.
     *
     * @throws IllegalArgumentException if no server has such a timeout, or no replica can be on a better host; the message is for people
     */
    public ReplicationTwin changed(Variant variant) {
        OptionalLong timeoutMillis = variant.timeoutMillis();
        require(
                timeoutMillis.isEmpty() || !monitors.isEmpty(),
                "Without Sentinels there is no timeout: nobody replaces a dead master");
        List<Monitor> watched = monitors.stream()
                .map(monitor -> new Monitor(
                        monitor.name(),
                        monitor.master(),
                        monitor.configEpoch(),
                        new MonitorSettings(
                                monitor.settings().quorum(),
                                timeoutMillis.orElse(monitor.settings().downAfterMillis()),
                                monitor.settings().failoverTimeoutMillis(),
                                monitor.settings().parallelSyncs()),
                        monitor.sentinels()))
                .toList();
        List<Server> all = new ArrayList<>(variant.isSpread() ? withReplicasSpread() : servers);
        for (int i = 0; i < variant.moreReplicas(); i++) {
            servers.stream().filter(Server::isMaster).forEach(master -> all.add(newReplica(master, all)));
        }
        return new ReplicationTwin(hosts, all, sentinels, watched, answerAs);
    }

    private List<Server> withReplicasSpread() {
        List<Server> all = new ArrayList<>(servers);
        for (Server one : servers) {
            List<Server> others = new ArrayList<>(all);
            others.remove(one);
            Set<String> taken = hostsOf(one.master(), others);
            // do not move a server that has replicas: they know it by its address
            boolean isFollowed =
                    others.stream().anyMatch(other -> other.master().equals(one.address()));
            if (!one.isMaster() && !isFollowed && taken.contains(one.host()) && taken.size() < hosts.size()) {
                Candidate place = HostPorts.forReplica(hosts, taken, nodes(others, List.of()));
                all.set(
                        all.indexOf(one),
                        new Server(
                                place.host(), place.address(), one.master(), one.isDown(), one.settings(), one.name()));
            }
        }
        require(!all.equals(servers), HostPorts.SPREAD_ALREADY);
        return all;
    }

    private Server newReplica(Server master, List<Server> all) {
        // the Sentinels are left out, because they have ports of their own
        Candidate place = HostPorts.forReplica(hosts, hostsOf(master.address(), all), nodes(all, List.of()));
        return new Server(place.host(), place.address(), master.address(), false, master.settings(), Optional.empty());
    }

    private static Set<String> hostsOf(NodeAddress master, List<Server> among) {
        return among.stream()
                .filter(server -> server.master().equals(master))
                .map(Server::host)
                .collect(Collectors.toSet());
    }
}
