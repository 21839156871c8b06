package org.clusterarium.embeddednode.data.command;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Databases;

/** All commands on keys and values. */
public final class DatasetCommands {
    private DatasetCommands() {}

    /** Their rows for the server that the node answers as. */
    public static List<CommandSpec> specs(NodeEnvironment node, Databases keyspace, BlockedClients blocked) {
        ObjectCommands objects = new ObjectCommands(keyspace);
        List<CommandSpec> rows = new ArrayList<>();
        rows.addAll(new SetCommands(keyspace).specs());
        rows.addAll(new StringCommands(keyspace).specs());
        rows.addAll(new CounterCommands(keyspace).specs());
        rows.addAll(new LcsCommand(keyspace).specs());
        rows.addAll(new SortCommands(node, keyspace).specs());
        rows.addAll(new BitCommands(keyspace).specs());
        rows.addAll(new BitFieldCommands(keyspace).specs());
        rows.addAll(new KeyCommands(node, keyspace).specs());
        rows.addAll(new ExpireCommands(keyspace).specs());
        rows.addAll(new KeyspaceCommands(keyspace, node.random().fork()).specs());
        rows.addAll(new DumpCommands(node, keyspace).specs());
        rows.addAll(new DatabaseCommands(node, keyspace).specs());
        rows.addAll(new HashCommands(keyspace).specs());
        rows.addAll(new HashCounterCommands(keyspace).specs());
        ServerVersion version = node.config().get(Directives.ANSWER_AS);
        if (version.isNewerThanRedis7()) {
            rows.addAll(new HashExpiryCommands(keyspace, version).specs());
            rows.addAll(new HashFieldCommands(keyspace, version).specs());
        }
        rows.addAll(new HashWalkCommands(keyspace, node.random().fork()).specs());
        rows.addAll(new SetMemberCommands(keyspace).specs());
        rows.addAll(new SetRandomCommands(keyspace, node.random().fork()).specs());
        rows.addAll(new SetAlgebraCommands(keyspace).specs());
        rows.addAll(new ListCommands(keyspace).specs());
        rows.addAll(new ListSearchCommand(keyspace).specs());
        rows.addAll(new ListMoveCommands(node, keyspace, blocked).specs());
        rows.addAll(new ListPopCommands(node, keyspace, blocked).specs());
        rows.addAll(new SortedSetCommands(keyspace).specs());
        rows.addAll(new SortedSetAddCommands(keyspace).specs());
        rows.addAll(new SortedSetRangeCommands(keyspace).specs());
        rows.addAll(new SortedSetPopCommands(node, keyspace, blocked).specs());
        rows.addAll(new SortedSetAlgebraCommands(keyspace).specs());
        rows.addAll(new SortedSetWalkCommands(keyspace, node.random().fork()).specs());
        rows.addAll(streams(node, keyspace, blocked));
        rows.addAll(new HyperLogLogCommands(node, keyspace).specs());
        rows.addAll(objects.objectSpecs());
        rows.addAll(new GeoCommands(keyspace).specs());
        return rows;
    }

    private static List<CommandSpec> streams(NodeEnvironment node, Databases keyspace, BlockedClients blocked) {
        List<CommandSpec> rows = new ArrayList<>();
        rows.addAll(new StreamCommands(keyspace).specs());
        rows.addAll(new StreamRangeCommands(keyspace).specs());
        rows.addAll(new StreamReadCommands(node, keyspace, blocked).specs());
        rows.addAll(new StreamGroupCommands(keyspace).specs());
        rows.addAll(new StreamPendingCommand(keyspace).specs());
        rows.addAll(new StreamClaimCommands(keyspace).specs());
        rows.addAll(new StreamInfoCommands(keyspace).specs());
        return rows;
    }
}
