package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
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
            window.awaitText("doctor", "Enter CONFIG SET masterauth");

            window.onFx(() -> window.find(".doctor-action").stream()
                    .map(Button.class::cast)
                    .filter(button -> button.getText().contains("masterauth"))
                    .findFirst()
                    .orElseThrow()
                    .fire());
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
}
