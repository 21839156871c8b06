package org.clusterarium.app.engine.operation.run;

import java.util.Optional;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.Reason;

/** Passes requests from any thread to the runner of an operation. A stop or a pace that arrives between two runners is kept for the next one. */
final class RunControl {
    private sealed interface State {
        /** No runner works. The next one will go ahead. */
        record Ready() implements State {}

        record Running(OperationRunner runner) implements State {}

        /** The runner has been asked to stop at its next safe point. */
        record Stopping(OperationRunner runner) implements State {}

        /** No runner works. Until {@link RunControl#release}, the next one stops at once. */
        record Stopped() implements State {}
    }

    private volatile State state = new State.Ready();
    private volatile OperationPace pace;
    private volatile ClusterLock lock = ClusterLock.NONE;
    private volatile Optional<Reason> problem = Optional.empty();

    RunControl(OperationPace pace) {
        this.pace = pace;
    }

    /** Withdraws an earlier stop, unless the lock is lost. */
    void release() {
        synchronized (this) {
            state = runner().<State>map(State.Running::new).orElseGet(State.Ready::new);
        }
        if (lock.isLost()) {
            stop();
        }
    }

    synchronized void runnerStarted(OperationRunner runner) {
        boolean mustStop = isStopWanted();
        runner.pace(pace);
        state = new State.Running(runner);
        if (mustStop) {
            stop();
        }
    }

    synchronized void runnerEnded() {
        state = isStopWanted() ? new State.Stopped() : new State.Ready();
    }

    synchronized void stop() {
        state = runner().<State>map(State.Stopping::new).orElseGet(State.Stopped::new);
        runner().ifPresent(OperationRunner::pause);
    }

    boolean isStopWanted() {
        return switch (state) {
            case State.Stopping _, State.Stopped _ -> true;
            case State.Ready _, State.Running _ -> false;
        };
    }

    Optional<OperationRunner> runner() {
        return switch (state) {
            case State.Running(OperationRunner runner) -> Optional.of(runner);
            case State.Stopping(OperationRunner runner) -> Optional.of(runner);
            case State.Ready _, State.Stopped _ -> Optional.empty();
        };
    }

    OperationPace pace() {
        return pace;
    }

    synchronized void setPace(OperationPace newPace) {
        pace = newPace;
        runner().ifPresent(runner -> runner.pace(newPace));
    }

    ClusterLock lock() {
        return lock;
    }

    /** Stops the operation if this lock is lost. */
    void guardBy(ClusterLock held) {
        lock = held;
        held.setOnLoss(why -> {
            problem = Optional.of(why);
            stop();
        });
    }

    /** Why the operation stopped or could not resume, when no step reports it. */
    Optional<Reason> problem() {
        return problem;
    }

    void setProblem(Optional<Reason> reason) {
        problem = reason;
    }
}
