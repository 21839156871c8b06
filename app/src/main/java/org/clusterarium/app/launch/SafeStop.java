package org.clusterarium.app.launch;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import sun.misc.Signal;

/** Turns Ctrl-C and SIGTERM into a request to stop. The process exits once the stop is complete, or after a timeout. A second Ctrl-C ends it at once. */
public final class SafeStop implements AutoCloseable {
    /** Chosen so that the process exits within 5 s in total. */
    static final Duration TIMEOUT = Duration.ofMillis(4_500);

    /** The exit code that shells use for a process ended by SIGINT. */
    private static final int INTERRUPTED = 130;

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Duration timeout;
    private final String timeoutMessage;
    private final Thread hook;

    /**
     * @param stop requests the stop; called at most once
     * @param timeoutMessage message shown if the stop times out: what may be half done, and how to continue
     */
    public SafeStop(Runnable stop, String timeoutMessage) {
        this(stop, timeoutMessage, TIMEOUT);
    }

    /** Catches the signals, and waits at most this long for the safe point. */
    public SafeStop(Runnable stop, String timeoutMessage, Duration timeout) {
        this.timeoutMessage = timeoutMessage;
        this.timeout = timeout;
        this.hook = new Thread(() -> stop(stop), "safe-stop");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void stop(Runnable stop) {
        // the first SIGINT started this hook; during shutdown Java ignores further ones unless a handler is set
        Signal.handle(new Signal("INT"), again -> Runtime.getRuntime().halt(INTERRUPTED));
        stop.run();
        try {
            if (!stopped.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                java.io.Console terminal = System.console();
                boolean needsLineBreak = terminal != null && terminal.isTerminal();
                System.err.println((needsLineBreak ? System.lineSeparator() : "") + "clusterarium: " + timeoutMessage);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Signals that the stop is complete, or that nothing is left to stop. */
    @Override
    public void close() {
        stopped.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // the process is already shutting down, and the hook is running
        }
    }
}
