package org.clusterarium.simulator.virtual;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directive;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.engine.CoreFactory;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.scenario.OperatorPolls;
import org.clusterarium.simulator.scenario.RedisCores;
import org.clusterarium.simulator.twin.Twin;

/** The nodes of a copied cluster, which know each other from their files. */
final class VirtualTwin implements VirtualSetup {
    /** How long to wait for a copy of a cluster that had unserved slots. Its links are up by then. */
    private static final long CONNECTED_MICROS = 5_000_000;

    private final Twin twin;
    private final Map<String, Twin.Member> members = new HashMap<>();

    private final Function<Twin.Member, String> nodesConfs;

    VirtualTwin(Twin twin) {
        this.twin = twin;
        nodesConfs = twin.nodesConfs();
        twin.members().forEach(member -> members.put(member.address().hostAndPort(), member));
    }

    @Override
    public CoreFactory cores() {
        return new RedisCores(
                twin.nodeTimeoutMillis(), Objects.requireNonNull(ServerVersion.of(twin.answerAs())), this::configure);
    }

    /** Applies the copied cluster and min-replicas settings. Options or values that a Java node does not support, as from a newer server, are skipped. */
    private void configure(ConfigStore config) {
        twin.settings().forEach((name, value) -> {
            Directive<?> directive = ConfigStore.find(name);
            if (directive != null && (name.startsWith("cluster-") || name.startsWith("min-replicas-"))) {
                try {
                    config.setAtRuntime(directive, value);
                } catch (ConfigException notHere) {
                    System.getLogger(VirtualTwin.class.getName())
                            .log(System.Logger.Level.WARNING, "Not simulated: {0} {1}", name, value);
                }
            }
        });
        Twin.Member self = members.get(NodeAddress.of(
                        config.get(Directives.BIND), config.get(Directives.PORT).intValue())
                .hostAndPort());
        config.set(
                Directives.CLUSTER_REPLICA_NO_FAILOVER,
                self != null && self.noFailover().orElse(false));
    }

    @Override
    public List<Host> hosts() {
        return twin.hosts();
    }

    @Override
    public List<Candidate> nodes() {
        return twin.members().stream()
                .map(member -> new Candidate(member.address(), member.host()))
                .toList();
    }

    @Override
    public Map<NodeId, String> copiedNames() {
        Map<NodeId, String> names = new HashMap<>();
        twin.members().forEach(member -> member.name().ifPresent(name -> names.put(member.id(), name)));
        return names;
    }

    @Override
    public void prepare(SimulatedNode node) {
        member(node).ifPresent(member -> node.prepare(nodesConfs.apply(member)));
    }

    private Optional<Twin.Member> member(SimulatedNode node) {
        return Optional.ofNullable(members.get(node.address().hostAndPort()));
    }

    @Override
    public boolean form(Simulation simulation, long limitMicros) {
        List<SimulatedNode> living = simulation.nodes().stream()
                .filter(node -> member(node).filter(Twin.Member::isDown).isEmpty())
                .toList();
        living.forEach(simulation::boot);
        if (twin.isWhole()) {
            return OperatorPolls.awaitHealthy(simulation, living, members.size(), limitMicros);
        }
        simulation.runFor(CONNECTED_MICROS);
        return true;
    }

    @Override
    public Optional<NodeId> identify(SimulatedNode node) {
        return node.id();
    }
}
