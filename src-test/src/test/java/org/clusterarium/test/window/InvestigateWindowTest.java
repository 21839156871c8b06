package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.TextField;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.page.CopyableText;
import org.clusterarium.views.page.ResultTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user finds out what is slow, busy or different, and changes it on the spot. */
@Tag("slow")
class InvestigateWindowTest {
    @TempDir
    private Path folder;

    private static List<List<Object>> rows(ConnectedWindow window, String text) {
        return window.get(() -> window.part(ResultTable.class).getItems().stream()
                .filter(row -> row.stream().anyMatch(cell -> cell.toString().equals(text)))
                .toList());
    }

    private static void choose(ConnectedWindow window, String text) {
        Await.until("a row with " + text, 20, () -> !rows(window, text).isEmpty());
        List<Object> row = rows(window, text).getFirst();
        window.onFx(() -> window.part(ResultTable.class).getSelectionModel().select(row));
    }

    @Test
    void eachCauseIsTheAnswerOfItsPage() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        try (CliCluster cluster = new CliCluster(folder, "", "slowlog-log-slower-than 2000\n");
                ConnectedWindow window = new ConnectedWindow(folder)) {
            cluster.start(Kind.REDIS_SERVER, Kind.REDIS_SERVER, Kind.REDIS_SERVER);
            cluster.create(0);
            int slow = cluster.node(1).port();
            String name = "127.0.0.1:" + slow;
            cluster.node(1).ask("EVAL", "for i=1,100000 do redis.sha1hex('') end", "0", "secret");
            cluster.node(1).ask("CONFIG", "SET", "hz", "25");
            window.operate(name, 3);

            window.press("show.slowlog");
            window.awaitText("page-answer", "Client 127.0.0.1 causes");
            window.awaitText("page-detail", " on " + name);
            assertThat(rows(window, "EVAL •••")).isNotEmpty();
            assertThat(rows(window, "secret")).isEmpty();
            window.node("result-dots");
            window.node("page-column-close");

            window.press("show.charts");
            window.awaitText("chart-latency", "Latency");
            window.awaitText("chart-connections", "Client connections");
            window.awaitText("chart-evictions", "Evicted keys");
            window.picture("charts-of-servers");

            window.press("show.configuration");
            window.awaitText("page-answer", "One option differs: hz is 25 on " + name);
            choose(window, "25");
            TextField proposed = (TextField) window.node("configuration-value");
            assertThat(window.<String>get(proposed::getText))
                    .as("the value of the majority")
                    .isEqualTo("10");
            window.click("configuration-plan");
            window.awaitText("operation-strip", "hz");
            detailsFollowTheTable(window, cluster);

            try (Socket guest = new Socket(InetAddress.getLoopbackAddress(), slow)) {
                OutputStream commands = guest.getOutputStream();
                commands.write("CLIENT SETNAME guest\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThat(guest.getInputStream().readNBytes(5)).asString().isEqualTo("+OK\r\n");
                window.press("show.clients");
                choose(window, "guest");
                window.click("client-close");
                window.click("client-close");
                assertThat(guest.getInputStream().read())
                        .as("end of the connection")
                        .isEqualTo(-1);
            }
        }
    }

    private static void detailsFollowTheTable(ConnectedWindow window, CliCluster cluster) throws IOException {
        window.press("show.configuration");
        choose(window, "25");
        cluster.node(1).ask("CONFIG", "SET", "hz", "26");
        window.click("result-refresh");
        Await.until(
                "the details have the new value",
                60,
                () -> window.get(() -> window.find(".page-fields .copyable").stream()
                        .anyMatch(field -> ((CopyableText) field).getText().equals("26"))));
    }
}
