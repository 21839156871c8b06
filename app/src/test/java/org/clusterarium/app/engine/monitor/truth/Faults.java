package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.simulator.engine.SimulatedHost;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.fault.FaultInjector;
import org.clusterarium.simulator.network.NetworkPartition;

/** Begins and ends the faults of processes, hosts and the network. They may overlap; what does not apply is skipped. */
final class Faults {
    private static final Fault.NetworkLatency QUIET = Fault.NetworkLatency.QUIET;

    private final Site site;
    private final Simulation simulation;
    private final Truth truth;
    private final FaultInjector injector;
    private final List<Active> active = new ArrayList<>();

    private record Active(Event event, List<SimulatedNode> nodes) {
        List<SimulatedHost> hosts() {
            return nodes.stream().map(SimulatedNode::host).distinct().toList();
        }

        boolean is(What... kinds) {
            return List.of(kinds).contains(event.what());
        }
    }

    Faults(Site site, Truth truth) {
        this.site = site;
        this.simulation = site.simulation;
        this.truth = truth;
        this.injector = new FaultInjector(simulation, node -> {});
    }

    /** Returns what ends the fault. */
    Runnable begin(Event event, List<SimulatedNode> targets) {
        boolean isOfHost =
                EnumSet.of(What.KILL_HOST, What.STOP_HOST, What.FULL_DISK).contains(event.what());
        Active fault = new Active(
                event,
                isOfHost
                        ? targets.stream()
                                .flatMap(node -> node.host().nodes().stream())
                                .distinct()
                                .toList()
                        : targets);
        active.add(fault);
        switch (event.what()) {
            case KILL -> fault.nodes().forEach(this::kill);
            case RESTART_EMPTY ->
                fault.nodes().forEach(node -> {
                    kill(node);
                    node.disk().empty();
                });
            case KILL_HOST -> fault.hosts().forEach(simulation::powerOff);
            case STOP, STOP_HOST ->
                fault.nodes().stream()
                        .filter(node -> node.state() == ProcessState.RUNNING)
                        .forEach(simulation::pause);
            default -> applyLasting();
        }
        return () -> {
            active.remove(fault);
            applyLasting();
            // a full disk makes a node of a cluster exit
            if (fault.is(What.KILL, What.RESTART_EMPTY, What.KILL_HOST, What.STOP, What.STOP_HOST, What.FULL_DISK)) {
                fault.nodes().forEach(this::revive);
            }
        };
    }

    private void kill(SimulatedNode node) {
        if (node.state() != ProcessState.KILLED) {
            simulation.kill(node);
        }
    }

    /** Starts or resumes a node, unless another fault still holds it. */
    void revive(SimulatedNode node) {
        boolean isHeld = active.stream()
                .anyMatch(fault -> fault.is(What.KILL, What.RESTART_EMPTY, What.KILL_HOST, What.STOP, What.STOP_HOST)
                        && fault.nodes().contains(node));
        if (!isHeld && node.state() == ProcessState.PAUSED) {
            simulation.resume(node);
        } else if (!isHeld && node.state() == ProcessState.KILLED && !site.isRemoved(node)) {
            simulation.boot(node);
        }
    }

    /** Whether a new process could start on the host. */
    boolean isUp(SimulatedHost host) {
        return active.stream()
                .noneMatch(fault -> fault.is(What.KILL_HOST, What.STOP_HOST)
                        && fault.hosts().contains(host));
    }

    /** Sets network, disks and clocks as the active faults want them. Of two with the same subject, the later one holds. */
    void applyLasting() {
        Map<String, Fault.Lasting> wanted = new LinkedHashMap<>();
        List<Fault.Lasting> all = new ArrayList<>(List.of(QUIET));
        for (SimulatedHost host : simulation.hosts()) {
            all.addAll(List.of(
                    new Fault.HealLine(host.name()),
                    new Fault.HealDisk(host.name()),
                    new Fault.WrongClock(host.name(), 0)));
        }
        active.forEach(fault -> fault.hosts()
                .forEach(host -> lasting(fault.event(), host.name()).ifPresent(all::add)));
        all.forEach(fault -> wanted.put(fault.subject(), fault));
        wanted.values().forEach(injector::inject);
        List<Active> cuts = active.stream()
                .filter(fault -> fault.is(What.CUT_OFF, What.MUTE))
                .toList();
        NetworkPartition partition = new NetworkPartition(
                cuts.stream()
                        .flatMap(fault -> fault.hosts().stream())
                        .map(SimulatedHost::address)
                        .collect(Collectors.toSet()),
                cuts.stream().allMatch(fault -> fault.is(What.MUTE)));
        simulation.network().separate(partition);
        truth.outOfReach(simulation.nodes().stream()
                .filter(node -> peers(node).anyMatch(peer -> isApart(node.host(), peer.host(), partition)))
                .collect(Collectors.toSet()));
    }

    private static Optional<Fault.Lasting> lasting(Event event, String host) {
        long micros = event.amount() * 1000L;
        return Optional.ofNullable(
                switch (event.what()) {
                    case SLOW_LINE -> new Fault.SlowLine(host, micros * 4 / 5, micros, 0);
                    case NARROW_LINE -> new Fault.NarrowLine(host, event.amount());
                    case SLOW_NETWORK -> new Fault.NetworkLatency(micros * 4 / 5, micros, 0);
                    case LOSSY_NETWORK ->
                        new Fault.NetworkLatency(QUIET.minMicros(), QUIET.maxMicros(), event.amount() * 10_000);
                    case FULL_DISK -> new Fault.FullDisk(host);
                    case SLOW_DISK -> new Fault.SlowDisk(host, micros);
                    case WRONG_CLOCK -> new Fault.WrongClock(host, micros * 1000);
                    default -> null;
                });
    }

    private Stream<SimulatedNode> peers(SimulatedNode node) {
        return site.shape.isCluster() || Site.isSentinel(node)
                ? simulation.nodes().stream()
                : Stream.concat(site.members(site.shardOf(node)).stream(), site.sentinels().stream());
    }

    /** Peers give a connection up after half of their timeout, and a new one costs a second round trip. Losses and queues have no bound. */
    private boolean isApart(SimulatedHost one, SimulatedHost other, NetworkPartition partition) {
        if (partition.isBetween(one.address(), other.address())
                || partition.isBetween(other.address(), one.address())) {
            return true;
        }
        long oneWayMillis = 0;
        for (Active fault : active) {
            long lines = one.equals(other)
                    ? 0
                    : fault.hosts().stream()
                            .filter(host -> host.equals(one) || host.equals(other))
                            .count();
            if (fault.is(What.LOSSY_NETWORK) || (fault.is(What.NARROW_LINE) && lines > 0)) {
                return true;
            }
            oneWayMillis +=
                    fault.event().amount() * (fault.is(What.SLOW_NETWORK) ? 1 : fault.is(What.SLOW_LINE) ? lines : 0);
        }
        return 4 * oneWayMillis >= site.shape.timeoutSeconds() * 1000L / 2;
    }
}
