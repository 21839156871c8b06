package org.clusterarium.simulator.virtual;

import java.util.Optional;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.simulator.workload.WriteCheck;

/** Runs an experiment on a lab whose time the caller advances. It steps at each new snapshot, so the run does not depend on how the caller slices the time. */
public final class VirtualExperiment {
    private final VirtualLab lab;
    private final ExperimentDriver driver;
    /** Kept, because later experiments must not affect it. */
    private Optional<ExperimentRun.Result> result = Optional.empty();

    private String problem = "";

    /** Starts the experiment now. */
    public VirtualExperiment(Experiment experiment, VirtualLab lab) {
        this.lab = lab;
        driver = new ExperimentDriver(
                experiment, lab, Optional.of(new VirtualTerminal(lab)), Runnable::run, this::giveUp);
        advance();
    }

    /** Runs an experiment on a lab with a manual clock, for at most {@code limitMicros} of virtual time. */
    public static VirtualExperiment play(Experiment experiment, VirtualLab lab, long limitMicros) {
        VirtualExperiment begun = new VirtualExperiment(experiment, lab);
        WriteCheck writes = new WriteCheck(lab::verifyWrites);
        for (long end = lab.nowMicros() + limitMicros; begun.isRunning() && lab.nowMicros() < end; begun.advance()) {
            long seenMicros = lab.latest().timeMicros();
            lab.tryRunUntil(watched -> watched.latest().timeMicros() > seenMicros, limitMicros);
            writes.startIfDue(lab.latest(), lab.timeline());
        }
        return begun;
    }

    private void giveUp(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        problem = String.valueOf(cause.getMessage());
    }

    public boolean isRunning() {
        return result.isEmpty() && problem.isEmpty();
    }

    /** Does what is due. Call it with each new snapshot. */
    public void advance() {
        do {
            // other events of this microsecond come first, as they will when the scenario is repeated
            lab.runFor(1);
        } while (isRunning() && driver.advance());
        if (isRunning() && driver.run().isDone()) {
            result = Optional.of(driver.result());
        }
    }

    /** Goes on with the next step, though the last one waits for something. */
    public void skip() {
        driver.skip();
        advance();
    }

    public ExperimentRun run() {
        return driver.run();
    }

    /** Returns the result; empty until the experiment is over. */
    public Optional<ExperimentRun.Result> result() {
        return result;
    }

    /** Adds to the result what has become known since the end, such as lost writes. Changes nothing once the lab has a later fault. */
    public void updateResult() {
        result = result.map(known -> driver.resultAt(lab.nowMicros()).orElse(known));
    }

    /** Returns the result as it was known at a moment; see {@link ExperimentDriver#resultAt}. */
    public Optional<ExperimentRun.Result> resultAt(long micros) {
        return driver.resultAt(micros);
    }

    /** Why a step could not be done; empty if all could. */
    public String problem() {
        return problem;
    }
}
