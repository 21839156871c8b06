package org.clusterarium.embeddednode.core;

import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** One execution of a command. */
public interface CommandCall {
    Client client();

    /** The arguments, command name first. Handlers must not modify the arrays. */
    byte[][] args();

    default ReplyWriter reply() {
        return client().reply();
    }

    /** All databases of the node. A Sentinel has none. */
    Databases keyspace();

    /** The database that the client has selected. */
    default Database db() {
        return keyspace().db(client().db);
    }

    /** Whether the call runs inside EXEC or a script, and so is atomic with their other commands. */
    boolean inTransaction();

    /** Reports changes to the dataset; a call with changes is propagated verbatim unless {@link #propagateInstead} was used. */
    void changed(int changes);

    /** Replaces the propagation of this call, e.g. EXPIRE by PEXPIREAT; may be called several times, in order. */
    void propagateInstead(byte[]... command);

    /** Propagates the call unchanged to replicas but not to the AOF, as for a published message. */
    void propagateToReplicas();

    /** Marks the error reply as already counted in the statistics, because it repeats the error of a command in its script. */
    void errorIsCounted();

    /** Nothing of this call is propagated. */
    void propagateNothing();

    /** Keeps this call's changes from breaking WATCH, as for changes to stream consumer groups (no signalModifiedKey, t_stream.c). */
    void keepWatchers();

    /** Applies {@link #keepWatchers()} to one key of the command only. */
    void keepWatchers(byte[] key);

    /** Declares that the node will sleep this long for this call, which counts as its duration. */
    void sleeps(long micros);
}
