package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.LinkedHashSet;
import java.util.Set;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ServerEnvironment;

/** The state and services shared by all components of a Sentinel. */
final class SentinelContext {
    final ServerEnvironment server;
    final SentinelState state;
    final Events events;
    final SavedConfiguration configuration;
    final SentinelLinks connections;
    final Tilt tilt;
    final DiscoveryReports discoveries;
    private final Set<MonitoredMaster> toDecide = new LinkedHashSet<>();

    SentinelContext(
            ServerEnvironment server,
            SentinelState state,
            Events events,
            SavedConfiguration configuration,
            SentinelLinks connections) {
        this.server = server;
        this.state = state;
        this.events = events;
        this.configuration = configuration;
        this.connections = connections;
        this.discoveries = new DiscoveryReports(server, state);
        this.tilt = new Tilt(server, state.timings, events);
    }

    long now() {
        return server.nowMillis();
    }

    /** The current value of a timing setting, in milliseconds. */
    long millis(Timing timing) {
        return state.timings.of(timing);
    }

    /** Schedules a master for evaluation before this step ends, because new information may start or advance its failover. */
    void decideSoon(MonitoredMaster master) {
        toDecide.add(master);
    }

    /** Removes and returns the masters scheduled by {@link #decideSoon} that are still monitored. */
    Set<MonitoredMaster> takeToDecide() {
        Set<MonitoredMaster> taken = new LinkedHashSet<>(toDecide);
        toDecide.clear();
        taken.retainAll(state.masters.values());
        return taken;
    }

    /** Adopts an epoch if it is greater than the current one. */
    void sawEpoch(long epoch) {
        if (epoch > state.currentEpoch) {
            state.currentEpoch = epoch;
            configuration.changed();
            events.general(LogLevel.WARNING, "+new-epoch", Long.toString(epoch));
        }
    }
}
