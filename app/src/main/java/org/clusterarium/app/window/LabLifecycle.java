package org.clusterarium.app.window;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.views.shell.Page;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.Messages;
import org.jspecify.annotations.Nullable;

/** Manages the window's lab: starts it in the background behind a loading page, shows it when it is ready, and closes it with the window. */
final class LabLifecycle implements AutoCloseable {
    private final WindowViewModel window;
    private final RunningLabs running;
    private final LabStarter starter;

    /** The thread that starts the lab, or closes a cancelled one; null while neither happens. */
    private @Nullable Thread starting;

    private @Nullable LabSession lab;
    private boolean isShown;
    private boolean closed;

    /** Starts a lab. May take long; ends early when its thread is interrupted. */
    interface LabStarter {
        /** @throws LabStartException with the reason, also when it was interrupted; nothing is left behind then */
        LabSession start() throws LabStartException;
    }

    /** @param running shows the lab, and lets the user end it */
    LabLifecycle(WindowViewModel window, RunningLabs running, LabStarter starter) {
        this.window = window;
        this.running = running;
        this.starter = starter;
    }

    /** Begins to start the lab, or shows it again. Never blocks. */
    synchronized void start() {
        LabSession there = lab;
        if (there != null && isShown) {
            window.onWindowThread(() -> window.watch(there.cluster()));
        }
        if (closed || starting != null || there != null) {
            return;
        }
        starting = Thread.ofVirtual().name("lab-starter").start(this::run);
    }

    /** The lab, once it runs. */
    synchronized Optional<LabSession> lab() {
        return Optional.ofNullable(lab);
    }

    /** Cancels a start in progress, or closes the lab. Returns when the lab is completely gone. */
    @Override
    public void close() {
        Thread thread;
        synchronized (this) {
            closed = true;
            thread = starting;
        }
        if (thread != null) {
            thread.interrupt();
            joinUninterruptibly(thread);
        }
        end();
    }

    /** Closes the lab; {@link #start} then starts a new one. */
    private void end() {
        Optional<LabSession> ended;
        synchronized (this) {
            ended = lab();
            lab = null;
            isShown = false;
        }
        ended.ifPresent(LabSession::close);
    }

    private void run() {
        Messages texts = texts();
        show(new Page.Loading(texts.get("loading.title"), "", -1, this::cancel));
        try {
            started(starter.start());
        } catch (LabStartException e) {
            boolean cancelled = Thread.interrupted();
            failed(cancelled ? cancelled(texts) : failure(texts, e));
        } catch (RuntimeException e) {
            failed(failure(texts, e));
        }
    }

    private Page cancelled(Messages texts) {
        return new Page.Failure(
                texts.get("cancelled.what"),
                texts.get("cancelled.why"),
                texts.get("cancelled.remedy"),
                "",
                this::start);
    }

    private Page failure(Messages texts, Exception cause) {
        return new Page.Failure(
                texts.get("failure.what"),
                String.valueOf(cause.getMessage()),
                texts.get("failure.remedy"),
                details(cause),
                this::start);
    }

    private void started(LabSession session) {
        synchronized (this) {
            lab = session;
            starting = null;
            if (closed) {
                return;
            }
        }
        // keep the loading page until the first snapshot: it is more useful than a window without nodes
        session.cluster().onFirstSnapshot(() -> window.onWindowThread(() -> show(session)));
    }

    private void show(LabSession session) {
        synchronized (this) {
            if (lab != session) {
                return;
            }
            isShown = true;
        }

        running.show(session.cluster(), this::end);
    }

    private void failed(Page page) {
        synchronized (this) {
            starting = null;
        }
        show(page);
    }

    private synchronized void cancel() {
        LabSession unseen = lab;
        if (starting != null) {
            starting.interrupt();
        } else if (unseen != null && !isShown) {
            lab = null;
            starting = Thread.ofVirtual().name("lab-ender").start(() -> {
                unseen.close();
                failed(cancelled(texts()));
            });
        }
    }

    private Messages texts() {
        return Messages.of(
                LabLifecycle.class, "Launch", window.appearance().language().get());
    }

    private void show(Page page) {
        window.onWindowThread(() -> window.show(page));
    }

    private static String details(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    private static void joinUninterruptibly(Thread thread) {
        boolean wasInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
