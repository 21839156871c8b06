package org.clusterarium.embeddednode.protocol.sentinel;

import java.nio.charset.StandardCharsets;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ServerEnvironment;

/** Emits Sentinel events: logs each one and publishes it on the channel of its name. Warnings about an instance also run the master's notification script. */
final class Events {
    private final ServerEnvironment server;
    private final SentinelState state;
    private final SentinelCore.Channels channels;
    private Listener listener = (about, event, text) -> {};

    /** Gets every warning about an instance. */
    @FunctionalInterface
    interface Listener {
        void warned(Instance about, String event, String text);
    }

    Events(ServerEnvironment server, SentinelState state, SentinelCore.Channels channels) {
        this.server = server;
        this.state = state;
        this.channels = channels;
    }

    void onWarning(Listener wanted) {
        listener = wanted;
    }

    /** @param event with its sign, e.g. {@code +sdown} */
    void warning(String event, Instance about, String... more) {
        String text = text(about, more);
        general(LogLevel.WARNING, event, text);
        listener.warned(about, event, text);
    }

    void notice(String event, Instance about, String... more) {
        general(LogLevel.NOTICE, event, text(about, more));
    }

    /** Publishes an event like the others, but logs it at level verbose. */
    void detail(String event, Instance about, String... more) {
        general(LogLevel.VERBOSE, event, text(about, more));
    }

    /** Emits a warning about a master with a custom text instead of the master's description. */
    void warningOf(MonitoredMaster about, String event, String text) {
        general(LogLevel.WARNING, event, text);
        listener.warned(about, event, text);
    }

    /** Logs and publishes an event with exactly this text. */
    void general(LogLevel level, String event, String text) {
        server.log(level, event + " " + text);
        channels.publish(event.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8));
    }

    private String text(Instance about, String... more) {
        StringBuilder text = new StringBuilder(about.described(state.settings));
        for (String word : more) {
            text.append(' ').append(word);
        }
        return text.toString();
    }
}
