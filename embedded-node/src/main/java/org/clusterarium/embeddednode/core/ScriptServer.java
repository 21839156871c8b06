package org.clusterarium.embeddednode.core;

import org.jspecify.annotations.Nullable;

/** The node as a running script sees it. */
public interface ScriptServer {
    /** The services for all running code, including a library that is being loaded. */
    interface Supervisor {
        /** Steps of the interpreter between two calls of {@link #check}. */
        int STEPS = 20_000;

        /**
         * Lets the node do what cannot wait for the end of the script.
         *
         * @throws ScriptException to end the script
         */
        void check();

        void log(LogLevel level, String text);
    }

    Supervisor supervisor();

    /** Runs a command. Returns its reply, or why it was refused, in RESP. The node keeps the arrays. */
    byte[] call(byte[][] args);

    /** Bytes that the node has to keep until the script ends: its writes and messages. */
    long heldBytes();

    /** Whether the user may run a command; null if there is no such command. */
    @Nullable
    Boolean mayRun(byte[][] args);

    /** The version of RESP in which {@link #call} answers: 2 or 3. */
    int protocol();

    void protocol(int version);

    /** Chooses where the following writes go ({@code redis.set_repl}). */
    void propagateTo(boolean aof, boolean replicas);
}
