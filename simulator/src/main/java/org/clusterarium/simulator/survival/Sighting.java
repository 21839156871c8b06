package org.clusterarium.simulator.survival;

import java.util.Optional;

/** One observation of the application: a reply, a closed connection, output or its exit. Times are milliseconds of the lab's clock, servers are {@code host:port}. */
public sealed interface Sighting {
    long atMillis();

    /**
     * A server has answered a command.
     *
     * @param error empty if the command succeeded
     * @param position of a write in the replication stream; empty if the command changed nothing
     */
    record Answer(
            long atMillis, long sentMillis, String server, Call call, String error, Optional<Lineage.Position> position)
            implements Sighting {
        /** Whether the application has read or written a key. */
        public boolean isServed() {
            return error.isEmpty() && call.hasKey();
        }

        /** The first word of the error. */
        String code() {
            return error.split(" ", 2)[0];
        }

        /** Whether the reply is an error. Errors of CLIENT do not count: libraries try sub-commands that only some servers know. */
        boolean isFailure() {
            return !error.isEmpty() && !call.name().startsWith("CLIENT ");
        }

        /** Whether the reply is a success, or an error that client libraries handle routinely: MOVED, ASK or NOSCRIPT. */
        boolean isRoutine() {
            return !isFailure()
                    || error.startsWith("MOVED ")
                    || error.startsWith("ASK ")
                    || error.startsWith("NOSCRIPT ");
        }
    }

    /**
     * A connection has ended.
     *
     * @param unanswered number of commands that got no answer
     * @param sentMillis of the first of them; {@code atMillis} if there is none
     */
    record Hangup(long atMillis, long sentMillis, String server, Cause cause, int unanswered) implements Sighting {}

    /** Why a connection has ended. */
    enum Cause {
        /** The application tried to connect to a dead server. */
        REFUSED,
        BY_SERVER,
        BY_APPLICATION
    }

    /** The application has printed a line, or has thrown an exception. */
    record Output(long atMillis, String line) implements Sighting {}

    /** The process of the application has ended by itself. */
    record Exit(long atMillis, int code) implements Sighting {}
}
