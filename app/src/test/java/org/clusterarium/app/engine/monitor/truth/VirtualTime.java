package org.clusterarium.app.engine.monitor.truth;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.engine.VirtualClock;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program inside the events of a simulation. Each task has a thread, but only one runs at once, while the simulation waits: the oldest that can go on.
 * Computing takes no time. Whoever runs the simulation drives the program, and gets the exception that ends a task.
 */
final class VirtualTime implements Time, AutoCloseable {
    /** A task that computes for longer waits for something that only another task could do. */
    private static final Duration STUCK = Duration.ofSeconds(60);

    private final Simulation simulation;
    private final NodeRandom random;
    private final List<Turns> tasks = new ArrayList<>();
    private final Deque<Runnable> arrivals = new ArrayDeque<>();
    private final Deque<Runnable> alarms = new ArrayDeque<>();
    private final Semaphore yielded = new Semaphore(0);
    private @Nullable Turns running;
    private boolean isDispatching;
    private long wakeMicros = Long.MIN_VALUE;
    private boolean areAlarmsFirst;
    private boolean isClosed;

    /** @param seed decides the races at the end of each sleep */
    VirtualTime(Simulation simulation, long seed) {
        this.simulation = simulation;
        this.random = new NodeRandom(seed);
    }

    /**
     * Suspends the whole program as SIGSTOP does, while its clocks and the world go on. Afterwards its overdue timers race with the replies that have waited,
     * and either can win.
     */
    void sleep(long micros) {
        wakeMicros = Math.max(wakeMicros, nowMicros() + micros);
        areAlarmsFirst = random.nextInt(2) == 0;
        simulation.after(micros, this::dispatch);
    }

    /** @param micros 0 for something that has arrived from outside the program */
    void after(long micros, Runnable task) {
        simulation.after(micros, () -> {
            if (!isClosed) {
                (micros == 0 ? arrivals : alarms).add(task);
                dispatch();
            }
        });
    }

    @Override
    public void after(Duration pause, Runnable task) {
        // rounded up, so that no wait ends before its time
        after(Math.max(1, Math.ceilDiv(pause.toNanos(), 1_000)), task);
    }

    @Override
    public long nowMicros() {
        return simulation.nowMicros();
    }

    @Override
    public long nanoTime() {
        return TimeUnit.MICROSECONDS.toNanos(nowMicros() - VirtualClock.START_MICROS);
    }

    @Override
    public Task start(String name, Runnable blockingWork) {
        if (isClosed) {
            return Task.NONE;
        }
        Turns task = new Turns(name, blockingWork);
        tasks.add(task);
        if (!isDispatching) {
            simulation.after(0, this::dispatch);
        }
        return task;
    }

    @Override
    public <T> T await(CompletionStage<T> reply) {
        CompletableFuture<T> result = reply.toCompletableFuture();
        caller().waitUntil(result::isDone);
        return result.join();
    }

    @Override
    public <T> T next(BlockingQueue<T> inbox) throws InterruptedException {
        caller().waitUnlessInterrupted(() -> !inbox.isEmpty());
        return inbox.remove();
    }

    @Override
    public <T> Optional<T> poll(BlockingQueue<T> inbox, Duration limit) throws InterruptedException {
        CompletableFuture<Boolean> over = within(limit, new CompletableFuture<>(), true);
        caller().waitUnlessInterrupted(() -> over.isDone() || !inbox.isEmpty());
        return Optional.ofNullable(inbox.poll());
    }

    /** Ends the program at once, as SIGKILL does, so that its threads end. */
    @Override
    public void close() {
        isClosed = true;
        List.copyOf(tasks).stream().filter(task -> task.hasBegun).forEach(Turns::takeTurn);
        tasks.clear();
    }

    private Turns caller() {
        Turns task = running;
        if (task == null) {
            throw new IllegalStateException("Only a task may block, not a timer or the receiver of a reply");
        }
        return task;
    }

    /** Runs the program until all of it waits. */
    private void dispatch() {
        if (isDispatching || isClosed || nowMicros() < wakeMicros) {
            return;
        }
        isDispatching = true;
        try {
            boolean hasRun = true;
            while (hasRun) {
                hasRun = areAlarmsFirst
                        ? runFirst(alarms) || resumeOldest() || runFirst(arrivals)
                        : runFirst(arrivals) || runFirst(alarms) || resumeOldest();
            }
        } finally {
            isDispatching = false;
        }
    }

    private static boolean runFirst(Deque<Runnable> due) {
        if (due.isEmpty()) {
            return false;
        }
        due.remove().run();
        return true;
    }

    private boolean resumeOldest() {
        for (int i = 0; i < tasks.size(); i++) {
            Turns task = tasks.get(i);
            if (task.canGoOn.getAsBoolean()) {
                task.takeTurn();
                return true;
            }
        }
        return false;
    }

    /** Unwinds a task of a program that has ended. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** A task. The semaphores pass the turn, and with it the right to touch any state. */
    private final class Turns implements Task {
        private final Thread thread;
        private final Semaphore turn = new Semaphore(0);
        private BooleanSupplier canGoOn = () -> true;
        private boolean hasBegun;
        private boolean isInterrupted;
        private @Nullable Throwable failure;

        Turns(String name, Runnable work) {
            thread = Thread.ofVirtual().name(name).unstarted(() -> run(work));
        }

        private void run(Runnable work) {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                failure = isClosed ? null : e;
            } finally {
                tasks.remove(this);
                yielded.release();
            }
        }

        void takeTurn() {
            running = this;
            if (hasBegun) {
                turn.release();
            } else {
                hasBegun = true;
                thread.start();
            }
            awaitYield();
            running = null;
            if (failure != null) {
                throw new AssertionError("The task " + thread.getName() + " has failed", failure);
            }
        }

        private void awaitYield() {
            try {
                if (!yielded.tryAcquire(STUCK.toSeconds(), TimeUnit.SECONDS)) {
                    AssertionError stuck = new AssertionError("The task " + thread.getName() + " blocks outside Time");
                    stuck.setStackTrace(thread.getStackTrace());
                    tasks.remove(this);
                    throw stuck;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("The simulation was interrupted", e);
            }
        }

        void waitUntil(BooleanSupplier condition) {
            if (!isClosed && !condition.getAsBoolean()) {
                canGoOn = condition;
                yielded.release();
                turn.acquireUninterruptibly();
            }
            if (isClosed) {
                throw new Killed();
            }
        }

        void waitUnlessInterrupted(BooleanSupplier condition) throws InterruptedException {
            isInterrupted |= Thread.interrupted();
            waitUntil(() -> isInterrupted || condition.getAsBoolean());
            if (isInterrupted) {
                isInterrupted = false;
                throw new InterruptedException();
            }
        }

        @Override
        public boolean isRunning() {
            return tasks.contains(this);
        }

        @Override
        public void interrupt() {
            isInterrupted = true;
        }

        @Override
        public void awaitEnd(Duration limit) {
            CompletableFuture<Boolean> over = within(limit, new CompletableFuture<>(), true);
            try {
                caller().waitUnlessInterrupted(() -> over.isDone() || !isRunning());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
