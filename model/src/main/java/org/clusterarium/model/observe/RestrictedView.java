package org.clusterarium.model.observe;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.parse.ClusterSlotsParser;
import org.clusterarium.model.parse.ShardReply;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** The view of a node whose CLUSTER NODES this user may not read: from CLUSTER SHARDS, or from CLUSTER SLOTS as every client uses it. */
final class RestrictedView {
    private final ClusterGateway gateway;
    private final NodeAddress address;

    RestrictedView(ClusterGateway gateway, NodeAddress address) {
        this.gateway = gateway;
        this.address = address;
    }

    /** Reads the view. Empty if the user may run neither CLUSTER SHARDS nor CLUSTER SLOTS. Fails if a reply is malformed. */
    CompletionStage<Optional<ClusterTopology>> read() {
        CompletableFuture<NodeReply> shards = ask("SHARDS");
        CompletableFuture<NodeReply> slots = ask("SLOTS");
        CompletableFuture<NodeReply> self = ask("MYID");
        return CompletableFuture.allOf(shards, slots, self)
                .thenApply(done -> view(shards.join(), slots.join())
                        .map(view -> markSelf(view, self.join().text().filter(NodeId::isValid))));
    }

    private Optional<ClusterTopology> view(NodeReply shards, NodeReply slots) {
        if (shards instanceof NodeReply.Array) {
            return Optional.of(ShardReply.topology(ShardReply.parse(shards)));
        }
        return slots instanceof NodeReply.Array
                ? Optional.of(ClusterSlotsParser.parse(slots, address))
                : Optional.empty();
    }

    private CompletableFuture<NodeReply> ask(String subcommand) {
        return gateway.send(address, NodeCommand.of("CLUSTER", subcommand)).toCompletableFuture();
    }

    /** Sets the MYSELF flag by id, or by address if the node does not report its id. */
    private ClusterTopology markSelf(ClusterTopology view, Optional<String> id) {
        return view.with(view.nodes().stream()
                .map(node -> node.with(
                        NodeFlag.MYSELF,
                        id.map(node.id().value()::equals)
                                .orElse(node.address().hostAndPort().equals(address.hostAndPort()))))
                .toList());
    }

    /** What CLUSTER INFO would probably say. */
    static ClusterInfo stateOf(ClusterTopology view) {
        long epoch =
                view.nodes().stream().mapToLong(ClusterNode::configEpoch).max().orElse(0);
        return new ClusterInfo(view.coveredSlots().size() == HashSlot.COUNT, epoch, Map.of(), false);
    }
}
