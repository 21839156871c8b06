package org.clusterarium.simulator.virtual;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ClusterGateway.CommandCount;
import org.clusterarium.model.deployment.ClusterGateway.OwnCommands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.engine.SimulatedClient;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;

/** Sends commands to the nodes of a simulation. Replies arrive as virtual time advances, on the simulation's thread. */
final class VirtualGateway implements ClusterGateway {
    private final Simulation simulation;
    private final LabClock clock;
    private final Function<SimulatedNode, SimulatedClient> connector;
    private final BiConsumer<NodeAddress, NodeCommand> onSend;
    private final Map<SimulatedNode, Connection> clients = new HashMap<>();
    private CommandCount count = new CommandCount();

    private Optional<VirtualGateway> companion = Optional.empty();

    /** @param powerCuts of the node's host when the connection was opened */
    private record Connection(SimulatedClient client, int powerCuts) {}

    private VirtualGateway(
            Simulation simulation,
            LabClock clock,
            Function<SimulatedNode, SimulatedClient> connector,
            BiConsumer<NodeAddress, NodeCommand> onSend) {
        this.simulation = simulation;
        this.connector = connector;
        this.clock = clock;
        this.onSend = onSend;
    }

    /**
     * A gateway that connects from outside all hosts, as clients and operators do.
     *
     * @param onSend called for each command as it is sent
     */
    static VirtualGateway outside(Simulation simulation, LabClock clock, BiConsumer<NodeAddress, NodeCommand> onSend) {
        return new VirtualGateway(simulation, clock, simulation::connect, onSend);
    }

    /** A gateway for read-only commands, which do not change the run. It connects from each node's own host, so it also reaches cut-off nodes. */
    static VirtualGateway observer(Simulation simulation, LabClock clock, long seed) {
        NodeRandom random = new NodeRandom(seed);
        return new VirtualGateway(
                simulation, clock, node -> simulation.connectObserver(node, random), (node, command) -> {});
    }

    /** Lets this gateway and another one count their commands together, so that neither takes those of the other for the work of clients. */
    VirtualGateway countingWith(VirtualGateway other) {
        count = other.count;
        companion = Optional.of(other);
        return this;
    }

    @Override
    public ConnectionMode mode() {
        return ConnectionMode.LAB;
    }

    @Override
    public CompletionStage<NodeReply> send(NodeAddress address, NodeCommand command) {
        CompletableFuture<NodeReply> answer = new CompletableFuture<>();
        clock.betweenEvents(() -> {
            onSend.accept(address, command);
            simulation
                    .nodeAt(address)
                    .filter(node -> node.state() == ProcessState.RUNNING)
                    .ifPresentOrElse(
                            node -> client(node)
                                    .send(
                                            reply -> answer.complete(
                                                    reply.answered()
                                                            ? counted(address, command, reply)
                                                            : unreachable()),
                                            words(command)),
                            () -> answer.complete(unreachable()));
        });
        return answer;
    }

    private NodeReply counted(NodeAddress address, NodeCommand command, NodeReply reply) {
        count.sending(List.of(command), false);
        count.answered(address, List.of(command), false, 1);
        return reply;
    }

    @Override
    public OwnCommands ownCommands(NodeAddress node) {
        return count.of(node);
    }

    private static byte[][] words(NodeCommand command) {
        byte[][] words = new byte[command.size()][];
        for (int i = 0; i < words.length; i++) {
            words[i] = command.word(i).clone();
        }
        return words;
    }

    private SimulatedClient client(SimulatedNode node) {
        int powerCuts = node.host().powerCuts();
        Connection known = clients.get(node);
        if (known != null && known.client().isOpen() && known.powerCuts() == powerCuts) {
            return known.client();
        }
        SimulatedClient fresh = connector.apply(node);
        // a connection takes memory, and the memory that is shown must not depend on when someone first uses the other
        // gateway
        companion.ifPresent(other -> other.client(node));
        clients.put(node, new Connection(fresh, powerCuts));
        if (known != null) {
            // a power cut leaves it open, but a real client would have given it up by now
            known.client().close();
        }
        return fresh;
    }

    private static NodeReply unreachable() {
        return new NodeReply.Unreachable("the process does not run", TroubleKind.REFUSED);
    }

    @Override
    public void close() {
        clock.betweenEvents(
                () -> clients.values().forEach(connection -> connection.client().close()));
    }
}
