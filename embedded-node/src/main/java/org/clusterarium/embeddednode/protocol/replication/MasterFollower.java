package org.clusterarium.embeddednode.protocol.replication;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.embeddednode.data.rdb.RdbReader;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;
import org.jspecify.annotations.Nullable;

/** Replica side: keeps a connection to the master and moves it through its phases ({@code replicationCron}, {@code syncWithMaster}). */
final class MasterFollower {
    private static final long RETRY_PERIOD_MILLIS = 1000;

    private final NodeEnvironment node;
    private final ReplicationHistory history;
    private final AttachedReplicas replicas;
    private final CoordinatedFailover failover;
    private final Client masterClient = new Client(0, "", "");
    /** The master's host; null while this node is a master. */
    private @Nullable String host;

    private int port;
    /** The phase of the link to the master; null while there is no link. */
    private @Nullable MasterLinkState state;

    private long link;
    private long linksOpened;
    private boolean canResyncPartially;
    private long lastAttemptMillis;
    private long syncStartMicros;
    private long downSinceMillis;

    MasterFollower(
            NodeEnvironment node, ReplicationHistory history, AttachedReplicas replicas, CoordinatedFailover failover) {
        this.failover = failover;
        this.node = node;
        this.history = history;
        this.replicas = replicas;
        masterClient.isMasterLink = true;
        masterClient.authenticated = true;
    }

    @Nullable
    String host() {
        return host;
    }

    int port() {
        return port;
    }

    @Nullable
    MasterLinkState state() {
        return state;
    }

    /** State of the FAILOVER command: after it, this former master follows its replica. */
    CoordinatedFailover failover() {
        return failover;
    }

    ReplicationHistory history() {
        return history;
    }

    NodeConfig config() {
        return node.config();
    }

    long nowMillis() {
        return node.nowMillis();
    }

    void log(LogLevel level, String text) {
        node.log(level, text);
    }

    boolean up() {
        return state instanceof StreamState;
    }

    boolean isIn(MasterLinkState phase) {
        return state == phase;
    }

    /** Whether the dataset is the result of a known history that another node may continue (a "cached master"). */
    boolean canResyncPartially() {
        return canResyncPartially;
    }

    /** When a synchronised link last broke, in Unix milliseconds; 0 if none has since this node became a replica. */
    long downSinceMillis() {
        return downSinceMillis;
    }

    boolean timedOut(long sinceMillis) {
        return nowMillis() - sinceMillis > config().get(Directives.REPL_TIMEOUT) * 1000;
    }

    /** Sets the master from the configuration file. The node is a replica from now on, though it connects later. */
    void configure(String newHost, int newPort) {
        host = newHost;
        port = newPort;
    }

    /** Begins to follow a master, or another one; connects at once ({@code replicationSetMaster}). */
    void follow(String newHost, int newPort) {
        boolean wasMaster = host == null || linksOpened == 0;
        closeLink();
        host = newHost;
        port = newPort;
        if (wasMaster) {
            log(
                    LogLevel.NOTICE,
                    "Before turning into a replica, using my own master parameters to synthesize a cached master: I may be"
                            + " able to synchronize with the new master with just a partial transfer.");
            resumeFromOwnHistory();
        }
        connect();
    }

    /** Uses this node's own replication id and offset as the cached master, so that a partial resync is possible. */
    void resumeFromOwnHistory() {
        canResyncPartially = true;
        masterClient.db = 0;
        if (history.backlog() == null) {
            history.createBacklog(config().get(Directives.REPL_BACKLOG_SIZE).intValue());
        }
    }

    /** Follows no master any more ({@code replicationUnsetMaster}). */
    void stop() {
        closeLink();
        forgetCachedMaster();
        host = null;
        downSinceMillis = 0;
    }

    void forgetCachedMaster() {
        if (canResyncPartially) {
            log(LogLevel.NOTICE, "Discarding previously cached master state.");
        }
        canResyncPartially = false;
    }

    void tick() {
        if (host == null) {
            return;
        }
        if (state != null) {
            state.tick();
        } else if (nowMillis() - lastAttemptMillis >= RETRY_PERIOD_MILLIS) {
            connect();
        }
    }

    void handle(Input input) {
        if (input instanceof Input.MasterLinkConnected connected) {
            if (connected.link() == link && state instanceof ConnectingState) {
                // an attempt to connect can wait behind a cut for seconds, which is no part of the sync
                syncStartMicros = node.nowMicros();
                state = new HandshakeState(this);
            }
        } else if (input instanceof Input.MasterLinkReceived received) {
            if (received.link() == link && state != null) {
                state.received(received.bytes());
            }
        } else if (input instanceof Input.MasterLinkClosed closed && closed.link() == link && state != null) {
            lost(closed.reason());
        }
    }

    private void connect() {
        if (host == null) {
            return;
        }
        lastAttemptMillis = nowMillis();
        linksOpened++;
        link = linksOpened;
        log(LogLevel.NOTICE, "Connecting to MASTER " + host + ":" + port);
        log(LogLevel.NOTICE, "MASTER <-> REPLICA sync started");
        state = new ConnectingState(this);
        node.emit(new Effect.OpenMasterLink(link, host, port, config().get(Directives.BIND_SOURCE_ADDR)));
    }

    /** Handles a broken link. A synchronised link reconnects at once, while the master's backlog still covers our offset; others wait for the next attempt. */
    private void lost(String reason) {
        MasterLinkState broken = state;
        if (broken == null) {
            return;
        }
        broken.lost(reason);
        leave(broken);
        if (broken instanceof StreamState) {
            log(LogLevel.NOTICE, "Reconnecting to MASTER " + host + ":" + port);
            connect();
        }
    }

    private void leave(MasterLinkState phase) {
        if (phase instanceof StreamState) {
            log(LogLevel.NOTICE, "Caching the disconnected master state.");
            canResyncPartially = true;
            downSinceMillis = nowMillis();
        }
        state = null;
    }

    private void closeLink() {
        if (state != null) {
            leave(state);
            node.emit(new Effect.CloseMasterLink(link));
        }
    }

    /** Gives up this connection with a warning; the next attempt comes after a pause. */
    void fail(String warning) {
        log(LogLevel.WARNING, warning);
        abandon();
    }

    /** Gives up the link to the master as {@link #fail} does, but logs no warning. */
    void abandon() {
        closeLink();
    }

    /** Closes the link and forces a full sync, because the dataset has diverged from the master's. */
    void forceFullSync() {
        closeLink();
        forgetCachedMaster();
    }

    /** Ends a synchronised connection from our side and tries again. */
    void disconnect(String reason) {
        node.emit(new Effect.CloseMasterLink(link));
        lost(reason);
    }

    void send(byte[] bytes) {
        node.emit(new Effect.SendMasterLink(link, bytes));
    }

    void enter(MasterLinkState next, byte[] leftover) {
        state = next;
        if (leftover.length > 0) {
            next.received(leftover);
        }
    }

    /** Adopts a new replication id from the master. Our own replicas are disconnected, so that they learn it when they reconnect. */
    void updateReplicationId(String id) {
        if (!id.equals(history.id())) {
            history.continueAs(id);
            log(LogLevel.WARNING, "Master replication ID changed to " + id);
            replicas.disconnectAll();
        }
    }

    /** Replaces the dataset by a master's image; an image that cannot be read changes nothing. */
    void imageReceived(byte[] image, @Nullable String masterId, long offset, byte[] leftover) {
        log(LogLevel.NOTICE, "MASTER <-> REPLICA sync: Flushing old data");
        try {
            FullSynchronisation.load(node, image);
        } catch (RdbFormatException e) {
            fail("Failed trying to load the MASTER synchronization DB from socket: " + e.getMessage());
            return;
        }
        replicas.disconnectAll();
        if (masterId == null) {
            history.adopt(ReplicationHistory.NO_ID, 0);
            history.begin();
        } else {
            history.adopt(masterId, offset);
        }
        history.createBacklog(config().get(Directives.REPL_BACKLOG_SIZE).intValue());
        masterClient.db = 0;
        node.persistence().datasetReplaced();
        log(LogLevel.NOTICE, "MASTER <-> REPLICA sync: Finished with success");
        synchronised(true, leftover);
    }

    /** Enters the streaming phase after a full or partial sync. */
    void synchronised(boolean full, byte[] leftover) {
        canResyncPartially = false;
        trace(full);
        StreamState stream = new StreamState(this, masterClient);
        state = stream;
        stream.acknowledge();
        if (leftover.length > 0) {
            stream.received(leftover);
        }
    }

    private void trace(boolean full) {
        ClusterService cluster = node.cluster();
        String master = cluster == null ? null : cluster.myMasterId();
        if (cluster != null && master != null) {
            node.emit(new Effect.Trace(new TraceEvent.Synchronised(
                    node.nowMicros(),
                    new NodeId(cluster.myId()),
                    new NodeId(master),
                    full,
                    node.nowMicros() - syncStartMicros)));
        }
    }

    void atomically(Runnable commands) {
        node.atomically(commands);
    }

    /** Executes a command from the master. Exits the process if the write cannot be persisted, because the replica would no longer be a copy. */
    void execute(Client client, byte[][] command) {
        boolean isUnsafe = node.persistence().refusalOfWrites() != null
                && !node.config().get(Directives.REPLICA_IGNORE_DISK_WRITE_ERRORS)
                && !node.keysOf(command).isEmpty();
        if (isUnsafe) {
            node.log(LogLevel.WARNING, "Replica was unable to write command to disk.");
            node.emit(new Effect.Exit(1));
        } else {
            node.execute(client, command);
        }
    }

    /** Advances the offset by stream bytes that were applied, and forwards them to our own replicas. */
    void applied(byte[] bytes) {
        replicas.forward(bytes);
    }

    /** Replaces a dataset by an image, all or nothing. */
    static final class FullSynchronisation {
        private FullSynchronisation() {}

        /** @throws org.clusterarium.embeddednode.data.rdb.RdbFormatException if the image cannot be read; the old dataset is still there then */
        static void load(NodeEnvironment node, byte[] image) {
            KeyspaceVisitor onlyChecking = (db, key, value, expireAtMillis) -> {};
            RdbReader.read(image, node.keyspace().values(), onlyChecking).loadLibraries(node.functions());
            node.keyspace().flushAll();
            node.log(LogLevel.NOTICE, "MASTER <-> REPLICA sync: Loading DB in memory");
            RdbReader.read(image, node.keyspace().values(), node.keyspace().loader());
        }
    }
}
