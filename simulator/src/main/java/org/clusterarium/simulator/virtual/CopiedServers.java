package org.clusterarium.simulator.virtual;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.config.Quoting;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.lab.SentinelFiles;
import org.clusterarium.simulator.twin.ReplicationTwin;
import org.clusterarium.simulator.twin.ReplicationTwin.Monitor;
import org.clusterarium.simulator.twin.ReplicationTwin.Sentinel;
import org.clusterarium.simulator.twin.ReplicationTwin.Server;

/** The server groups of a {@link ReplicationTwin}. Their configuration files already name each other. */
record CopiedServers(ReplicationTwin twin) implements ServerGroups {
    @Override
    public List<Host> hosts() {
        return twin.hosts();
    }

    @Override
    public List<Candidate> servers() {
        return twin.servers().stream()
                .map(server -> new Candidate(server.address(), server.host()))
                .toList();
    }

    @Override
    public List<Candidate> sentinels() {
        return twin.sentinels().stream()
                .map(sentinel -> new Candidate(sentinel.address(), sentinel.host()))
                .toList();
    }

    @Override
    public List<String> masterNames() {
        return twin.monitors().stream().map(Monitor::name).toList();
    }

    @Override
    public String server(NodeAddress address) {
        StringBuilder text = new StringBuilder(SentinelFiles.common(address, ""));
        text.append("answer-as " + twin.answerAs() + "\nrepl-diskless-sync-delay 0\n");
        twin.server(address).ifPresent(server -> {
            for (Map.Entry<String, String> setting : server.settings().entrySet()) {
                text.append(setting.getKey() + " " + Quoting.quoted(setting.getValue()) + "\n");
            }
            if (!server.isMaster()) {
                text.append("replicaof " + hostSpacePort(server.master()) + "\n");
            }
        });
        return text.toString();
    }

    private static String hostSpacePort(NodeAddress address) {
        return address.host() + " " + address.port();
    }

    @Override
    public String sentinel(NodeAddress address) {
        StringBuilder text = new StringBuilder(SentinelFiles.common(address, ""));
        for (Sentinel self : twin.sentinels()) {
            if (isSameAddress(address, self.address())) {
                text.append("sentinel myid " + self.id() + "\n");
            }
        }
        for (Monitor monitor : twin.monitors()) {
            if (monitor.sentinels().stream().anyMatch(one -> isSameAddress(address, one))) {
                appendMonitor(monitor, address, text);
            }
        }
        return text.toString();
    }

    private void appendMonitor(Monitor monitor, NodeAddress self, StringBuilder text) {
        String name = monitor.name();
        text.append(SentinelFiles.monitor(name, monitor.master(), monitor.settings()));
        text.append("sentinel config-epoch " + name + " " + monitor.configEpoch() + "\n");
        for (Server server : twin.groupOf(monitor.master())) {
            if (!server.isMaster()) {
                text.append("sentinel known-replica " + name + " " + hostSpacePort(server.address()) + "\n");
            }
        }
        for (Sentinel other : twin.sentinels()) {
            if (!isSameAddress(self, other.address()) && monitor.sentinels().contains(other.address())) {
                text.append("sentinel known-sentinel " + name + " " + hostSpacePort(other.address()) + " " + other.id()
                        + "\n");
            }
        }
    }

    private static boolean isSameAddress(NodeAddress address, NodeAddress other) {
        return address.hostAndPort().equals(other.hostAndPort());
    }

    @Override
    public boolean isDown(NodeAddress address) {
        return Stream.concat(
                        twin.servers().stream().filter(Server::isDown).map(Server::address),
                        twin.sentinels().stream().filter(Sentinel::isDown).map(Sentinel::address))
                .anyMatch(dead -> isSameAddress(address, dead));
    }

    @Override
    public List<ClusterNode> dead() {
        return twin.servers().stream()
                .filter(Server::isDown)
                .map(CopiedServers::node)
                .toList();
    }

    @Override
    public Map<NodeId, String> copiedNames() {
        Map<NodeId, String> names = new HashMap<>();
        twin.servers()
                .forEach(server -> server.name().ifPresent(name -> names.put(AddressId.of(server.address()), name)));
        twin.sentinels().forEach(sentinel -> sentinel.name().ifPresent(name -> names.put(sentinel.id(), name)));
        return names;
    }

    private static ClusterNode node(Server server) {
        NodeAddress address = server.address().withoutBus();
        return ClusterNode.of(
                AddressId.of(address),
                address,
                server.isMaster() ? NodeFlag.MASTER : NodeFlag.REPLICA,
                server.isMaster() ? Optional.empty() : Optional.of(AddressId.of(server.master())),
                SlotSet.EMPTY);
    }

    /** Requires the link of each replica to be up. Replicas of a dead master are left out: they wait for the Sentinels. */
    @Override
    public List<Condition> conditions() {
        return twin.servers().stream()
                .filter(server -> !server.isMaster() && twin.isServed(server))
                .map(server -> new Condition(
                        server.address(), "replication", answer -> answer.contains("master_link_status:up")))
                .toList();
    }
}
