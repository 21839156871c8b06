package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.jspecify.annotations.Nullable;

/**
 * MIGRATE (cluster.c). redis-server blocks until the target has replied. This node holds all clients instead, so no key changes in transit, while timers, cluster
 * bus and replication keep running. A transaction that contains MIGRATE continues after the reply.
 */
public final class MigrateCommand {
    private final NodeEnvironment node;
    private final Predicate<Client> transactions;
    private final PeerConnections connections;
    private @Nullable RunningMigrate running;

    /**
     * Creates the command.
     *
     * @param transactions resumes a client's transaction after its MIGRATE; returns true if it then waits for another MIGRATE
     */
    public MigrateCommand(NodeEnvironment node, Predicate<Client> transactions) {
        this.node = node;
        this.transactions = transactions;
        this.connections = new PeerConnections(node);
    }

    /** Appends {@code migrate_cached_sockets} to INFO stats. */
    public void info(StringBuilder text) {
        InfoSections.field(text, "migrate_cached_sockets", connections.size());
    }

    public List<CommandSpec> specs() {
        return List.of(command("migrate", MigrateRequest::keys, this::migrate));
    }

    private void migrate(CommandCall call) {
        MigrateRequest request = MigrateRequest.of(call.args());
        Database db = call.db();
        List<byte[]> existing = new ArrayList<>();
        for (byte[] key : request.keys()) {
            if (db.find(key) != null) {
                existing.add(key);
            }
        }
        if (existing.isEmpty()) {
            call.reply().simple("NOKEY");
            return;
        }
        node.clients().block(call.client());
        node.clients().hold();
        RunningMigrate migration = new RunningMigrate(node, connections, call.client(), db, request, existing);
        running = migration;
        migration.sendIfConnected();
    }

    /** Handles Tick, PeerLinkConnected, PeerLinkReceived and PeerLinkClosed. */
    public void handle(Input input) {
        RunningMigrate migration = running;
        if (input instanceof Input.Tick) {
            endIf(migration != null && migration.timedOut());
            connections.closeIdle(running == null ? null : running.peer());
        } else if (input instanceof Input.PeerLinkConnected connected) {
            connected(connected.link());
        } else if (input instanceof Input.PeerLinkReceived received) {
            endIf(migration != null && migration.uses(received.link()) && migration.received(received.bytes()));
        } else if (input instanceof Input.PeerLinkClosed closed) {
            connections.lost(closed.link());
            endIf(migration != null && migration.uses(closed.link()) && migration.lost(closed.reason()));
        }
    }

    private void connected(long link) {
        PeerConnections.Peer peer = connections.byLink(link);
        if (peer != null) {
            peer.connected = true;
        }
        RunningMigrate migration = running;
        if (migration != null && migration.peer() == peer) {
            migration.sendIfConnected();
        }
    }

    private void endIf(boolean over) {
        RunningMigrate migration = running;
        if (over && migration != null) {
            running = null;
            migration.finish();
            if (!transactions.test(migration.client())) {
                node.clients().release();
                node.clients().unblock(migration.client());
            }
        }
    }
}
