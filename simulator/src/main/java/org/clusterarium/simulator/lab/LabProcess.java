package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.clusterarium.embeddednode.driver.BusyFiles;
import org.clusterarium.embeddednode.driver.EmbeddedNode;
import org.clusterarium.embeddednode.driver.NodeStartException;
import org.clusterarium.embeddednode.driver.NodeTap;
import org.clusterarium.embeddednode.driver.NodeTap.BusEnd;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.fault.FaultTarget;
import org.jspecify.annotations.Nullable;

/** A node of a lab and its process, which can be ended and started again from its files. */
final class LabProcess implements FaultTarget<NodeStartException> {

    private static final long LATE_EXIT_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** What the nodes of a lab share. */
    record LabContext(RecordedTimeline timeline, BusRecorder bus, LabNetwork network, LongSupplier nowMicros) {}

    private final LabHost host;
    private final Path folder;
    private final LabCore core;
    private final LabContext lab;

    /** The ports of this process. Ignore the IP address: the host's address counts. */
    private volatile NodeAddress ports;

    private volatile @Nullable NodeId id;
    private NodeAddress identifiedAt;
    private @Nullable EmbeddedNode running;

    /** Whether its data must be deleted before its next start. */
    private boolean losesData;

    /** If the node exits on its own before this time, it is started again. */
    private OptionalLong restartUntilNanos = OptionalLong.empty();

    /** Polls read it without the lock, which a start or a kill holds for long. */
    private volatile ProcessState state = ProcessState.KILLED;

    private volatile long sinceMicros;

    /**
     * A process that is not started yet.
     *
     * @param address at its host
     * @param folder with its files
     */
    LabProcess(LabHost host, NodeAddress address, Path folder, LabCore core, LabContext lab) {
        this.host = host;
        this.ports = address;
        this.identifiedAt = address;
        this.folder = folder;
        this.core = core;
        this.lab = lab;
        host.reserve(address);
    }

    @Override
    public Host host() {
        return host.describe();
    }

    @Override
    public NodeAddress address() {
        NodeAddress now = ports;
        return new NodeAddress(host.address(), now.port(), now.busPort());
    }

    /** Gives the process the ports of this address from its next start on. */
    void moveTo(NodeAddress other) {
        host.release(ports);
        host.reserve(other);
        ports = other;
    }

    @Override
    public @Nullable NodeId id() {
        return id;
    }

    /** Records the node's id. It is known once the node was first asked for it, before it sends any bus message. */
    void identified(NodeId identity) {
        id = identity;
        identifiedAt = address();
        lab.bus().listens(new InetSocketAddress(host.address(), ports.busPort()), identity);
    }

    @Override
    public synchronized ProcessState state() {
        return state;
    }

    /** The node's current description. Call it only after the node was identified. */
    LabNode describe() {
        NodeId identity = id;
        if (identity == null) {
            throw new IllegalStateException("Node " + address().hostAndPort() + " has no id yet");
        }
        return new LabNode(identity, address(), host(), state, sinceMicros);
    }

    @Override
    public synchronized void start() throws NodeStartException {
        require(state == ProcessState.KILLED, "runs already");
        if (losesData) {
            deleteData();
        }
        EmbeddedNode node = EmbeddedNode.start(
                core.next(new Tap(), address()).on(lab.network().of(host), host.disk()));
        running = node;
        host.opened(ports.port());
        host.opened(ports.busPort());
        setState(ProcessState.RUNNING);
        node.onExit().thenRun(() -> Thread.ofVirtual().start(() -> exited(node)));
    }

    @Override
    public synchronized void kill() {
        restartUntilNanos = OptionalLong.empty();
        EmbeddedNode node = running;
        require(node != null, "is dead already");
        if (node != null) {
            running = null;
            closePorts();
            node.kill();
            markKilled();
        }
    }

    /** Begins a kill without waiting for the node's thread. {@link #end} completes it. */
    synchronized void halt() {
        restartUntilNanos = OptionalLong.empty();
        if (running != null) {
            running.halt();
            setState(ProcessState.KILLED);
        }
    }

    /** Ends the process as a power cut does. Its sockets stay open and silent until {@link #end}. */
    synchronized void powerOff() {
        halt();
        if (running != null) {
            running.pause();
        }
    }

    /** Kills it, unless it is dead already. */
    synchronized void end() {
        if (running != null) {
            kill();
        }
    }

    /** Handles a node that exited on its own, e.g. by SHUTDOWN. To a watcher this looks like a kill. */
    private synchronized void exited(EmbeddedNode node) {
        if (node.equals(running)) {
            running = null;
            markKilled();
            if (restartUntilNanos.isPresent() && System.nanoTime() < restartUntilNanos.getAsLong()) {
                restart();
            }
        }
    }

    boolean hasFullDisk() {
        return host.disk().isFull();
    }

    /** Restarts the node if it exits in the next few seconds. A node that hit a full disk can still exit just after the repair. */
    synchronized void restartIfItExitsSoon() {
        restartUntilNanos = OptionalLong.of(System.nanoTime() + LATE_EXIT_NANOS);
    }

    private void restart() {
        restartUntilNanos = OptionalLong.empty();
        try {
            start();
        } catch (NodeStartException e) {
            System.getLogger(LabProcess.class.getName())
                    .log(System.Logger.Level.WARNING, "A node did not start after the repair", e);
        }
    }

    private void closePorts() {
        host.closed(ports.port());
        host.closed(ports.busPort());
    }

    private void markKilled() {
        closePorts();
        lab.network().ended(address());
        NodeId identity = id;
        if (identity != null) {
            lab.bus().died(identity);
        }
        if (state != ProcessState.KILLED) {
            setState(ProcessState.KILLED);
        }
    }

    @Override
    public synchronized void empty() throws NodeStartException {
        require(state == ProcessState.KILLED, "still runs");
        // a node without power still holds its files open
        losesData = true;
        if (running == null) {
            deleteData();
        }
    }

    private void deleteData() throws NodeStartException {
        losesData = false;
        try {
            BusyFiles.delete(folder.resolve("dump.rdb"));
            TempFolder.empty(folder.resolve("appendonlydir"));
        } catch (IOException e) {
            throw new NodeStartException("The data of " + address().hostAndPort() + " cannot be deleted: " + e, e);
        }
    }

    /** Updates the id after an address change: cluster nodes keep theirs, other servers get one derived from the new address. */
    @Override
    public synchronized void moved() {
        require(running == null, "still runs");
        NodeId identity = id;
        if (identity != null) {
            identified(identity.equals(AddressId.of(identifiedAt)) ? AddressId.of(address()) : identity);
        }
    }

    @Override
    public synchronized void pause() {
        EmbeddedNode node = running;
        require(node != null && state == ProcessState.RUNNING, "does not run");
        if (node != null) {
            node.pause();
            setState(ProcessState.PAUSED);
        }
    }

    @Override
    public synchronized void resume() {
        EmbeddedNode node = running;
        require(node != null && state == ProcessState.PAUSED, "is not paused");
        if (node != null) {
            node.resume();
            setState(ProcessState.RUNNING);
        }
    }

    private void setState(ProcessState now) {
        sinceMicros = lab.nowMicros().getAsLong();
        state = now;
        NodeId identity = id;
        if (identity != null) {
            lab.timeline().append(new TraceEvent.ProcessChanged(sinceMicros, identity, now));
        }
    }

    private void require(boolean condition, String complaint) {
        if (!condition) {
            throw new IllegalStateException("Node " + address().hostAndPort() + " " + complaint);
        }
    }

    private final class Tap implements NodeTap {
        @Override
        public void busSent(BusEnd end, BusMessage message, long unixMicros) {
            NodeId identity = id;
            if (identity != null) {
                lab.bus().sent(identity, end, message, unixMicros);
            }
        }

        @Override
        public void busReceived(BusEnd end, BusMessage message, long unixMicros) {
            NodeId identity = id;
            if (identity != null) {
                lab.bus().received(identity, end, unixMicros);
            }
        }

        @Override
        public void traced(TraceEvent event) {
            lab.timeline().append(event);
        }
    }
}
