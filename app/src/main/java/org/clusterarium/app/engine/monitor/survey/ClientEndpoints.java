package org.clusterarium.app.engine.monitor.survey;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.ClientEndpoint;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;

/** Finds out whether a client on this computer could follow a redirect to each node of a cluster. */
final class ClientEndpoints {
    private final ClusterGateway gateway;
    private final List<NodeObservation> members;

    ClientEndpoints(ClusterGateway gateway, List<NodeObservation> members) {
        this.gateway = gateway;
        this.members = members;
    }

    /** Empty if clients get an IP address other than loopback: the survey itself has then tried it. Can block for one connection. */
    Optional<ClientEndpoint> of(NodeObservation answer) {
        return answer.self()
                .filter(_ -> answer.shape().has(Capability.BUS))
                .flatMap(self -> gateway.namedEndpoint(self).or(() -> foreignLoopback(self.address())));
    }

    private Optional<ClientEndpoint> foreignLoopback(NodeAddress announced) {
        Survey.ReaderContext names = new Survey.ReaderContext(same -> same);
        return NodeAddress.isLoopback(announced.host())
                        && members.stream()
                                .noneMatch(member -> NodeAddress.isLoopback(
                                        names.ipText(member.address().machine())))
                ? Optional.of(new ClientEndpoint(announced.hostAndPort(), ClientEndpoint.Outcome.LOOPBACK, ""))
                : Optional.empty();
    }
}
