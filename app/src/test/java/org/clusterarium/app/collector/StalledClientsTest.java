package org.clusterarium.app.collector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.engine.history.HistoryStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StalledClientsTest {
    @Test
    void clientsThatNeverFinishTheirRequestsDoNotBlockTheMetrics(@TempDir Path folder) throws Exception {
        List<Socket> stalled = new ArrayList<>();
        try (HistoryStore store = new HistoryStore(folder.resolve("history.sqlite"), Clock.systemUTC());
                CollectorServer server = new CollectorServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> "up 1", store, false)) {
            for (int i = 0; i < 20; i++) {
                stalled.add(send(server, "GET /metrics HTTP/1.1\r\n"));
            }
            try (Socket scraper = send(server, "GET /metrics HTTP/1.0\r\n\r\n")) {
                assertThat(new String(scraper.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        .endsWith("up 1");
            }
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    private static Socket send(CollectorServer server, String text) throws IOException {
        Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort());
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }
}
