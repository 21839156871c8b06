package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.NodeId;

/**
 * Pauses writes on a master (CLIENT PAUSE WRITE) until closed. The step cannot be stopped meanwhile.
 * The pause also expires on the server, so that clients continue if this program dies.
 */
final class WritePause implements AutoCloseable {
    private static final NodeCommand UNPAUSE = NodeCommand.of("CLIENT", "UNPAUSE");

    private final StepIo io;
    private final NodeId master;
    private final Duration length;
    private Duration began = Duration.ZERO;
    private boolean isOpen;

    /** Sends nothing yet. */
    WritePause(StepIo io, NodeId master, Duration length) {
        this.io = io;
        this.master = master;
        this.length = length;
    }

    /** Starts or renews the pause. Returns whether the master accepted it. A master that did not reply may still have paused. */
    boolean begin() {
        isOpen = true;
        began = io.elapsed();
        io.deferStop(true);
        return io.ask(master, NodeCommand.of("CLIENT", "PAUSE", Long.toString(length.toMillis()), "WRITE"))
                .isOk();
    }

    boolean isOpen() {
        return isOpen;
    }

    /** The time since the pause was last begun. */
    Duration elapsed() {
        return io.elapsed().minus(began);
    }

    /** The time until the pause expires on the server. */
    Duration remaining() {
        return length.minus(elapsed());
    }

    /** Whether the server may have ended an open pause by itself. */
    boolean hasRunOut() {
        return isOpen && !remaining().isPositive();
    }

    /** Sends commands to the master and then CLIENT UNPAUSE. That also ends a pause that a Sentinel has begun. */
    void unpauseAfter(List<NodeCommand> commands) {
        isOpen = false;
        io.ask(master, Stream.concat(commands.stream(), Stream.of(UNPAUSE)).toList());
        io.deferStop(false);
    }

    /** Sends CLIENT UNPAUSE if the pause is open. A master that hangs is not waited for. */
    @Override
    public void close() {
        if (isOpen) {
            isOpen = false;
            io.askWithTimeout(io.questions(master, List.of(UNPAUSE)));
            io.deferStop(false);
        }
    }
}
