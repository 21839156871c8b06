package org.clusterarium.embeddednode.core;

import org.clusterarium.embeddednode.config.NodeConfig;
import org.jspecify.annotations.Nullable;

/**
 * The services that the parts of every server share, Sentinels included: the current step's time, configuration, random numbers, clients, users and effects.
 * Those of data servers only are in {@link NodeEnvironment}.
 */
public interface ServerEnvironment {
    /** Unix time of the current step; never decreases. */
    long nowMicros();

    default long nowMillis() {
        return nowMicros() / 1000;
    }

    NodeConfig config();

    NodeRandom random();

    /** {@code standalone}, {@code cluster} or {@code sentinel}, as HELLO and INFO report it. */
    String mode();

    /** {@code master} or {@code replica} as HELLO reports it; null for a server that is neither. */
    @Nullable
    String role();

    /** The counters of INFO stats. */
    NodeStats stats();

    /** The ACL users and authentication. */
    default AccessService access() {
        throw new IllegalStateException("this node has no users");
    }

    /** Connected clients by number, in order of connection; replicas and blocked ones included. */
    Clients clients();

    /** Adds an effect to the current step. */
    void emit(Effect effect);

    default void log(LogLevel level, String text) {
        emit(new Effect.Log(level, text));
    }
}
