package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class DirectSocketTest {
    @Test
    void afterASilenceNothingIsReadAgain() throws IOException {
        GatewayOptions options =
                GatewayOptions.plain(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.REMOTE);
        try (ServerSocket server = new ServerSocket(0);
                DirectSocket client = DirectSocket.open(options, NodeAddress.of("127.0.0.1", server.getLocalPort()));
                Socket node = server.accept()) {
            node.getOutputStream().write("+first\r\n".getBytes(StandardCharsets.US_ASCII));
            client.timeout(10_000);
            assertThat(client.reply()).isEqualTo(NodeReply.Text.of("first"));

            client.timeout(20);
            assertThatThrownBy(client::reply).isInstanceOf(SocketTimeoutException.class);

            client.timeout(10_000);
            node.getOutputStream().write("+second\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(client.reply()).isEqualTo(NodeReply.Text.of("second"));
        }
    }
}
