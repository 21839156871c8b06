package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration between two real servers, of which the first is production and has a password. */
@Tag("slow")
class MigrationWindowTest {
    private static final String PASSWORD = "only-typed";
    private static final String DIRECTIVES = "enable-debug-command yes\nrepl-diskless-sync-delay 0\n";

    @TempDir
    private Path folder;

    private CliNode old;
    private CliNode fresh;
    private ConnectedWindow window;
    private boolean isInspected;

    @BeforeEach
    void start() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        int port = FreePorts.next(2);
        old = CliNode.launch(Kind.REDIS_SERVER, port, folder, DIRECTIVES + "requirepass " + PASSWORD + "\n", PASSWORD);
        fresh = CliNode.launch(Kind.REDIS_SERVER, port + 1, folder, DIRECTIVES, "");
        old.awaitAnswer();
        fresh.awaitAnswer();
        old.cli("DEBUG", "POPULATE", "2000");
        fresh.cli("SET", "leftover", "1");
        open();
    }

    private void open() {
        window = new ConnectedWindow(folder);
        connect(ConnectionSettings.to("new", List.of(NodeAddress.of("127.0.0.1", fresh.port()))), Secrets.NONE);
        connect(
                ConnectionSettings.to("old", List.of(NodeAddress.of("127.0.0.1", old.port())))
                        .withLabel(ConnectionLabel.PROD),
                Secrets.typed(PASSWORD, ""));
        window.press("migrate");
    }

    private Connections connections() {
        return window.get(() -> window.window().connections().get().orElseThrow());
    }

    private void connect(ConnectionSettings settings, Secrets secrets) {
        connections().open(settings, secrets, true);
        Await.until(
                settings.name() + " is shown",
                60,
                () -> window.get(() -> window.window().deployments().stream()
                        .anyMatch(open -> open.name().equals(settings.name()))));
    }

    @AfterEach
    void end() {
        if (window != null) {
            // the keychain of a developer must not keep the password
            connections().forget("old");
            window.close();
            old.close();
            fresh.close();
        }
    }

    @Test
    @Tag("nightly")
    void eachStepIsReadableInBothLanguages() {
        isInspected = true;
        itCopiesSwitchesResumesAfterARestartAndSwitchesBack();
    }

    @Test
    @Tag("nightly")
    void itSaysWhatASideLacks() throws Exception {
        isInspected = true;
        int port = FreePorts.next(1);
        connect(ConnectionSettings.to("watchers", List.of(NodeAddress.of("127.0.0.1", port))), Secrets.NONE);
        window.press("migrate");
        choose("source", "watchers");
        choose("target", "old");
        window.type("migration-target-name", "old");
        press("preview");
        window.awaitText("migration-problem", "cannot use watchers");
        inspect("unreachable");

        Path file = Files.writeString(folder.resolve("sentinel.conf"), """
                port %d
                bind 127.0.0.1
                sentinel monitor carts 127.0.0.1 %d 1
                sentinel monitor users 127.0.0.1 %d 1
                """.formatted(port, fresh.port(), old.port()));
        Process sentinel = new ProcessBuilder(Kind.REDIS_SERVER.command().getFirst(), file.toString(), "--sentinel")
                .redirectOutput(folder.resolve("sentinel.log").toFile())
                .start();
        try {
            Await.until(
                    "the Sentinel answers",
                    60,
                    () -> CliNode.run(List.of(Kind.REDIS_SERVER.cli(), "-p", "" + port, "PING"), "")
                            .equals("PONG"));
            press("preview");
            window.awaitText("migration-problem", "watch several masters");
            choose("source-master", "carts");
            inspect("masters");
            press("preview");
            window.awaitText("migration-panel-risks", "old is not empty");
            window.awaitText("migration-lines", "1 key,");
            window.key(KeyCode.ESCAPE);
            awaitState("Migrate to another deployment");
        } finally {
            sentinel.destroyForcibly().waitFor();
        }
    }

    @Test
    void aReplicaThatLacksKeysNeedsATickBeforeTheSwitch() throws IOException {
        old.cli("HSET", "hash", "field", "1");
        String directives = DIRECTIVES + "rename-command RESTORE PUT\nreplicaof 127.0.0.1 " + fresh.port() + "\n";
        try (CliNode replica = CliNode.launch(Kind.REDIS_SERVER, FreePorts.next(1), folder, directives, "")) {
            replica.awaitAnswer();
            Await.until("the replica follows", 60, () -> replica.cli("INFO").contains("master_link_status:up"));
            begin();
            press("plan-switch");
            window.awaitText("migration-plan", "has refused commands");
            assertThat(window.<Boolean>get(window.node("migration-switch")::isDisabled))
                    .isTrue();
            isInspected = true;
            inspect("replica-risk");

            press("incomplete-replicas");
            press("switch");

            window.awaitText("migration-unverified", "Switched to new");
        }
    }

    @Test
    void itCopiesSwitchesResumesAfterARestartAndSwitchesBack() {
        begin();
        old.cli("SET", "early", "1");
        fresh.cli("SET", "key:7", "damaged");
        press("compare");
        window.awaitText("migration-differences", "Key key:7 of database 0 had another value");
        awaitState("Ready to switch");
        inspect("running");

        Path note = folder.resolve("redirected");
        press("plan-switch");
        window.type("migration-redirect", "echo $CLUSTERARIUM_TO > '" + note + "'");
        inspect("switch");
        press("switch");
        window.awaitText("migration-switched", "Switched to new");
        window.awaitText("migration-right", "Takes the writes");
        assertThat(note).content().isEqualToIgnoringNewLines("new");
        assertThat(fresh.cli("MGET", "early", "key:7", "leftover").lines()).containsExactly("1", "value:7");
        awaitRowOfOld("Read-only since the switch of a migration: ", () -> {});
        // only a client that goes on writing has stayed behind: the switch itself refuses writes too
        awaitRowOfOld(
                "clients still try to write",
                () -> assertThat(old.cli("SET", "refused", "1")).contains("NOPERM"));
        window.onFx(() -> window.window().deployments().stream()
                .filter(open -> open.name().equals("old"))
                .findFirst()
                .ifPresent(window.window()::watch));
        window.awaitText("health-reason", "Read-only since the switch");
        window.picture("migration-state-read-only");
        window.press("migrate");
        awaitState("Ready to switch back");
        Await.until(
                "the refused write is shown",
                60,
                () -> old.cli("SET", "refused", "1").contains("NOPERM")
                        && window.get(window.node("migration-trouble")::isVisible));
        window.awaitText("migration-trouble", "old is read-only since the switch");
        inspect("switched");

        window.close();
        fresh.cli("SET", "late", "2");
        open();
        window.awaitText("migration-unfinished", "From new to old.");
        press("open");
        window.type("migration-target-name", "old");
        inspect("choice");
        press("preview");
        awaitState("Resume the migration from new to old?");
        switchMode("old", ConnectionMode.OPERATE);
        switchMode("new", ConnectionMode.OPERATE);
        press("start");
        window.awaitText("migration-plan-switch", "Switch back");
        press("plan-switch");
        press("switch");
        window.awaitText("migration-switched", "Switched to old");
        assertThat(old.cli("INCR", "late")).isEqualTo("3");
        Await.until("new follows old", 60, () -> fresh.cli("GET", "late").equals("3"));

        finish();
    }

    private void awaitRowOfOld(String problem, Runnable meanwhile) {
        window.showFleet();
        Await.until("the fleet says " + problem, 60, () -> {
            meanwhile.run();
            return window.get(() -> window.find(".fleet-problem").stream()
                    .anyMatch(cell -> ((Label) cell).getText().contains(problem)));
        });
        window.picture("migration-fleet-" + (problem.contains("clients") ? "written" : "read-only"));
        window.press("migrate");
    }

    private void begin() {
        choose("source", "old");
        choose("target", "new");
        assertThat(isDisabled("preview")).as("without the name of production").isTrue();
        window.type("migration-source-name", "old");
        window.key(KeyCode.ENTER);
        window.awaitText("migration-panel-risks", "new is not empty");
        assertThat(isDisabled("start")).as("without the tick").isTrue();
        inspect("preview");
        press("accept-TARGET_NOT_EMPTY");
        for (String side : List.of("old", "new")) {
            press("start");
            window.awaitText("migration-problem", side + " was not open in mode OPERATE");
            assertThat(fresh.cli("KEYS", "*")).isEqualTo("leftover");
            switchMode(side, ConnectionMode.OPERATE);
        }
        press("start");
        awaitState("Ready to switch");
    }

    private void finish() {
        press("stop");
        awaitState("Stopped");
        inspect("stopped");
        press("resume");
        press("start");
        awaitState("Ready to switch");
        switchMode("new", ConnectionMode.OBSERVE);
        window.awaitText("migration-trouble", "new was not open in mode OPERATE");
        switchMode("new", ConnectionMode.OPERATE);
        press("resume");
        press("start");
        awaitState("Ready to switch");
        window.awaitText("migration-button", "following");
        press("ask-finish");
        press("reopen");
        inspect("finish");
        press("finish");
        awaitState("is finished");
        assertThat(List.of(old.cli("DBSIZE"), fresh.cli("DBSIZE"))).containsOnly("2002");
        assertThat(fresh.cli("SET", "open", "1")).isEqualTo("OK");
        assertThat(folder.resolve("migrations")).isEmptyDirectory();
    }

    private void switchMode(String name, ConnectionMode mode) {
        window.onFx(() -> window.window().deployments().stream()
                .filter(open -> open.name().equals(name))
                .forEach(open -> ((RemoteConnection) open).switchMode(mode, name)));
    }

    private void awaitState(String part) {
        window.awaitText("migration-state", part);
    }

    private void choose(String side, String name) {
        ChoiceBox<?> box = (ChoiceBox<?>) window.node("migration-" + side);
        window.onFx(() -> box.getSelectionModel().select(box.getItems().indexOf(name)));
    }

    private boolean isDisabled(String name) {
        var control = window.node("migration-" + name);
        return window.get(control::isDisabled);
    }

    private void press(String name) {
        Await.until(name + " can be used", 60, () -> !isDisabled(name));
        window.onFx(((ButtonBase) window.node("migration-" + name))::fire);
    }

    /** In English and dark, then in Chinese and light. A change of the language must lose nothing. */
    private void inspect(String step) {
        for (String language : isInspected ? List.of("en", "zh") : List.<String>of()) {
            window.picture("migration-" + step + "-" + language);
            Parent page = (Parent) window.node("migration");
            assertThat(window.get(() -> SilentControls.in(page))).isEmpty();
            assertThat(window.get(() -> CutTexts.in(page))).isEmpty();
            window.press("language");
            window.press("theme");
        }
    }
}
