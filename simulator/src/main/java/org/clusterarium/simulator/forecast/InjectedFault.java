package org.clusterarium.simulator.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.simulator.engine.SimulatedHost;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.virtual.VirtualRun;

/**
 * The hosts and nodes that a forecast kills or cuts off, all at once.
 *
 * @param killed hosts by name or address, or nodes by {@code host:port}
 * @param cutOff hosts that go on running and serving clients, but reach no others
 */
public record InjectedFault(List<String> killed, List<String> cutOff) {
    /**
     * Checks that the fault has a target.
     *
     * @throws IllegalArgumentException if both lists are empty
     */
    public InjectedFault {
        killed = List.copyOf(killed);
        cutOff = List.copyOf(cutOff);
        if (killed.isEmpty() && cutOff.isEmpty()) {
            throw new IllegalArgumentException("Say which host or node is lost");
        }
    }

    /**
     * Resolves the names to the faults to inject into a run.
     *
     * @throws IllegalArgumentException if a host or node does not exist
     */
    List<Fault> toFaults(VirtualRun run) {
        Simulation simulation = run.simulation();
        List<Fault> faults = new ArrayList<>();
        for (String name : killed) {
            faults.add(run.idAt(name)
                    .<Fault>map(Fault.KillNode::new)
                    .orElseGet(() -> new Fault.KillHost(host(simulation, name))));
        }
        if (!cutOff.isEmpty()) {
            faults.add(new Fault.Partition(
                    cutOff.stream().map(name -> host(simulation, name)).toList()));
        }
        return faults;
    }

    private static String host(Simulation simulation, String name) {
        return simulation.hosts().stream()
                .filter(host -> host.name().equals(name) || host.address().equals(name))
                .map(SimulatedHost::name)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No host or node is called " + name + "; the hosts are "
                        + simulation.hosts().stream().map(SimulatedHost::name).collect(Collectors.joining(", "))));
    }
}
