package org.clusterarium.app.launch;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import sun.misc.Signal;

/** Ctrl-C and SIGTERM ask for a stop. The process ends when it has been made, or after some seconds without it. A second Ctrl-C ends it at once. */
public final class SafeStop implements AutoCloseable {
    /** With what a process takes to end besides, less than 5 s. */
    static final Duration TIMEOUT = Duration.ofMillis(4_500);

    /** As shells have it for a process that a SIGINT has ended. */
    private static final int INTERRUPTED = 130;

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Duration timeout;
    private final String wayOn;
    private final Thread hook;

    /**
     * @param stop asks for the stop; called at most once
     * @param wayOn what a person reads if the stop is not made in time: what may be half done, and how to go on
     */
    public SafeStop(Runnable stop, String wayOn) {
        this(stop, wayOn, TIMEOUT);
    }

    /** Catches the signals, and waits at most this long for the safe point. */
    public SafeStop(Runnable stop, String wayOn, Duration timeout) {
        this.wayOn = wayOn;
        this.timeout = timeout;
        this.hook = new Thread(() -> stop(stop), "safe-stop");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void stop(Runnable stop) {
        // the first one has brought us here; while a process ends, Java hears no further ones by itself
        Signal.handle(new Signal("INT"), again -> Runtime.getRuntime().halt(INTERRUPTED));
        stop.run();
        try {
            if (!stopped.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                java.io.Console terminal = System.console();
                boolean isInLine = terminal != null && terminal.isTerminal();
                System.err.println((isInLine ? System.lineSeparator() : "") + "clusterarium: " + wayOn);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The stop has been made, or nothing is left to stop. */
    @Override
    public void close() {
        stopped.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // the process is on its way out, which is what the hook is for
        }
    }
}
