package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javafx.scene.layout.Region;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.shell.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user who looks at the past of real servers still learns of an outage. */
@Tag("slow")
class PausedPictureWindowTest {
    @TempDir
    private Path folder;

    @Test
    void theHeadlineTellsOfAnOutageThatBeganAfterThePause() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                ConnectedWindow window = new ConnectedWindow(folder, 1280, 720)) {
            window.operate(pair.server(0).address().hostAndPort(), 2);
            window.showFleet();
            MomentViewModel moment = window.window().moment();
            window.onFx(() -> {
                window.window().show(new Page.Watching());
                moment.seek(moment.timeMicros().get());
            });

            pair.send(0, "CONFIG", "SET", "min-replicas-to-write", "2");

            window.awaitText("health-state", "Outage now");
            window.picture("outage-behind-the-past");
            window.onFx(moment::goLive);
            window.awaitText("health-state", "Outage since");
            assertThat(window.isShown("outage-pill")).isFalse();

            window.press("show.configuration");
            Await.until("other tabs say it too", 10, () -> window.isShown("outage-pill"));
            Region picker = (Region) window.node("deployment-picker");
            Await.until(
                    "the name of the deployment keeps its room",
                    10,
                    () -> window.get(() -> picker.getWidth() >= picker.prefWidth(-1) - 1));
            window.picture("outage-on-another-tab");
            pair.send(0, "CONFIG", "SET", "min-replicas-to-write", "0");
            Await.until("the word is gone", 30, () -> !window.isShown("outage-pill"));
        }
    }
}
