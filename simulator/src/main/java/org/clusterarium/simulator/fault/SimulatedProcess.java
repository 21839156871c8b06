package org.clusterarium.simulator.fault;

import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.jspecify.annotations.Nullable;

/** Adapts a simulated node to {@link FaultTarget}, and tracks when a fault last changed its state. */
public final class SimulatedProcess implements FaultTarget<RuntimeException> {
    private final Simulation simulation;
    private final SimulatedNode node;
    private final Function<SimulatedNode, Optional<NodeId>> ids;
    private long sinceMicros;

    /**
     * Creates the adapter.
     *
     * @param ids returns the id by which faults name a node; empty if it has none yet
     */
    public SimulatedProcess(Simulation simulation, SimulatedNode node, Function<SimulatedNode, Optional<NodeId>> ids) {
        this.simulation = simulation;
        this.ids = ids;
        this.node = node;
    }

    @Override
    public Host host() {
        return node.host().describe();
    }

    @Override
    public NodeAddress address() {
        return node.address();
    }

    @Override
    public @Nullable NodeId id() {
        return ids.apply(node).orElse(null);
    }

    @Override
    public ProcessState state() {
        return node.state();
    }

    /** When a fault last changed its state or it ended by itself, in virtual time; 0 if neither has happened. */
    public long sinceMicros() {
        return Math.max(sinceMicros, node.endedMicros());
    }

    @Override
    public void kill() {
        simulation.kill(node);
        changed();
    }

    @Override
    public void start() {
        simulation.boot(node);
        changed();
    }

    @Override
    public void empty() {
        node.disk().empty();
    }

    @Override
    public void moved() {
        // nothing to do: the node's address follows its host
    }

    @Override
    public void pause() {
        simulation.pause(node);
        changed();
    }

    @Override
    public void resume() {
        simulation.resume(node);
        changed();
    }

    private void changed() {
        sinceMicros = simulation.nowMicros();
    }
}
