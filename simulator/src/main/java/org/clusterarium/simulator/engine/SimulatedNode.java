package org.clusterarium.simulator.engine;

import java.util.Optional;
import java.util.function.Supplier;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** A node of a simulation: its address, disk and identity, which stay, while its process comes and goes. */
public final class SimulatedNode {
    private final int index;
    private final SimulatedHost host;
    private final int port;
    private final SimulatedDisk disk = new SimulatedDisk();

    private @Nullable NodeProcess process;
    private NodeAddress address;
    private String name;
    private int incarnation;
    private long endedMicros;
    private @Nullable NodeId id;

    SimulatedNode(int index, SimulatedHost host, int port) {
        this.index = index;
        this.host = host;
        this.port = port;
        this.address = NodeAddress.of(host.address(), port);
        this.name = address.hostAndPort();
    }

    /** Updates the node's address after its host has moved. */
    void moved() {
        address = NodeAddress.of(host.address(), port);
        name = address.hostAndPort();
    }

    /** Position in {@link Simulation#nodes()}. */
    public int index() {
        return index;
    }

    public SimulatedHost host() {
        return host;
    }

    public NodeAddress address() {
        return address;
    }

    /** RUNNING, KILLED or PAUSED. */
    public ProcessState state() {
        if (process == null) {
            return ProcessState.KILLED;
        }
        return process.isPaused() ? ProcessState.PAUSED : ProcessState.RUNNING;
    }

    /** Whether its process would handle an input now: it is not killed or paused, and does not sleep or wait for its disk. */
    public boolean canRun() {
        return process != null && process.canRun();
    }

    /** The core of its process, to be inspected but never stepped; empty while it is killed. */
    public Optional<NodeCore> core() {
        return process == null ? Optional.empty() : Optional.of(process.core());
    }

    /** How often its process was started; 0 before the first start. */
    public int incarnation() {
        return incarnation;
    }

    /** The id from its nodes.conf; empty before it has written one. */
    public Optional<NodeId> id() {
        return Optional.ofNullable(id);
    }

    public SimulatedDisk disk() {
        return disk;
    }

    /** Where the bus link of this number, opened by this node, leads; empty for accepted or unknown links. */
    public Optional<NodeAddress> busPeer(long link) {
        return process == null ? Optional.empty() : process.busPeer(link);
    }

    @Nullable
    NodeProcess process() {
        return process;
    }

    void started(NodeProcess started) {
        process = started;
        incarnation++;
    }

    /** When its process last ended, by a fault or by itself, in virtual time; 0 if it never did. */
    public long endedMicros() {
        return endedMicros;
    }

    void ended(long nowMicros) {
        endedMicros = nowMicros;
        process = null;
        disk.crash();
    }

    /**
     * Gives the node a nodes.conf before its first start, as if it had been a member of a cluster before.
     *
     * @throws IllegalStateException if it was started already
     */
    public void prepare(String nodesConf) {
        if (incarnation > 0) {
            throw new IllegalStateException("Node " + this + " was started already");
        }
        saveClusterConfig(() -> nodesConf);
    }

    void saveClusterConfig(Supplier<String> text) {
        disk.saveClusterConfig(text);
        if (id == null) {
            text.get()
                    .lines()
                    .filter(line -> line.contains("myself"))
                    .findFirst()
                    .ifPresent(line -> id = new NodeId(line.substring(0, NodeId.LENGTH)));
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
