package org.clusterarium.embeddednode.protocol.sentinel;

import java.nio.charset.StandardCharsets;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ServerEnvironment;

/**
 * Tells what happens: each event is a line of the log, a message on the channel of its name, and, if it is a warning about an instance, a call of the
 * notification script of the master.
 */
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

    /** An event that is about a master, but has a text of its own. */
    void warningOf(MonitoredMaster about, String event, String text) {
        general(LogLevel.WARNING, event, text);
        listener.warned(about, event, text);
    }

    /** An event without an instance, or one that names it itself. */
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
