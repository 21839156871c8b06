package org.clusterarium.simulator.labtest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.OperatorConnection;
import org.jspecify.annotations.Nullable;

/** A server or a Sentinel of the test. It announces the address of its {@link Relay}, and listens behind it. Safe from any thread. */
final class Server {
    /** The state of the server as its peers experience it. */
    enum State {
        RUNNING,
        SUSPENDED,
        /** The server is dead, and its host resets connections. */
        DEAD,
        /** The server's host is off, and answers nothing. */
        WITHOUT_POWER
    }

    private final String host;
    private final NodeAddress announced;
    private final NodeAddress hidden;
    private final Path folder;
    private final ServerProcess.Launcher launcher;
    /** The control connection. It has its own lock, because a request to a suspended server blocks. */
    private final ControlConnection control = new ControlConnection();

    private volatile State state = State.DEAD;
    private volatile @Nullable ServerProcess process;
    private volatile @Nullable String nodeId;
    private boolean isClosed;

    /**
     * @param announced its address and the name of its host
     * @param hidden where it listens
     */
    Server(Candidate announced, NodeAddress hidden, Path folder, ServerProcess.Launcher launcher) {
        this.host = announced.host();
        this.announced = announced.address();
        this.hidden = hidden;
        this.folder = folder;
        this.launcher = launcher;
    }

    /** {@code host:port}, as the application knows it. */
    String name() {
        return announced.hostAndPort();
    }

    /** The name of its host. */
    String host() {
        return host;
    }

    /** Returns the server's id in the cluster; null before {@link #identified}, and with Sentinels. */
    @Nullable
    String nodeId() {
        return nodeId;
    }

    void identified(String id) {
        nodeId = id;
    }

    NodeAddress announced() {
        return announced;
    }

    NodeAddress hidden() {
        return hidden;
    }

    Path folder() {
        return folder;
    }

    State state() {
        return state;
    }

    /** Whether it runs. Waits for a {@link #start} that is under way, because a new replica can call its master before that returns. */
    synchronized boolean isRunning() {
        return state == State.RUNNING;
    }

    /** Returns a test for whether the current process is still running at a later time. */
    BooleanSupplier sameProcessCheck() {
        ServerProcess now = process;
        return () -> now != null && now.equals(process);
    }

    synchronized void start() {
        if (isClosed) {
            throw new LabTestException("The test was stopped.");
        }
        state = State.DEAD;
        try {
            process = launcher.launch();
            state = State.RUNNING;
        } catch (Exception e) {
            throw new LabTestException("The server " + name() + " did not start: " + e.getMessage(), e);
        }
    }

    /**
     * Kills the process.
     *
     * @param after its state afterwards: {@code DEAD} or {@code WITHOUT_POWER}
     */
    synchronized void kill(State after) {
        state = after;
        ServerProcess ending = process;
        process = null;
        if (ending != null) {
            ending.kill();
        }
    }

    synchronized void suspend(boolean isSuspended) {
        if (process != null) {
            process.suspend(isSuspended);
            state = isSuspended ? State.SUSPENDED : State.RUNNING;
        }
    }

    /** Kills it for good. */
    synchronized void close() {
        isClosed = true;
        kill(State.DEAD);
    }

    /** Sends a command directly, bypassing the relay. Returns {@link NodeReply.Unreachable#CLOSED} if the server does not reply. */
    NodeReply ask(String... command) {
        return ask(NodeCommand.of((Object[]) command));
    }

    private NodeReply ask(NodeCommand command) {
        NodeReply reply = control.ask(command);
        // retry once on a new connection: a restart or a Sentinel may have closed the old one
        return reply.answered() ? reply : control.ask(command);
    }

    /**
     * Sends a command that must succeed.
     *
     * @throws LabTestException if the server replies with an error, or not at all
     */
    NodeReply require(String... command) {
        return require(NodeCommand.of((Object[]) command));
    }

    NodeReply require(NodeCommand command) {
        NodeReply reply = ask(command);
        if (!reply.isOk()) {
            throw new LabTestException(
                    "The server " + name() + " answered " + command.name() + " with: " + reply.complaint());
        }
        return reply;
    }

    private final class ControlConnection {
        private @Nullable OperatorConnection open;

        synchronized NodeReply ask(NodeCommand command) {
            try {
                OperatorConnection connection = open == null ? new OperatorConnection(hidden) : open;
                open = connection;
                return connection.call(command);
            } catch (IOException e) {
                Relay.closeQuietly(open);
                open = null;
                return NodeReply.Unreachable.CLOSED;
            }
        }
    }
}
