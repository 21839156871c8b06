package org.clusterarium.embeddednode.protocol.sentinel;

import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ServerEnvironment;

/**
 * TILT mode: after a process pause of more than two seconds or a clock jump, a Sentinel only monitors for 30 seconds and makes no decisions.
 * Otherwise all instances would seem to have timed out, and it would start a needless failover.
 */
final class Tilt {
    private final ServerEnvironment server;
    private final Timings timings;
    private final Events events;
    private long lastStepAt;
    private long since;

    Tilt(ServerEnvironment server, Timings timings, Events events) {
        this.server = server;
        this.timings = timings;
        this.events = events;
        this.lastStepAt = server.nowMillis();
    }

    /** Called at the beginning of every step, of which there is one at least every 100 ms. */
    void step() {
        long now = server.nowMillis();
        long passed = now - lastStepAt;
        lastStepAt = now;
        if (passed < 0 || passed > timings.of(Timing.TILT_TRIGGER)) {
            since = now;
            events.general(LogLevel.WARNING, "+tilt", "#tilt mode entered");
        } else if (since > 0 && now - since >= timings.of(Timing.TILT_PERIOD)) {
            since = 0;
            events.general(LogLevel.WARNING, "-tilt", "#tilt mode exited");
        }
    }

    boolean isOn() {
        return since > 0;
    }

    /** Seconds since it began, -1 when it is off. */
    long seconds() {
        return isOn() ? (server.nowMillis() - since) / 1000 : -1;
    }
}
