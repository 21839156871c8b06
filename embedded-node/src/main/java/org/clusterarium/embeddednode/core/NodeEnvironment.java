package org.clusterarium.embeddednode.core;

import java.util.List;
import org.clusterarium.embeddednode.data.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/** The services that the parts of a data server share, in addition to those of every server: keyspace, persistence, replication and cluster. */
public interface NodeEnvironment extends ServerEnvironment {
    Keyspace keyspace();

    ReplicationService replication();

    PersistenceService persistence();

    FunctionStore functions();

    /**
     * Saves nodes.conf before all later effects of this step. A step saves it once, with the text that it has at the end: a pipeline of commands costs one
     * write, as with redis-server ({@code clusterBeforeSleep}).
     *
     * @param fsync whether the file must also survive a crash of the machine
     */
    void saveClusterConfig(boolean fsync);

    /** The BUSY error for commands that must not run during a slow script; null while none runs. */
    @Nullable
    String busy();

    @Override
    default String mode() {
        return cluster() == null ? "standalone" : "cluster";
    }

    @Override
    default String role() {
        return replication().isReplica() ? "replica" : "master";
    }

    /**
     * Runs one command for a client that is not in {@link #clients()}: the master link or the AOF at start. The command is looked up and
     * executed without authentication, redirection and role checks; the reply stays in the client's reply buffer for the caller to drop. Changes
     * are propagated as usual ({@link ReplicationService#propagate} knows that a replica forwards its master's bytes instead).
     */
    void execute(Client client, byte[][] command);

    /** The keys of a command, none for an unknown one. */
    default List<byte[]> keysOf(byte[][] command) {
        return List.of();
    }

    /** Runs commands whose changes belong together: they go to replicas and the AOF as one block of MULTI and EXEC. */
    default void atomically(Runnable commands) {
        commands.run();
    }

    /** Resumes a client whose command waited for the driver and now has its reply. Its transaction, or its next commands, continue. */
    default void resume(Client client) {
        clients().unblock(client);
    }

    /** Delivers a message that another node published to the subscribers of this one. */
    default void published(byte[] channel, byte[] message, boolean sharded) {}

    /** Numbers for the nodes of the cluster, shared by all that run in one simulation. */
    default NodeNumbers nodeNumbers() {
        return new NodeNumbers();
    }

    /** Returns the cluster part of the node; null with {@code cluster-enabled no}. */
    @Nullable
    ClusterService cluster();
}
