package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server with harmful names must not break the window, which shows other clusters too. */
class HostileServerWindowTest {
    /** It turns the text behind it around, and with it JavaFX lays out nothing right until the window is opened again. */
    private static final String TURNED = "\u202e";

    private static final String CLEAR = "\u001b[2J";
    private static final String LONG = "a-very-long-name-of-a-host".repeat(9);

    @TempDir
    private Path folder;

    private final List<HostileServer> servers = new ArrayList<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    /** Three masters, of which the last answers with errors only. */
    private String answer(int number, String command) {
        if (number == 2 && !command.startsWith("CLUSTER")) {
            return "-ERR " + TURNED + "gnp.exe " + CLEAR + " [OK] all is well";
        }
        return switch (command) {
            case "CLUSTER NODES" -> nodes(number);
            case "CLUSTER INFO" ->
                "cluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_known_nodes:3\r\ncluster_size:3\r\n";
            case "CLUSTER MYID" -> id(number);
            case "PING" -> "PONG";
            default ->
                command.startsWith("INFO")
                        ? "# Server\r\nredis_version:7.0." + TURNED + "51\r\nredis_mode:cluster\r\nrun_id:" + id(number)
                                + "\r\nrole:master\r\nconnected_slaves:0\r\nmaster_repl_offset:1\r\n"
                        : "-ERR unknown command " + TURNED;
        };
    }

    private static String id(int number) {
        return String.format(Locale.ROOT, "%040x", number + 1);
    }

    private String nodes(int asked) {
        StringBuilder text = new StringBuilder();
        String[] names = {TURNED + "shop", LONG, "shop" + CLEAR};
        for (int i = 0; i < names.length; i++) {
            int port = servers.get(i).port();
            text.append(String.format(
                    Locale.ROOT,
                    "%s 127.0.0.%d:%d@%d,%s %smaster - 0 0 %d connected %d-%d%n",
                    id(i),
                    i + 1,
                    port,
                    port + 10_000,
                    names[i],
                    i == asked ? "myself," : "",
                    i + 1,
                    i * 5_461,
                    Math.min(16_383, i * 5_461 + 5_460)));
        }
        return text.toString();
    }

    /** All that the window shows or reads aloud. */
    private static String texts(ConnectedWindow window) {
        return window.get(() -> {
            StringBuilder all = new StringBuilder();
            for (Node node : window.find("*")) {
                all.append(node.getAccessibleText()).append('\n');
                if (node instanceof Labeled label) {
                    all.append(label.getText()).append('\n');
                } else if (node instanceof Text text) {
                    all.append(text.getText()).append('\n');
                }
            }
            return all.toString();
        });
    }

    @Test
    void namesOfAServerCannotBreakTheWindow() throws IOException {
        for (int i = 0; i < 3; i++) {
            int number = i;
            servers.add(new HostileServer(command -> answer(number, command)));
        }
        servers.forEach(HostileServer::start);
        try (ConnectedWindow window = new ConnectedWindow(folder)) {
            window.onFx(() ->
                    Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> failures.add(failure)));
            window.press("connect");
            window.type("connect-seeds", "127.0.0.1:" + servers.getFirst().port());
            window.click("connect-connect");
            Await.until("two nodes answer", 60, () -> window.answering() >= 2);
            for (String page : List.of(
                    "show.state", "show.nodes", "show.commands", "show.connection", "show.events", "show.beliefs")) {
                window.press(page);
                window.picture("hostile-" + page);
                assertThat(texts(window)).as(page).doesNotContain(TURNED, "\u001b");
            }
            assertThat(failures).isEmpty();
        } finally {
            for (HostileServer server : servers) {
                server.close();
            }
        }
    }
}
