package org.clusterarium.simulator.fault;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.engine.HostDisk;
import org.clusterarium.simulator.engine.SimulatedHost;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.network.Latency;
import org.clusterarium.simulator.network.NetworkPartition;
import org.clusterarium.simulator.network.SimulatedNetwork;

/** Carries out every kind of fault in a simulation. Faults may overlap, so one that no longer applies, such as killing a dead node, is skipped. */
public final class FaultInjector {
    private final Simulation simulation;
    private final Consumer<SimulatedNode> hit;

    /**
     * Creates an injector.
     *
     * @param hit called for every node that a fault takes down or cuts off
     */
    public FaultInjector(Simulation simulation, Consumer<SimulatedNode> hit) {
        this.simulation = simulation;
        this.hit = hit;
    }

    /**
     * All hosts and nodes as fault targets. Call it once the nodes have their ids.
     *
     * @param maxHosts most hosts to kill or cut off with one fault
     */
    public ChaosPlan.Targets targets(int maxHosts) {
        return new ChaosPlan.Targets(
                simulation.hosts().stream().map(SimulatedHost::name).toList(),
                simulation.nodes().stream().map(FaultInjector::nameOf).toList(),
                maxHosts);
    }

    private static NodeId nameOf(SimulatedNode node) {
        return node.id().orElseGet(() -> numbered(node.index()));
    }

    /** A substitute id made of a node's index. Servers outside a cluster have no stable id of their own. */
    public static NodeId numbered(int index) {
        return new NodeId(String.format(Locale.ROOT, "%040x", index));
    }

    /** Schedules a whole plan from now on. */
    public void schedule(ChaosPlan plan) {
        plan.steps()
                .forEach(step ->
                        simulation.after(step.atMicros(), () -> step.faults().forEach(this::inject)));
    }

    /** Injects one fault now. */
    public void inject(Fault fault) {
        List<SimulatedNode> targets = simulation.nodes().stream()
                .filter(node -> fault.isFor(node.host().name(), nameOf(node)))
                .toList();
        switch (fault) {
            // the plans of existing seeds name their power cuts KillHost
            case Fault.KillHost kill -> powerOff(kill.host(), targets);
            case Fault.PowerOffHost off -> powerOff(off.host(), targets);
            case Fault.HealAll heal -> healAll();
            case Fault.MoveHost move -> throw new IllegalArgumentException("Only a lab has other addresses");
            case Fault.OfProcesses process ->
                targets.stream()
                        .filter(node -> process.change().appliesTo(node.state()))
                        .forEach(node -> carryOut(process.change(), node));
            case Fault.Lasting lasting -> {
                targets.forEach(hit);
                change(lasting);
            }
        }
    }

    private void powerOff(String name, List<SimulatedNode> nodes) {
        nodes.stream().filter(node -> Fault.Change.KILL.appliesTo(node.state())).forEach(hit);
        simulation.hosts().stream().filter(host -> host.name().equals(name)).forEach(simulation::powerOff);
    }

    private void change(Fault.Lasting lasting) {
        SimulatedNetwork network = simulation.network();
        switch (lasting) {
            case Fault.Cut cut ->
                network.separate(NetworkPartition.of(
                        cut,
                        cut.hosts().stream()
                                .map(name -> simulation.host(name).address())
                                .collect(Collectors.toSet())));
            case Fault.HealPartition heal -> network.separate(NetworkPartition.NONE);
            case Fault.NetworkLatency weather -> network.latency(new Latency(weather));
            case Fault.OfLine line ->
                network.lines().change(simulation.host(line.host()).address(), line);
            case Fault.OfDisk disk -> simulation.host(disk.host()).disk(HostDisk.after(disk));
            case Fault.WrongClock clock -> simulation.host(clock.host()).clockAheadMicros(clock.aheadMicros());
        }
    }

    /** Heals all lasting faults: partitions, slow links, bad disks and wrong clocks. */
    public void healLastingFaults(Fault.NetworkLatency network) {
        simulation.network().separate(NetworkPartition.NONE);
        simulation.network().latency(new Latency(network));
        simulation.network().lines().clear();
        simulation.hosts().forEach(host -> {
            host.disk(HostDisk.GOOD);
            host.clockAheadMicros(0);
        });
    }

    /** Heals all faults: restores the network, disks and clocks, and starts or resumes all processes. */
    public void healAll() {
        healLastingFaults(Fault.NetworkLatency.QUIET);
        simulation.nodes().stream()
                .filter(node -> Fault.Change.HEAL.appliesTo(node.state()))
                .forEach(node -> carryOut(Fault.Change.HEAL, node));
    }

    private void carryOut(Fault.Change change, SimulatedNode node) {
        if (change.appliesTo(ProcessState.RUNNING)) {
            hit.accept(node);
        }
        ProcessFaults.carryOut(change, new SimulatedProcess(simulation, node, SimulatedNode::id));
    }
}
