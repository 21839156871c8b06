package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class HandshakesTest {
    private static final NodeId SELF = new NodeId("a".repeat(40));
    private static final NodeId PEER = new NodeId("b".repeat(40));

    private final Handshakes handshakes = new Handshakes();

    private void observe(String idDigit, String flags, long millis) {
        String nodes = SELF.value() + " 10.0.0.1:7000@17000 myself,master - 0 0 0 connected\n" + idDigit.repeat(40)
                + " 10.0.0.2:7000@27000 " + flags + " - 0 0 0 disconnected\n";
        handshakes.observe(new NodeView(SELF, ClusterNodesParser.parse(nodes)), PEER, millis);
    }

    @Test
    void aHandshakeThatLastsNamesItsBusPortUntilThePeerIsListed() {
        observe("1", "handshake", 0);
        observe("1", "handshake", 900);
        observe("2", "handshake", 2_000);
        assertThat(Agreement.withTimeLeft(handshakes.silentBusPort().orElseThrow(), 88)
                        .text())
                .contains("bus port 27000 of 10.0.0.2:7000")
                .endsWith("up to 88 s more");

        observe("b", "master", 2_100);
        assertThat(handshakes.silentBusPort()).isEmpty();
    }

    @Test
    void theBriefHandshakesOfABannedNodeBlameNoPort() {
        observe("1", "handshake", 0);
        observe("2", "handshake", 1_000);

        assertThat(handshakes.silentBusPort()).isEmpty();
    }
}
