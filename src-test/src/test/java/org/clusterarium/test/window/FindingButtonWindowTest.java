package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The buttons of findings repair real servers. */
@Tag("slow")
class FindingButtonWindowTest {
    @TempDir
    private Path folder;

    @Test
    void aWrongMasterauthIsCorrectedFromItsFinding() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            RedisProcess replica = pair.server(1);
            replica.send("CONFIG", "SET", "masterauth", "wrong");
            window.press("connect");
            window.type("connect-seeds", pair.server(0).address().hostAndPort());
            window.click("connect-connect");
            pressButton(window, "Enter CONFIG SET masterauth");
            window.awaitText("notice", "this connection only observes");
            window.settle();
            Node notice = window.node("notice");
            Node phases = window.node("timeline-phases");
            assertThat(window.get(() -> notice.localToScene(notice.getLayoutBounds())
                            .intersects(phases.localToScene(phases.getLayoutBounds()))))
                    .as("it covers the timeline")
                    .isFalse();
            window.click("notice-step");
            TextField line = (TextField) window.node("console-line");
            Await.until(
                    "the line is begun",
                    () -> window.get(() -> line.isFocused() && line.getText().equals("CONFIG SET masterauth ")));
            window.picture("finding-draft");
            window.onFx(() -> line.replaceSelection("\"\""));
            window.key(KeyCode.ENTER);
            window.click("console-agree");

            assertThat(window.mode()).isEqualTo(ConnectionMode.OPERATE);
            Await.until("the finding is gone", () -> !window.text("doctor").contains("masterauth"));
        }
    }

    @Test
    void anUnwatchedMasterGetsItsSentinelFromTheFindings() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RedisProcess sentinel = RedisProcess.startSentinel(TestServer.REDIS_7, "");
                ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            int port = pair.server(0).address().port();
            String master = "localhost:" + port;
            pair.server(1).send("REPLICAOF", "localhost", Integer.toString(port));
            window.operate(master, 2);

            pressButton(window, "Connect to Sentinels");
            window.type("connect-seeds", master + " " + sentinel.address().hostAndPort());
            window.click("connect-connect");
            pressButton(window, "Let all Sentinels watch");
            window.click("mode-pill");
            window.click("operation-apply");

            window.awaitText("running-operation", "resolve-hostnames yes");
            sentinel.send("SENTINEL", "CONFIG", "SET", "resolve-hostnames", "yes");
            window.click("operation-retry");

            Await.until(
                    "it watches",
                    () -> sentinel.send("INFO", "sentinel").text().orElseThrow().contains(":" + port + ","));
        }
    }

    @Test
    void aPromotionThatIsConfirmedTooLateMakesNoSecondMaster() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            window.operate(pair.server(0).address().hostAndPort(), 2);
            pair.server(0)
                    .send(
                            "REPLICAOF",
                            pair.server(1).address().host(),
                            Integer.toString(pair.server(1).address().port()));
            pressButton(window, "Send REPLICAOF NO ONE");
            window.node("console-agree");
            TextInputControl output = (TextInputControl) window.node("console-output");
            int chosen = window.get(output::getText)
                            .contains(":" + pair.server(0).address().port())
                    ? 0
                    : 1;

            pair.server(1 - chosen).send("REPLICAOF", "NO", "ONE");
            Await.until("the finding is gone", () -> !window.text("doctor").contains("Send REPLICAOF"));
            window.click("console-agree");

            Await.until("it is not sent", () -> window.get(output::getText).contains("no finding asks"));
            assertThat(pair.server(chosen).send("INFO", "replication").text().orElseThrow())
                    .contains("role:slave");
        }
    }

    private static void pressButton(ConnectedWindow window, String text) {
        Await.until(
                "a finding offers " + text,
                60,
                () -> window.get(() -> {
                    Optional<Button> found = window.find(".doctor-action").stream()
                            .map(Button.class::cast)
                            .filter(button -> button.getText().contains(text))
                            .findFirst();
                    found.ifPresent(Button::fire);
                    return found.isPresent();
                }),
                () -> window.text("doctor"));
    }

    @Test
    void aFinishedPlanReturnsWhenAPauseHasEnded() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            window.operate(pair.server(0).address().hostAndPort(), 2);
            window.press("wizard.failover");
            window.click("wizard-next");
            window.click("operation-apply");
            window.awaitText("operation-phase", "DONE");
            window.awaitText("doctor", "Connect to Sentinels");

            pair.server(1).send("CLIENT", "PAUSE", "600000", "WRITE");
            Await.until("the outage takes the room of the plan", 60, () -> !window.isShown("operation-undo"));
            pressButton(window, "Send CLIENT UNPAUSE");
            window.click("console-agree");

            Await.until("the plan can still be undone", 60, () -> window.isShown("operation-undo"));
        }
    }
}
