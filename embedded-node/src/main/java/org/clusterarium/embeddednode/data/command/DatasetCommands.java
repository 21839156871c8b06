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

    /** The specifications of these commands for the server version that the node emulates. */
    public static List<CommandSpec> specs(NodeEnvironment node, Databases keyspace, BlockedClients blocked) {
        List<CommandSpec> rows = new ArrayList<>();
        rows.addAll(new KeyCommands(node, keyspace).specs());
        rows.addAll(new KeyspaceCommands(node, keyspace).specs());
        rows.addAll(ExpireCommands.specs());
        rows.addAll(ScanCommands.specs());
        rows.addAll(new SortCommands(node).specs());
        rows.addAll(new DumpCommands(node).specs());
        rows.addAll(ObjectCommands.specs());
        rows.addAll(StringCommands.specs());
        rows.addAll(LcsCommand.specs());
        rows.addAll(BitCommands.specs());
        rows.addAll(BitFieldCommands.specs());
        rows.addAll(new HyperLogLogCommands(node).specs());
        rows.addAll(HashCommands.specs());
        rows.addAll(ListCommands.specs());
        rows.addAll(SetCommands.specs());
        rows.addAll(SortedSetCommands.specs());
        rows.addAll(SortedSetRangeCommands.specs());
        rows.addAll(SortedSetAlgebraCommands.specs());
        rows.addAll(GeoCommands.specs());
        rows.addAll(new PopCommands(node, blocked).specs());
        rows.addAll(new RandomMemberCommands(node.random()).specs());
        rows.addAll(StreamCommands.specs());
        rows.addAll(new StreamReadCommands(node, blocked).specs());
        rows.addAll(StreamGroupCommands.specs());
        rows.addAll(StreamClaimCommands.specs());
        rows.addAll(StreamInfoCommands.specs());
        ServerVersion version = node.config().get(Directives.ANSWER_AS);
        if (version.isNewerThanRedis7()) {
            rows.addAll(new HashExpiryCommands(version).specs());
        }
        return rows;
    }
}
