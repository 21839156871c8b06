package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/**
 * The connections to one instance and the times of its PING replies. Times are Unix milliseconds, 0 for never.
 * A server has one connection for commands and one for the hello channel. A Sentinel has only the first, shared by all masters that both monitor.
 */
final class InstanceLink {
    /** The reference count: for how many masters this link to another Sentinel is used. */
    int refCount = 1;

    @Nullable
    ServerConnection commands;

    @Nullable
    ServerConnection messages;

    long triedAt;
    /** When the oldest PING without a valid reply was sent. A new link counts as having one pending. */
    long unansweredSince;

    long pingSentAt;
    /** When the instance last gave a valid reply to PING. */
    long aliveAt;
    /** When the instance last gave any reply to PING, even an error. */
    long answeredAt;

    InstanceLink(long now) {
        reset(now);
    }

    /** Resets the ping times to those of a new link. */
    void reset(long now) {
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
