package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.keys.KeyReading;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** All data of real servers arrive, with and without a file on their disk. */
class RdbDownloadTest {
    private static final int KEYS = 3_000;
    private static final String HOURLY = "3600 1";

    @ParameterizedTest
    @EnumSource
    void largeServersNeedNoFile(TestServer server) throws IOException {
        assertThat(writesFile(server, "yes", HOURLY, Long.MAX_VALUE)).isTrue();
        assertThat(writesFile(server, "yes", HOURLY, 0)).isFalse();

        assertThat(writesFile(server, "no", HOURLY, 0)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aServerWithoutSnapshotsIsLeftWithoutAFile(TestServer server) throws IOException {
        assertThat(writesFile(server, "yes", "", Long.MAX_VALUE)).isFalse();
    }

    private static boolean writesFile(TestServer server, String isDiskless, String save, long largeBytes)
            throws IOException {
        int port = FreePorts.next(1);
        try (RedisProcess redis = RedisProcess.startAt(server, "127.0.0.1", port, "--repl-diskless-sync", isDiskless)) {
            redis.ask("CONFIG", "SET", "save", save);
            GatewayOptions options =
                    GatewayOptions.plain(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT);
            try (DirectSocket socket = DirectSocket.open(options, redis.address())) {
                for (int i = 0; i < KEYS; i++) {
                    socket.write(List.of(NodeCommand.of("SET", "key:" + i, "v".repeat(i))));
                    assertThat(socket.reply().isOk()).isTrue();
                }
            }
            KeyReading reading = new KeyReading((name, bytes, size) -> {});

            try (DirectSocket socket = DirectSocket.open(options, redis.address())) {
                reading.read("a server", sink -> new RdbDownload(socket, redis.address()).downloadTo(sink, largeBytes));
            }

            assertThat(reading.result().sources()).singleElement().satisfies(source -> {
                assertThat(source.problem()).isEmpty();
                assertThat(source.keys()).isEqualTo(KEYS);
            });
            return Files.exists(redis.folder().resolve("dump.rdb"));
        }
    }
}
