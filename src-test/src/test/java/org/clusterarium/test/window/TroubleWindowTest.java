package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import javafx.scene.control.Button;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Troubles of real servers about which the window once said something wrong. */
@Tag("nightly")
class TroubleWindowTest {
    private static final int TIMEOUT_SECONDS = 90;

    @TempDir
    private Path folder;

    @BeforeEach
    void needServers() {
        Tools.need("redis-server");
        Tools.need("redis-cli");
    }

    private static void form(CliCluster cluster, ConnectedWindow window) throws IOException {
        cluster.start(Kind.REDIS_SERVER, Kind.REDIS_SERVER, Kind.REDIS_SERVER);
        cluster.create(0);
        window.operate("127.0.0.1:" + cluster.node(0).port(), 3);
    }

    @Test
    void aSlotThatItsOwnerDisclaimsIsRepairedWithoutAFalseWarning() throws IOException {
        try (CliCluster cluster = new CliCluster(folder, "", "");
                ConnectedWindow window = new ConnectedWindow(folder)) {
            form(cluster, window);
            cluster.node(2).ask("CLUSTER", "DELSLOTS", "12001");
            Await.until(
                    "a fix is offered",
                    TIMEOUT_SECONDS,
                    () -> window.get(() -> window.find(".doctor-plan").stream()
                            .findFirst()
                            .map(button -> {
                                ((Button) button).fire();
                                return true;
                            })
                            .orElse(false)));
            window.node("operation-apply");
            long staged = now(window);
            Await.until("the window has asked again", TIMEOUT_SECONDS, () -> now(window) > staged + 2_000_000);

            assertThat(window.text("staged-plan")).doesNotContain("nodes changed");
            window.click("operation-apply");
            window.awaitText("operation-phase", "DONE");
            cluster.awaitAgreement();
        }
    }

    private static long now(ConnectedWindow window) {
        return window.get(() -> window.window().moment().snapshot().get().timeMicros());
    }
}
