package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/**
 * The connections to one instance and how it answers PING. A server has two: one for commands, one for the hello channel; a Sentinel has the first
 * only, and shares it between all the masters that both watch. Times are Unix milliseconds, 0 for never.
 */
final class InstanceLink {
    /** The number of masters for which another Sentinel is known here. */
    int users = 1;

    @Nullable
    ServerConnection commands;

    @Nullable
    ServerConnection messages;

    long triedAt;
    /** When the oldest PING without a good answer was sent; from the beginning on one counts as sent. */
    long unansweredSince;

    long pingSentAt;
    /** When it last answered that it is there. */
    long aliveAt;
    /** When it last answered a PING with anything. */
    long answeredAt;

    InstanceLink(long now) {
        startAnew(now);
    }

    /** As if nothing had ever been sent. */
    void startAnew(long now) {
        unansweredSince = now;
        pingSentAt = 0;
        aliveAt = now;
        answeredAt = now;
    }

    boolean isConnected() {
        return commands != null && commands.localIp() != null;
    }

    int pending() {
        return (commands == null ? 0 : commands.pending()) + (messages == null ? 0 : messages.pending());
    }

    void lost(ServerConnection connection) {
        if (commands == connection) {
            commands = null;
        } else if (messages == connection) {
            messages = null;
        }
    }
}
