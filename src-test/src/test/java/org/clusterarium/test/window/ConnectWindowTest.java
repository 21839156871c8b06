package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user connects to real servers, switches to operate, and loses a node. */
@Tag("slow")
class ConnectWindowTest {
    @TempDir
    private Path folder;

    @AutoClose
    private ConnectedWindow window;

    @BeforeEach
    void openTheWindow() {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        window = new ConnectedWindow(folder);
    }

    @Test
    void productionIsConnectedObservedAndOperatedOnlyByName() throws Exception {
        try (CliCluster cluster = new CliCluster(folder, "sesame", "cluster-require-full-coverage no\n")) {
            cluster.start(Kind.REDIS_SERVER, Kind.REDIS_SERVER, Kind.REDIS_SERVER);
            cluster.create(0);
            window.press("connect");
            window.type(
                    "connect-seeds",
                    "127.0.0.1:1 redis://127.0.0.1:" + cluster.node(1).port());
            window.key(KeyCode.TAB);
            assertThat(window.get(window.node("connect-password")::isFocused)).isTrue();
            window.click("connect-more");
            window.type("connect-name", "shop");
            choose(ConnectionLabel.PROD);
            window.click("connect-test");
            window.awaitText("connect-report", "asks for a password");
            assertThat(window.text("connect-report")).contains("Nothing is listening on 127.0.0.1:1.");
            window.picture("connect-dialog-dark");
            window.type("connect-password", "sesame");
            window.click("connect-connect");
            Await.until("three nodes answer", 20, () -> window.answering() == 3);
            assertThat(window.text("label-pill")).isEqualTo("PROD");
            assertThat(window.text("mode-pill")).isEqualTo("OBSERVE");
            assertThat(Files.readString(folder.resolve("settings.json")))
                    .contains("shop")
                    .doesNotContain("sesame");

            window.click("mode-pill");
            window.type("mode-name", "shpo");
            window.click("mode-confirm");
            assertThat(window.mode()).isEqualTo(ConnectionMode.OBSERVE);
            window.type("mode-name", "shop");
            window.picture("connect-mode-dark");
            window.click("mode-confirm");
            Await.until("the mode is OPERATE", 10, () -> window.mode() == ConnectionMode.OPERATE);

            cluster.node(0).kill();
            Await.until("the dead node is stale", 20, () -> window.answering() == 2);
            window.press("show.connection");
            window.awaitText(
                    "connection-state",
                    "Nothing is listening on 127.0.0.1:" + cluster.node(0).port());
            window.press("show.commands");
            window.click("log-polls");
            window.picture("connect-stale-dark");
            window.onFx(() -> {
                window.window().appearance().theme().set(Theme.LIGHT);
                window.window().appearance().language().set(Locale.SIMPLIFIED_CHINESE);
            });
            window.press("show.connection");
            window.press("connect");
            window.picture("connect-dialog-light-zh");
            window.press("disconnect");
            Await.until(
                    "nothing is shown",
                    10,
                    () -> window.get(
                            () -> window.window().moment().deployment().get().isEmpty()));
            removeFromTheMenu();
            assertThat(window.window().connections().get().orElseThrow().saved())
                    .isEmpty();
            window.closeConnections();
            assertThat(folder.resolve("events/shop.events")).doesNotExist();
            assertThat(Files.readString(folder.resolve("settings.json"))).doesNotContain("shop");
        }
    }

    private void removeFromTheMenu() {
        // the page of all deployments hides the menu
        MenuButton picker =
                (MenuButton) window.get(() -> window.find("#deployment-picker").getFirst());
        window.onFx(() -> picker.getItems().stream()
                .flatMap(item -> item instanceof Menu menu && "picker-forget".equals(menu.getId())
                        ? menu.getItems().stream()
                        : Stream.empty())
                .filter(item -> item.getText().equals("shop"))
                .findFirst()
                .orElseThrow()
                .fire());
    }

    private void choose(ConnectionLabel label) {
        Node box = window.node("connect-label");
        LabWindow.onFx(() -> {
            @SuppressWarnings("unchecked")
            var choice = (javafx.scene.control.ComboBox<ConnectionLabel>) box;
            choice.setValue(label);
            return true;
        });
    }
}
