package org.clusterarium.app.engine.operation.step;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The virtual thread of one step. It runs only while the runner waits for it, and hands control back whenever it waits itself. So steps need no locks, the
 * journal has one writer, and a simulation repeats exactly.
 */
final class StepThread {
    private final Semaphore stepsTurn = new Semaphore(0);
    private final Semaphore runnersTurn = new Semaphore(0);
    private final Executor inbox;
    /** What the step waits for; null while it runs, and after it has ended. */
    private @Nullable CompletionStage<?> awaited;

    /** @param inbox runs a task on the thread of the runner */
    StepThread(Executor inbox) {
        this.inbox = inbox;
    }

    /** Called by the runner. Returns when the step waits for the first time, or has ended. */
    void start(Runnable step) {
        Thread.ofVirtual().name("step").start(() -> {
            stepsTurn.acquireUninterruptibly();
            try {
                step.run();
            } finally {
                runnersTurn.release();
            }
        });
        resume();
    }

    /** Called by the step. Lets the runner work until the stage has completed or failed. */
    void yieldUntil(CompletionStage<?> stage) {
        awaited = stage;
        runnersTurn.release();
        stepsTurn.acquireUninterruptibly();
    }

    private void resume() {
        awaited = null;
        stepsTurn.release();
        runnersTurn.acquireUninterruptibly();
        CompletionStage<?> next = awaited;
        if (next == null) {
            // the step has ended. Wake the runner with an empty task, so that it sees this
            inbox.execute(() -> {});
        } else {
            next.whenComplete((result, failure) -> inbox.execute(this::resume));
        }
    }
}
