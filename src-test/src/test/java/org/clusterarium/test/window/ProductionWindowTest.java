package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TreeTableView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.keyspace.KeyOrigin;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.views.page.ResultTable;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user logs in to a real server that is labelled PROD, and changes its keys and options. */
@Tag("slow")
class ProductionWindowTest {
    private static final String PASSWORD = "only-typed";

    @TempDir
    private Path folder;

    private CliNode server;
    private ConnectedWindow window;

    @BeforeEach
    void start() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        server = CliNode.launch(
                Kind.REDIS_SERVER, FreePorts.next(1), folder, "requirepass " + PASSWORD + "\n", PASSWORD);
        server.awaitAnswer();
        window = new ConnectedWindow(folder, 1280, 720);
    }

    @AfterEach
    void end() {
        if (window != null) {
            // the keychain of a developer must not keep the password
            connections().forget("shop");
            window.close();
            server.close();
        }
    }

    private Connections connections() {
        return window.get(() -> window.window().connections().get().orElseThrow());
    }

    private void connect(Secrets secrets) {
        ConnectionSettings shop = ConnectionSettings.to("shop", List.of(NodeAddress.of("127.0.0.1", server.port())));
        connections().open(shop.withLabel(ConnectionLabel.PROD), secrets, true);
    }

    private void operate() {
        connect(Secrets.typed(PASSWORD, ""));
        Await.until("the server answers", 60, () -> window.answering() == 1);
        press("mode-pill");
        window.type("mode-name", "shop");
        press("mode-confirm");
        Await.until("the mode is OPERATE", 60, () -> window.mode() == ConnectionMode.OPERATE);
    }

    @Test
    void aMissingPasswordIsNamedAndAskedFor() {
        connect(Secrets.NONE);
        window.awaitText("password-bar", "asks for a password");
        window.awaitText("health-reason", "asks for a password");
        window.awaitText("doctor", "do not accept the login");
        window.picture("production-password-page");
        press("password-enter");
        window.node("connect-password");
        press("connect-cancel");

        window.showFleet();
        window.awaitText("fleet-answer", "shop needs the right password.");
        window.node("fleet-password");
        window.picture("production-password-fleet");
        press("fleet-password");
        Await.until("the password has the focus", 60, () -> {
            var field = window.node("connect-password");
            return window.get(() -> field.equals(field.getScene().getFocusOwner()));
        });
        window.type("connect-password", PASSWORD);
        press("connect-connect");
        Await.until("the server answers", 60, () -> window.answering() == 1 && !window.isShown("password-bar"));
    }

    @Test
    void aRowOfAFileIsNotTheLiveKeyAndADeletionCanBeUndoneLater() throws IOException {
        server.cli("SET", "board", "saved");
        server.cli("SAVE");
        Path dump = Path.of(server.cli("CONFIG", "GET", "dir").lines().toList().getLast(), "dump.rdb");
        Path file = Files.copy(dump, folder.resolve("other.rdb"));
        server.cli("SET", "board", "live");
        operate();

        window.press("show.keyspace");
        window.onFx(() -> window.window().keySpace().read(new KeyOrigin.Files(List.of(file.toString()))));
        Await.until(
                "the file is read",
                60,
                () -> window.get(() -> window.window().keySpace().state().get().isOfFiles()));
        press("keys-KEYS");
        choose("board");
        window.node("page-column-close");
        window.picture("production-file-row");
        assertThat(window.isShown("key-details")).isFalse();

        window.press("show.keysearch");
        TreeTableView<?> keys = (TreeTableView<?>) window.node("key-tree");
        window.awaitText("key-tree", "board");
        window.onFx(keys.getSelectionModel()::selectFirst);
        press("key-delete");
        window.awaitText("key-question", "Delete board on shop (PROD)?");
        window.picture("production-key-question");
        press("key-sure");
        window.node("key-undo");
        assertThat(server.cli("EXISTS", "board")).isEqualTo("0");
        // with the mouse, because the box of the question once stayed above this button
        window.click("key-undo");
        window.awaitText("key-question", "Restore board");
        press("key-decline");

        press("page-column-close");
        window.onFx(() -> window.window().appearance().language().set(Locale.SIMPLIFIED_CHINESE));
        window.press("show.keysearch");
        MenuButton edits = (MenuButton) window.node("key-edits");
        window.onFx(() -> {
            edits.show();
            edits.getItems().getFirst().fire();
            edits.hide();
        });
        press("key-undo");
        window.awaitText("key-question", "shop (PROD)");
        window.picture("production-key-undo-zh");
        press("key-sure");
        Await.until("the key is back", 60, () -> server.cli("GET", "board").equals("live"));
    }

    @Test
    void aChangeOfAnOptionSaysWhatItRisksAndWhatWasSaved() throws IOException {
        Path file = Path.of(server.cli("INFO", "server")
                .lines()
                .filter(line -> line.startsWith("config_file:"))
                .findFirst()
                .orElseThrow()
                .substring("config_file:".length()));
        String before = Files.readString(file);
        operate();
        window.onFx(() -> window.window().appearance().theme().set(Theme.LIGHT));
        window.press("show.configuration");
        plan("maxmemory", "1", true);
        window.node("staged-accept-EVICT");
        window.settle();
        window.picture("production-harm");
        assertThat(window.<Boolean>get(window.node("operation-apply")::isDisabled))
                .isTrue();
        press("staged-accept-EVICT");
        press("operation-apply");
        window.node("operation-confirm-name");
        window.picture("production-dangerous");
        press("operation-confirm-cancel");
        press("operation-discard");

        plan("hz", "25", false);
        window.awaitText("staged-plan", "until its next restart");
        apply("Apply the plan “Change an option” to the deployment shop?");
        assertThat(server.cli("CONFIG", "GET", "hz")).endsWith("25");
        assertThat(file).hasContent(before);
        window.picture("production-verified");
        press("operation-undo");
        apply("Apply the plan “Undo” to the deployment shop?");
        assertThat(file).hasContent(before);
        press("operation-close");

        server.cli("ACL", "SETUSER", "default", "-config|rewrite");
        plan("hz", "30", true);
        apply("to 30");
        window.awaitText("running-operation", "Not saved: CONFIG REWRITE has failed");
        window.picture("production-unsaved");
    }

    private void plan(String option, String value, boolean rewrite) {
        window.type("result-filter", option);
        choose(option);
        window.type("configuration-value", value);
        CheckBox box = (CheckBox) window.node("configuration-rewrite");
        window.onFx(() -> box.setSelected(rewrite));
        press("configuration-plan");
    }

    private void apply(String question) {
        press("operation-apply");
        window.awaitText("operation-confirm", question);
        window.picture("production-question");
        press("operation-confirm-go");
        window.awaitText("running-operation", "Checked: ");
    }

    private void choose(String cell) {
        Await.until(
                "a row has " + cell,
                60,
                () -> window.get(() -> {
                    ResultTable table = window.part(ResultTable.class);
                    table.getSelectionModel().clearSelection();
                    table.getItems().stream()
                            .filter(row -> row.contains(cell))
                            .findFirst()
                            .ifPresent(table.getSelectionModel()::select);
                    return !table.getSelectionModel().isEmpty();
                }));
    }

    /** Without the mouse, because parts of the page move while answers come. */
    private void press(String id) {
        Await.until(id + " can be used", 60, () -> !window.get(window.node(id)::isDisabled));
        window.onFx(((ButtonBase) window.node(id))::fire);
    }
}
