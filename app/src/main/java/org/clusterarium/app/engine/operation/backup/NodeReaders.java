package org.clusterarium.app.engine.operation.backup;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterarium.app.engine.monitor.survey.KeyFormat;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.RestorePlanner.BackupContent;
import org.clusterarium.model.plan.RestorePlanner.Reader;
import org.clusterarium.model.plan.RestorePlanner.RestoreFacts;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Asks the nodes of a cluster which values of a backup they can read. Changes nothing. */
public final class NodeReaders {
    /** No command lists the data types of modules. So each type that a restore knows has a command here that only its module has. */
    static final Map<String, String> COMMAND_OF_TYPE = Map.of(
            "vectorset", "vadd",
            "ReJSON-RL", "json.get",
            "TSDB-TYPE", "ts.get",
            "MBbloom--", "bf.scandump",
            "MBbloomCF", "cf.add",
            "CMSk-TYPE", "cms.query",
            "TopK-TYPE", "topk.query",
            "TDIS-TYPE", "tdigest.add");

    private NodeReaders() {}

    /** Finds the RDB versions and module types that each usable node can read. Blocks. */
    public static RestoreFacts ask(ClusterGateway gateway, ClusterTopology topology, BackupContent content) {
        List<ClusterNode> nodes =
                topology.nodes().stream().filter(ClusterNode::isUsable).toList();
        Map<NodeAddress, KeyFormat> formats =
                KeyFormat.ask(gateway, nodes.stream().map(ClusterNode::address).toList());
        Map<NodeId, Reader> readers = new HashMap<>();
        for (ClusterNode node : nodes) {
            KeyFormat format = formats.getOrDefault(node.address(), KeyFormat.UNKNOWN);
            if (!format.equals(KeyFormat.UNKNOWN)) {
                Set<String> types = new HashSet<>(content.modules().keySet());
                types.removeIf(type -> !has(gateway, node, COMMAND_OF_TYPE.getOrDefault(type, "")));
                readers.put(node.id(), new Reader(format.dumped(), types));
            }
        }
        return new RestoreFacts(content, readers);
    }

    private static boolean has(ClusterGateway gateway, ClusterNode node, String command) {
        return gateway.ask(node.address(), NodeCommand.of("COMMAND", "INFO", command)).items().stream()
                .anyMatch(known -> !known.items().isEmpty());
    }
}
