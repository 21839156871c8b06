package org.clusterarium.embeddednode.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeBoot;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.embeddednode.core.PersistenceService;
import org.clusterarium.embeddednode.core.ReplicationService;
import org.clusterarium.embeddednode.data.acl.AclCommands;
import org.clusterarium.embeddednode.data.acl.AclFileCommands;
import org.clusterarium.embeddednode.data.command.ClientCommands;
import org.clusterarium.embeddednode.data.command.CommandTable;
import org.clusterarium.embeddednode.data.command.ConfigCommands;
import org.clusterarium.embeddednode.data.command.ConnectionCommands;
import org.clusterarium.embeddednode.data.command.DatasetCommands;
import org.clusterarium.embeddednode.data.command.DisabledClusterCommands;
import org.clusterarium.embeddednode.data.command.InfoCommand;
import org.clusterarium.embeddednode.data.command.IntrospectionCommands;
import org.clusterarium.embeddednode.data.command.MigrateCommand;
import org.clusterarium.embeddednode.data.command.PubSubCommands;
import org.clusterarium.embeddednode.data.command.UnsupportedCommands;

/** Builds nodes: the one place that knows all parts. */
public final class NodeFactory {
    private NodeFactory() {}

    /**
     * Builds a node.
     *
     * @throws org.clusterarium.embeddednode.data.acl.AclException if the configured users cannot be made
     */
    public static NodeCore create(NodeBoot boot) {
        return create(boot, NodeParts.STANDARD);
    }

    /** Builds a node from the given parts. */
    public static NodeCore create(NodeBoot boot, NodeParts parts) {
        Kernel kernel = new Kernel(boot);
        PersistenceService persistence = parts.persistence(kernel);
        ReplicationService replication = parts.replication(kernel);
        boolean clustered = boot.config().get(Directives.CLUSTER_ENABLED);
        ClusterService cluster = clustered ? parts.cluster(kernel, boot.nodesConf()) : null;
        kernel.wire(replication, persistence, cluster);
        IntrospectionCommands introspection = new IntrospectionCommands();
        List<CommandSpec> rows = new ArrayList<>(introspection.specs());
        rows.addAll(DatasetCommands.specs(kernel, kernel.keyspace(), kernel.blocked));
        Transactions transactions = new Transactions(kernel);
        kernel.wire(transactions);
        kernel.onClientClosed(transactions::forget);
        kernel.onClientClosed(kernel.pubsub()::forget);
        kernel.onClientClosed(kernel.monitors::forget);
        rows.addAll(transactions.specs());
        MigrateCommand migrate = new MigrateCommand(kernel, transactions::resume);
        rows.addAll(nodeRows(kernel, introspection, migrate, client -> {
            transactions.forget(client);
            kernel.pubsub().forget(client);
            kernel.monitors.forget(client);
            kernel.tracking.forget(client);
        }));
        rows.addAll(migrate.specs());
        rows.addAll(persistence.commands());
        rows.addAll(replication.commands());
        rows.addAll(cluster == null ? DisabledClusterCommands.specs() : cluster.commands());
        AclFileCommands aclFiles = new AclFileCommands(kernel, kernel.access());
        rows.addAll(new AclCommands(kernel, kernel.access(), aclFiles).specs());
        rows.addAll(UnsupportedCommands.missingFrom(rows, boot.config().get(Directives.ANSWER_AS)));
        CommandTable table = new CommandTable(rows);
        kernel.access().start(table, boot.config());
        introspection.table(table);

        return new RedisNodeCore(kernel, table, transactions, migrate, aclFiles);
    }

    private static List<CommandSpec> nodeRows(
            Kernel kernel, IntrospectionCommands introspection, MigrateCommand migrate, Consumer<Client> reset) {
        List<CommandSpec> rows = new ArrayList<>();
        rows.addAll(new ConnectionCommands(kernel, reset).specs());
        rows.addAll(new ClientCommands(kernel, kernel.tracking).specs());
        rows.addAll(new ConfigCommands(kernel, kernel.config(), kernel::resetStats).specs());
        rows.addAll(new InfoCommand(kernel, kernel.keyspace(), kernel.pubsub(), kernel.host(), introspection)
                .with("clients", kernel.blocked::info)
                .with("stats", migrate::info)
                .with("memory", kernel.scripts::info)
                .with("stats", kernel.tracking::info)
                .with("latencystats", text -> kernel.latency.info(text, introspection.table()))
                .specs());
        rows.addAll(new PubSubCommands(kernel, kernel.pubsub()).specs());
        rows.addAll(kernel.slowLog.specs());
        rows.addAll(kernel.monitors.specs());
        rows.addAll(kernel.debug.debugSpecs());
        rows.addAll(kernel.latency.specs(introspection::table));
        rows.addAll(kernel.scripts.specs());
        return rows;
    }
}
