package org.clusterarium.embeddednode.node;

import java.util.List;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.embeddednode.core.NodeStats.Count;
import org.clusterarium.embeddednode.core.PersistenceService;
import org.clusterarium.embeddednode.core.ReplicationService;
import org.clusterarium.embeddednode.data.acl.AclFileCommands;
import org.clusterarium.embeddednode.data.command.CommandTable;
import org.clusterarium.embeddednode.data.command.MigrateCommand;
import org.clusterarium.embeddednode.data.keyspace.ExpiryMode;

/**
 * The core of a Redis node: routes each input to the responsible part and collects the effects.
 * The parts are {@link ClientInputs}, {@link ClusterService} (bus), {@link ReplicationService} and {@link PersistenceService} (files).
 */
public final class RedisNodeCore implements NodeCore {
    private final Kernel kernel;
    private final Dispatcher dispatcher;
    private final MigrateCommand migrate;
    private final AclFileCommands aclFiles;
    private final ClientInputs clientInputs;

    RedisNodeCore(
            Kernel kernel,
            CommandTable table,
            Transactions transactions,
            MigrateCommand migrate,
            AclFileCommands aclFiles) {
        this.migrate = migrate;
        this.aclFiles = aclFiles;
        this.kernel = kernel;
        this.dispatcher = new Dispatcher(kernel, table, transactions);
        this.clientInputs = new ClientInputs(kernel, dispatcher);
        kernel.wire(dispatcher);
    }

    @Override
    public List<Effect> step(Input input, long nowMicros) {
        kernel.begin(nowMicros);
        dispatcher.begin();
        if (input instanceof Input.ClientCommands commands) {
            clientInputs.commands(commands);
        } else {
            kernel.keyspace().mode(dispatcher.idleExpiryMode());
            if (!clientInputs.handles(input)) {
                route(input);
            }
            unsubscribeFromLostSlots();
        }
        if (!kernel.scripts.isRunning()) {
            clientInputs.runReady();
            if (kernel.tracking.isOn()) {
                kernel.tracking.sendPending();
            }
            kernel.clients().flushPending();
        }
        return kernel.effects();
    }

    public Inspection inspection() {
        return new Inspection(kernel);
    }

    /** Whether an input is handled during a slow script. Clients get BUSY and other nodes get their PONG; timers, the master link and files wait. */
    static boolean isAdmittedWhileBusy(Input input) {
        return isBusInput(input)
                || input instanceof Input.ClientOpened
                || input instanceof Input.ClientCommands
                || input instanceof Input.ClientProtocolError
                || input instanceof Input.ClientClosed;
    }

    private void unsubscribeFromLostSlots() {
        ClusterService cluster = kernel.cluster();
        if (cluster != null) {
            kernel.pubsub().dropForeignSlots(cluster::servesSlot);
        }
    }

    private void route(Input input) {
        if (input instanceof Input.Tick) {
            tick(input);

        } else if (isBusInput(input)) {
            passToCluster(input);
        } else if (isMasterLinkInput(input)) {
            if (input instanceof Input.MasterLinkReceived received) {
                kernel.stats().replicationInput.add(received.bytes().length);
            }
            kernel.replication().handle(input);
        } else if (isPeerLinkInput(input)) {
            migrate.handle(input);
            passToCluster(input);
        } else if (input instanceof Input.AclFileRead || input instanceof Input.AclFileSaved) {
            aclFiles.handle(input);
        } else {
            handleFileInput(input);
        }
    }

    private static boolean isBusInput(Input input) {
        return input instanceof Input.BusReceived
                || input instanceof Input.BusAccepted
                || input instanceof Input.BusConnected
                || input instanceof Input.BusClosed;
    }

    private static boolean isMasterLinkInput(Input input) {
        return input instanceof Input.MasterLinkReceived
                || input instanceof Input.MasterLinkConnected
                || input instanceof Input.MasterLinkClosed;
    }

    private static boolean isPeerLinkInput(Input input) {
        return input instanceof Input.PeerLinkReceived
                || input instanceof Input.PeerLinkConnected
                || input instanceof Input.PeerLinkClosed;
    }

    private void passToCluster(Input input) {
        ClusterService cluster = kernel.cluster();
        if (cluster != null) {
            cluster.handle(input);
        }
    }

    private void handleFileInput(Input input) {
        if (input instanceof Input.DatasetFound) {
            kernel.keyspace().mode(ExpiryMode.IGNORE);
        }
        kernel.persistence().handle(input);
    }

    private void tick(Input tick) {
        kernel.stats().tick(kernel.nowMicros());
        kernel.clients().tick();
        clientInputs.closeIdle();
        long began = kernel.host().nanoTime();
        boolean reachedLimit = kernel.keyspace().cycle();
        kernel.stats().add(Count.EXPIRE_CYCLE_NANOS, kernel.host().nanoTime() - began);
        kernel.stats().add(Count.EXPIRED_TIME_CAP_REACHED_COUNT, reachedLimit ? 1 : 0);
        kernel.memory.evict();
        kernel.blocked.tick();
        passToCluster(tick);
        kernel.replication().handle(tick);
        migrate.handle(tick);
        kernel.persistence().handle(tick);
    }
}
