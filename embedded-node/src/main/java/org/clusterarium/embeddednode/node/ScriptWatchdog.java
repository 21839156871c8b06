package org.clusterarium.embeddednode.node;

import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ScriptException;
import org.clusterarium.embeddednode.core.ScriptHost;
import org.clusterarium.embeddednode.core.ScriptServer;

/** Watchdog for Lua code: aborts it when the process shuts down or when it exceeds the step limit of a simulation. */
abstract class ScriptWatchdog implements ScriptServer.Supervisor {
    private static final long NANOS_PER_MILLI = 1_000_000;

    final Kernel kernel;
    final ScriptHost host;
    private final long beganNanos;
    private long steps;

    ScriptWatchdog(Kernel kernel, ScriptHost host) {
        this.kernel = kernel;
        this.host = host;
        this.beganNanos = kernel.host().nanoTime();
    }

    /**
     * Called periodically with the time that the code has been running.
     *
     * @throws ScriptException to abort the code
     */
    abstract void running(long millis);

    long elapsedMillis() {
        return (kernel.host().nanoTime() - beganNanos) / NANOS_PER_MILLI;
    }

    @Override
    public void check() {
        steps += STEPS;
        if (host.isEnding()) {
            throw new ScriptException("ERR The server is shutting down.");
        } else if (steps > host.maxSteps()) {
            throw new ScriptException(
                    "ERR Script ran for more than " + host.maxSteps() + " steps in a simulation and was ended.");
        }
        running(elapsedMillis());
    }

    @Override
    public void log(LogLevel level, String text) {
        if (level.isWanted(kernel.config())) {
            kernel.log(level, text);
        }
    }
}
