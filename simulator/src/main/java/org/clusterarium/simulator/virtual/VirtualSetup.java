package org.clusterarium.simulator.virtual;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.engine.CoreFactory;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.lab.LabAddresses;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.SentinelFiles;
import org.clusterarium.simulator.scenario.RedisCores;
import org.clusterarium.simulator.scenario.SimulatedCluster;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;

/** Defines the processes of a simulation, and forms them into a deployment. */
interface VirtualSetup {
    CoreFactory cores();

    List<Host> hosts();

    /** Servers and Sentinels, each with the name of its host, in the order of their ports on each host. */
    List<Candidate> nodes();

    /** Names by which the Sentinels know the masters; none in a cluster. */
    default List<String> masterNames() {
        return List.of();
    }

    default boolean isSentinel(NodeAddress address) {
        return false;
    }

    /**
     * Chooses the port of a further Sentinel, which watches nothing yet.
     *
     * @param taken ports of all nodes
     * @throws IllegalStateException if the simulation is a cluster
     */
    default int addSentinel(Set<Integer> taken) {
        throw new IllegalStateException("This lab has no Sentinels");
    }

    /** Whether clients ask the servers for slots; otherwise they ask Sentinels for masters, or without any the servers for their roles. */
    default boolean hasSlots() {
        return true;
    }

    /** The servers that are dead from the beginning and that no other server reports. In a cluster, the other nodes report them. */
    default List<ClusterNode> dead() {
        return List.of();
    }

    /** The names that the copies of a lab's nodes keep, by the ids of the copies. */
    default Map<NodeId, String> copiedNames() {
        return Map.of();
    }

    /** The commands by which a process gets a setting. */
    default List<List<String>> settingCommands(NodeAddress address, Happening.Configured setting) {
        return List.of(List.of("CONFIG", "SET", setting.name(), setting.value()));
    }

    /** Gives a node its files before its first start. */
    default void prepare(SimulatedNode node) {}

    /**
     * Starts all processes and lets time go by until they have found each other.
     *
     * @return false if it was not so within the virtual time
     */
    boolean form(Simulation simulation, long limitMicros);

    /** The id by which a process is known; empty before it has made one. */
    Optional<NodeId> identify(SimulatedNode node);

    static VirtualSetup of(Scenario.Stage stage) {
        return switch (stage) {
            case Scenario.ClusterCopy copied -> new VirtualTwin(copied.twin());
            case Scenario.ReplicationCopy copied -> new VirtualGroups(new CopiedServers(copied.twin()));
            case Scenario.NewDeployment sized
            when !sized.options().isCluster() -> new VirtualGroups(new LabServers(sized.options()));
            case Scenario.NewDeployment sized -> new VirtualCluster(sized.options());
        };
    }

    /** Sets up the nodes of a new cluster. */
    static final class VirtualCluster implements VirtualSetup {
        private final LabOptions options;
        private final LabAddresses addresses;

        VirtualCluster(LabOptions options) {
            this.options = options;
            this.addresses = LabAddresses.simulated(options);
        }

        @Override
        public CoreFactory cores() {
            return new RedisCores(
                    options.nodeTimeoutMillis(),
                    Objects.requireNonNull(ServerVersion.of(options.answerAs())),
                    options::applyPassword);
        }

        @Override
        public List<Host> hosts() {
            return addresses.hosts();
        }

        @Override
        public List<Candidate> nodes() {
            return addresses.nodes();
        }

        @Override
        public boolean form(Simulation simulation, long limitMicros) {
            if (!options.isFormed()) {
                options.password().ifPresent(simulation::logInWith);
                simulation.nodes().forEach(simulation::boot);
                return simulation.runUntil(
                        () -> simulation.nodes().stream()
                                .allMatch(node -> node.id().isPresent()),
                        limitMicros);
            }
            return SimulatedCluster.over(simulation, addresses.nodes(), options.replicas())
                    .form(limitMicros);
        }

        @Override
        public Optional<NodeId> identify(SimulatedNode node) {
            return node.id();
        }
    }

    /** The servers and Sentinels of a new lab, which find each other as on real sockets. */
    record LabServers(LabOptions options, LabAddresses addresses, SentinelFiles files) implements ServerGroups {
        LabServers(LabOptions options) {
            this(options, LabAddresses.simulated(options));
        }

        private LabServers(LabOptions options, LabAddresses addresses) {
            this(options, addresses, new SentinelFiles(options, addresses));
        }

        @Override
        public List<Host> hosts() {
            return addresses.hosts();
        }

        @Override
        public List<Candidate> servers() {
            return addresses.nodes();
        }

        @Override
        public List<Candidate> sentinels() {
            return addresses.sentinels();
        }

        @Override
        public List<String> masterNames() {
            return options.masterNames();
        }

        @Override
        public String server(NodeAddress address) {
            return files.server(address, "answer-as " + options.answerAs() + "\n");
        }

        @Override
        public String sentinel(NodeAddress address) {
            return files.sentinel(address, "");
        }

        @Override
        public List<Condition> conditions() {
            if (options.isPlainReplication()) {
                return servers().stream()
                        .map(server -> new Condition(server.address(), "replication", SentinelFiles::isLinked))
                        .toList();
            }
            return sentinels().stream()
                    .map(sentinel -> new Condition(sentinel.address(), "sentinel", files::isComplete))
                    .toList();
        }
    }
}
