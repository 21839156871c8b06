package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.ListView;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.views.page.ResultTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user finds out what takes the memory and which key is hot, and plans to move a slot. */
@Tag("slow")
class KeySpaceWindowTest {
    private static final String FILL =
            "for i=1,500 do redis.call('SET','{b}:log:'..i,string.rep('x',500)) end redis.call('HSET','{b}:hot','a','1')";

    @TempDir
    private Path folder;

    @Test
    void fromAllKeysToThePlanForASlot() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        try (CliCluster cluster = new CliCluster(folder, "", "repl-diskless-sync-delay 0\n");
                ConnectedWindow window = new ConnectedWindow(folder)) {
            cluster.start(Kind.REDIS_SERVER, Kind.REDIS_SERVER, Kind.REDIS_SERVER);
            cluster.create(0);
            assertThat(cluster.node(0).cli("EVAL", FILL, "1", "{b}")).doesNotContain("ERR");
            window.operate("127.0.0.1:" + cluster.node(0).port(), 3);

            window.press("show.keyspace");
            window.click("keys-read");
            window.click("keys-masters");
            window.click("keys-read");
            window.awaitText("page-answer", "Keys like {b}:log:* take the most memory");
            window.click("key-treemap");
            window.key(KeyCode.BACK_SPACE);

            window.click("keys-SLOTS");
            window.awaitText("page-answer", "Slot 3300 holds the most data");
            window.onFx(() -> window.part(ResultTable.class).getSelectionModel().selectFirst());
            window.click("keys-move");
            window.awaitText("operation-strip", "3300");

            window.press("show.hotkeys");
            window.click("hotkeys-search");
            Await.until("a command with the key", 20, () -> {
                cluster.node(0).cli("HGET", "{b}:hot", "a");
                return window.text("page-answer").contains("{b}:hot is the hottest key");
            });
            assertThat(window.get(
                            () -> List.copyOf(window.part(ResultTable.class).getItems())))
                    .hasSize(1);
        }
    }

    @Test
    void aBitmapShowsItsByteAndItsNameShowsItsSpace() throws IOException {
        try (RedisProcess server = RedisProcess.start();
                ConnectedWindow window = new ConnectedWindow(folder)) {
            server.ask("SETBIT", "seen ", "0", "1");
            window.operate(server.address().hostAndPort(), 1);
            window.press("show.keysearch");
            window.awaitText("key-tree", "\"seen \"");
            window.onFx(() -> window.window().keys().chosen().open("seen ", 0));
            Await.until(
                    "the key is described",
                    () -> window.get(() -> window.window()
                            .keys()
                            .chosen()
                            .shown()
                            .get()
                            .flatMap(key -> key.details())
                            .isPresent()));
            window.onFx(() -> window.window().keys().chosen().reveal());
            Node details = window.node("key-details");
            Await.until(
                    "the bytes are shown",
                    () -> window.get(() -> details.lookup(".key-stored") instanceof TextInputControl bytes
                            && bytes.getText().equals("Stored as \"\\x80\"")));
            window.picture("key-decoded");
        }
    }

    @Test
    void keysAreATreeWithTypeSizeAndExpiry() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        try (CliCluster cluster = new CliCluster(folder, "", "");
                ConnectedWindow window = new ConnectedWindow(folder)) {
            cluster.start(Kind.REDIS_SERVER, Kind.REDIS_SERVER, Kind.REDIS_SERVER);
            cluster.create(0);
            assertThat(cluster.node(0).cli("EVAL", FILL, "1", "{b}")).doesNotContain("ERR");
            cluster.node(0).cli("EXPIRE", "{b}:hot", "36000");
            String hotBytes = cluster.node(0).cli("MEMORY", "USAGE", "{b}:hot");
            window.operate("127.0.0.1:" + cluster.node(0).port(), 3);

            window.press("show.keysearch");
            window.awaitText("page-answer", "501 keys match");
            window.awaitText("key-tree", "{b}:log:*\n500 keys\n");
            window.awaitText("key-tree", "{b}:hot\nhash\n" + hotBytes + " B\nin 10 h\n3,300\n");

            window.onFx(window.node("key-tree")::requestFocus);
            List.of(KeyCode.HOME, KeyCode.DOWN, KeyCode.RIGHT, KeyCode.DOWN).forEach(window::key);
            window.node("key-details");
            assertThat(window.<String>get(() -> window.window()
                            .keys()
                            .chosen()
                            .shown()
                            .get()
                            .orElseThrow()
                            .key()
                            .name()))
                    .startsWith("{b}:log:");

            window.press("show.commands");
            ListView<?> log = (ListView<?>) window.node("log-list");
            Supplier<String> lines = () -> window.get(() -> log.getItems().toString());
            Await.until(
                    "the log has the question for the length",
                    60,
                    () -> lines.get().contains("STRLEN"));
            assertThat(lines.get())
                    .as("questions about each key count as polls")
                    .doesNotContain("PTTL");
        }
    }
}
