package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.FutureTask;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.observe.ServerIdentity;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class DirectSocketTest {
    @Test
    void afterASilenceNothingIsReadAgain() throws Exception {
        GatewayOptions options =
                GatewayOptions.plain(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.REMOTE);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Socket> greeted = new FutureTask<>(() -> {
                Socket node = server.accept();
                node.getOutputStream()
                        .write("+OK\r\n"
                                .repeat(ClientName.COMMANDS.size() + ServerIdentity.QUESTIONS.size())
                                .getBytes(StandardCharsets.US_ASCII));
                return node;
            });
            Thread.startVirtualThread(greeted);
            readAfterSilence(
                    DirectSocket.open(options, NodeAddress.of("127.0.0.1", server.getLocalPort())), greeted.get());
        }
    }

    private static void readAfterSilence(DirectSocket client, Socket node) throws IOException {
        try (client;
                node) {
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
