package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.node.Inspection;
import org.clusterarium.embeddednode.node.RedisNodeCore;
import org.clusterarium.embeddednode.node.ServerKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.engine.CoreFactory;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.network.Latency;
import org.clusterarium.simulator.scenario.NodeConversation;
import org.clusterarium.simulator.scenario.RedisCores;
import org.clusterarium.simulator.scenario.SimulatedCluster;
import org.clusterarium.simulator.sentinel.SentinelCores;

/** The hosts and processes of a {@link World}: how they are configured, and which of them belong together. */
final class Site {
    private static final int FIRST_PORT = 7000;
    private static final int SENTINEL_PORT = 26_379;
    private static final int SENTINELS = 3;
    private static final long FORMING_MICROS = 60_000_000;

    /** For gossip to spread the roles, and for Sentinels to hear from every replica. */
    private static final long SETTLING_MICROS = 11_000_000;

    final Shape shape;
    final Simulation simulation;
    private final List<SimulatedNode> servers = new ArrayList<>();
    private final List<SimulatedNode> sentinels = new ArrayList<>();
    private final Set<SimulatedNode> removed = new HashSet<>();

    /** Outside a cluster a server stays in its shard. */
    private final Map<SimulatedNode, Integer> shards = new HashMap<>();

    private final Map<NodeAddress, String> files = new HashMap<>();

    Site(Shape shape, long seed) {
        this.shape = shape;
        simulation = new Simulation(seed, Latency.LAN, cores());
        for (int host = 1; host <= shape.hosts(); host++) {
            simulation.addHost("host0" + host, "10.0.0." + host, List.of());
        }
        if (shape.isCluster()) {
            formCluster();
        } else {
            formGroups();
        }
        simulation.runFor(SETTLING_MICROS);
    }

    /** Addresses have no bus port here, whatever the deployment. */
    static NodeAddress address(SimulatedNode node) {
        return node.address().withoutBus();
    }

    static String masterName(int shard) {
        return "shard" + shard;
    }

    static boolean isSentinel(SimulatedNode node) {
        return node.address().port() == SENTINEL_PORT;
    }

    /** Empty while the server is killed. */
    static Optional<Inspection> inspect(SimulatedNode server) {
        return server.core().map(core -> ((RedisNodeCore) core).inspection());
    }

    /** Also those that have joined or were removed. */
    List<SimulatedNode> servers() {
        return List.copyOf(servers);
    }

    List<SimulatedNode> sentinels() {
        return List.copyOf(sentinels);
    }

    /** The servers that were not removed. */
    List<SimulatedNode> members() {
        return servers.stream().filter(server -> !isRemoved(server)).toList();
    }

    /** Outside a cluster. */
    List<SimulatedNode> members(int shard) {
        return members().stream().filter(server -> shardOf(server) == shard).toList();
    }

    /** Outside a cluster. */
    int shardOf(SimulatedNode server) {
        return Objects.requireNonNull(shards.get(server), () -> server + " is in no fixed shard");
    }

    SimulatedNode nodeAt(NodeAddress address) {
        return simulation.nodeAt(address).orElseThrow(() -> new IllegalArgumentException("No node at " + address));
    }

    boolean isRemoved(SimulatedNode server) {
        return removed.contains(server);
    }

    void remove(SimulatedNode server) {
        removed.add(server);
    }

    /** Adds a server that is not started yet. Outside a cluster it will follow the master. */
    SimulatedNode addServer(int host, int shard, Optional<SimulatedNode> master) {
        SimulatedNode server =
                simulation.addNode(simulation.hosts().get(host % shape.hosts()), FIRST_PORT + servers.size());
        servers.add(server);
        if (!shape.isCluster()) {
            shards.put(server, shard);
            files.put(
                    address(server),
                    common(server) + "save \"\"\nappendonly yes\nrepl-diskless-sync-delay 0\n"
                            + master.map(node -> "replicaof " + words(node) + "\n")
                                    .orElse(""));
        }
        return server;
    }

    private CoreFactory cores() {
        if (shape.isCluster()) {
            return new RedisCores(
                    shape.timeoutSeconds() * 1000L,
                    shape.version(),
                    config -> config.set(Directives.CLUSTER_REQUIRE_FULL_COVERAGE, shape.needsFullCoverage()));
        }
        return new SentinelCores((ip, port) -> new SentinelCores.InitialConfig(
                port == SENTINEL_PORT ? ServerKind.SENTINEL : ServerKind.REDIS,
                Objects.requireNonNull(files.get(new NodeAddress(ip, port, 0)))));
    }

    private void formCluster() {
        // host by host, which is the order that SimulatedCluster expects
        for (int host = 0; host < shape.hosts(); host++) {
            for (int node = host; node < shape.masters() * (1 + shape.replicas()); node += shape.hosts()) {
                addServer(host, 0, Optional.empty());
            }
        }
        requireFormed(SimulatedCluster.over(simulation, shape.replicas()).form(FORMING_MICROS));
    }

    private void formGroups() {
        StringBuilder monitors = new StringBuilder();
        for (int shard = 0; shard < shape.masters(); shard++) {
            SimulatedNode master = addServer(shard % 3, shard, Optional.empty());
            for (int copy = 1; copy <= shape.replicas(); copy++) {
                addServer((shard + copy) % 3, shard, Optional.of(master));
            }
            monitors.append(
                    "sentinel monitor %1$s %2$s 2\nsentinel down-after-milliseconds %1$s %3$d\nsentinel failover-timeout %1$s 15000\n"
                            .formatted(masterName(shard), words(master), shape.timeoutSeconds() * 1000));
        }
        servers.forEach(simulation::boot);
        // a Sentinel that comes before the replicas learns of them only ten seconds later
        await(servers, "replication", "connected_slaves:" + shape.replicas() + "\r|master_link_status:up", 1);
        for (int i = 0; i < SENTINELS && shape.kind() == Shape.Kind.SENTINELS; i++) {
            SimulatedNode sentinel =
                    simulation.addNode(simulation.hosts().get(shape.hosts() - SENTINELS + i), SENTINEL_PORT);
            sentinels.add(sentinel);
            files.put(address(sentinel), common(sentinel) + monitors);
            simulation.boot(sentinel);
        }
        await(
                sentinels,
                "sentinel",
                "status=ok.*slaves=" + shape.replicas() + ",sentinels=" + SENTINELS,
                shape.masters());
    }

    private void await(List<SimulatedNode> nodes, String section, String wanted, int times) {
        Pattern pattern = Pattern.compile(wanted);
        Set<SimulatedNode> ready = new HashSet<>();
        for (SimulatedNode node : nodes) {
            NodeConversation operator = new NodeConversation(simulation, node);
            operator.until(
                    reply -> pattern.matcher(reply.exact()).results().count() >= times,
                    reply -> {
                        ready.add(node);
                        operator.close();
                    },
                    "INFO",
                    section);
        }
        requireFormed(simulation.runUntil(() -> ready.size() == nodes.size(), FORMING_MICROS));
    }

    private void requireFormed(boolean isFormed) {
        if (!isFormed) {
            throw new IllegalStateException("Did not form: " + shape);
        }
    }

    private String common(SimulatedNode node) {
        return "bind %s\nprotected-mode no\nport %d\nclusterarium-answer-as %s\n"
                .formatted(
                        node.address().host(),
                        node.address().port(),
                        shape.version().label());
    }

    private static String words(SimulatedNode node) {
        return node.address().host() + " " + node.address().port();
    }
}
