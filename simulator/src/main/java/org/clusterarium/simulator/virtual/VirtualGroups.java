package org.clusterarium.simulator.virtual;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.node.ServerKind;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.engine.CoreFactory;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.lab.SentinelFiles;
import org.clusterarium.simulator.scenario.NodeConversation;
import org.clusterarium.simulator.sentinel.SentinelCores;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.ReplicationTwin;

/** Sets up a simulation of masters with replicas, and the Sentinels that watch them. */
final class VirtualGroups implements VirtualSetup {
    private static final int USUAL_SENTINEL_PORT = 26_379;
    private static final Pattern OWN_ID = Pattern.compile("(?m)^sentinel myid ([0-9a-f]{40})$");

    private final ServerGroups groups;
    /** Sentinels are recognized by port, because addresses may change. */
    private final Set<Integer> sentinelPorts;

    private final Set<Integer> addedSentinelPorts = new HashSet<>();
    private int unmetConditions;

    VirtualGroups(ServerGroups groups) {
        this.groups = groups;
        this.sentinelPorts = groups.sentinels().stream()
                .map(sentinel -> sentinel.address().port())
                .collect(Collectors.toSet());
    }

    @Override
    public List<Host> hosts() {
        return groups.hosts();
    }

    @Override
    public List<Candidate> nodes() {
        return Stream.concat(groups.servers().stream(), groups.sentinels().stream())
                .toList();
    }

    @Override
    public List<String> masterNames() {
        return groups.masterNames();
    }

    @Override
    public boolean hasSlots() {
        return false;
    }

    @Override
    public List<ClusterNode> dead() {
        return groups.dead();
    }

    @Override
    public Map<NodeId, String> copiedNames() {
        return groups.copiedNames();
    }

    @Override
    public boolean isSentinel(NodeAddress address) {
        return sentinelPorts.contains(address.port()) || addedSentinelPorts.contains(address.port());
    }

    @Override
    public int addSentinel(Set<Integer> taken) {
        int port = sentinelPorts.isEmpty() ? USUAL_SENTINEL_PORT : Collections.max(sentinelPorts);
        while (taken.contains(port)) {
            port++;
        }
        addedSentinelPorts.add(port);
        return port;
    }

    private String sentinelFile(NodeAddress address) {
        return addedSentinelPorts.contains(address.port())
                ? SentinelFiles.common(address, "")
                : groups.sentinel(address);
    }

    @Override
    public CoreFactory cores() {
        return new SentinelCores((ip, port) -> {
            NodeAddress address = new NodeAddress(ip, port, 0);
            return isSentinel(address)
                    ? new SentinelCores.InitialConfig(ServerKind.SENTINEL, sentinelFile(address))
                    : new SentinelCores.InitialConfig(ServerKind.REDIS, groups.server(address));
        });
    }

    /** Sets {@code down-after-milliseconds} with one SENTINEL SET per master; other settings use CONFIG SET. */
    @Override
    public List<List<String>> settingCommands(NodeAddress address, Happening.Configured setting) {
        if (!setting.name().equals(ReplicationTwin.DOWN_AFTER)) {
            return VirtualSetup.super.settingCommands(address, setting);
        }
        return isSentinel(address)
                ? masterNames().stream()
                        .map(name -> List.of("SENTINEL", "SET", name, setting.name(), setting.value()))
                        .toList()
                : List.of();
    }

    @Override
    public boolean form(Simulation simulation, long limitMicros) {
        simulation.nodes().stream()
                .filter(node -> !groups.isDown(node.address()))
                .forEach(simulation::boot);
        List<ServerGroups.Condition> conditions = groups.conditions();
        List<NodeConversation> operators = conditions.stream()
                .map(condition -> new NodeConversation(
                        simulation, simulation.nodeAt(condition.of()).orElseThrow()))
                .toList();
        unmetConditions = conditions.size();
        for (int i = 0; i < unmetConditions; i++) {
            ServerGroups.Condition condition = conditions.get(i);
            operators
                    .get(i)
                    .until(
                            reply -> condition.isMet().test(reply.exact()),
                            reply -> unmetConditions--,
                            "INFO",
                            condition.section());
        }
        boolean isFormed = simulation.runUntil(() -> unmetConditions == 0, limitMicros);
        operators.forEach(NodeConversation::close);
        return isFormed;
    }

    /** A Sentinel writes its id into its configuration; other servers have none but their address. */
    @Override
    public Optional<NodeId> identify(SimulatedNode node) {
        if (!isSentinel(node.address())) {
            return Optional.of(AddressId.of(node.address()));
        }
        String file = Objects.requireNonNullElseGet(
                node.disk().configFile(), () -> sentinelFile(node.address().withoutBus()));
        Matcher id = OWN_ID.matcher(file);
        return id.find() ? Optional.of(new NodeId(id.group(1))) : Optional.empty();
    }
}
