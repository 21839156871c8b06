package org.clusterarium.app.engine.operation.step;

import java.util.Optional;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.plan.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A {@link Step} as the runner sees it, from its start to its end. All methods belong to the thread of the runner. */
public final class RunningStep {
    private final StepIo io;
    private volatile boolean isFinished;
    private boolean isStopped;
    private @Nullable Reason failure;

    private RunningStep(StepIo io) {
        this.io = io;
    }

    /** Starts a step, and returns when it waits for the first time. */
    public static RunningStep start(StepContext context, Step step) {
        StepThread thread = new StepThread(context.inbox());
        RunningStep running = new RunningStep(new StepIo(context, thread));
        thread.start(() -> running.run(step));
        return running;
    }

    private void run(Step step) {
        try {
            step.run(io);
        } catch (StepIo.Stopped stopped) {
            isStopped = true;
        } catch (IllegalStateException | MalformedReplyException refused) {
            failure = Reason.of(refused);
        } catch (RuntimeException | Error bug) {
            LoggerFactory.getLogger(RunningStep.class).error("A step has failed", bug);
            failure = Reason.of(bug);
        } finally {
            isFinished = true;
        }
    }

    /** Lets a step that has many commands under way send the next ones. The runner calls it after each batch of replies. */
    public void send() {
        io.pump();
    }

    /** Asks the step to end at its next safe point. */
    public void stop() {
        io.requestStop();
    }

    /** Tells a step that waits for the user that the user wants to continue. */
    public void proceed() {
        io.proceed();
    }

    public StepProgress progress() {
        return io.progress();
    }

    /** What keeps the step waiting for longer than usual; empty while nothing does. */
    public Optional<Reason> awaited() {
        return isFinished ? Optional.empty() : io.awaited();
    }

    /** Whether it is complete, has stopped or has failed. */
    public boolean isFinished() {
        return isFinished;
    }

    public boolean isComplete() {
        return isFinished && !isStopped && failure == null;
    }

    /** Why it has failed; empty if it has not. */
    public Optional<Reason> failure() {
        return Optional.ofNullable(failure);
    }
}
