package org.clusterarium.app.console;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.servers.survey.Survey.ReaderContext;
import org.clusterarium.app.servers.survey.WallClock;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Finds the node that a person means: by the beginning of its id, or by an address, be it one that only the person knows it by. */
final class NamedNodes {
    private final ClusterJob.Connected look;
    private final ClusterTopology now;

    NamedNodes(ClusterJob.Connected look, ClusterTopology now) {
        this.look = look;
        this.now = now;
    }

    /**
     * Blocks where the name is an address that no node has: the server there is asked for its id.
     *
     * @throws RefusedException unless exactly one node is meant
     */
    NodeId node(String text) {
        AddressMap routes = look.gateway().routes();
        String place = address(text).map(NodeAddress::hostAndPort).orElse("");
        List<NodeId> found = now.nodes().stream()
                .filter(node -> node.address().hostAndPort().equals(place)
                        || routes.reachable(node.id(), node.address())
                                .hostAndPort()
                                .equals(place)
                        || new NodeAddress(node.hostname(), node.address().port(), 0)
                                .hostAndPort()
                                .equals(place)
                        || !text.isEmpty() && node.id().value().startsWith(text))
                .map(ClusterNode::id)
                .toList();
        if (found.size() > 1) {
            throw new RefusedException(PlanObstacle.NAME_AMBIGUOUS, text);
        }
        return found.stream()
                .findFirst()
                .or(() -> whoeverIsAt(text).filter(id -> now.node(id).isPresent()))
                .orElseThrow(() -> new RefusedException(PlanObstacle.NAME_UNKNOWN, text));
    }

    /** Empty if the text is no address with a port. */
    private static Optional<NodeAddress> address(String text) {
        try {
            return text.indexOf(':') < 0
                    ? Optional.empty()
                    : SeedText.parse(text).seeds().stream().findFirst();
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

    private Optional<NodeId> whoeverIsAt(String text) {
        NodeReader reader = new NodeReader(
                look.gateway().watcher(),
                WallClock::micros,
                new ReaderContext(look.gateway().routes()::announced));
        return address(text)
                .flatMap(address -> reader.read(address, Optional.empty())
                        .toCompletableFuture()
                        .join())
                .flatMap(this::known);
    }

    /** Servers outside a cluster have no ids of their own, but every process has one. */
    private Optional<NodeId> known(NodeObservation there) {
        return there.shape().has(Capability.BUS)
                ? there.id()
                : look.answers().stream()
                        .filter(answer ->
                                !answer.runId().isEmpty() && answer.runId().equals(there.runId()))
                        .findFirst()
                        .flatMap(NodeObservation::id);
    }
}
