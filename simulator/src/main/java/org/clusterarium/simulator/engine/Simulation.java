package org.clusterarium.simulator.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.core.NodeNumbers;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.network.Latency;
import org.clusterarium.simulator.network.Scheduler;
import org.clusterarium.simulator.network.SimulatedNetwork;

/**
 * Hosts, nodes and a network in virtual time. Single-threaded; everything that happens follows from the seed, so the same calls with
 * the same seed give the same run, event by event, on any machine.
 */
public final class Simulation {
    private static final long TICK_MICROS = 100_000;

    private final VirtualClock clock = new VirtualClock();
    private final EventLoop loop = new EventLoop(clock);
    private final NodeRandom random;
    private final SimulatedNetwork wire;
    private final CoreFactory cores;
    private final List<SimulatedHost> hosts = new ArrayList<>();
    private final Map<String, SimulatedNode> byAddress = new HashMap<>();
    private final NodeNumbers numbers = new NodeNumbers();
    private List<SimulatedNode> nodes = List.of();
    private final List<SimulationObserver> observers = new ArrayList<>();
    private volatile Optional<String> password = Optional.empty();

    public Simulation(long seed, Latency latency, CoreFactory cores) {
        this.random = new NodeRandom(seed);
        this.wire = new SimulatedNetwork(loop, random.fork(), latency);
        this.cores = cores;
    }

    /** Adds an observer, which is called after the existing ones. */
    public void observe(SimulationObserver observer) {
        observers.add(observer);
    }

    /**
     * Adds a host with nodes that are not started yet.
     *
     * @param ports client ports, ascending
     */
    public SimulatedHost addHost(String name, String address, List<Integer> ports) {
        SimulatedHost host = new SimulatedHost(name, address);
        ports.forEach(port -> addNode(host, port));
        hosts.add(host);
        return host;
    }

    /** Adds a node that is not started yet. */
    public SimulatedNode addNode(SimulatedHost host, int port) {
        SimulatedNode node = new SimulatedNode(nodes.size(), host, port);
        host.add(node);
        nodes = Stream.concat(nodes.stream(), Stream.of(node)).toList();
        byAddress.put(node.address().hostAndPort(), node);
        return node;
    }

    public List<SimulatedHost> hosts() {
        return List.copyOf(hosts);
    }

    /** @throws IllegalArgumentException if there is none of this name */
    public SimulatedHost host(String name) {
        return hosts.stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No host of this lab: " + name));
    }

    /** Returns all nodes, in the order in which they were added. */
    public List<SimulatedNode> nodes() {
        return nodes;
    }

    /** The node with this client address. */
    public Optional<SimulatedNode> nodeAt(NodeAddress address) {
        return Optional.ofNullable(byAddress.get(address.hostAndPort()));
    }

    public long nowMicros() {
        return clock.nowMicros();
    }

    /** Events executed so far. */
    public long events() {
        return loop.executed();
    }

    /** Payloads that arrived so far. */
    public long messages() {
        return wire.messages();
    }

    /**
     * Starts the process of a node from its files.
     *
     * @throws IllegalStateException if it runs already
     */
    public void boot(SimulatedNode node) {
        require(node.state() == ProcessState.KILLED, node, "runs already");
        NodeProcess process = new NodeProcess(
                this,
                node,
                cores.boot(new CoreFactory.BootRequest(
                        node.address().host(),
                        node.address().port(),
                        node.disk(),
                        random.nextLong(),
                        nowMicros() + node.host().clockAheadMicros(),
                        numbers)));
        node.started(process);
        wire.hostUp(node.address().host());
        notifyProcessChanged(node);
        process.start(nowMicros() + 1 + random.nextInt((int) TICK_MICROS));
    }

    /** Ends a process as SIGKILL does: the kernel resets its connections. */
    public void kill(SimulatedNode node) {
        end(node, false);
    }

    /** Cuts the power of a host: its nodes vanish without closing their connections. Nodes that are dead already stay so. */
    public void powerOff(SimulatedHost host) {
        host.countPowerCut();
        host.nodes().stream()
                .filter(node -> node.state() != ProcessState.KILLED)
                .forEach(node -> end(node, true));
        wire.hostDown(host.address());
    }

    /**
     * Gives a host another address.
     *
     * @throws IllegalStateException if one of its nodes runs
     */
    public void move(SimulatedHost host, String address) {
        for (SimulatedNode node : host.nodes()) {
            require(node.state() == ProcessState.KILLED, node, "still runs");
            byAddress.remove(node.address().hostAndPort());
        }
        wire.rename(host.address(), address);
        host.moveTo(address);
        host.nodes().forEach(node -> byAddress.put(node.address().hostAndPort(), node));
    }

    /** Stops scheduling a process, as SIGSTOP does. */
    public void pause(SimulatedNode node) {
        NodeProcess process = node.process();
        require(process != null && !process.isPaused(), node, "does not run");
        if (process != null) {
            process.pause();
            notifyProcessChanged(node);
        }
    }

    /** Continues a paused process. */
    public void resume(SimulatedNode node) {
        NodeProcess process = node.process();
        require(process != null && process.isPaused(), node, "is not paused");
        if (process != null) {
            process.resume();
            notifyProcessChanged(node);
        }
    }

    /** The network, for partitions and latency. */
    public SimulatedNetwork network() {
        return wire;
    }

    /** Opens a client connection from outside of all hosts. */
    public SimulatedClient connect(SimulatedNode node) {
        return connect(node, SimulatedNetwork.CLIENTS);
    }

    private SimulatedClient connect(SimulatedNode node, String from) {
        SimulatedClient client = new SimulatedClient();
        client.attach(
                wire.connect(client, from, node.address().host(), node.address().port()));
        return loggedIn(client);
    }

    /** From now on each client that the simulation connects sends AUTH first. */
    public void logInWith(String text) {
        password = Optional.of(text);
    }

    /** The password that {@link #logInWith} has set; empty without one. */
    public Optional<String> password() {
        return password;
    }

    private SimulatedClient loggedIn(SimulatedClient client) {
        password.ifPresent(text -> client.send(reply -> {}, "AUTH", text));
        return client;
    }

    /**
     * Opens an observer's connection from the node's own host, so that no partition cuts it. Its read-only commands do not change the run.
     *
     * @param observerRandom a random source that only this observer uses
     */
    public SimulatedClient connectObserver(SimulatedNode node, NodeRandom observerRandom) {
        SimulatedClient client = new SimulatedClient();
        String host = node.address().host();
        client.attach(wire.connectObserver(client, host, host, node.address().port(), observerRandom));
        return loggedIn(client);
    }

    /** Runs the simulation for this much virtual time. */
    public void runFor(long micros) {
        runUntil(() -> false, micros);
    }

    /**
     * Runs until a condition holds, which is asked after every event.
     *
     * @return false if it did not within the time
     */
    public boolean runUntil(BooleanSupplier condition, long limitMicros) {
        long deadline = nowMicros() + limitMicros;
        while (!condition.getAsBoolean()) {
            if (!loop.step(deadline)) {
                return condition.getAsBoolean();
            }
        }
        return true;
    }

    /** Runs an action later in virtual time. */
    public void after(long micros, Runnable action) {
        loop.at(nowMicros() + micros, action);
    }

    private void end(SimulatedNode node, boolean silent) {
        NodeProcess process = node.process();
        require(process != null, node, "is dead already");
        if (process != null) {
            node.ended(nowMicros());
            process.end(silent);
            notifyProcessChanged(node);
        }
    }

    /** Handles a node that exits on its own: flushes its AOF, unless the disk is full. */
    void exited(SimulatedNode node) {
        if (!node.host().disk().isFull()) {
            node.disk().flush();
        }
        end(node, false);
    }

    EventLoop loop() {
        return loop;
    }

    SimulatedNetwork wire() {
        return wire;
    }

    /** The observers, in the order in which they were added. */
    List<SimulationObserver> observers() {
        return observers;
    }

    private void notifyProcessChanged(SimulatedNode node) {
        observers.forEach(observer -> observer.processChanged(nowMicros(), node));
    }

    private static void require(boolean condition, SimulatedNode node, String complaint) {
        if (!condition) {
            throw new IllegalStateException("Node " + node + " " + complaint);
        }
    }

    /** Virtual time: everything that will happen, in the order of (time, sequence of scheduling). */
    static final class EventLoop implements Scheduler {
        private final EventQueue queue = new EventQueue();
        private final VirtualClock clock;
        private long executed;

        EventLoop(VirtualClock clock) {
            this.clock = clock;
        }

        @Override
        public long nowMicros() {
            return clock.nowMicros();
        }

        @Override
        public void at(long timeMicros, Runnable action) {
            queue.add(Math.max(timeMicros, clock.nowMicros()), action);
        }

        long executed() {
            return executed;
        }

        /** Executes the next event unless it is later than the limit; then the clock stops at the limit. */
        boolean step(long limitMicros) {
            long timeMicros = queue.isEmpty() ? Long.MAX_VALUE : queue.nextMicros();
            Runnable next = timeMicros > limitMicros ? null : queue.poll();
            if (next == null) {
                clock.advanceTo(limitMicros);
                return false;
            }
            clock.advanceTo(timeMicros);
            executed++;
            next.run();
            return true;
        }
    }
}
