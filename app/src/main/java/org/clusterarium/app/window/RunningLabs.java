package org.clusterarium.app.window;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.Messages;

/** The labs and simulations that were started from the window. Each is shown when it is ready, and ends on request or with the window. */
final class RunningLabs implements AutoCloseable {
    private static final int PERCENT_STEP = 5;

    private final WindowViewModel window;
    private final Map<Deployment, Runnable> running = new LinkedHashMap<>();
    private final List<Thread> ending = new ArrayList<>();
    private final DistinctNames names = new DistinctNames();
    /** Counts the labs that were shown without a notice, such as those of lessons. */
    private final AtomicInteger quickStarts = new AtomicInteger();

    private boolean closed;

    RunningLabs(WindowViewModel window) {
        this.window = window;
    }

    DistinctNames names() {
        return names;
    }

    /** Texts in the present language of the window. */
    Messages texts() {
        return Messages.of(
                RunningLabs.class, "Launch", window.appearance().language().get());
    }

    /**
     * Shows a notice that a fork is being prepared, and lets the user cancel it.
     *
     * @param from the deployment being shown; if the user has switched away, the fork is only offered
     * @return receives the fork when it is ready, with the action that ends it
     */
    StartListener prepare(Deployment from, String name) {
        return new Preparation(name, () -> window.moment().deployment().get().equals(Optional.of(from)));
    }

    /** Shows a notice that a new lab or simulation is being prepared, and lets the user cancel it. If a quicker one overtakes it, it is only offered. */
    StartListener prepare(String name) {
        int before = quickStarts.get();
        return new Preparation(name, () -> quickStarts.get() == before);
    }

    /** Receives the progress and the result of a simulation that is being prepared. */
    interface StartListener {
        /**
         * Receives the ready simulation.
         *
         * @param end the action that ends it
         */
        void accept(Deployment lab, Runnable end);

        /**
         * Receives how much of the history before the fork has been replayed, from 0 to 100.
         *
         * @throws CancellationException if the user has cancelled
         */
        default void reached(int percent) {}
    }

    private final class Preparation implements StartListener {
        private final String name;
        private final BooleanSupplier isAwaited;
        private final Notice.Step cancel;
        private volatile boolean isCancelled;
        private int shownPercent;

        Preparation(String name, BooleanSupplier isAwaited) {
            this.name = name;
            this.isAwaited = isAwaited;
            cancel = new Notice.Step(texts().get("fork.cancel"), () -> isCancelled = true);
            Notice first = notice("fork.preparing", 0);
            window.onWindowThread(() -> window.showNotice(first));
        }

        private Notice notice(String key, int percent) {
            return new Notice(Notice.Severity.INFO, texts().get(key, name, percent), Optional.of(cancel));
        }

        /** Whether the progress notice is still shown. The user may have closed it, or a newer one may have replaced it. */
        private boolean isShown() {
            return window.notice().get().flatMap(Notice::step).equals(Optional.of(cancel));
        }

        @Override
        public void reached(int percent) {
            if (isCancelled) {
                throw new CancellationException();
            }
            if (percent >= shownPercent + PERCENT_STEP) {
                shownPercent = percent;
                window.onWindowThread(() -> {
                    if (isShown()) {
                        window.showNotice(notice("fork.progress", percent));
                    }
                });
            }
        }

        @Override
        public void accept(Deployment lab, Runnable end) {
            if (isCancelled) {
                end.run();
            } else {
                add(lab, end, () -> offer(lab));
            }
        }

        private void offer(Deployment lab) {
            if (isShown()) {
                window.dismissNotice();
            }
            if (isAwaited.getAsBoolean()) {
                window.watch(lab);
            } else {
                window.deployments().add(lab);
                Notice.Step open = new Notice.Step(texts().get("fork.open"), () -> window.watch(lab));
                window.showNotice(
                        new Notice(Notice.Severity.INFO, texts().get("fork.ready", lab.name()), Optional.of(open)));
            }
        }
    }

    void show(Deployment lab, Runnable end) {
        quickStarts.incrementAndGet();
        add(lab, end, () -> window.watch(lab));
    }

    private void add(Deployment lab, Runnable end, Runnable show) {
        boolean isTooLate;
        synchronized (this) {
            isTooLate = closed;
            if (!closed) {
                running.put(lab, end);
            }
        }
        if (isTooLate) {
            end.run();
        } else {
            window.onWindowThread(show);
        }
    }

    void warn(String text) {
        window.onWindowThread(() -> window.showNotice(new Notice(Notice.Severity.WARNING, text)));
    }

    synchronized boolean canEnd(Deployment deployment) {
        return running.containsKey(deployment);
    }

    void end(Deployment deployment) {
        Runnable end;
        synchronized (this) {
            end = running.remove(deployment);
        }
        if (end != null) {
            window.onWindowThread(() -> window.remove(deployment));
            synchronized (this) {
                ending.removeIf(thread -> !thread.isAlive());
                ending.add(Thread.ofVirtual().name("lab-ender").start(end));
            }
        }
    }

    /** Returns when the labs that were told to end have given up their ports. Not on the window's thread. */
    void awaitEnded() throws InterruptedException {
        List<Thread> threads;
        synchronized (this) {
            threads = List.copyOf(ending);
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Override
    public void close() {
        Map<Deployment, Runnable> left;
        synchronized (this) {
            closed = true;
            left = new LinkedHashMap<>(running);
            running.clear();
        }
        left.values().forEach(Runnable::run);
    }
}
