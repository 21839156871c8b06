package org.clusterarium.app.window;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.Messages;

/** Labs and simulations that were started from the window: each is shown when it is there, and ends when it is told to, or with the window. */
final class RunningLabs implements AutoCloseable {
    private final WindowViewModel window;
    private final Map<Deployment, Runnable> running = new LinkedHashMap<>();
    private boolean closed;

    RunningLabs(WindowViewModel window) {
        this.window = window;
    }

    /** Texts in the present language of the window. */
    Messages texts() {
        return Messages.of(RunningLabs.class, "Launch", window.language().get());
    }

    /**
     * Tells that another future is being prepared, and lets the user cancel it.
     *
     * @param from what the user looks at; once that is something else, the future is only offered
     * @return takes it when it is there, with what ends it
     */
    BiConsumer<Deployment, Runnable> prepare(Deployment from, String name) {
        return prepare(name, () -> window.moment().deployment().get().equals(Optional.of(from)));
    }

    /** The same for a new simulation, which is shown in any case. */
    BiConsumer<Deployment, Runnable> prepare(String name) {
        return prepare(name, () -> true);
    }

    private BiConsumer<Deployment, Runnable> prepare(String name, BooleanSupplier isAwaited) {
        AtomicBoolean isCancelled = new AtomicBoolean();
        Notice news = news("fork.preparing", name, "fork.cancel", () -> isCancelled.set(true));
        window.onWindowThread(() -> window.tell(news));
        return (lab, end) -> {
            if (isCancelled.get()) {
                end.run();
            } else {
                add(lab, end, () -> offer(isAwaited, lab, news));
            }
        };
    }

    private void offer(BooleanSupplier isAwaited, Deployment lab, Notice preparing) {
        if (window.notice().get().equals(Optional.of(preparing))) {
            window.dismissNotice();
        }
        if (isAwaited.getAsBoolean()) {
            window.watch(lab);
        } else {
            window.deployments().add(lab);
            window.tell(news("fork.ready", lab.name(), "fork.open", () -> window.watch(lab)));
        }
    }

    private Notice news(String key, String name, String step, Runnable run) {
        return new Notice(
                Notice.Severity.INFO, texts().get(key, name), Optional.of(new Notice.Step(texts().get(step), run)));
    }

    void show(Deployment lab, Runnable end) {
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

    void tell(String text) {
        window.onWindowThread(() -> window.tell(new Notice(Notice.Severity.WARNING, text)));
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
            Thread.ofVirtual().name("lab-ender").start(end);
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
