package org.clusterarium.simulator.engine;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.topology.Host;

/** A machine of a simulation; it dies and comes back with all its nodes. */
public final class SimulatedHost {
    private final String name;
    private HostDisk disk = HostDisk.GOOD;
    private String address;
    private long clockAheadMicros;
    private int powerCuts;
    private final List<SimulatedNode> nodes = new ArrayList<>();

    SimulatedHost(String name, String address) {
        this.name = name;
        this.address = address;
    }

    /** {@code host01}, {@code host02}, … */
    public String name() {
        return name;
    }

    public String address() {
        return address;
    }

    /** Changes the host's address. Call it only while none of its nodes runs. */
    void moveTo(String other) {
        address = other;
        nodes.forEach(SimulatedNode::moved);
    }

    /** How often it has lost power. */
    public int powerCuts() {
        return powerCuts;
    }

    void countPowerCut() {
        powerCuts++;
    }

    /** The disk of all its nodes. */
    public HostDisk disk() {
        return disk;
    }

    /** Sets the condition of its disk from now on. */
    public void disk(HostDisk now) {
        disk = now;
    }

    /** How far its clock is ahead; negative if it is behind. */
    public long clockAheadMicros() {
        return clockAheadMicros;
    }

    /** Sets how far its clock is ahead from now on. */
    public void clockAheadMicros(long ahead) {
        clockAheadMicros = ahead;
    }

    /** Returns the host's name and current address. */
    public Host describe() {
        return new Host(name, address);
    }

    /** Returns the host's nodes, in the order of their ports. */
    public List<SimulatedNode> nodes() {
        return List.copyOf(nodes);
    }

    void add(SimulatedNode node) {
        nodes.add(node);
    }
}
