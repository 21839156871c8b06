package org.clusterarium.embeddednode.core;

import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** One execution of a command. */
public interface CommandCall {
    Client client();

    /** Name first. Handlers must not modify the arrays. */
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

    /** Whether EXEC or a script runs it: their other commands belong together with it. */
    boolean inTransaction();

    /** Reports changes to the dataset; a call with changes is propagated verbatim unless {@link #propagateInstead} was used. */
    void changed(int changes);

    /** Replaces the propagation of this call, e.g. EXPIRE by PEXPIREAT; may be called several times, in order. */
    void propagateInstead(byte[]... command);

    /** The call goes to replicas as it is, but not to the AOF: a message rather than a write. */
    void propagateToReplicas();

    /** Its reply repeats the error of a command of its script, which the statistics have counted. */
    void errorIsCounted();

    /** Nothing of this call is propagated. */
    void propagateNothing();

    /** What this call changes does not count for WATCH, as changes to the groups of a stream do not (no signalModifiedKey, t_stream.c). */
    void keepWatchers();

    /** As {@link #keepWatchers()}, for one of its keys. */
    void keepWatchers(byte[] key);

    /** The node will sleep for this call. That counts as its duration. */
    void sleeps(long micros);
}
