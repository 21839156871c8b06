package org.clusterarium.embeddednode.node;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.FunctionStore;
import org.clusterarium.embeddednode.core.NodeBoot;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.core.NodeNumbers;
import org.clusterarium.embeddednode.core.PersistenceService;
import org.clusterarium.embeddednode.core.ReplicationService;
import org.clusterarium.embeddednode.core.SlotUsage;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.BlockedClients;
import org.clusterarium.embeddednode.data.command.DebugCommands;
import org.clusterarium.embeddednode.data.command.KeyspaceEvents;
import org.clusterarium.embeddednode.data.command.LatencyMonitor;
import org.clusterarium.embeddednode.data.command.Monitors;
import org.clusterarium.embeddednode.data.command.SlowLog;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.jspecify.annotations.Nullable;

/** Wires the parts of a node together, exposes them as {@link NodeEnvironment}, and collects the effects of the current step. */
final class Kernel extends ServerFrame implements NodeEnvironment {
    private final Databases databases;
    private @Nullable ReplicationService replication;
    private @Nullable PersistenceService persistence;
    private @Nullable ClusterService cluster;
    private @Nullable SlotUsage usage;
    private @Nullable Dispatcher dispatcher;
    private @Nullable Transactions transactions;
    /** Where nodes.conf is saved among the effects of this step; -1 if it is not. */
    private int saveAt = -1;

    private boolean isSaveSynced;
    final SlowLog slowLog = new SlowLog(this);
    final Monitors monitors = new Monitors(this);
    final LatencyMonitor latency = new LatencyMonitor(this);
    final KeyspaceEvents events = new KeyspaceEvents(config(), pubsub(), tracking);
    final Memory memory = new Memory(this);
    final Propagation propagation = new Propagation(this);
    final Scripts scripts = new Scripts(this);
    final DebugCommands debug;
    /** Clients that wait for a key. */
    final BlockedClients blocked;

    Kernel(NodeBoot boot) {
        super(boot);
        boolean clustered = config().get(Directives.CLUSTER_ENABLED);
        databases = new Databases(
                (int) (long) config().get(Directives.DATABASES), clustered, random().fork()::nextLong, config());
        databases.onEvent(events);
        databases.now(nowMillis());
        debug = new DebugCommands(this, databases, data -> scripts.engine().digest(data));
        blocked = new BlockedClients(this, databases);
        onClientClosed(blocked::closed);
    }

    /** The per-slot usage counters, or null if this node does not keep any. */
    @Nullable
    SlotUsage usage() {
        return usage;
    }

    void wire(ReplicationService replicating, PersistenceService persisting, @Nullable ClusterService clustering) {
        usage = clustering == null ? null : clustering.usage();
        replication = replicating;
        persistence = persisting;
        cluster = clustering;
    }

    @Override
    public void saveClusterConfig(boolean fsync) {
        if (saveAt < 0) {
            saveAt = super.effects().size();
        }
        isSaveSynced |= fsync;
    }

    @Override
    List<Effect> effects() {
        List<Effect> effects = super.effects();
        if (saveAt >= 0 && cluster != null) {
            effects.add(saveAt, new Effect.SaveClusterConfig(cluster.configText(), isSaveSynced));
        }
        forgetSave();
        return effects;
    }

    private void forgetSave() {
        saveAt = -1;
        isSaveSynced = false;
    }

    @Override
    public void published(byte[] channel, byte[] message, boolean sharded) {
        pubsub().deliver(channel, message, sharded);
    }

    @Override
    public void atomically(Runnable commands) {
        propagation.begin();
        try {
            commands.run();
        } finally {
            propagation.end();
        }
    }

    @Override
    void clientClosed(Client client) {
        super.clientClosed(client);
        replication().clientClosed(client);
        persistence().clientClosed(client);
        if (cluster != null) {
            cluster.clientClosed(client);
        }
    }

    void wire(Dispatcher dispatching) {
        dispatcher = dispatching;
    }

    Dispatcher dispatcher() {
        return wired(dispatcher);
    }

    @Override
    public FunctionStore functions() {
        return scripts.libraries;
    }

    @Override
    public @Nullable String busy() {
        return scripts.busy();
    }

    void wire(Transactions queueing) {
        transactions = queueing;
    }

    @Override
    public void resume(Client client) {
        if (!wired(transactions).resume(client)) {
            clients().unblock(client);
        }
    }

    @Override
    void begin(long micros) {
        super.begin(micros);
        forgetSave();
        // no key expires in the middle of a script
        if (!scripts.isRunning()) {
            databases.now(nowMillis());
        }
    }

    @Override
    public Databases keyspace() {
        return databases;
    }

    void resetStats() {
        stats().reset();
        databases.resetStats();
        if (usage != null) {
            usage.reset();
        }
        dispatcher().table.resetCounters();
    }

    @Override
    public ReplicationService replication() {
        return wired(replication);
    }

    @Override
    public PersistenceService persistence() {
        return wired(persistence);
    }

    @Override
    public NodeNumbers nodeNumbers() {
        return host().nodeNumbers();
    }

    @Override
    public @Nullable ClusterService cluster() {
        return cluster;
    }

    private static <T> T wired(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("used before the node was wired");
        }
        return part;
    }

    @Override
    public void execute(Client client, byte[][] command) {
        wired(dispatcher).execute(client, command);
    }

    @Override
    public List<byte[]> keysOf(byte[][] command) {
        return wired(dispatcher).keysOf(command);
    }

    /** Propagates writes to replicas and the AOF. Several atomic writes are wrapped in MULTI and EXEC (propagatePendingCommands, server.c). */
    static final class Propagation {
        private static final byte[][] MULTI = {Arguments.bytes("MULTI")};
        private static final byte[][] EXEC = {Arguments.bytes("EXEC")};

        private record Write(int db, byte[][] command, boolean toAof, boolean toReplicas) {}

        private final Kernel kernel;
        private final List<Write> pending = new ArrayList<>();
        private int depth;

        Propagation(Kernel kernel) {
            this.kernel = kernel;
        }

        /** From now on writes are collected until the matching {@link #end}. */
        void begin() {
            depth++;
        }

        void end() {
            depth--;
            if (depth > 0 || pending.isEmpty()) {
                return;
            }
            List<Write> writes = List.copyOf(pending);
            pending.clear();
            boolean block = writes.stream().filter(Write::toAof).count() > 1;
            if (block) {
                kernel.replication().propagate(writes.get(0).db(), MULTI);
            }
            writes.forEach(this::send);
            if (block) {
                kernel.replication().propagate(writes.get(writes.size() - 1).db(), EXEC);
            }
        }

        void add(int db, byte[][] command) {
            add(db, command, true, true);
        }

        /** Propagates a write to the chosen targets. Pub/sub messages go to replicas only, and a script can choose its targets. */
        void add(int db, byte[][] command, boolean toAof, boolean toReplicas) {
            Write write = new Write(db, command, toAof, toReplicas);
            if (depth == 0) {
                send(write);
            } else {
                pending.add(write);
            }
        }

        private void send(Write write) {
            if (write.toAof() && write.toReplicas()) {
                kernel.replication().propagate(write.db(), write.command());
            } else if (write.toReplicas()) {
                kernel.replication().propagateToReplicas(write.db(), write.command());
            } else if (write.toAof() && !kernel.persistence().isLoading()) {
                kernel.persistence().append(write.db(), write.command());
            }
        }
    }
}
