package org.clusterarium.views.shell;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javafx.animation.AnimationTimer;

/** The JavaFX clock of {@link FrameDriver}: display pulses, and timers that fire on the window's thread. */
final class WindowClock implements FrameDriver.Clock {
    private final Executor windowThread;
    private final AnimationTimer pulses;

    WindowClock(Executor windowThread, Runnable onPulse) {
        this.windowThread = windowThread;
        pulses = new AnimationTimer() {
            @Override
            public void handle(long now) {
                onPulse.run();
            }
        };
    }

    @Override
    public long getAsLong() {
        return System.nanoTime();
    }

    @Override
    public void pulse(boolean isOn) {
        if (isOn) {
            pulses.start();
        } else {
            pulses.stop();
        }
    }

    @Override
    public void after(long nanos, Runnable task) {
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, windowThread)
                .execute(task);
    }
}
