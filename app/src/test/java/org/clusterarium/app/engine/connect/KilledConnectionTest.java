package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.Test;

/** In each failover, Sentinels close the connections of all clients of the new master. */
class KilledConnectionTest {
    private static final int KILLS = 40;

    @Test
    void aServerThatClosesConnectionsNeverSeemsToHang() throws IOException {
        List<NodeCommand> poll = Collections.nCopies(3, NodeCommand.of("PING"));
        try (RedisProcess server = RedisProcess.start();
                ServerGateway gateway = new ServerGateway(
                        ConnectionMode.OBSERVE,
                        SecretSupplier.NONE,
                        GatewayLimits.DEFAULT.withCommandTimeout(Duration.ofSeconds(20)));
                Socket sentinel =
                        new Socket(server.address().host(), server.address().port())) {
            List<CompletableFuture<List<NodeReply>>> asked = new ArrayList<>();
            for (int kill = 0; kill < KILLS; kill++) {
                gateway.sendAll(server.address(), poll).toCompletableFuture().join();
                sentinel.getOutputStream().write("CLIENT KILL TYPE normal\r\n".getBytes(StandardCharsets.UTF_8));
                sentinel.getInputStream().readNBytes(kill % 2 * ":1\r\n:1\r\n".length());
                asked.add(gateway.sendAll(server.address(), poll).toCompletableFuture());
            }

            assertThat(asked.stream().flatMap(replies -> replies.join().stream()))
                    .noneMatch(reply ->
                            reply instanceof NodeReply.Unreachable lost && lost.kind() == TroubleKind.NO_ANSWER);
        }
    }
}
