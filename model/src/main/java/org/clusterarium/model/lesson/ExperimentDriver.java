package org.clusterarium.model.lesson;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Terminal;

/** Runs an experiment on a lab, step by step. Not thread-safe. */
public final class ExperimentDriver {
    private final Deployment lab;
    private final Optional<Terminal> terminal;
    private final Consumer<Runnable> thread;
    private final Consumer<Throwable> failed;
    private final ExperimentRun run;
    private List<Object> lastProgress;
    private Optional<MigrationWaves> migration = Optional.empty();

    /**
     * @param terminal for commands that are typed
     * @param thread runs a task on the thread that calls {@link #advance}
     * @param failed called on that thread if a step fails
     */
    public ExperimentDriver(
            Experiment experiment,
            Deployment lab,
            Optional<Terminal> terminal,
            Consumer<Runnable> thread,
            Consumer<Throwable> failed) {
        this.lab = lab;
        this.terminal = terminal;
        this.thread = thread;
        this.failed = failed;
        run = new ExperimentRun(experiment, () -> nodes(lab), lab.timeline(), lab.nowMicros());
        lastProgress = List.of(run.done(), run.waitsFor(), run.isDone());
    }

    /** Returns the lab's current snapshot. */
    public static DeploymentSnapshot latest(Deployment lab) {
        return lab.timeline().snapshotAt(lab.nowMicros());
    }

    /** The nodes of a lab, members of its cluster or not. */
    public static List<LabNode> nodes(Deployment lab) {
        return lab.lab().map(Lab::nodes).orElse(List.of());
    }

    public ExperimentRun run() {
        return run;
    }

    /** Whether this is the lab of the experiment. */
    public boolean runsOn(Deployment deployment) {
        return lab.equals(deployment);
    }

    /** Skips the current wait and continues with the next step. */
    public void skip() {
        run.skip(lab.nowMicros());
    }

    /** Returns the experiment's result so far. Writes that a later fault loses do not count. */
    public ExperimentRun.Result result() {
        long now = lab.nowMicros();
        long until = lab.timeline().events(Math.min(now, run.endMicros().orElse(now)) + 1, now + 1).stream()
                .filter(TraceEvent.FaultInjected.class::isInstance)
                .mapToLong(TraceEvent::timeMicros)
                .findFirst()
                .orElse(now);
        return run.result(lab.timeline().snapshotAt(until), until);
    }

    /** Returns the result if the experiment had ended by that time, and the user had injected no fault and sent no key command since. */
    public Optional<ExperimentRun.Result> resultAt(long micros) {
        long end = run.endMicros().orElse(Long.MAX_VALUE);
        boolean isCurrent = end <= micros
                && lab.timeline().events(end + 1, micros + 1).stream()
                        .noneMatch(event ->
                                event instanceof TraceEvent.FaultInjected || event instanceof TraceEvent.KeyCommand);
        return isCurrent ? Optional.of(run.result(lab.timeline().snapshotAt(micros), micros)) : Optional.empty();
    }

    /** Runs the step that is due; returns whether the experiment has progressed since the last call. */
    public boolean advance() {
        List<Object> before = lastProgress;
        due().ifPresent(this::carryOut);
        migration.ifPresent(this::goOn);
        lastProgress = List.of(run.done(), run.waitsFor(), run.isDone());
        return !lastProgress.equals(before);
    }

    /** Returns the next step to run, each only once; empty while the experiment waits. */
    Optional<Experiment.Step> due() {
        try {
            return run.advance(latest(lab), lab.timeline(), lab.nowMicros());
        } catch (IllegalArgumentException noSuchNode) {
            failed.accept(noSuchNode);
            return Optional.empty();
        }
    }

    void carryOut(Experiment.Step due) {
        if (due instanceof Experiment.Do step) {
            lab.lab().ifPresent(port -> reportFailure(port.inject(step.fault())));
        } else if (due instanceof Experiment.Start step) {
            lab.lab()
                    .ifPresent(port -> reportFailure((step.isSentinel()
                                    ? port.startSentinel(step.host())
                                    : port.startNode(step.host()))
                            .thenAccept(address -> thread.accept(() -> run.started(address, lab.nowMicros())))));
        } else if (due instanceof Experiment.Type step) {
            type(step.line());
        } else if (due instanceof Experiment.Remove step) {
            NodeAddress node = NodeReferences.places(nodes(lab), latest(lab)).values().stream()
                    .map(NodeReferences.Place::address)
                    .filter(address -> address.hostAndPort().equals(step.node()))
                    .findFirst()
                    .orElseThrow();
            lab.lab()
                    .ifPresent(port -> reportFailure(port.removeNode(node)
                            .thenAccept(done -> thread.accept(() -> run.finished(lab.nowMicros())))));
        } else if (due instanceof Experiment.Migrate step) {
            try {
                migration = Optional.of(new MigrationWaves(step, lab, thread));
            } catch (IllegalArgumentException impossible) {
                failed.accept(impossible);
            }
        }
    }

    private void goOn(MigrationWaves moving) {
        if (!moving.advance()) {
            migration = Optional.empty();
            moving.failure().ifPresentOrElse(failed, () -> run.finished(lab.nowMicros()));
        }
    }

    private void reportFailure(CompletionStage<?> work) {
        work.whenComplete((done, failure) -> {
            if (failure != null) {
                thread.accept(() -> failed.accept(failure));
            }
        });
    }

    private void type(String line) {
        if (terminal.isEmpty()) {
            failed.accept(new IllegalArgumentException("Commands can be typed in labs of this application only"));
            return;
        }
        LabActions.of(lab).ifPresent(actions -> actions.typed(line));
        terminal.get()
                .type(line)
                .whenComplete((output, failure) -> thread.accept(() -> {
                    if (failure == null) {
                        run.printed(line, output, lab.nowMicros());
                    } else {
                        failed.accept(failure);
                    }
                }));
    }
}
