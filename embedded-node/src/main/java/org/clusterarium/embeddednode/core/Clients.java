package org.clusterarium.embeddednode.core;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The connected clients of a node. */
public interface Clients {
    Collection<Client> all();

    @Nullable
    Client byId(long id);

    /** Emits what is in the client's reply buffer; for replies written outside of the client's own command (WAIT, replication stream). */
    void flush(Client client);

    /** Sends a client's output at the end of the step, so that several messages leave together after the replies written before them. */
    void flushLater(Client client);

    /** Sends a message that no command has asked for. While a command of that client runs, the message waits for its reply. */
    void push(Client client, byte[] frame);

    /** Closes a client after its pending output was sent. */
    void close(Client client);

    /** Pauses commands with the WRITE flag until this time, or all commands if {@code all}. For a manual failover or CLIENT PAUSE. */
    void pauseUntil(long unixMillis, boolean all);

    void unpause();

    /** Whether writes wait at this moment. */
    boolean writesPaused();

    /** Holds back the commands of all clients except replicas until {@link #release}. Independent of pauses. */
    void hold();

    void release();

    /** Whether clients are held, between {@link #hold} and {@link #release}. The holding command, such as MIGRATE, has yet to make its writes. */
    boolean isHeld();

    /** Blocks a client: its later commands wait until {@link #unblock}. */
    void block(Client client);

    /** Ends a block; the reply must have been written before. Runs the commands that waited. */
    void unblock(Client client);

    /** Whether a client waits for a key, for replicas, or for the end of a pause. One that only waits for its turn after a {@link #hold} does not. */
    default boolean isBlocked(Client client) {
        return client.blocked || writesPaused() && !client.waiting.isEmpty() && client.running.length == 0;
    }
}
