package org.clusterarium.model.console;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;

/** Chooses the nodes that receive a console command typed for all nodes. */
public final class TargetNodes {
    private TargetNodes() {}

    /** The masters that own the command's keys. A command without keys goes to all nodes, or only to masters if it writes. */
    public static List<ClusterNode> of(NodeCommand typed, CommandTable table, ClusterTopology topology) {
        Set<Integer> slots = table.keys(typed).stream().map(HashSlot::of).collect(Collectors.toSet());
        boolean isWrite = table.find(CommandTable.words(typed))
                .filter(command -> command.traits().contains("write"))
                .isPresent();
        return topology.nodes().stream()
                .filter(node -> node.isMaster() || !isWrite)
                .filter(node -> slots.isEmpty()
                        || !topology.has(Capability.SLOTS)
                        || slots.stream().anyMatch(node.slots()::contains))
                .toList();
    }
}
