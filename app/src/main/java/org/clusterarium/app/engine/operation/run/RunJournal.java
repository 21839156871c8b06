package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.util.List;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Reason;

/** The open journal of an operation, and the state to which its events add up. While a runner works, it writes to the file itself. */
final class RunJournal {
    private final JournalFile file;
    private volatile OperationState state;

    RunJournal(JournalFile file, OperationState state) {
        this.file = file;
        this.state = state;
    }

    JournalFile file() {
        return file;
    }

    OperationState state() {
        return state;
    }

    /** Takes over the state in which a runner has left the operation. */
    void catchUpWith(OperationRunner runner) {
        state = runner.state();
    }

    void append(OperationEvent event) throws IOException {
        file.append(event, System.currentTimeMillis());
        state = state.after(event);
    }

    /** The event is written to disk with the next one. */
    void appendLater(OperationEvent event) {
        file.appendLater(event, System.currentTimeMillis());
        state = state.after(event);
    }

    /** The mark is written to disk with the next event. */
    void markUnverified(int step, Reason why) {
        appendLater(new OperationEvent.Verified(step, new Verification(Verification.Outcome.UNVERIFIED, why)));
    }

    /** Records the steps that an earlier process was running as interrupted. */
    void markInterrupted() throws IOException {
        List<OperationStep> begun = state.steps(StepStatus.BEGUN);
        // interrupted moves cannot be verified: the names and counts of their keys were lost with the process
        begun.stream()
                .filter(step -> step.move().isPresent())
                .forEach(step -> markUnverified(step.number(), Reason.of(CheckResult.CHECK_INTERRUPTED)));
        if (!begun.isEmpty()) {
            append(new OperationEvent.Interrupted());
        }
    }
}
