package org.clusterarium.app.cli.base;

import java.time.Duration;
import org.clusterarium.app.launch.Console;

/** Tells a person at a terminal every two seconds what a command is doing. Quick commands and scripts get no note. Close it before the result is printed. */
public final class ProgressNotes implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Console console;
    private final Thread printer;
    private volatile String state;
    private boolean isClosed;

    /** @param state a sentence about the work */
    public ProgressNotes(Console console, String state) {
        this.console = console;
        this.state = state;
        printer = Thread.ofPlatform().daemon().name("progress").start(this::print);
    }

    /** Sets the sentence of the next note. Any thread may call it. */
    public void tell(String now) {
        state = now;
    }

    private void print() {
        try {
            do {
                Thread.sleep(INTERVAL);
            } while (Terminal.showsProgress() && note());
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean note() {
        if (!isClosed) {
            console.note(state + " Ctrl-C cancels.");
        }
        return !isClosed;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        printer.interrupt();
    }
}
