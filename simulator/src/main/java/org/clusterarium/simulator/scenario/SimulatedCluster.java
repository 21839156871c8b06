package org.clusterarium.simulator.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;

/** The cluster of a simulation, seen by its operator: formed and checked with real commands, in virtual time. */
public final class SimulatedCluster {
    private static final int FIRST_PORT = 7000;

    /** The number of hosts per /24 subnet. */
    private static final int HOSTS_PER_NET = 200;

    private static final long SECOND = 1_000_000;

    private final Simulation simulation;
    private final ClusterLayout layout;

    private SimulatedCluster(Simulation simulation, ClusterLayout layout) {
        this.simulation = simulation;
        this.layout = layout;
    }

    /** Adds the hosts and nodes to the simulation, in round-robin over the hosts, and plans the cluster; nothing is started yet. */
    public static SimulatedCluster prepare(Simulation simulation, SimulationOptions options) {
        for (int host = 0; host < options.hosts(); host++) {
            List<Integer> ports = new ArrayList<>();
            for (int node = host; node < options.nodes(); node += options.hosts()) {
                ports.add(FIRST_PORT + ports.size());
            }
            String name = String.format(java.util.Locale.ROOT, "host%02d", host + 1);
            String address = "10.0." + host / HOSTS_PER_NET + "." + (host % HOSTS_PER_NET + 1);
            simulation.addHost(name, address, ports);
        }
        return over(simulation, options.replicas());
    }

    /** Plans a cluster of all nodes that the simulation has; nothing is started yet. */
    public static SimulatedCluster over(Simulation simulation, int replicas) {
        List<Candidate> candidates = simulation.hosts().stream()
                .flatMap(host -> host.nodes().stream().map(node -> new Candidate(node.address(), host.name())))
                .toList();
        return over(simulation, candidates, replicas);
    }

    /** @param candidates all nodes of the simulation, in its order */
    public static SimulatedCluster over(Simulation simulation, List<Candidate> candidates, int replicas) {
        return new SimulatedCluster(simulation, ClusterLayout.plan(candidates, replicas));
    }

    /**
     * Starts all nodes and makes them a cluster.
     *
     * @return false if it was not done within the virtual time
     */
    public boolean form(long limitMicros) {
        simulation.nodes().forEach(simulation::boot);
        OperatorPolls questions = new OperatorPolls(simulation);
        List<NodeConversation> operators = simulation.nodes().stream()
                .map(node -> new NodeConversation(simulation, node))
                .toList();
        Map<NodeAddress, String> ids = new TreeMap<>(java.util.Comparator.comparing(NodeAddress::hostAndPort));
        for (NodeConversation operator : operators) {
            int member = operator.node().index();
            layout.claims(member).forEach(claim -> questions.ask(operator, NodeReply::isOk, reply -> {}, claim));
            questions.ask(
                    operator,
                    reply -> !reply.exact().isEmpty(),
                    reply -> ids.put(operator.node().address(), reply.exact()),
                    "CLUSTER",
                    "MYID");
        }
        boolean formed = questions.settle(limitMicros);
        operators.forEach(operator -> layout.meets(operator.node().index())
                .forEach(meet -> questions.ask(operator, NodeReply::isOk, reply -> {}, meet)));
        formed = formed && questions.settle(limitMicros);
        operators.forEach(operator -> layout.masterOf(operator.node().index())
                .ifPresent(master -> questions.ask(
                        operator, NodeReply::isOk, reply -> {}, "CLUSTER", "REPLICATE", ids.getOrDefault(master, ""))));
        formed = formed && questions.settle(limitMicros) && awaitHealthy(limitMicros);
        operators.forEach(NodeConversation::close);
        return formed;
    }

    /** Waits until all nodes are healthy; see {@link OperatorPolls#awaitHealthy}. */
    public boolean awaitHealthy(long limitMicros) {
        return OperatorPolls.awaitHealthy(
                simulation, simulation.nodes(), layout.members().size(), limitMicros);
    }

    /** The nodes that do not report a healthy cluster, for error messages. Asking them takes one virtual second. */
    public List<SimulatedNode> unhealthyNodes() {
        List<SimulatedNode> healthy = new ArrayList<>();
        List<NodeConversation> operators = simulation.nodes().stream()
                .map(node -> new NodeConversation(simulation, node))
                .toList();
        operators.forEach(operator -> operator.until(
                reply -> OperatorPolls.isHealthy(reply, layout.members().size()),
                reply -> healthy.add(operator.node()),
                "CLUSTER",
                "INFO"));
        simulation.runFor(SECOND);
        operators.forEach(NodeConversation::close);
        return simulation.nodes().stream()
                .filter(node -> !healthy.contains(node))
                .toList();
    }
}
